// Plays the steps of tests/golden/v3-answers.json against a node, and compares the answers.
//
// | In a step | Meaning |
// | `$m1`, `#m1` | A value that an earlier step has saved, as a string and as a number |
// | `b64:TEXT` | TEXT in base64 |
// | `<text>`, `<number>` and so on | A value that differs in each run |
// | `{"json_in_a_string":…}` | A string that holds this JSON |
import { createHmac } from 'node:crypto';
import { once } from 'node:events';

import { WebSocket } from 'ws';

import { Client } from './client5.mjs';
import { within } from './deadline.mjs';
import { eventually, retryIfLate } from './eventually.mjs';
import { httpCall } from './http_call.mjs';
import { loggedIn } from './logged_in.mjs';
import { settle } from './settle.mjs';

const isObject = (x) => typeof x === 'object' && x !== null && !Array.isArray(x);
const isNumber = (x) => typeof x === 'number' || typeof x === 'bigint';
const shown = (x) => JSON.stringify(x, (_, v) => (typeof v === 'bigint' ? JSON.rawJSON(String(v)) : v));

/** Keeps all digits of a message id. A text that is no JSON stays as it is. */
function parse(text) {
  try {
    return JSON.parse(text, (_, x, { source }) => (typeof x === 'number' && /^\d{16,}$/.test(source) ? BigInt(source) : x));
  } catch {
    return text;
  }
}

/** Returns the first value with this key, at any depth. */
function valueIn(x, key) {
  if (typeof x !== 'object' || x === null)
    return undefined;
  return x[key] ?? Object.values(x).map((inner) => valueIn(inner, key)).find((found) => found !== undefined);
}

/** A JSON-RPC client that keeps each frame as it has arrived. */
class RecordingClient {
  notifications = [];
  closed = false;
  waiting = new Map();
  lastId = 0;

  async open(address) {
    this.socket = new WebSocket(`ws://${address}`);
    this.socket.on('message', (bytes) => this.take(parse(String(bytes))));
    this.socket.on('close', () => {
      this.closed = true;
      loggedIn.delete(this);
      for (const done of this.waiting.values())
        done({ closed: true });
    });
    await within(once(this.socket, 'open'), 'the WebSocket');
  }

  take(x) {
    if (!x.method)
      return this.waiting.get(x.id)?.(x);
    this.notifications.push(x);
    if (x.method === 'recv') {
      const { messageId, messageSeq } = x.params;
      this.socket.send(JSON.stringify({ method: 'recvack', params: { messageId, messageSeq } }));
    }
  }

  /** Returns the whole response, also if it is an error. */
  request(method, params) {
    if (this.closed)
      return { closed: true };
    const id = String(++this.lastId);
    this.socket.send(JSON.stringify({ jsonrpc: '2.0', id, method, params }));
    return within(new Promise((done) => this.waiting.set(id, done)), `the response to ${method}`);
  }

  readAll() {
    return this.request('ping', {});
  }

  close() {
    this.socket.terminate();
  }
}

export class Player {
  saved = {};
  clients = {};

  /** `secret` is the one with which the node signs its requests to `backEnd`. */
  constructor(node, backEnd, secret) {
    Object.assign(this, { node, backEnd, secret });
  }

  /** Does what the step says, and returns the node's answer in the form of the recording. */
  async play(step) {
    const kind = ['post', 'get', 'connect', 'rpc', 'frames', 'leave', 'hook', 'binary'].find((x) => x in step);
    const answer = await this[kind](step);
    for (const [name, key] of Object.entries(step.save ?? {}))
      this.saved[name] = String(valueIn(answer, key));
    return answer;
  }

  // -- the kinds of steps -------------------------------------------------------------------------

  post(step) {
    return this.call(step.post, step, JSON.stringify(this.filled(step.body)));
  }

  get(step) {
    return this.call(step.get, step);
  }

  async call(path, step, body) {
    const { status, headers, text } = await httpCall(this.node.http, this.filled(path),
      { headers: { 'content-type': 'application/json' }, body });
    this.saved.epoch = headers['x-wk-content-epoch'] ?? this.saved.epoch;
    return { status, body: parse(text), header: step.header in headers };
  }

