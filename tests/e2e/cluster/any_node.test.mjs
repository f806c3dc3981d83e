// Checks that any of three nodes can serve any client and any HTTP call, also
// during an election.
// Part of `make test`.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { type as frameType } from '../support/client5.mjs';
import { Cluster } from '../support/cluster.mjs';
import { eventually, retryIfLate } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';
import { ask, makeLeader } from '../support/shell.mjs';

const noPersist = { flags: 1 };
const everybody = ['ann', 'ben', 'cy'];
let cluster, one, two, three, ann, ben, cy;

before(async () => {
  cluster = await Cluster.start();
  [one, two, three] = cluster.nodes;
  await two.addUsers(...everybody);
  [ann, ben, cy] = await Promise.all(
    everybody.map((uid, i) => cluster.nodes[i].login(uid)));
});

after(async () => {
  for (const c of [ann, ben, cy])
    c?.close();
  await cluster?.discard();
});

const named = (id, type = 2) => ({ channel_id: id, channel_type: type });
const heard = (c, text) => eventually(
  () => c.recvs.find((m) => m.text === text), `${text} at ${c.uid}`);
const from = (c, id) => c.recvs.filter((m) => m.channelId === id);
const reason = async (c, id, type = 2) => (await c.send('?', id, type)).reason;
const post = (node, text, to, header = {}) => node.must('/message/send', {
  header, from_uid: 'backend', payload: btoa(text), ...to });

async function get(node, path) {
  const res = await fetch(`http://${node.http}${path}`,
    { headers: { token: node.token } });
  return res.json();
}

async function metric(node, name) {
  const page = await node.metrics();
  return Number(page.match(new RegExp(`^jindou_${name}\\S* (\\S+)`, 'm'))[1]);
}

/** Queries all running nodes, asserts equal results and returns the result. */
async function atAll(query) {
  const all = await Promise.all(
    cluster.nodes.filter((x) => x.running).map(query));
  for (const x of all)
    assert.deepEqual(x, all[0]);
  return all[0];
}

/**
 * Lets all clients send at the same time. Each must receive all messages of the
 * others, ordered by sequence number.
 */
async function talk(clients, id, rounds, meanwhile) {
  for (const c of clients)
    c.acks = [];
  for (let i = 0; i < rounds; ++i) {
    for (const c of clients)
      c.socket.write(c.sendFrame(`${c.uid} ${i}`, id, 2));
    await (i === rounds / 2 && meanwhile ? meanwhile()
      : new Promise(setImmediate));
  }
  await eventually(() => clients.every((c) => c.acks.length === rounds
    && from(c, id).length >= rounds * (clients.length - 1)), 'all', 30_000);
  const seqs = Array.from({ length: rounds * clients.length }, (_, i) => i + 1);
  for (const c of clients)
    assert.deepEqual(from(c, id).map((m) => m.seq),
      seqs.filter((seq) => !c.acks.some((x) => x.seq === seq)), c.uid);
}

test('a one-to-one chat starts no channel actor on the third node', async () => {
  const spawned = await metric(two, 'channels_spawned_total');
  const ack = await ann.send('hello', 'cy');
  await cy.send('typing', 'ann', 1, noPersist);
  const m = await heard(cy, 'hello');
  assert.deepEqual([m.channelId, m.seq, m.id], ['ann', 1, ack.id]);
  assert.equal((await heard(ann, 'typing')).channelId, 'cy');
  await settle(cluster);
  assert.equal(await metric(two, 'channels_spawned_total'), spawned);
});

test('every type of channel reaches another node, stored or not', async () => {
  for (const [type, id, subscribers] of [[2, 'g', everybody], [3, 'cy|shop'],
    [4, 'town', everybody], [5, 'topic', everybody], [6, 'news', ['cy']],
    [7, 'data', everybody], [9, 'show', everybody], [10, 'cy', ['ben']],
    [11, 'cy']]) {
    if (subscribers)
      await one.must('/channel', { ...named(id, type), subscribers });
    await ben.send(`kept ${type}`, id, type);
    await ben.send(`live ${type}`, id, type, noPersist);
    await heard(cy, `live ${type}`);
    assert.deepEqual(
      cy.recvs.slice(-2).map((m) => [m.channelId, m.channelType, m.seq]),
      [[id, type, 1], [id, type, 0]]);
  }
});

