// Tests the times of the connection, with a fake clock and a fake network.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { connectChat } from '../build/index.js';

/** Connects to a network. Its `change` makes the sockets and the requests that exist silent. */
async function connected(t, route = () => Response.json({ ws_addr: 'ws://node' })) {
  t.mock.timers.enable({ apis: ['setTimeout', 'setInterval', 'Date'] });
  const net = { sockets: [], routes: 0, swallowsCalls: false };
  class WebSocket {
    readyState = 1;
    constructor() {
      net.sockets.push(this);
      queueMicrotask(() => this.onopen());
    }
    send(text) {
      const data = JSON.stringify({ id: JSON.parse(text).id, result: { reasonCode: 1 } });
      queueMicrotask(() => this.dead || this.onmessage({ data }));
    }
    close() {}
  }
  const fetch = async (url) => {
    if (net.swallowsCalls)
      return new Promise(() => {});
    if (url.endsWith('/route'))
      return route(net.routes += 1);
    return Response.json({ conversations: [], removed: [], cursor: 'c', more: 0 });
  };
  net.change = () => net.sockets.forEach((x) => { x.dead = true; });
  net.pass = async (ms) => {
    for (let passed = 0; passed < ms; passed += 50) {
      await new Promise(setImmediate);
      t.mock.timers.tick(50);
    }
  };
  const chat = connectChat('http://node', () => 'token', { uid: 'ann', fetch, WebSocket });
  t.after(() => void chat.close());
  await net.pass(500);
  return { chat, net };
}

it('is online again within 3 seconds after a change of network', async (t) => {
  const { chat, net } = await connected(t);
  net.change();
  net.swallowsCalls = true;
  chat.refresh();
  const calls = [1, 2, 3].map(() => chat.call('/features', {}));
  await net.pass(500);
  net.swallowsCalls = false;
  chat.reconnect();
  await net.pass(3000);
  assert.deepEqual([chat.status, net.sockets.length], ['online', 2]);
  await Promise.all(calls);
});

it('keeps a connection that answers', async (t) => {
  const { chat, net } = await connected(t);
  chat.reconnect();
  await net.pass(60_000);
  assert.deepEqual([chat.status, net.sockets.length], ['online', 1]);
});

it('finds a dead connection by its heartbeat', async (t) => {
  const { chat, net } = await connected(t);
  net.change();
  await net.pass(21_000);
  assert.deepEqual([chat.status, net.sockets.length], ['online', 2]);
});

it('does not connect before the time of Retry-After', async (t) => {
  const { chat, net } = await connected(t, (count) => count > 1 ? Response.json({ ws_addr: 'ws:' })
    : Response.json({}, { status: 503, headers: { 'Retry-After': '40' } }));
  chat.reconnect();
  await net.pass(39_000);
  assert.deepEqual([chat.status, net.routes], ['offline', 1]);
  await net.pass(2000);
  assert.deepEqual([chat.status, net.routes], ['online', 2]);
});