  /** A new session must not get earlier messages. A busy test can miss the 2 s for its login. */
  async connect(step) {
    await settle(this.node);
    return retryIfLate(2_000, async () => {
      const client = this.clients[step.connect] = new RecordingClient();
      this.node.clients.push(client);
      await client.open(this.node.ws);
      const answer = await client.request('connect', { clientTimestamp: Date.now() - 5_000, ...step.params });
      if (answer.closed)
        throw new Error(`the login of ${step.connect} has no response`);
      if (answer.result && !client.closed)
        loggedIn.set(client, Number(this.node.ws.split(':').at(-1)));
      return answer;
    });
  }

  rpc(step) {
    return this.clients[step.as].request(step.rpc, this.filled(step.params));
  }

  async frames(step) {
    const client = this.clients[step.frames];
    await settle(this.node);
    if (step.answer?.closed)
      await eventually(() => client.closed, `the close of ${step.frames}`);
    return { frames: client.notifications.splice(0), closed: client.closed };
  }

  async leave(step) {
    const client = this.clients[step.leave];
    client.socket.close();
    await eventually(() => client.closed, `the close of ${step.leave}`);
    return {};
  }

  async hook(step) {
    const items = () => this.backEnd.of(step.hook).flatMap((x) => [parse(x.text)].flat()
      .filter((item) => shown(item).includes(step.having))
      .map((item) => ({ item, list: Array.isArray(x.body), signed: this.isSigned(x) })));
    await eventually(() => items().length >= step.answer.requests.length, step.name);
    await settle(this.node, { timersOf: ['webhooks'] });
    return { requests: items() };
  }

  binary({ binary: { uid, token, version } }) {
    return retryIfLate(2_000, async () => {
      const client = new Client(uid, token, { version });
      const { serverVersion = null, reason } = await client.login(this.node.tcp).finally(() => client.close());
      return { server_version: serverVersion, reason };
    });
  }

  isSigned({ headers, text }) {
    const digest = createHmac('sha256', this.secret).update(`${headers['x-wk-timestamp']}.${text}`).digest('hex');
    return headers['x-wk-signature'] === `sha256=${digest}`;
  }

  // -- placeholders -------------------------------------------------------------------------------

  /** Replaces the placeholders in a request. */
  filled(x) {
    if (Array.isArray(x))
      return x.map((item) => this.filled(item));
    if (isObject(x))
      return Object.fromEntries(Object.entries(x).map(([key, value]) => [key, this.filled(value)]));
    if (typeof x !== 'string')
      return x;
    if (/^#\w+$/.test(x))
      return JSON.rawJSON(this.saved[x.slice(1)]);
    return x.startsWith('b64:') ? Buffer.from(x.slice(4)).toString('base64')
      : x.replace(/\$(\w+)/g, (_, name) => this.saved[name]);
  }

  /** True if `got` fits a recorded value that is neither a list nor an object. */
  fits(recorded, got) {
    if (typeof recorded !== 'string')
      return recorded === got;
    if (recorded === '<number>')
      return isNumber(got);
    if (/^#\w+$/.test(recorded))
      return isNumber(got) && String(got) === this.saved[recorded.slice(1)];
    const patterns = { '<text>': '[^]+', '<digits>': '\\d{12,}', '<generated>': '[0-9a-f]{32,33}', '<session>': '[^-]+' };
    const pattern = this.filled(recorded).split(/(<\w+>)/).map((x) => patterns[x] ?? RegExp.escape(x)).join('');
    return typeof got === 'string' && new RegExp(`^${pattern}$`).test(got);
  }

  /** Lists where `got` would fail a program that expects `recorded`. Further fields do no harm, except `error`. */
  differences(recorded, got, path = 'answer') {
    if (recorded?.json_in_a_string && typeof got === 'string')
      return this.differences(recorded.json_in_a_string, parse(got), path);
    if (Array.isArray(recorded) && Array.isArray(got) && recorded.length === got.length)
      return recorded.flatMap((x, i) => this.differences(x, got[i], `${path}[${i}]`));
    if (isObject(recorded) && isObject(got) && ('error' in recorded || !got.error))
      return Object.keys(recorded).flatMap((key) => this.differences(recorded[key], got[key], `${path}.${key}`));
    return this.fits(recorded, got) ? [] : [`${path} is ${shown(got)}, but v3 has ${shown(recorded)}`];
  }
}
