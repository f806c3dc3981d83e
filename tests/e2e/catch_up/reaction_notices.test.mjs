// Tests the rows that the notice of a reaction carries. They must be those of /reaction/sync.
import assert from 'node:assert/strict';
import { after, before, it } from 'node:test';

import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';

const group = (id) => ({ channel_id: id, channel_type: 2 });
const peer = (user) => ({ channel_id: user.uid, channel_type: 1 });
const numbered = (stem, count) => Array.from({ length: count }, (_, i) => stem + (1000 + i));

let node;
before(async () => {
  node = await NodeProcess.start(clientApiOn, '--cluster.groups=4', '--moderation.on=true',
    '--client-api.history=since-join', '--client-api.calls-per-second=0',
    '--client-api.closed-on', '--client-api.tenant-separator=:');
});
after(() => node.discard());

/** Returns users, each with the calls and a connection. */
async function connect(t, ...uids) {
  await node.addUsers(...uids);
  return Promise.all(uids.map(async (uid) => {
    const device = await node.login(uid);
    t.after(() => device.close());
    return Object.assign(new ClientApi(node, uid), { device });
  }));
}

async function post(chat, from) {
  const { data } = await node.must('/message/send',
    { ...chat, from_uid: from, payload: btoa('{"type":1,"content":"hi"}') });
  return { ...chat, message_id: data.message_idstr };
}

const react = (uid, message, emoji) => node.must('/reaction/set', { ...message, login_uid: uid, emoji });
const sendAll = () => settle(node, { timersOf: ['notices'] });

/** Returns the notices of reactions that have arrived since the last call. */
const take = (user) => user.device.recvs.splice(0).map((x) => JSON.parse(x.text))
  .filter((x) => x.cmd === 'syncMessageReaction').map((x) => ({ ...x.param, ...x.feed }));

const brief = (notices) => notices.flatMap((x) => x.reactions).map((x) => `${x.uid} ${x.emoji}`);

/** Checks that a user's notices have no gap, and the rows of the feed. Returns those rows. */
async function carried(user, chat, from = 0) {
  const notices = take(user);
  const feed = await user.ok('/reaction/sync', { ...chat, seq: from });
  const rows = new Map();
  let position = from;
  for (const { after_seq: first, seq, reactions, ...named } of notices) {
    assert.deepEqual([named, first <= position], [chat, true], user.uid);
    reactions.forEach((x) => rows.set(x.seq, { ...chat, ...x }));
    position = seq;
  }
  assert.deepEqual([[...rows.values()], position], [feed.reactions, feed.seq], user.uid);
  return brief([feed]);
}

it('shows each reader of a group what the feed shows, and nothing to others', async (t) => {
  const users = await connect(t, 'a:ann', 'a:ben', 'a:blocker', 'a:deleter', 'a:newcomer', 'a:observer',
    'a:late-observer', 'a:former', 'a:stranger', 'b:ann');
  const [ann, ben, blocker, deleter, newcomer, observer, lateObserver, former] = users;
  const team = group('team');
  await node.must('/channel', { ...team, subscribers: [ann, ben, blocker, deleter, former].map((x) => x.uid) });
  await node.must('/channel/observer_add', { ...team, observers: [observer.uid] });
  const first = await post(team, ann.uid);
  await node.must('/channel/subscriber_add', { ...team, subscribers: [newcomer.uid] });
  await node.must('/channel/observer_add', { ...team, observers: [lateObserver.uid] });
  await node.must('/channel/subscriber_remove', { ...team, subscribers: [former.uid] });
  await blocker.ok('/user/block', { target_uid: ben.uid, blocked: 1 });
  await deleter.ok('/conversations/delete', team);
  const second = await post(team, ann.uid);
  await react(ann.uid, first, '👍');
  await react(ben.uid, first, '🎉');
  await react(ben.uid, second, '👀');
  await sendAll();

  const all = ['a:ann 👍', 'a:ben 🎉', 'a:ben 👀'];
  for (const [user, rows] of [[ann, all], [ben, all], [observer, all], [blocker, [all[0]]],
    [deleter, [all[2]]], [newcomer, [all[2]]], [lateObserver, [all[2]]]])
    assert.deepEqual(await carried(user, team), rows, user.uid);
  assert.deepEqual(users.slice(-3).flatMap(take), []);

  await react(ben.uid, second, '');
  await sendAll();
  assert.deepEqual([await carried(ann, team, 3), await carried(blocker, team, 3)], [['a:ben '], []]);
});

