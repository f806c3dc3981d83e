// What one user can take of a node, and how large the user can make the responses of others.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';

import { callsOf } from '../../../scripts/bench/abuse/calls.mjs';
import { ClientApi, clientApiOn, clientDescription } from '../support/client_api.mjs';
import { outcomeOf } from '../support/jwt.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';

const range = (count) => Array.from({ length: count }, (_, i) => i);
const person = (channel_id) => ({ channel_id, channel_type: 1 });
const group = (channel_id) => ({ channel_id, channel_type: 2 });
const text = (content) => JSON.stringify({ type: 1, content });
let node;

before(async () => {
  node = await NodeProcess.start(clientApiOn, '--moderation.on=true', '--search.on=true',
    '--client-api.groups-on=true', '--client-api.call-burst=20', '--cluster.groups=2',
    '--search.time-max=60s', '--storage.reserve-bytes=0');
});
after(() => node.discard());

async function user(uid) {
  await node.addUsers(uid);
  return new ClientApi(node, uid);
}

const send = (from_uid, to, payload) => node.must('/message/send',
  { from_uid, ...to, payload: Buffer.from(payload).toString('base64') });

test('a page of the catch-up ends at its size, and previews make it short', async () => {
  const ann = await user('ann');
  const large = text('中'.repeat(100_000));
  for (const from of ['s0', 's1', 's2', 's2', 's2', 's2'])
    await send(from, person('ann'), large);
  const first = await ann.ok('/conversation/sync', { cursor: '', msg_count: 4 });
  const second = await ann.ok('/conversation/sync', { cursor: first.cursor, msg_count: 4 });
  assert.deepEqual([first, second].map((page) => [page.more,
    ...page.conversations.map((x) => `${x.channel_id} ${x.recents.map((m) => m.message_seq)}`)]),
  [[1, 's0 1', 's1 1'], [0, 's2 4,3']]);
  for (const cursor of ['', undefined]) {
    const res = await ann.ok('/conversation/sync', { cursor, msg_count: 1, preview_bytes: 64 });
    assert.deepEqual((res.conversations ?? res).map(({ recents: [x] }) =>
      [Buffer.from(x.payload, 'base64').toString(), x.payload_size]),
    range(3).map(() => [text('中'.repeat(13)), Buffer.byteLength(large)]));
  }
  for (const [path, body] of [['/channel/messagesync', { limit: 1 }], ['/messages', { message_seqs: [4] }]]) {
    const { messages: [x] } = await ann.ok(path, { ...person('s2'), ...body });
    assert.ok(Buffer.from(x.payload, 'base64').toString() === large && x.channel_id === 's2', path);
  }
  assert.equal(await ann.outcome('/conversation/sync', { preview_bytes: 63 }), '400 invalid_request');
});

test('many reactions can be read as counts, without those of blocked users', async () => {
  const [bea, team] = [await user('bea'), group('team')];
  const reactions = { bea: '🎉', r1: '👍', r2: '👍', rude: '💩' };
  await node.must('/channel', { ...team, subscribers: Object.keys(reactions) });
  await send('bea', team, text('hi'));
  const [{ message_idstr: message_id }] = await node.history('bea', 'team', 2);
  for (const [login_uid, emoji] of Object.entries(reactions))
    await node.must('/reaction/set', { login_uid, ...team, message_id, emoji });
  await bea.ok('/user/block', { target_uid: 'rude', blocked: 1 });
  const read = async (reactions_max) => [
    (await bea.ok('/channel/messagesync', { ...team, reactions_max })).messages[0],
    (await bea.ok('/messages', { ...team, message_seqs: [1], reactions_max })).messages[0],
    (await bea.ok('/conversation/sync', { msg_count: 1, reactions_max }))[0].recents[0],
  ].map((x) => [x.reactions?.length, x.reaction_total, x.reaction_counts]);
  assert.deepEqual(await read(2), range(3).map(() =>
    [undefined, 3, [{ emoji: '👍', count: 2, own: 0 }, { emoji: '🎉', count: 1, own: 1 }]]));
  assert.deepEqual(await read(3), range(3).map(() => [3, undefined, undefined]));
});

test('the catch-up names no members of a one-to-one chat', async () => {
  await send('dan', person('cem'), text('hi'));
  const { conversations: [chat] } = await (await user('cem')).ok('/conversation/sync', { cursor: '' });
  assert.deepEqual(chat.changes, ['messages', 'extras', 'profile', 'conversation']);
});

/** Returns a cursor as release 0.4.0 wrote it, for the user and the store of the cursor `sealed`. */
function plainCursor(sealed, positions) {
  const rest = Buffer.from([1, ...Buffer.from(sealed, 'base64').subarray(5, 29),
    positions.length, 0, 1, ...positions, 0, 0, 0, 0]);
  const crc32c = rest.reduce((sum, byte) => range(8)
    .reduce((x) => (x >>> 1) ^ (x & 1 ? 0x82f63b78 : 0), sum ^ byte), ~0);
  const head = Buffer.alloc(4);
  head.writeInt32LE(~crc32c);
  return Buffer.concat([head, rest]).toString('base64');
}

