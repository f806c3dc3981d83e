// Who gets the notice onlineStatus, and when. The unit tests have the exact timing.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { Cluster } from '../support/cluster.mjs';
import { exportedRecords } from '../support/export.mjs';
import { nowInSeconds } from '../support/jwt.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';

const options = ['--cluster.groups=2', '--storage.reserve-bytes=0', clientApiOn,
  '--client-api.offline-delay=300ms', '--client-api.node-loss-delay=2s',
  '--client-api.presence-interval=0s'];
const team = { channel_id: 'team', channel_type: 2 };
const user = (uid) => ({ channel_id: uid, channel_type: 1 });
const inTeam = (...uids) => uids.map((uid) => ({ ...team, uid }));
const say = (node, from_uid, to) =>
  node.must('/message/send', { ...to, from_uid, payload: btoa('{"type":1}') });

async function watch(client, channels) {
  const text = JSON.stringify({ type: 99, cmd: 'watchPresence', param: { channels } });
  return (await client.send(text, '____system', 1, { flags: 1 })).reason;
}

const noticesOf = (client) => client.recvs.map((x) => JSON.parse(x.text))
  .filter((x) => x.type === 99 && /onlineStatus|watchPresence/.test(x.cmd)).map((x) => x.param);
const statesOf = (client) => noticesOf(client).map((x) => `${x.uid} ${x.online}`);

/** Waits until the newest notice about a user has this state, and returns it. */
const state = (client, uid, online) => eventually(() => {
  const last = noticesOf(client).findLast((x) => x.uid === uid);
  return last?.online === online && last;
}, `${uid} ${online} for ${client.uid}`);

const presence = async (node, uid) => (await node.must('/user/presence', { uids: [uid] })).users[0];

const storedTime = async (node, uid) =>
  (await exportedRecords(node, uid)).find((x) => x.type === 'last_seen')?.last_offline;

async function checkPrivacy([first, second, third]) {
  const writers = ['ben', 'denies', 'hides', 'left', 'erased'];
  await first.addUsers('ann', 'silent', 'stranger', ...writers);
  await first.must('/channel', { ...team, subscribers: ['ann', 'silent', ...writers] });
  for (const uid of writers)
    await say(first, uid, team);
  await say(first, 'ann', user('silent'));
  await say(first, 'ben', user('left'));
  const watched = await Promise.all([...writers, 'silent'].map((uid) => second.login(uid)));
  const [ann, otherDevice, stranger, left] = [await first.login('ann'),
    await first.login('ann'), await third.login('stranger'), await third.login('left')];

  assert.equal(await watch(stranger, [...inTeam('ben'), { ...user('ben'), uid: 'ben' },
    { ...user('left@ben'), uid: 'ben' }, { ...user('ben@left'), uid: 'ben' },
    { ...user('left'), uid: 'ben' }]), 1);
  assert.equal(await watch(left, inTeam('ben')), 1);
  assert.equal(await watch(ann, [...inTeam('silent', ...writers),
    { ...user('silent'), uid: 'silent' }]), 1);
  assert.equal(await watch(ann, inTeam(...Array(201).fill('ben'))), 11);
  await Promise.all([state(left, 'ben', 1), ...writers.map((uid) => state(ann, uid, 1))]);
  assert.deepEqual(await state(ann, 'ben', 1),
    { ...team, uid: 'ben', online: 1, all_offline: 0, main_device_flag: 1, last_offline: 0 });

  await third.must('/channel/blacklist_add', { ...user('denies'), uids: ['ann'] });
  await new ClientApi(third, 'hides').ok('/channel/profile', { ...user('hides'), hide_presence: 1 });
  await third.must('/channel/subscriber_remove', { ...team, subscribers: ['left'] });
  // A watcher who loses the right gets a last notice, although nobody goes offline.
  for (const [watcher, uid] of [[ann, 'denies'], [ann, 'hides'], [ann, 'left'], [left, 'ben']])
    assert.deepEqual(await state(watcher, uid, 0),
      { ...team, uid, online: 0, all_offline: 1, main_device_flag: 0, last_offline: 0 });
  await third.erase('erased');
  watched.reverse().forEach((x) => x.close());
  const began = nowInSeconds();
  const { last_offline } = await state(ann, 'ben', 0);
  assert.ok(last_offline >= began - 1 && last_offline <= nowInSeconds());
  for (const uid of ['ben', 'hides'])
    await eventually(() => storedTime(third, uid), `the stored time of ${uid}`);

  await settle([first, second, third], { timersOf: ['watching'] });
  assert.deepEqual(statesOf(left), ['ben 1', 'ben 0'], 'a former member');
  left.close();
  await eventually(() => storedTime(first, 'left'), 'the stored time of left');
  await state(ann, 'erased', 0);
  await settle([first, second, third], { timersOf: ['watching'] });
  assert.deepEqual([...new Set(statesOf(ann))].sort(),
    writers.flatMap((uid) => [`${uid} 1`, `${uid} 0`]).sort());
  assert.deepEqual(noticesOf(ann).filter((x) => x.last_offline && x.uid !== 'erased')
    .map((x) => x.uid), ['ben']);
  assert.deepEqual([...statesOf(stranger), ...statesOf(otherDevice)], []);
  assert.equal(await storedTime(first, 'erased'), undefined);
  assert.equal((await presence(first, 'erased')).last_offline, 0);
  assert.equal((await presence(first, 'hides')).hide_presence, 1);
  return ann;
}

test('three nodes apply the privacy rule, and outlast the loss of a node', async (t) => {
  const cluster = await Cluster.start(...options);
  t.after(() => cluster.discard());
  const [first, second, third] = cluster.nodes;
  const ann = await checkPrivacy(cluster.nodes);

  await say(first, 'silent', user('ann'));
  await second.login('silent');
  await watch(ann, [{ ...user('silent'), uid: 'silent' }]);
  await state(ann, 'silent', 1);
  const killed = Date.now();
  await second.kill();
  await eventually(async () => (await third.post('/user/presence', { uids: ['silent'] }))
    .body.users?.[0].online === 0, 'the end of the delay');
  assert.ok(Date.now() - killed >= 2_000);
  assert.ok((await state(ann, 'silent', 0)).last_offline >= Math.floor(killed / 1_000));
});

test('after a lost network, all nodes have the time of the last frame', async (t) => {
  const cluster = await Cluster.start(...options, '--gateway.conn-idle-time=2s');
  t.after(() => cluster.discard());
  const [first] = cluster.nodes;
  await first.addUsers('ben');
  const ben = await first.login('ben');
  await eventually(() => ben.closed, 'the timeout');
  for (const node of cluster.nodes) {
    const time = await eventually(async () => (await presence(node, 'ben')).last_offline, 'the time');
    assert.ok(time <= nowInSeconds() - 2, `${time} at ${nowInSeconds()}`);
  }
});

test('a single node stores the time of its users when it stops', async (t) => {
  const node = await NodeProcess.startFor(t, ...options);
  await node.addUsers('ann', 'ben');
  await (await node.login('ben')).send('{"type":1}', 'ann');
  assert.equal((await presence(node, 'ben')).online, 1);
  const stopped = nowInSeconds();
  await node.stop();
  await node.run();
  const ann = await node.login('ann');
  await watch(ann, [{ ...user('ben'), uid: 'ben' }]);
  assert.ok((await state(ann, 'ben', 0)).last_offline >= stopped);
  ann.close();
  await eventually(async () => await node.metric('jindou_presence_watches') === 0, 'no watch');
});
