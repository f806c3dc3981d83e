// Simulates a back end behind a load balancer, which sends each HTTP call to
// the next of three nodes.
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { after, before, test } from 'node:test';

import { Api, group, moved, movedId, plain, words } from '../support/api.mjs';
import { Client } from '../support/client5.mjs';
import { Cluster } from '../support/cluster.mjs';
import { JsonClient } from '../support/json_client.mjs';
import { eventually, retryIfLate } from '../support/node_process.mjs';
import { ask } from '../support/shell.mjs';

let cluster, apis, turn = 0;

before(async () => {
  cluster = await Cluster.plan(['--auth.token-auth-on=false', '--cluster.groups=4',
    '--message-retry.interval=1s', '--message-retry.scan-interval=100ms',
    '--message-retry.max-count=1000']);
  // Node 3 then creates a token that differs from the others.
  rmSync(`${cluster.node(3).dataFolder}/manager.token`);
  await cluster.run();
  apis = await Promise.all(cluster.nodes.map(Api.of));
});

after(() => cluster.discard());

const next = () => apis[turn++ % apis.length];

/** Makes the call at all nodes, asserts equal responses and returns one. */
async function everywhere(...call) {
  const all = await Promise.all(apis.map((x) => x.ok(...call)));
  all.forEach((x) => assert.deepEqual(x, all[0]));
  return all[0];
}

test('a stream reaches every node in its order', async (t) => {
  const readers = cluster.nodes.map((x) => new JsonClient(`ws://${x.ws}`, 'ann', 't'));
  t.after(() => readers.forEach((x) => x.close()));
  await Promise.all(readers.map((x) => x.connect()));
  const chat = { channel_id: 'ann', channel_type: 1 };
  const event = await next().stream(chat, 'n');
  for (const letter of 'streamed')
    await next().ok(...event('delta', words(letter)));
  const last = await everywhere(
    '/channel/last_message?channel_id=bot&channel_type=1&login_uid=ann');
  assert.equal(plain(last.stream_data), 'streamed');
  await next().ok(...event('close'));
  const { data } = await everywhere('/message/eventsync',
    { ...chat, from_uid: 'bot', client_msg_no: 'n' });
  assert.equal(data.events[0].payload.text, 'streamed');
  for (const { events } of readers) {
    await eventually(() => events.at(-1)?.type === 'stream.close', 'the end');
    assert.equal(events.map((x) => JSON.parse(x.data).payload?.delta).join(''),
      'streamed');
  }
});

test('a delta with an offset is appended and pushed once', async (t) => {
  const reader = new JsonClient(`ws://${cluster.node(2).ws}`, 'cem', 't');
  t.after(() => reader.close());
  await reader.connect();
  const event = await next().stream({ channel_id: 'cem', channel_type: 1 }, 'o');
  // A new cluster raises its feature level just after it has started.
  await eventually(async () => (await next().call(
    ...event('delta', words('é'), { offset: 0 }))).status === 200, 'level 2');
  for (const offset of [0, 2, 4])
    await everywhere(...event('delta', words('é'), { offset }));
  await next().refuses(/^offset does not match/,
    ...event('delta', words('é'), { offset: 7 }));
  await next().ok(...event('close'));
  const last = await everywhere(
    '/channel/last_message?channel_id=bot&channel_type=1&login_uid=cem');
  assert.equal(plain(last.stream_data), 'ééé');
  await eventually(() => reader.events.at(-1)?.type === 'stream.close', 'the end');
  assert.deepEqual(reader.events.map((x) => JSON.parse(x.data).offset),
    [0, 2, 4, undefined]);
});

test('no node delivers a purged message again', async (t) => {
  const all = cluster.nodes.map((_, i) =>
    Object.assign(new Client(`mute${i}`, 't'), { acknowledges: false }));
  t.after(() => all.forEach((x) => x.close()));
  await Promise.all(all.map((x, i) => x.login(cluster.nodes[i].tcp)));
  const g = group('purged');
  await next().ok('/channel', { ...g, subscribers: all.map((_, i) => `mute${i}`) });
  const send = () => next().ok('/message/send', { ...g, payload: 'aGk=' });
  await send();
  await eventually(() => all.every((x) => x.recvs.length > 0), 'the first RECVs');
  await next().ok('/channel/purge', g);
  await send();
  for (const { recvs } of all) {
    const seqs = () => recvs.map((x) => x.seq).join('');
    await eventually(() => /2.*2/.test(seqs()), 'a retry', 60_000);
    assert.match(seqs(), /^1+2+$/);
  }
});

