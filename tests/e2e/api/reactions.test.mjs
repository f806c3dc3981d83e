// Tests reactions and mentions through the client API. Each user is on another
// node. tests/cluster/model.test.mjs tests them under failures.
import assert from 'node:assert/strict';
import { after, before, it } from 'node:test';

import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { Cluster } from '../support/cluster.mjs';
import { eventually } from '../support/node_process.mjs';

const group = (id) => ({ channel_id: id, channel_type: 2 });
const peer = (uid) => ({ channel_id: uid, channel_type: 1 });
const textWith = (mention) => JSON.stringify({ type: 1, content: 'hi', mention });
const brief = (all) => all?.map((x) => `${x.seq} ${x.uid} ${x.is_deleted ? '-' : x.emoji}`);

let cluster, manager, ann, ben, cem;

before(async () => {
  cluster = await Cluster.start('--cluster.groups=2', clientApiOn,
    '--client-api.history=since-join', '--rates.channel-per-second=1', '--rates.channel-burst=2');
  [manager] = cluster.nodes;
  await manager.addUsers('ann', 'ben', 'cem');
  [ann, ben, cem] = ['ann', 'ben', 'cem'].map((uid, i) => new ClientApi(cluster.nodes[i], uid));
});

after(() => cluster.discard());

async function post(channel, from, mention, more) {
  const { data } = await manager.must('/message/send',
    { ...channel, from_uid: from, payload: btoa(textWith(mention)), ...more });
  return { ...channel, message_id: data.message_idstr };
}

async function create(id) {
  await manager.must('/channel', { ...group(id), subscribers: ['ann', 'ben'] });
  return group(id);
}

const rowOf = async (user, channel) => (await user.ok('/conversation/sync', { msg_count: 1 }))
  .find((x) => x.channel_id === channel.channel_id);

it('shows a reaction in a notice, the catch-up, the feed and history', async (t) => {
  const device = await ben.node.login('ben');
  t.after(() => device.close());
  const message = await post(peer('ben'), 'ann');
  const chat = peer('ann');
  const { cursor } = await ben.ok('/conversation/sync', { cursor: '' });
  for (const attempt of [1, 2])
    assert.equal((await ann.ok('/reaction/set', { ...message, emoji: '👍' })).seq, 1, `${attempt}`);
  const notice = await eventually(() =>
    device.recvs.find((x) => x.text.includes('syncMessageReaction')), 'the notice');
  assert.deepEqual(JSON.parse(notice.text).param, chat);
  assert.deepEqual(brief(JSON.parse(notice.text).feed.reactions), ['1 ann 👍']);
  const [row] = (await ben.ok('/conversation/sync', { cursor, msg_count: 1 })).conversations;
  assert.deepEqual([row.changes, row.reaction_seq, row.unread, brief(row.recents[0].reactions)],
    [['reactions'], 1, 1, ['1 ann 👍']]);

  await ben.ok('/reaction/set', { ...message, ...chat, emoji: '🎉' });
  await ann.ok('/reaction/set', { ...message, emoji: '' });
  const { reactions, ...page } = await ben.ok('/reaction/sync', { ...chat, seq: 1 });
  assert.deepEqual([brief(reactions), page], [['2 ben 🎉', '3 ann -'], { seq: 3, more: 0, reset: 0 }]);
  assert.equal(reactions[0].message_id, message.message_id);
  assert.equal((await ben.ok('/reaction/sync', { ...chat, seq: 4 })).reset, 1);
  for (const [path, more] of [['/channel/messagesync', {}], ['/messages', { message_seqs: [1] }]])
    assert.deepEqual((await ben.ok(path, { ...chat, ...more })).messages[0].reactions
      .map((x) => ({ ...x, ...chat })), [reactions[0]]);
});

it('needs a visible message and the right to send', async () => {
  const team = await create('team');
  const message = await post(team, 'ann');
  const react = (user, more) => user.outcome('/reaction/set', { ...message, emoji: 'x', ...more });
  for (const emoji of ['x'.repeat(33), 'a\n', undefined, 1])
    assert.equal(await react(ben, { emoji }), '400 invalid_request');
  // These are more than the rate limit of the channel allows to SENDs.
  for (const emoji of ['a', 'b', 'c', 'x'.repeat(32)])
    assert.equal(await react(ben, { emoji }), '200');
  assert.equal(await react(cem), '403 channel_not_accessible');
  assert.equal(await react(ben, await create('other')), '404 message_not_found');

  await manager.must('/channel/subscriber_add', { ...team, subscribers: ['cem'] });
  assert.equal(await react(cem), '404 message_not_found');
  assert.deepEqual(await cem.ok('/reaction/sync', team), { reactions: [], seq: 4, more: 0, reset: 0 });
  await manager.must('/channel/blacklist_add', { ...team, uids: ['ben'] });
  assert.equal(await react(ben), '403 not_allowed');
  await ann.ok('/message/delete', { ...team, message_seqs: [1] });
  assert.equal(await react(ann), '404 message_not_found');
  assert.deepEqual((await ann.ok('/reaction/sync', team)).reactions, []);
});

it('lists mentions until they are read, and follows edits and recalls', async (t) => {
  const club = await create('club');
  const mentions = async (user) => (await rowOf(user, club)).mentions?.map((x) => x.message_seq);
  const first = await post(club, 'ann', { uids: ['ben', 'cem'] });
  const second = await post(club, 'ann');
  const device = await cem.node.login('ann');
  t.after(() => device.close());
  device.socket.write(device.sendFrame(textWith({ all: 1 }), 'club', 2));
  await eventually(() => device.acks.length > 0, 'the SENDACK');
  await post(club, 'ann', { all: 1 }, { header: { sync_once: 1 } });
  await manager.must('/channel/subscriber_add', { ...club, subscribers: ['cem'] });
  await post(club, 'ann');
  assert.deepEqual(await Promise.all([ann, ben, cem].map(mentions)), [undefined, [3, 1], undefined]);
  assert.equal((await rowOf(ben, club)).mentions[1].message_id, first.message_id);

  const edit = (message, mention) => ann.ok('/message/update', { ...message, request_id: 'r',
    expected_version: '0', expected_content_epoch: '0', payload: btoa(textWith(mention)) });
  await edit(first);
  await edit(second, { uids: ['ben'] });
  assert.deepEqual(await mentions(ben), [3, 2]);
  await ben.ok('/conversations/setUnread', { ...club, unread: 2 });
  assert.deepEqual(await mentions(ben), [3]);
  await ann.ok('/message/delete', { ...club, message_seqs: [3] });
  assert.equal(await mentions(ben), undefined);
});
