// A node, a network and a browser's storage in memory, with a fake clock.
import { connectChat } from '../build/index.js';

import { conversation } from './chats.mjs';

export const jwt = (claims) => `h.${Buffer.from(JSON.stringify(claims)).toString('base64url')}.s`;

export const person = (id) => ({ id, type: 1 });

export const shown = (chat, id) =>
  chat.timeline(id).messages.map((x) => `${x.text} ${x.held ? 'held' : x.state}`);

const subOf = (token) => /"sub":"?([^",}]*)/.exec(Buffer.from(token.split('.')[1] ?? '', 'base64url'))?.[1];

const textOf = (row) => JSON.parse(atob(row.payload)).content;

/** What the tabs of a browser share. With `plain`, it has only `read` and `write`. */
export function memory({ plain = false } = {}) {
  const [values, locks, listeners] = [new Map(), new Map(), new Set()];
  const storage = {
    values,
    read: async (prefix) => [...values].filter(([key]) => key.startsWith(prefix))
      .map(([key, x]) => [key, x instanceof Blob ? '' : x]),
    write: async (key, value) => value ? values.set(key, value) : values.delete(key),
  };
  return plain ? storage : { ...storage,
    readFile: async (key) => values.get(key),
    writeFile: async (key, file) => values.set(key, file),
    lock: (name, work) => locks.set(name, Promise.resolve(locks.get(name)).then(work)).get(name),
    announce: (text) => listeners.forEach((x) => queueMicrotask(() => x(text))),
    listen: (listener) => listeners.add(listener) && (() => listeners.delete(listener)),
  };
}

/**
 * Makes intervals of mocked timeouts, so that each fires once after a sleep, as on a device. A mocked
 * interval of Node.js fires for every missed period, and goes on if its own callback clears it.
 */
function mockIntervals(t) {
  t.mock.method(globalThis, 'setInterval', (callback, ms) => {
    const interval = {};
    const fire = () => {
      interval.next = setTimeout(fire, ms);
      callback();
    };
    interval.next = setTimeout(fire, ms);
    return interval;
  });
  t.mock.method(globalThis, 'clearInterval', (interval) => clearTimeout(interval?.next));
}

/** It has the one-to-one chats of one user. */
export class FakeNode {
  /** The rows of each chat, and the drafts, by the uid of the peer. */
  rows = new Map();
  drafts = new Map();
  /** The texts of all SENDs, those of the stored ones, and the paths and bodies of all calls. */
  attempts = [];
  stored = [];
  calls = [];
  /** Returns the reason code for a SEND, or nothing if the SEND gets lost. */
  reasonFor = () => 1;
  /** Each returns the JSON or the `Response` for a body and a token. */
  routes = {
    '/route': () => ({ ws_addr: 'ws://node' }),
    '/features': () => ({}),
    '/conversation/sync': () => ({ removed: [], cursor: 'c', more: 0,
      conversations: [...this.rows].map(([id, rows]) => conversation(rows.length,
        { channel_id: id, channel_type: 1, draft: this.drafts.get(id), recents: rows.slice(-1),
          extra_version: this.extras.length })) }),
    '/conversation/page': async ({ channels }) => ({ cursor: 'c',
      conversations: (await this.routes['/conversation/sync']({ cursor: '' })).conversations
        .filter((x) => channels?.some((y) => y.channel_id === x.channel_id) ?? true) }),
    '/conversation/drafts': () => ({ more: 0, drafts: [...this.drafts].filter(([, x]) => x)
      .map(([id, draft]) => ({ channel_id: id, channel_type: 1, draft })) }),
    '/conversation/settings': (x) => this.drafts.set(x.channel_id, x.draft) && {},
    '/channel/messagesync': (x) => ({ more: 0, messages: this.rows.get(x.channel_id) }),
    '/messages': (x) => ({ messages:
      this.rows.get(x.channel_id)?.filter((row) => x.message_seqs.includes(row.message_seq)) }),
    '/message/extra/sync': (x) => ({ extras: this.extras.slice(x.extra_version), more: 0,
      extra_version: this.extras.length }),
  };
  extras = [];
  /** The frames of each WebSocket message of the clients. */
  written = [];
  /** The parameters of each CONNECT. */
  logins = [];
  loginReason = () => 1;