it('names a one-to-one chat after the peer, and hides its deleted messages', async (t) => {
  const [cem, dan] = await connect(t, 'a:cem', 'a:dan');
  const message = await post(peer(dan), cem.uid);
  await dan.ok('/conversations/delete', peer(cem));
  await cem.ok('/reaction/set', { ...message, emoji: '👍' });
  await sendAll();
  assert.deepEqual([await carried(cem, peer(dan)), await carried(dan, peer(cem))], [['a:cem 👍'], []]);
});

it('leaves out what has ended while a notice waited', async (t) => {
  const [eva, fay] = await connect(t, 'eva', 'fay');
  const club = group('club');
  await node.must('/channel', { ...club, subscribers: ['eva', 'fay'] });
  const [kept, recalled] = [await post(club, 'eva'), await post(club, 'eva')];
  // The notice of the first change makes the next one wait for a second.
  await react('eva', kept, '👍');
  await react('fay', recalled, '🎉');
  await eva.ok('/message/delete', { ...club, message_ids: [recalled.message_id] });
  await node.must('/channel/subscriber_remove', { ...club, subscribers: ['fay'] });
  await settle(node);
  [eva, fay].forEach(take);
  await react('eva', kept, '👀');
  await sendAll();
  assert.deepEqual([[...new Set(brief(take(eva)))], take(fay)], [['eva 👀'], []]);
});

it('carries no row after an erasure', async (t) => {
  const [gus] = await connect(t, 'gus');
  const choir = group('choir');
  await node.addUsers('hal');
  await node.must('/channel', { ...choir, subscribers: ['gus', 'hal'] });
  await react('hal', await post(choir, 'gus'), '👍');
  await sendAll();
  assert.deepEqual(await carried(gus, choir), ['hal 👍']);
  await node.post('/user/erase', { uid: 'hal' });
  assert.deepEqual(await eventually(() => take(gus)[0], 'the notice'), choir);
});

it('carries at most 20 rows', async (t) => {
  const [ida] = await connect(t, 'ida');
  const [crowd, others] = [group('crowd'), numbered('c', 42)];
  await node.must('/channel', { ...crowd, subscribers: ['ida', ...others] });
  const message = await post(crowd, 'ida');
  const notices = [];
  let round = 0;
  await eventually(async () => {
    await Promise.all(others.map((uid) => react(uid, message, `${++round}`)));
    notices.push(...take(ida));
    return notices.some((x) => !x.reactions);
  }, 'a notice without rows');
  assert.deepEqual(notices.find((x) => !x.reactions), crowd);
  assert.ok(notices.every((x) => (x.reactions?.length ?? 0) <= 20));
});

it('carries rows to each page of 2,000 members, but not to more', async (t) => {
  const [hall, members] = [group('hall'), numbered('m', 2000)];
  const users = await connect(t, ...[0, 199, 200, 1999].map((i) => members[i]));
  await node.must('/channel', { ...hall, subscribers: members });
  const message = await post(hall, members[0]);
  const next = async (emoji) => {
    await react(members[0], message, emoji);
    // `settle` does not wait for a notice that is spread.
    await eventually(() => users.every((x) => x.device.recvs.some((y) => y.text.includes('Reaction'))), emoji);
    await sendAll();
    return users.map(take);
  };
  assert.deepEqual((await next('👍')).map(brief), users.map(() => ['m1000 👍']));
  await node.must('/channel/subscriber_add', { ...hall, subscribers: ['one-more'] });
  assert.deepEqual(await next('🎉'), users.map(() => [hall]));
});