test('a session receives from a data channel that it subscribed to', async () => {
  assert.equal((await cy.subscribe('feed')).reason, 3);
  await one.must('/channel/flags', { ...named('feed', 7), public_read: 1 });
  assert.equal((await cy.subscribe('feed')).reason, 1);
  await post(one, 'tick', named('feed', 7));
  await post(two, 'tock', named('feed', 7), { no_persist: 1 });
  await heard(cy, 'tick');
  await heard(cy, 'tock');
  await two.must('/channel/flags', { ...named('feed', 7), public_read: 0 });
  assert.equal((await cy.unsubscribe('feed')).reason, 3, 'the subscription has ended');
});

test('commands and messages to a list reach each receiver once', async () => {
  const command = { sync_once: 1 };
  const list = { subscribers: everybody };
  await post(one, 'cmd 1', named('g'), command);
  await post(two, 'cmd 2', named('g'), command);
  await post(two, 'cmd 3', list, command);
  await post(three, 'cmd 4', list, { ...command, no_persist: 1 });
  await three.must('/message/sendbatch',
    { from_uid: 'backend', payload: btoa('cmd 5'), ...list });
  await settle(cluster);
  for (const c of [ann, ben, cy]) {
    assert.deepEqual(c.recvs.map((m) => m.text).filter((x) => x.startsWith('cmd')).sort(),
      [1, 2, 3, 4, 5].map((i) => `cmd ${i}`));
    assert.equal((await heard(c, 'cmd 2')).channelId, 'g');
  }
});

test('a change is visible on all nodes when its call returns 200', async () => {
  const club = named('club');
  const both = { uids: ['ann', 'cy'], subscribers: ['ann', 'cy'] };
  for (const [path, more, due] of [['/channel', both, 1],
    ['/channel/blacklist_add', both, 4], ['/channel/blacklist_remove', both, 1],
    ['/channel/whitelist_set', { uids: ['ben'] }, 13],
    ['/channel/whitelist_remove_all', {}, 1],
    ['/channel/subscriber_remove', both, 3], ['/user/systemuids_add', both, 1],
    ['/user/systemuids_remove', both, 3], ['/channel/subscriber_add', both, 1],
    ['/channel/info', { ban: 1 }, 19]]) {
    await two.must(path, { ...club, ...more });
    assert.deepEqual(await Promise.all([cy, ann].map((c) => reason(c, 'club'))),
      [due, due], path);
  }
  await two.must('/channel/blacklist_add', { ...named('ann', 1), ...both });
  assert.equal(await reason(cy, 'ann', 1), 4);
});

test('every node reads what was acknowledged a moment ago', async () => {
  await one.must('/channel', { ...named('log'), subscribers: ['ann', 'dan'] });
  for (let seq = 1; seq <= 9; ++seq) {
    await post(cluster.nodes[seq % 3], `line ${seq}`, named('log'));
    assert.equal((await atAll((x) => x.history('ann', 'log', 2))).length, seq);
  }
  await two.must('/conversations/setUnread',
    { uid: 'dan', ...named('log'), unread: 4 });
  const chats = await atAll(async (x) => (await x.must('/conversation/sync',
    { uid: 'dan', msg_count: 1 })).map((chat) => chat.unread));
  assert.deepEqual(chats, [4]);
  await post(three, 'missed', named('log'), { sync_once: 1 });
  assert.equal(
    (await atAll((x) => x.must('/message/sync', { uid: 'dan' }))).length, 1);
});

test('lists that three nodes replace at once do not mix', async () => {
  await Promise.all(cluster.nodes.map((x) => x.post('/channel/whitelist_set', {
    ...named('long'),
    uids: Array.from({ length: 1_000 }, (_, i) => `${x.id}-${i}`) })));
  const list = await atAll((x) =>
    get(x, '/channel/whitelist?channel_id=long&channel_type=2'));
  assert.equal(list.length, 1_000);
  assert.equal(new Set(list.map((x) => x.uid[0])).size, 1);
});

