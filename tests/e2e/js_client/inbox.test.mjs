// The archive, unread marks and pinned messages, with real clients on two devices.
import assert from 'node:assert/strict';
import { after, before, it } from 'node:test';

import { becomes, chatNode, person, say } from '../support/adapter.mjs';
import { online } from '../support/js_client.mjs';
import { settle } from '../support/settle.mjs';
import { settleChats } from '../support/settle_chats.mjs';
import { ask } from '../support/shell.mjs';

let node;
before(async () => {
  node = await chatNode('--cluster.groups=2', '--moderation.on', '--client-api.history=since-join',
    '--client-api.calls-per-second=0', '--client-api.member-lists-on=false', '--client-api.group-lines-on');
});
after(() => node.discard());

const post = (from_uid, channel_id, content, channel_type = 1) => node.must('/message/send',
  { from_uid, channel_id, channel_type, payload: btoa(JSON.stringify({ type: 1, content })) });
const ids = (chat, filter) => chat.chats(filter).map((x) => x.chat.id);
const pinned = (chat, id) => chat.pins(id).map((x) => `${x.message.text} by ${x.by}`);
const total = async (uid) => (await node.must('/conversation/unread', { uid })).unread;

it('keeps both marks equal on two devices, and moves no receipt back', async (t) => {
  const [ann, phone, desk] = await Promise.all([online(t, node.url, 'ann'),
    online(t, node.url, 'ben'), online(t, node.url, 'ben')]);
  const id = person('ann');
  /** Waits for the lists of both devices, and for the total of the devices and the node. */
  const isIn = (lists, count) => becomes(async () => [...[phone, desk].map((x) =>
    [['inbox', 'unread', 'archived'].filter((y) => ids(x, y).length > 0), x.unread()]), await total('ben')],
  [[lists, count], [lists, count], count]);
  const first = await say(ann, person('ben'), 'one');
  await isIn(['inbox', 'unread'], 1);
  desk.markRead(id);
  await desk.changeSettings(id, { markedUnread: true });
  await becomes(() => ann.receipt(first)?.read, ['ben']);
  await becomes(() => phone.summary(id).unread, 0);
  await isIn(['inbox', 'unread'], 1);

  await phone.changeSettings(id, { archived: true });
  await isIn(['archived'], 0);
  assert.equal((await ask(node, 'user ben conversations')).rows[0].marks, 'archived,unread');
  phone.markRead(id);
  await becomes(() => desk.summary(id).markedUnread, false);
  await ann.recall(await say(ann, person('ben'), 'two'));
  await isIn(['inbox'], 0);

  await desk.changeSettings(id, { mute: true });
  await becomes(() => phone.summary(id).mute, true);
  await isIn(['inbox'], 0);
  await desk.changeSettings(id, { archived: true });
  await say(ann, person('ben'), 'three');
  await becomes(() => desk.summary(id).last.text, 'three');
  await desk.changeSettings(id, { mute: false });
  await becomes(() => phone.summary(id).mute, false);
  await settleChats(node, [ann, phone, desk]);
  await isIn(['archived'], 0);
  assert.deepEqual([ann.summary(person('ben')).archived, ann.errors, phone.errors, desk.errors], [false, [], [], []]);
});

it('does not archive a message that the user has not seen, or a chat that is not listed', async () => {
  const archive = (channel_id, more) =>
    node.post('/conversation/settings', { uid: 'cem', channel_id, channel_type: 1, archived: 1, ...more });
  const archived = async () =>
    (await node.must('/conversation/page', { uid: 'cem', filter: 'archived' })).conversations.length;
  await post('ann', 'cem', 'one');
  await post('ann', 'cem', 'two');
  await becomes(() => total('cem'), 2);
  await archive('ann', { message_seq: 1 });
  assert.equal(await archived(), 0);
  await node.must('/message/delete', { login_uid: 'cem', channel_id: 'ann', channel_type: 1, message_seqs: [2] });
  await archive('ann', { message_seq: 1 });
  assert.equal(await archived(), 1);
  assert.equal((await archive('nobody')).body.code, 'conversation_not_found');
  for (const wrong of [{ archived: 2 }, { archived: 0, message_seq: 1 }, { draft_reply_seq: 1 }])
    assert.equal((await archive('ann', wrong)).status, 400);
  assert.equal((await node.post('/conversation/page', { uid: 'cem', filter: 'read' })).status, 400);
  await archive('ann', { draft: 'yes', draft_reply_seq: 1 });
  assert.equal((await node.must('/conversation/sync', { uid: 'cem', msg_count: 1 }))[0].draft_reply_seq, 1);
});

