// Runs WuKongIM's EasySDK for JavaScript, which uses JSON-RPC, against a node.
// It connects to the path /v3, unless a test names another address.
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { connect, createServer } from 'node:net';
import { after, before, it } from 'node:test';

import { eventually, NodeProcess } from '../support/node_process.mjs';

const { WKIM, WKIMChannelType, WKIMEvent } = createRequire(import.meta.url)('easyjssdk');
const { Group, Person } = WKIMChannelType;

const text = (content) => ({ type: 1, content });

let node;

before(async () => {
  node = await NodeProcess.start('--storage.reserve-bytes=0');
  await node.addUsers('ann', 'ben', 'cem', 'dan', 'eve');
  await node.must('/channel', { channel_id: 'club', channel_type: 2, subscribers: ['ann', 'ben'] });
});

after(() => node.discard());

/** Returns an SDK that is not connected. Its `got` has a list for each event. */
function sdkOf(t, uid, { token = `${uid}-token`, address = `${node.ws}/v3` } = {}) {
  const sdk = WKIM.init(`ws://${address}`, { uid, token }, { singleton: false });
  t.after(() => sdk.destroy());
  sdk.got = {};
  for (const name of Object.values(WKIMEvent)) {
    sdk.got[name] = [];
    sdk.on(name, (x) => sdk.got[name].push(x));
  }
  return sdk;
}

/** A busy machine can miss the time that the node or the SDK allows for a login. */
async function loggedIn(...args) {
  const sdk = sdkOf(...args);
  await eventually(() => sdk.connect().then(() => true, () => false), 'the login');
  Object.values(sdk.got).forEach((list) => list.splice(0));
  return sdk;
}

it('sends to a user and to a group, and acknowledges what it receives', async (t) => {
  const ann = await loggedIn(t, 'ann', { address: node.ws }), ben = await loggedIn(t, 'ben');
  const send = (id, type) => ann.send(id, type, text('你好 "<b>" 👍'), { clientMsgNo: id });
  for (const [i, [id, type, seenAs]] of [['ben', Person, 'ann'], ['club', Group, 'club']].entries()) {
    const ack = await send(id, type);
    const x = await eventually(() => ben.got.message[i], 'the message');
    assert.deepEqual([ack.reasonCode, x.messageId, x.messageSeq, x.fromUid, x.channelId, x.channelType, x.payload],
      [1, ack.messageId, 1, 'ann', seenAs, type, text('你好 "<b>" 👍')]);
    assert.deepEqual(await send(id, type), ack);
  }
  await eventually(async () => await node.metric('jindou_recvacks_total') >= 2, 'the RECVACKs');
  // The SDK itself sends this only after 25 seconds.
  await Promise.all([ann, ben].map((x) => x.sendRequest('ping', {})));
});

it('reports a wrong token, and a message that the node rejects', async (t) => {
  for (const address of [node.ws, `${node.ws}/v3`]) {
    const wrong = sdkOf(t, 'cem', { token: 'wrong', address });
    await eventually(() => wrong.connect().then(() => false, (x) => x.code === 2), 'the rejection');
    assert.deepEqual([wrong.got.connect, wrong.got.reconnecting], [[], []]);
  }
  const cem = await loggedIn(t, 'cem');
  await assert.rejects(cem.send('club', Group, text('hi')), { code: 3 });
});

it('receives, and gets a rejection as a result, at an address without /v3', async (t) => {
  const cem = await loggedIn(t, 'cem', { address: node.ws }), dan = await loggedIn(t, 'dan');
  assert.equal((await cem.send('club', Group, text('hi'))).reasonCode, 3);
  await dan.send('cem', Person, text('你好'));
  assert.deepEqual((await eventually(() => cem.got.message[0], 'the message')).payload, text('你好'));
});

it('gets the events of a streamed message', async (t) => {
  const dan = await loggedIn(t, 'dan');
  const stream = { channel_id: 'dan', channel_type: 1, from_uid: 'ann', client_msg_no: 'answer' };
  await node.must('/message/send', { ...stream, is_stream: 1, payload: btoa('{"type":1}') });
  await node.must('/message/event', { ...stream, event_id: 'e1', event_type: 'stream.delta', payload: { kind: 'text', delta: 'Hi' } });
  const { id, type, data } = await eventually(() => dan.got.customevent[0], 'the event');
  assert.deepEqual([id, type, data.client_msg_no, data.payload.delta], ['e1', 'stream.delta', 'answer', 'Hi']);
});

it('connects again after a broken connection, but not after a kick', async (t) => {
  const sockets = [];
  const proxy = createServer((from) => {
    const to = connect(Number(node.ws.split(':')[1]), '127.0.0.1');
    sockets.push(from, to);
    [from, to].forEach((x) => x.on('error', () => {}));
    from.pipe(to).pipe(from);
  });
  await new Promise((done) => { proxy.listen(0, '127.0.0.1', done); });
  const breakAll = () => sockets.splice(0).forEach((x) => x.destroy());
  t.after(() => proxy.close() && breakAll());
  const eve = await loggedIn(t, 'eve', { address: `127.0.0.1:${proxy.address().port}/v3` });
  breakAll();
  await eventually(() => eve.got.connect[0], 'the next login');
  assert.equal((await eve.send('ann', Person, text('back'))).reasonCode, 1);
  const attempts = eve.got.reconnecting.length;
  await node.must('/user/device_quit', { uid: 'eve', device_flag: 1 });
  await eventually(() => eve.got.disconnect.some((x) => x.reasonCode === 12), 'the kick');
  assert.deepEqual([eve.isConnected, eve.got.reconnecting.length], [false, attempts]);
});
