// A back end that receives webhooks, as well or as badly as a test wants.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { createServer as createTlsServer } from 'node:https';

import { Client } from './client5.mjs';
import { freeAddresses } from './cluster.mjs';
import { eventually, NodeProcess } from './node_process.mjs';

export class BackEnd {
  /** { event, url, headers, text, body, socket, taken } of each request. */
  requests = [];

  /** Returns a status, a body for 200, or 'hang', 'reset' or 'garbage'. */
  answer = () => 200;

  /** Ends with the test `t`. `tls`: key and certificate. */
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

  /** Of a node that tells this back end. */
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
    x.taken = how === 200 || typeof how === 'object';
    if (how === 'reset')
      socket.destroy();
    else if (how === 'garbage')
      socket.end('SSH-2.0-OpenSSH\r\n\r\n');
    else if (how !== 'hang')
      res.writeHead(x.taken ? 200 : how, { location: '/elsewhere' })
        .end(JSON.stringify(how));
  }

  of(event) {
    return this.requests.filter((x) => x.event === event);
  }

  /** The messages or entries that it has taken, in their order. */
  taken(event) {
    return this.of(event).filter((x) => x.taken).flatMap((x) => x.body);
  }

  /** Waits until it has taken a message with each of these texts. */
  async hears(event, ...texts) {
    await eventually(() => {
      const heard = new Set(this.taken(event).map(textOf));
      return texts.every((x) => heard.has(x));
    }, `${event} of ${texts}`, 30_000);
    return this.taken(event).filter((x) => texts.includes(textOf(x)));
  }
}

export const textOf = (message) => atob(message.payload);

/** A node that ends with the test `t`. */
export async function nodeFor(t, options, env = {}) {
  const node = new NodeProcess(['--cluster.groups=4', ...options]);
  node.env = env;
  t.after(() => node.discard());
  await node.run();
  return node;
}

/** Logs in a master device (level 1, flag 0) or another (flag 1). */
export async function logIn(t, node, uid, level = 0) {
  const deviceFlag = 1 - level;
  await node.must('/user/token',
    { uid, token: 't', device_flag: deviceFlag, device_level: level });
  const client = new Client(uid, 't', { deviceFlag });
  t.after(() => client.close());
  await client.login(node.tcp);
  return client;
}

/** Has the back end send as `ann`. */
export const say = (node, text, to = 'ben', type = 1, header = {}) =>
  node.must('/message/send', { from_uid: 'ann', channel_id: to,
    channel_type: type, payload: btoa(text), header });

export async function metricOf(node, name) {
  const page = await (await fetch(`http://${node.monitor}/metrics`)).text();
  return Number(page.split('\n').find((x) => x.startsWith(`${name} `))
    ?.slice(name.length));
}

/** Says whether each channel is told from seq 1 on, with repeats but no jump. */
export function inOrder(messages) {
  const last = new Map();
  return messages.every(({ channel_id: id, message_seq: seq }) => {
    const before = last.get(id) ?? 0;
    last.set(id, Math.max(before, seq));
    return seq <= before + 1;
  });
}