test('cursors are opaque, and one of an earlier release still works', async () => {
  const kim = await user('kim');
  const sync = (cursor) => kim.ok('/conversation/sync', { cursor });
  const { cursor } = await sync('');
  const again = await sync(cursor);
  assert.equal(again.reset, 0);
  assert.notEqual(again.cursor, cursor);
  await send('lea', person('kim'), text('hi'));
  const old = await sync(plainCursor(cursor, [1, 1]));
  assert.deepEqual([old.reset, old.conversations.length, old.cursor.length], [0, 1, cursor.length]);
});

test('a call that is larger than the burst runs, and Retry-After has the real wait', async () => {
  const eva = await user('eva');
  const body = `{"msg_count":1${' '.repeat(2_000_000)}}`;
  await eva.ok('/conversation/sync', body);
  const res = await eventually(async () => {
    const x = await eva.call('/conversation/sync', body).catch(() => undefined);
    return x?.status === 429 && x;
  }, 'status 429');
  await sleep(1_000 * res.headers['retry-after']);
  await eva.ok('/conversation/sync', body);
});

test('adding and removing invented members counts as many calls', async () => {
  const subscribers = range(100).map((i) => `invented${i}`);
  for (const path of ['/channel/subscriber_add', '/channel/subscriber_remove']) {
    const owner = await user(`owner-${path.slice(20)}`);
    const { channel_id } = await node.must('/channel/create', { login_uid: owner.uid,
      request_id: 'r', subscribers: path.endsWith('add') ? [] : subscribers });
    const earlier = await node.metric('jindou_client_api_extra_calls_total');
    await owner.ok(path, { ...group(channel_id), subscribers });
    assert.ok(await node.metric('jindou_client_api_extra_calls_total') - earlier >= 8, path);
  }
});

test('a search counts by the size of its hits', async () => {
  const lea = await user('lea');
  await send('lea', person('lea'), text(`needle ${'a'.repeat(160_000)}`));
  const earlier = await node.metric('jindou_client_api_extra_calls_total');
  assert.equal((await lea.search({ payload: { content: 'needle' } })).total, 1);
  assert.ok(await node.metric('jindou_client_api_extra_calls_total') - earlier >= 10);
});

test('a user who has searched for too long gets 429, and others still search', async () => {
  const [mal, fay] = [await user('mal'), await user('fay')];
  const words = range(31).map((i) => `${'1'.repeat(20)}x${i}`).join(' ');
  for (const i of range(3))
    await send('mal', person('mal'), text(`${'1'.repeat(700_000 + i)} ${words}`));
  await send('gus', person('fay'), text('lunch'));
  const slow = { payload: { content: `${words} ${'1'.repeat(20)}y` } };
  await eventually(async () => {
    await mal.call('/message/search', slow);
    return await node.metric('jindou_searches_rejected_total') > 0;
  }, 'the end of the share');
  assert.equal((await fay.search({ payload: { content: 'lunch' } })).total, 1);
});

test('the connections of a user share one limit of frames', async () => {
  const frames = {
    ping: () => Buffer.from([0x70]),
    recvack: () => Buffer.from([0x60, 12, ...range(12)]),
    send: (x) => x.sendFrame(text('hi'), 'nowhere', 2),
  };
  for (const [uid, frameOf] of Object.entries(frames)) {
    await node.addUsers(uid);
    const all = await Promise.all(range(4).map(() => node.login(uid)));
    for (const x of all) // One connection alone may send so many.
      x.socket.write(Buffer.concat(range(900).map(() => frameOf(x))));
    await eventually(() => all.some((x) => x.closed), `a close after ${uid}`);
  }
});

test('the RECVACKs of messages do not count as frames', async () => {
  await node.addUsers('hal');
  const honest = await node.login('hal');
  for (let sent = 0; sent < 1_500; sent += 100)
    await Promise.all(range(100).map(() => node.must('/message/send',
      { from_uid: 'bot', ...person('hal'), header: { no_persist: 1 }, payload: btoa('{}') })));
  await eventually(() => honest.recvs.length === 1_500, 'the messages');
  assert.equal((await honest.send(text('hi'), 'hal')).reason, 1);
});

test('a user who logs in too often is rejected', async () => {
  await node.addUsers('ida', 'jon');
  const logIn = (uid) => outcomeOf(node, uid, `${uid}-token`, { deviceFlag: 1, deviceId: 'one' });
  await eventually(async () => (await Promise.all(range(10).map(() => logIn('ida')))).includes('closed'),
    'a rejection');
  assert.equal(await logIn('jon'), 1);
});

test('the benchmark abuse has every call of the client API', async () => {
  assert.deepEqual(Object.keys(callsOf({})).sort(),
    Object.keys((await clientDescription(node)).paths).sort());
});