test('senders at all nodes receive the messages in the same order', async () => {
  await one.must('/channel', { ...named('all'), subscribers: everybody });
  await talk([ann, ben, cy], 'all', 200);
});

// A stored message waits at most 250 ms for the noPersist message before it.
test('the stored and noPersist messages of a sender keep their order', () => retryIfLate(250, async () => {
  const id = `mixed${Date.now()}`;
  await one.must('/channel', { ...named(id), subscribers: everybody });
  const texts = Array.from({ length: 8 }, (_, i) => `mixed ${i}`);
  for (const [i, text] of texts.entries())
    ann.socket.write(ann.sendFrame(text, id, 2, i % 2 ? noPersist : {}));
  await eventually(() => [ben, cy].every((c) => from(c, id).length >= texts.length), 'all messages');
  for (const c of [ben, cy])
    assert.deepEqual(from(c, id).map((m) => m.text), texts, c.uid);
}));

test('the event of an edit does not overtake the RECV of its message', async () => {
  await one.must('/channel', { ...named('edits'), subscribers: ['cy'] });
  await cy.followUpdates(true);
  const ids = await Promise.all(Array.from({ length: 20 }, async (_, i) => {
    const message_id = (await post(one, 'first', named('edits'))).data.message_idstr;
    await two.must('/message/update', { ...named('edits'), message_id, payload: btoa('second'),
      request_id: `r${i}`, expected_version: '0', expected_content_epoch: '0' });
    return message_id;
  }));
  const placeOf = (kind, bytes) => cy.frames.findIndex((x) => x.kind === kind && x.body.includes(bytes));
  for (const id of ids) {
    const binaryId = Buffer.alloc(8);
    binaryId.writeBigInt64BE(BigInt(id));
    const places = () => [placeOf(frameType.recv, binaryId), placeOf(frameType.event, id)];
    await eventually(() => !places().includes(-1), `the RECV and the event of ${id}`);
    assert.ok(places()[0] < places()[1], id);
  }
});

test('a login and a later sync leave no message between them', async () => {
  await one.must('/channel', { ...named('busy'), subscribers: ['ann', 'dan'] });
  await one.addUsers('dan');
  let [last, hasSynced] = [0, false];
  const sending = (async () => {
    while (!hasSynced)
      last = (await ann.send('more', 'busy', 2)).seq;
  })();
  const dan = await three.login('dan');
  const synced = await two.history('dan', 'busy', 2).finally(() => { hasSynced = true; });
  await sending;
  const known = () => new Set([...synced.map((m) => m.message_seq), ...from(dan, 'busy').map((m) => m.seq)]);
  await eventually(() => known().size === last, `all ${last} messages`);
  dan.close();
});

// A request waits for the election, and fails only at its deadline of 5 s.
test('killing the bootstrap node only delays messages and calls', () =>
  retryIfLate(4_000, async () => {
    const id = `rest${Date.now()}`;
    await cluster.run();
    await one.must('/channel', { ...named(id), subscribers: everybody });
    await makeLeader(one, (await ask(one, `show channel:${id}/2`)).group);
    let change;
    await talk([ben, cy], id, 100, async () => {
      await cluster.kill(1);
      change = two.post('/user/systemuids_add', { uids: ['ann'] });
    });
    assert.equal((await change).status, 200);
    assert.equal((await atAll((x) => x.history('cy', id, 2))).length, 200);
  }));

test('a node that is back knows what it missed and pushes none of it',
  async () => {
    await cluster.restart(1);
    ann = await one.login('ann');
    assert.equal(await reason(ann, 'long'), 1, 'a system account by now');
    await ben.send('welcome back', 'all', 2);
    await heard(ann, 'welcome back');
    await settle(cluster);
    assert.equal(ann.recvs.length, 1);
  });
