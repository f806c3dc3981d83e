// Tests that the client limits the silence of a response, and not its duration.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { miniOptions } from '../build/mini.js';
import { FakeNode } from './fake_node.mjs';

const result = { text: '你好' };
const pause = (ms) => new Promise((go) => setTimeout(go, ms));

/** Its 17 bytes come one by one, and the line is silent after `count` of them. */
function slowly(pauseMs, count = Infinity) {
  const bytes = [...Buffer.from(JSON.stringify(result))];
  return new Response(new ReadableStream({ async start(body) {
    for (const x of bytes.slice(0, count))
      await pause(pauseMs).then(() => body.enqueue(Uint8Array.of(x)));
    if (count >= bytes.length)
      body.close();
  } }));
}

/** Makes a call whose attempts get `responses`. Returns its result and its number of attempts. */
function callWith(node, chat, ...responses) {
  const outcome = { attempts: 0 };
  node.routes['/messages'] = () => responses[outcome.attempts++]?.() ?? result;
  chat.call('/messages', {}).then((x) => Object.assign(outcome, x), () => {});
  return outcome;
}

it('does not abort a response that keeps arriving', async (t) => {
  const node = new FakeNode(t);
  const outcome = callWith(node, await node.start(), () => slowly(15_000));
  await node.pass(260_000);
  assert.deepEqual(outcome, { attempts: 1, ...result });
});

it('does not abort it when it delays the PONG', async (t) => {
  const node = new FakeNode(t);
  const chat = await node.start();
  const outcome = callWith(node, chat, () => slowly(2000));
  await node.pass(100);
  node.socket.send = () => {};
  chat.reconnect();
  await node.pass(35_000);
  assert.deepEqual([outcome, node.logins.length], [{ attempts: 1, ...result }, 2]);
});

for (const [name, respond, seconds] of [
  ['does not begin', () => new Promise(() => {}), 10],
  ['falls silent', () => slowly(1000, 5), 25],
]) {
  it(`repeats a call whose response ${name}`, async (t) => {
    const node = new FakeNode(t);
    const outcome = callWith(node, await node.start(), respond);
    await node.pass(seconds * 1000 - 500);
    assert.deepEqual(outcome, { attempts: 1 });
    await node.pass(2000);
    assert.deepEqual(outcome, { attempts: 2, ...result });
  });
}

/** As in React Native, the `fetch` of a mini-program returns only a whole response. */
function miniChat(node) {
  const request = ({ url, header, data, timeout, success, fail }) => {
    setTimeout(() => fail({ errMsg: 'timeout' }), timeout);
    node.fetchOf()(url, { headers: header, body: data })
      .then(async (x) => success({ statusCode: x.status, header: {}, data: await x.text() }));
    return { abort() {} };
  };
  return node.start({ fetch: miniOptions({ request }).fetch });
}

it('waits 2 minutes for a response that shows no progress, while the socket works', async (t) => {
  const node = new FakeNode(t);
  const chat = await miniChat(node);
  const slow = callWith(node, chat, () => slowly(6000));
  await node.pass(105_000);
  assert.deepEqual(slow, { attempts: 1, ...result });
  const dead = callWith(node, chat, () => slowly(1000, 0));
  await node.pass(122_000);
  assert.deepEqual(dead, { attempts: 2, ...result });
  const offline = callWith(node, chat, () => slowly(1000, 0));
  chat.cut();
  await node.pass(12_000);
  assert.deepEqual(offline, { attempts: 2, ...result });
});
