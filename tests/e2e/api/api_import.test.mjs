// Tests that the import calls keep everything, or reject what they cannot keep.
// Part of `make test`.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { Api, group, moved, movedId, plain } from '../support/api.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { chatOptions, quoting, text } from '../support/raw_chat.mjs';
import { onDisk } from '../support/store_file.mjs';
import { exported } from '../support/verbs.mjs';

let node, api;

before(async () => {
  node = await NodeProcess.start(...chatOptions);
  api = await Api.of(node);
});

after(() => node.discard());

const person = (channel_id) => ({ channel_id, channel_type: 1 });
const bring = async (...channels) => (await api.ok('/import/messages', { channels })).data.imported;
const row = (seq, more) => moved({}, seq, 1, { payload: text(`old ${seq}`), ...more }).messages[0];
const send = (channel, from_uid) => api.ok('/message/send', { ...channel, from_uid, payload: text() });

/** Returns the unread count of a user's only chat. The list and the total must agree. */
async function unreadOf(uid) {
  const rows = await api.ok('/conversation/sync', { uid, msg_count: 1 });
  assert.equal(rows.length, 1, uid);
  assert.equal((await api.ok('/conversation/unread', { uid })).unread, rows[0].unread, uid);
  return rows[0].unread;
}

test('each call takes the uids of a chat in either order', async () => {
  const ids = ['ida@jon', 'jon@ida'].map(person);
  for (const [i, chat] of ids.entries()) {
    assert.equal(await bring(moved(chat, i + 1, 1, { from_uid: 'ida', setting: 2 })), 1);
    await api.ok('/import/events', { events: [{ ...chat, client_msg_no: `old-${i + 1}`, status: 'closed' }] });
    await api.ok('/import/conversations', { conversations: [{ uid: ['ida', 'jon'][i], ...chat }] });
  }
  assert.deepEqual((await node.history('jon', 'ida', 1)).map((x) => x.end), [1, 1]);
  assert.deepEqual((await api.ok('/import/state', { histories: ids })).histories.map((x) => x.message_seq), [2, 2]);
  await send(person('jon'), 'ida');
  assert.deepEqual([await unreadOf('ida'), await unreadOf('jon')], [0, 1]);
  await api.ok('/import/conversations_remove', { conversations: ['ida', 'jon'].map((uid, i) => ({ uid, ...ids[i] })) });
  assert.deepEqual((await api.ok('/import/state', { users: [{ uid: 'ida' }, { uid: 'jon' }] })).users.map((x) => x.chats),
    [undefined, undefined]);
});

test('history counts as read in every order of the calls, unless a position is given', async () => {
  const positions = { plain: null, listed: {}, none: { readed_to_msg_seq: 0 }, some: { readed_to_msg_seq: 3 } };
  const orders = ['mc12', 'm1c2', 'm12c', 'cm12', 'c1m2', 'c12m', '1mc2', '1m2c', '1cm2', '1c2m', '12mc', '12cm'];
  await Promise.all(orders.map(async (order) => {
    const uids = Object.keys(positions).map((x) => `${order}-${x}`);
    const steps = {
      m: () => api.ok('/channel/set', { channel_id: order, members: [...uids, 'ann'] }),
      c: () => api.ok('/import/conversations', { conversations: Object.values(positions)
        .flatMap((x, i) => (x ? [{ uid: uids[i], ...group(order), ...x }] : [])) }),
      1: () => bring(moved(group(order), 1, 3)),
      2: () => bring(moved(group(order), 4, 2)),
    };
    for (const x of order)
      await steps[x]();
    assert.deepEqual(await Promise.all(uids.map(unreadOf)), [0, 0, 5, 2], order);
    await send(group(order), 'ann');
    assert.deepEqual(await Promise.all(uids.map(unreadOf)), [1, 1, 6, 3], order);
  }));
});

test('threads, reactions and pins stay, also those of former members', async () => {
  await api.ok('/channel/set', { channel_id: 'news', members: ['kim'], read_only: 1 });
  const reactions = [{ uid: 'kim', emoji: '👍', created_at: 1_700_000_500 }, { uid: 'gone', emoji: '❤️' }];
  const reply = (seq) => ({ payload: quoting({ id: String(movedId(seq)), seq }, `old ${seq}`) });
  const messages = [row(1, { reactions, pinned_by: 'gone', pinned_at_ms: 1_700_000_600_123 }), row(2, reply(1)), row(3, reply(2))];
  // The repeat adds a reaction that the first call has lacked.
  assert.equal(await bring({ ...group('news'), messages: [row(1, { reactions: reactions.slice(0, 1) })] }), 1);
  assert.equal(await bring({ ...group('news'), messages }), 2);
  const shown = async (id) => (await node.history('kim', id, 2)).map((x) =>
    [x.reply_count ?? x.thread_root_seq, x.reactions?.map((r) => [r.uid, r.emoji, r.created_at])]);
  const expected = [[2, [['kim', '👍', 1_700_000_500], ['gone', '❤️', 1_700_000_001]]], [1, undefined], [1, undefined]];
  assert.deepEqual(await shown('news'), expected);
  assert.deepEqual((await api.ok('/message/pins', group('news'))).pins.map((x) => [x.pinned_by, x.pinned_at_ms, x.message.message_seq]),
    [['gone', 1_700_000_600_123, 1]]);
  await bring({ ...group('copy'), messages: await node.history('kim', 'news', 2) });
  assert.deepEqual(await shown('copy'), expected);
});