test('imported and sent messages are found at every node', async () => {
  const g = group('g');
  for (const first of [1, 4, 7])
    await next().ok('/import/messages',
      { channels: [moved(g, first, 4, { setting: 2 })] });
  await next().ok('/import/events',
    { events: [{ ...g, client_msg_no: 'old-2', status: 'closed' }] });
  await next().ok('/channel', { ...g, subscribers: ['u'] });
  await next().ok('/import/conversations',
    { conversations: [{ uid: 'u', ...g, readed_to_msg_seq: 8 }] });
  for (const client_msg_no of 'abc')
    await next().ok('/message/send', { ...g, client_msg_no, payload: 'aGk=' });
  const a = await everywhere(
    '/message/byclientmsgno?channel_id=g&channel_type=2&client_msg_no=a');
  assert.deepEqual(
    await everywhere('/message', { ...g, message_id: BigInt(a.message_idstr) }), a);
  const { messages } = await everywhere('/messages',
    { ...g, message_ids: [2, 5, 10].map(movedId) });
  assert.deepEqual(messages.map((x) => [x.timestamp % 1e8, x.end]),
    [[2, 1], [5, undefined], [10, undefined]]);
  const [chat] = await everywhere('/conversation/sync', { uid: 'u', msg_count: 1 });
  assert.equal(chat.unread, 5);
});

test('commands read at one node are confirmed at another', async () => {
  const uid = 'away';
  const command = (client_msg_no) => next().ok('/message/send', { client_msg_no,
    header: { sync_once: 1 }, channel_id: uid, channel_type: 1, payload: 'aGk=' });
  await command('told');
  assert.equal((await next().ok('/message/sync', { uid })).length, 1);
  await command('later');
  await next().ok('/message/syncack', { uid, last_message_seq: 1 });
  const left = await everywhere('/message/sync', { uid });
  assert.deepEqual(left.map((x) => x.client_msg_no), ['later']);
});

test('a connection is served, listed and kicked from elsewhere', async (t) => {
  const far = new Client('far', 't');
  t.after(() => far.close());
  await far.login(cluster.node(3).tcp);
  await apis[0].ok('/tmpchannel/subscriber_set', { channel_id: 't', uids: ['far'] });
  assert.deepEqual(await everywhere('/cluster/channels/t/8/subscribers'), ['far']);
  await apis[1].ok('/message/send', { channel_id: 't', channel_type: 8, payload: 'aGk=' });
  await eventually(() => far.recvs.length, 'the RECV');
  const found = await eventually(async () =>
    (await apis[0].ok('/connz?uid=far&node_id=3')).connections[0], 'the row');
  await apis[0].ok('/conn/kick', { uid: 'far', conn_id: found.id });
  await eventually(() => far.disconnect?.text === 'server kick', 'the kick');
  assert.equal((await apis[1].ok('/varz')).server_id, '2');
});

test('/connz sorts the connections of all nodes by their counters', async (t) => {
  for (const [i, sends] of [2, 3, 1].entries()) {
    const x = new Client(`busy-${sends}`, 't');
    t.after(() => x.close());
    await x.login(cluster.nodes[i].tcp);
    for (let n = 0; n < sends; ++n)
      await x.send('hello', 'nobody', 1);
  }
  for (const api of apis) {
    const rows = async (query) => (await api.ok(`/connz?uid=busy&${query}`))
      .connections.map((x) => [x.node_id, x.in_msgs]);
    // A node waits 2 s for the counters of the other members.
    await retryIfLate(2_000, async () => {
      assert.deepEqual(await rows('sort=inMsgDesc'), [[2, 3], [1, 2], [3, 1]]);
      assert.deepEqual(await rows('sort=inMsgBytes&offset=1&limit=1'), [[1, 2]]);
      assert.deepEqual(await rows('node_id=2'), [[2, 3]]);
    });
  }
  assert.equal((await ask(cluster.node(1), 'why 1/busy-3 3 nobody --limit 5')).from,
    'busy-3');
});

test('a named token works on all nodes at once, except on an isolated one', async () => {
  const statuses = (token) => Promise.all(apis.map(async (x) =>
    (await x.as(token).call('/varz')).status));
  assert.deepEqual(await statuses(cluster.node(3).token), [401, 401, 200]);
  let token = 'none';
  for (const at of apis) {
    const old = token;
    ({ token } = (await at.ok('/tokens/set', { name: 'shop' })).data);
    assert.deepEqual(await Promise.all([old, token].map(statuses)),
      [[401, 401, 401], [200, 200, 200]]);
  }
  await Promise.all([1, 2].map((id) => cluster.kill(id)));
  await eventually(async () =>
    /unavailable/.test((await apis[2].as(token).call('/varz')).body.msg), 'doubt');
  await apis[2].ok('/varz');
});