it('keeps a group in the archive while only its members change', async (t) => {
  const [jo, kim] = await Promise.all([online(t, node.url, 'jo'), online(t, node.url, 'kim')]);
  const id = await jo.createGroup('Club', ['kim']);
  await say(jo, id, 'hello');
  await becomes(() => kim.unread(), 1);
  await kim.changeSettings(id, { archived: true });
  const states = async () => [kim.summary(id).archived, await total('kim'),
    (await kim.call('/conversation/page', { filter: 'archived' })).conversations.map((x) => x.archived),
    (await ask(node, 'user kim conversations')).rows[0].marks];
  await jo.addMembers(id, ['lee']);
  await becomes(() => kim.summary(id).last.payload.type, 1100);
  await becomes(states, [true, 0, [1], 'archived']);
  await kim.changeSettings(id, { mute: false });
  await settleChats(node, [kim]);
  assert.deepEqual(await states(), [true, 0, [1], 'archived']);
  await say(jo, id, 'welcome');
  await becomes(states, [false, 2, [], '']);
});

it('has complete lists for 2,000 chats, and loads only the chats that they show', async (t) => {
  const peers = Array.from({ length: 2000 }, (_, i) => `p${i}`);
  const inWaves = async (all, work) => {
    for (let i = 0; i < all.length; i += 100)
      await Promise.all(all.slice(i, i + 100).map(work));
  };
  const change = (more) => (channel_id) =>
    node.must('/conversation/settings', { uid: 'dan', channel_id, channel_type: 1, ...more });
  await inWaves(peers.slice(0, 1), (x) => post(x, 'dan', 'the oldest'));
  await inWaves(peers.slice(1), (x) => post('dan', x, 'answered'));
  const [marked, archived] = [peers.slice(1, 4), peers.slice(4, 124)];
  await inWaves(marked, change({ marked_unread: 1 }));
  await inWaves(archived, change({ archived: 1, marked_unread: 1 }));
  await settle(node, { timersOf: ['notices'] });
  const dan = await online(t, node.url, 'dan');
  assert.deepEqual([dan.chats().length, dan.unread()], [50, 4]);
  for (const [filter, expected] of Object.entries({ unread: ['p0', ...marked], archived })) {
    while (dan.hasMoreChats(filter))
      await dan.loadMoreChats(filter);
    assert.deepEqual(ids(dan, filter).sort(), expected.toSorted());
  }
  assert.deepEqual([dan.chats().length, dan.unread(), dan.hasMoreChats('inbox')], [174, 4, true]);
});

it('lets both users of a chat pin, unless one is blocked, and follows the message', async (t) => {
  const [eve, fay] = await Promise.all([online(t, node.url, 'eve'), online(t, node.url, 'fay')]);
  const sent = [await say(eve, person('fay'), 'one'), await say(eve, person('fay'), 'two')];
  await fay.open(person('eve'));
  await eve.pin(sent[0]);
  assert.deepEqual(pinned(eve, person('fay')), ['one by eve']);
  await fay.pin({ ...sent[1], chat: person('eve') });
  await becomes(() => pinned(eve, person('fay')), ['two by fay', 'one by eve']);
  assert.equal((await ask(node, `message ${(await ask(node, 'user eve conversations')).rows[0].channel} 2`)).pinned_by, 'fay');
  await eve.edit(sent[0], 'first');
  await eve.recall(sent[1]);
  await becomes(() => pinned(fay, person('eve')), ['first by eve']);

  await fay.block('eve');
  assert.equal(fay.pins(person('eve'))[0].message.blocked, true);
  await assert.rejects(eve.pin(sent[0]), { code: 'not_allowed' });
  await fay.deleteChat(person('eve'));
  assert.deepEqual([pinned(fay, person('eve')), pinned(eve, person('fay')),
    (await fay.call('/message/pins', { channel_id: 'eve', channel_type: 1 })).pins], [[], ['first by eve'], []]);
});

it('lets the administrators of a group pin 20 messages, which later members do not see', async (t) => {
  const [team, id] = [{ channel_id: 'team', channel_type: 2 }, { id: 'team', type: 2 }];
  await node.must('/channel', { ...team, subscribers: ['gus', 'hal'] });
  await node.must('/channel/role', { ...team, member_uid: 'gus', role: 2 });
  const [gus, hal, ida] = await Promise.all(['gus', 'hal', 'ida'].map((x) => online(t, node.url, x)));
  for (let i = 1; i <= 20; ++i)
    await node.must('/message/pin', { ...team, message_id: (await post('hal', 'team', `${i}`, 2)).data.message_idstr });
  await node.must('/channel/subscriber_add', { ...team, subscribers: ['ida'] });
  const last = await say(gus, id, 'last');
  await assert.rejects(hal.pin(last), { code: 'not_allowed' });
  await assert.rejects(gus.pin(last), { code: 'limit_reached' });
  assert.equal(await node.metric('jindou_pins_rejected_total'), 1);
  await becomes(() => gus.pins(id).length, 20);
  await gus.unpin(gus.pins(id)[0].message);
  await gus.pin(last);
  // This node hides who the members are.
  await becomes(() => [pinned(gus, id)[0], pinned(ida, id), hal.pins(id).length], ['last by gus', ['last by '], 20]);

  await node.must('/channel/subscriber_remove', { ...team, subscribers: ['hal'] });
  await becomes(() => hal.pins(id), []);
  await assert.rejects(hal.call('/message/pins', team), { code: 'channel_not_accessible' });
  await node.must('/channel/delete', team);
  await becomes(() => gus.pins(id), []);
});
