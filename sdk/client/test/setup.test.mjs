// Tests that each mistake in the set-up causes an error that names it.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { unreachable } from '../build/setup_errors.js';
import { FakeNode, jwt } from './fake_node.mjs';

const token = jwt({ sub: 'me' });
const fails = (text) => () => { throw new Error(text); };
const answers = (body, status) => ({ fetch: async () => new Response(body, { status }) });

class ClosedSocket {
  constructor() {
    queueMicrotask(() => this.onclose());
  }
  close() {}
}

const mistakes = {
  'a token function that throws': [{ token: fails('no session') }, /function has failed.*no session/],
  'a token function without a result': [{ token: () => {} }, /returned undefined/],
  'a token in an object': [{ token: () => ({ token }) }, /returned an object/],
  'a token in JSON': [{ token: () => JSON.stringify({ token }) }, /returned JSON/],
  'a login page in place of a token': [{ token: () => '<!doctype html>' }, /returned HTML/],
  'a token with its scheme': [{ token: () => `Bearer ${token}` }, /"Bearer"/],
  'a stored token without a uid': [{ token: () => 'stored' }, /needs options\.uid/],
  'a URL without a server': [{ offline: true }, /cannot reach http:\/\/node/],
  'the URL of a web site': [answers('<html>', 200), /not answer as the client API/],
  'the URL of another API': [answers('{}', 200), /not answer as the client API/],
  'a URL with a wrong path': [answers('', 404), /not answer as the client API/],
  'a rejected token': [answers('{"code":"unauthorized","msg":"wrong key"}', 401), /wrong key/],
  'a WebSocket that is not reachable': [{ WebSocket: ClosedSocket }, /ws:\/\/node.*external-ws-addr/],
  'a WebSocket that is forbidden': [{ WebSocket: class { x = fails('insecure')(); } }, /insecure/],
};

for (const [name, [options, pattern]] of Object.entries(mistakes)) {
  it(`names ${name}`, async (t) => {
    const { errors } = await new FakeNode(t).start(options);
    assert.match(errors[0].message, pattern);
    assert.ok(errors.every((x) => x.setup && !x.message.includes(token)));
  });
}

it('gets the reason for a rejected login from the client API', async (t) => {
  const node = new FakeNode(t);
  node.loginReason = () => 2;
  for (const pattern of [/reason 2 \(AuthFail\)/, /wrong key/]) {
    const chat = node.open({ uid: 'me', socketUrl: 'ws://node' });
    await node.pass(2000);
    assert.deepEqual([chat.status, chat.errors.length], ['rejected', 1]);
    assert.match(chat.errors[0].message, pattern);
    node.routes['/route'] =
      () => Response.json({ code: 'unauthorized', msg: 'wrong key' }, { status: 401 });
  }
});

it('does not blame the set-up for a later loss of the network', async (t) => {
  const node = new FakeNode(t);
  const chat = await node.start();
  chat.cut();
  await node.pass(3000);
  assert.deepEqual([...new Set(chat.errors.map((x) => x.setup))], [false]);
});

it('tells a forbidden origin from an unreachable server', async (t) => {
  globalThis.location = new URL('https://shop.example.com/chat');
  t.after(() => delete globalThis.location);
  const text = async (address, responds) =>
    (await unreachable(address, 'TypeError', async () => responds)).message;
  assert.match(await text('https://node', true), /https:\/\/shop\.example\.com to client-api\.origins/);
  assert.match(await text('https://node', false), /Check the URL/);
  assert.match(await text('http://node', false), /needs a URL with https/);
  assert.match(await text('node:5002', false), /must begin with http/);
});