  constructor(t) {
    this.t = t;
    t.mock.timers.enable({ apis: ['setTimeout', 'Date'], now: 1e12 });
    mockIntervals(t);
  }

  async pass(ms = 1000) {
    for (let passed = 0; passed < ms; passed += 50) {
      await new Promise(setImmediate);
      this.t.mock.timers.tick(50);
    }
  }

  /** Moves the clock without the timers in between, as the sleep of a device does. */
  async sleep(ms) {
    this.t.mock.timers.setTime(Date.now() + ms);
    await this.pass(100);
  }

  /** Returns a chat, with `cut` and `restore` for its network, and a list of its `errors`. */
  open({ offline = false, token = () => jwt({ sub: 'me' }), ...options } = {}) {
    const line = { offline, sockets: [] };
    const chat = connectChat('http://node', token, { paging: false,
      fetch: this.fetchOf(line), WebSocket: this.socketOf(line), ...options });
    const cut = () => {
      line.offline = true;
      line.sockets.splice(0).forEach((x) => x.onclose());
    };
    const restore = () => {
      line.offline = false;
      chat.reconnect();
    };
    chat.on('error', (x) => chat.errors.push(x));
    this.t.after(() => {
      cut();
      void chat.close();
    });
    return Object.assign(chat, { cut, restore, errors: [] });
  }

  async start(options) {
    const chat = this.open(options);
    await this.pass();
    return chat;
  }

  fetchOf(line = {}) {
    return async (url, { body, headers }) => {
      if (line.offline)
        throw new TypeError('fetch failed');
      const [path, json] = [new URL(url).pathname, JSON.parse(body)];
      this.calls.push([path, json]);
      const token = headers.Authorization.slice('Bearer '.length);
      const result = await this.routes[path]?.(json, token)
        ?? Response.json({ code: 'not_found', msg: 'no such call' }, { status: 404 });
      if (result instanceof Response)
        return result;
      return Response.json(path === '/features' ? { uid: subOf(token), ...result } : result);
    };
  }

  socketOf(line) {
    const node = this;
    return class {
      readyState = 1;
      constructor() {
        line.sockets.push(this);
        node.socket = this;
        queueMicrotask(() => line.offline ? this.onclose() : this.onopen());
      }
      send(text) {
        const frames = text.split('\n').map((x) => JSON.parse(x));
        node.written.push(frames);
        const { id, method, params } = frames.at(-1); // The others are RECVACKs.
        const result = node.answer(method, params);
        if (result)
          queueMicrotask(() => this.onmessage({ data: JSON.stringify({ id, result }) }));
      }
      close() {}
    };
  }

  /** Pushes a message of `ann` to the newest socket. */
  push(seq, params) {
    this.socket.onmessage({ data: JSON.stringify({ method: 'recv', params: { header: {},
      messageId: `${seq}`, messageSeq: seq, timestamp: 1, channelId: 'ann', channelType: 1,
      fromUid: 'ann', payload: btoa('{"type":1,"content":"hi"}'), ...params } }) });
  }

  answer(method, params) {
    if (method === 'connect')
      return this.logins.push(params) && { reasonCode: this.loginReason(params) };
    if (method !== 'send' || params.header.noPersist)
      return { reasonCode: 1 };
    this.attempts.push(textOf(params));
    const reasonCode = this.reasonFor(params);
    if (reasonCode !== 1)
      return reasonCode && { reasonCode };
    const rows = this.rows.get(params.channelId) ?? [];
    const seq = rows.length + 1;
    this.rows.set(params.channelId, [...rows, { message_idstr: `${seq}`, message_seq: seq,
      from_uid: 'me', client_msg_no: params.clientMsgNo, timestamp: 1, payload: params.payload }]);
    this.stored.push(textOf(params));
    return { reasonCode, messageId: `${seq}`, messageSeq: seq };
  }
}