test('a deleted message keeps its thread, and its text is never stored', async () => {
  const parent = { id: String(movedId(1)), seq: 1 };
  const channel = { ...group('deleted'), messages: [
    row(1, { is_deleted: 1, deleted_at_ms: 1_700_000_900_000, version: '1', payload: text('secret root') }),
    row(2, { payload: quoting(parent, 'its quote') })] };
  assert.deepEqual([await bring(channel), await bring(channel)], [2, 0]);
  const [reply, ...others] = await node.history('ann', 'deleted', 2);
  assert.deepEqual([reply.thread_root_seq, JSON.parse(plain(reply.payload)).reply.is_deleted, others], [1, 1, []]);
  const { root } = await api.ok('/message/thread', { ...group('deleted'), message_seq: 1 });
  assert.deepEqual([root.is_deleted, root.deleted_at_ms, root.payload], [1, 1_700_000_900_000, '']);
  assert.ok(!onDisk(node, 'secret root'));
});

test('what would be lost is rejected, and nothing is written', async () => {
  const like = { uid: 'ann', emoji: '👍' };
  const one = (more, channel = group('strict')) => ({ ...channel, messages: [row(1), row(2, more)] });
  await api.appends(0, async () => {
    for (const [why, channel] of [
      [/2\/strict: messages\[1\]: the import cannot keep the field "text"/, one({ text: 'Hello' })],
      [/field "updated_at_ms"/, one({ updated_at_ms: 5 })],
      [/version/, one({ version: '2' })],
      [/field "no_persist"/, one({ header: { no_persist: 1 } })],
      [/field "score"/, one({ reactions: [{ ...like, score: 2 }] })],
      [/field "members"/, { ...one(), members: ['ann'] }],
      [/only one reaction/, one({ reactions: [like, like] })],
      [/emoji/, one({ reactions: [{ uid: 'ann' }] })],
      [/no reaction and no pin/, one({ reactions: [like], is_deleted: 1 })],
      [/needs pinned_at_ms/, one({ pinned_by: 'ann' })],
      [/at most 20 pinned/, moved(group('strict'), 1, 21, { pinned_at_ms: 5 })],
      ...['ann@example.com', ' ', 'a\n', 'a____cmd', 'a'.repeat(1_025)].map((from_uid) => [/from_uid.* cannot log in/, one({ from_uid })]),
      [/uid.* cannot log in/, one({ reactions: [{ ...like, uid: 'a#b' }] })],
      [/must name both users/, one({}, person('ann'))],
      [/cannot log in/, one({}, person('ann@'))]])
      await api.refuses(why, '/import/messages', { channels: [moved(group('fine'), 1, 1), channel] });
    await api.refuses(/field "users"/, '/import/messages', { channels: [one()], users: [{ uid: 'ann' }] });
    for (const [why, x] of [[/field "unread"/, { unread: 2 }], [/one of the two users/, person('ben@cem')]])
      await api.refuses(why, '/import/conversations', { conversations: [{ uid: 'ann', ...group('strict'), ...x }] });
  });
  assert.equal(await bring(one({ text: '', extra: {}, other: null, count: 0 })), 2);
});

test('the lines of --export are imported, also with an edited message', async () => {
  await bring({ ...group('exported'), messages: [row(1, { header: { red_dot: 1 } }), row(2)] });
  await api.ok('/message/update', { ...group('exported'), message_id: String(movedId(2)), expected_version: '0',
    expected_content_epoch: '0', request_id: 'r', payload: text('edited') });
  const lines = await eventually(async () => {
    const { all } = await exported(node.dataFolder, '--channel=2/exported');
    return all[1]?.version && all;
  }, 'the edit in the export');
  assert.equal(await bring({ ...group('again'), messages: lines }), 2);
  assert.deepEqual((await node.history('ann', 'again', 2)).map((x) => [x.header.red_dot, JSON.parse(plain(x.payload)).content]),
    [[1, 'old 1'], [0, 'edited']]);
});

test('the data of WuKongIM v2 is stored as it is, and stays unread', async () => {
  await api.ok('/channel', { ...group('v2'), subscribers: ['lea'] });
  await api.ok('/import/messages', { from_v2: 1, channels: [moved(group('v2'), 1, 2, { from_uid: 'a@b', stream_no: 'x' })] });
  assert.equal(await unreadOf('lea'), 2);
});
