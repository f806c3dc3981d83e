// A mock back end that receives webhooks. Each test decides how it responds.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { createServer as createTlsServer } from 'node:https';

import { Client } from './client5.mjs';
import { freeAddresses } from './cluster.mjs';
import { eventually, NodeProcess } from './node_process.mjs';

export class BackEnd {
  /**
   * All requests, each as { event, url, headers, text, body, socket, taken }.
   */
  requests = [];

  /**
   * Decides the response to a request. It returns a status code, an object as
   * the body of a 200 response, or 'hang', 'reset' or 'garbage'. It can also
   * write to the socket of the request itself, and then return 'hang'.
   */
  answer = ({ event, body }) => event === 'msg.veto' ? body.map(() => true) : 200;

  /**
   * Starts a back end that stops when the test `t` ends. For HTTPS, `tls` holds
   * the key and the certificate.
   */
  static async start(t, tls, address) {
    const res = new BackEnd();
    res.server = tls ? createTlsServer(tls) : createServer();
    res.server.on('request', (...both) => res.serve(...both).catch(() => {}));
    res.address = address ?? (await freeAddresses(1))[0];
    await res.up();
    res.url = `http${tls ? 's' : ''}://${res.address}/v2/webhook`;
    t.after(() => res.down());
    return res;
  }

  async up() {
    const [host, port] = this.address.split(':');
    await once(this.server.listen(Number(port), host), 'listening');
    this.address = `${host}:${this.server.address().port}`;
  }

  down() {
    this.server.close();
    this.server.closeAllConnections();
  }

  /** The options that make a node send its webhooks to this back end. */
  get options() {
    return [`--webhook.http-addr=${this.url}`,
      '--webhook.msg-notify-event-push-interval=20ms'];
  }

  async serve(req, res) {
    const { url, headers, socket } = req;
    const text = Buffer.concat(await req.toArray()).toString();
    const x = { event: /event=(.*)/.exec(url)?.[1], url, headers, text,
      body: JSON.parse(text), socket };
    this.requests.push(x);
    const how = await this.answer(x);
    const status = typeof how === 'object' ? 200 : how;
    x.taken = status >= 200 && status < 300;
    if (how === 'reset')
      socket.destroy();
    else if (how === 'garbage')
      socket.end('SSH-2.0-OpenSSH\r\n\r\n');
    else if (how !== 'hang')
      res.writeHead(status, { location: '/elsewhere' }).end(JSON.stringify(how));
  }

  of(event) {
    return this.requests.filter((x) => x.event === event);
  }

  /**
   * Returns the items of all accepted requests for `event`, in arrival order.
   */
  taken(event) {
    return this.of(event).filter((x) => x.taken).flatMap((x) => x.body);
  }

  /**
   * Waits until the back end has accepted a message with each of these texts,
   * and returns those messages.
   */
  async hears(event, ...texts) {
    await eventually(() => {
      const heard = new Set(this.taken(event).map(textOf));
      return texts.every((x) => heard.has(x));
    }, `${event} of ${texts}`, 30_000);
    return this.taken(event).filter((x) => texts.includes(textOf(x)));
  }
}

export const textOf = (message) => atob(message.payload);

/** Starts a node that is stopped and removed when the test `t` ends. */
export async function nodeFor(t, options, env = {}) {
  const node = new NodeProcess(['--cluster.groups=4', ...options]);
  node.env = env;
  t.after(() => node.discard());
  await node.run();
  return node;
}

/**
 * Logs in a client. Level 1 (master) uses device flag 0 (app), and level 0
 * (slave) uses device flag 1 (web).
 */
export async function logIn(t, node, uid, level = 0) {
  const deviceFlag = 1 - level;
  await node.must('/user/token',
    { uid, token: 't', device_flag: deviceFlag, device_level: level });
  const client = new Client(uid, 't', { deviceFlag });
  t.after(() => client.close());
  await client.login(node.tcp);
  return client;
}

/** Sends a message from `ann` through the HTTP API. */
export const say = (node, text, to = 'ben', type = 1, header = {}) =>
  node.must('/message/send', { from_uid: 'ann', channel_id: to,
    channel_type: type, payload: btoa(text), header });

export async function metricOf(node, name) {
  const page = await node.metrics();
  return Number(page.split('\n').find((x) => x.startsWith(`${name} `))
    ?.slice(name.length));
}

/**
 * Returns true if the messages of each channel start at sequence number 1 and
 * have no gaps. Duplicates are allowed.
 */
export function inOrder(messages) {
  const last = new Map();
  return messages.every(({ channel_id: id, message_seq: seq }) => {
    const before = last.get(id) ?? 0;
    last.set(id, Math.max(before, seq));
    return seq <= before + 1;
  });
}
