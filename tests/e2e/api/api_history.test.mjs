// Tests message lookups and history imports on a store from a released version.
import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { after, before, test } from 'node:test';

import { Api, base64, group, moved, movedId, plain } from '../support/api.mjs';
import { Client } from '../support/client5.mjs';
import { NodeProcess } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';

let node, api;

before(async () => {
  node = new NodeProcess(['--auth.token-auth-on=false']);
  cpSync(new URL('../../golden/data-v3/killed', import.meta.url), node.dataFolder,
    { recursive: true });
  await node.run();
  api = await Api.of(node);
});

after(() => node.discard());

const move = async (...channels) =>
  (await api.ok('/import/messages', { channels })).data.imported;
const send = (channel, more) =>
  api.ok('/message/send', { ...channel, payload: 'aGk=', ...more });
const find = async (channel, what) =>
  (await api.ok('/messages', { ...channel, ...what })).messages;
const seqsOf = (messages) => messages.map((x) => x.message_seq);

async function findsEach(channel) {
  const all = await node.history('ann', channel.channel_id, 2);
  assert.deepEqual(await find(channel, {
    message_seqs: [0, -1, ...seqsOf(all), all.length + 1],
    message_ids: [0, 1, ...all.map((x) => BigInt(x.message_idstr)), 2n ** 62n],
    client_msg_nos: ['none', ...all.map((x) => x.client_msg_no)],
  }), [...all, ...all, ...all]);
  return all.length;
}

test('each message of store format 3 is found, and so are later ones', async () => {
  await send(group('crew'));
  assert.ok(await findsEach(group('crew')) > 64);
});

test('imported ids are found even if they decrease, also after a kill', async () => {
  assert.equal(await move(moved(group('mixed'), 1, 70)), 70);
  await move(moved(group('mixed'), 71, 1, { message_id: 2n ** 63n - 1n }));
  for (let i = 0; i < 5; ++i)
    await send(group('mixed'));
  await node.kill();
  await node.run();
  assert.equal(await findsEach(group('mixed')), 76);
});

test('a look-up reads few messages of a long channel', async () => {
  const long = group('long');
  assert.equal(await move(moved(long, 1, 10_000)), 10_000);
  const reads = await api.counter('history_reads');
  assert.deepEqual(seqsOf(await find(long, { message_ids: [movedId(77), 5],
    client_msg_nos: ['old-1', 'none'] })), [77, 1]);
  assert.ok(await api.counter('history_reads') - reads < 10);
  await send(long, { client_msg_no: 'old-1' });
  const newest = await api.ok('/message', { ...long, client_msg_no: 'old-1' });
  assert.equal(newest.message_seq, 10_001);
});

test('wrong and oversized lookups are rejected', async () => {
  const g = group('large');
  assert.deepEqual(await api.last(g), { status: 404 });
  await send(g, { payload: base64('x'.repeat(700_000)) });
  for (const row of [
    [/channel_id/, '/messages', {}],
    [/whole number/, '/messages', { ...g, message_ids: ['1.5'] }],
    [/10000/, '/messages', { ...g, message_seqs: Array(10_001).fill(1) }],
    [/1000 /, '/messages', { ...g, client_msg_nos: Array(1_001).fill('n') }],
    [/too_large/, '/messages', { ...g, message_seqs: Array(96).fill(1) }],
    [/must be given/, '/message', g],
    [/channel_type/, '/message', { channel_id: 'a', message_id: 1 }],
    [/login_uid/, '/message', { ...g, channel_type: 1, message_id: 1 }],
    [/client_msg_no/, '/message/byclientmsgno?channel_id=a&channel_type=2'],
    [/channel_type/, '/message/byclientmsgno?channel_id=a&client_msg_no=n'],
    [/channel_id/, '/channel/last_message?channel_type=2'],
    [/login_uid/, '/channel/last_message?channel_id=a&channel_type=1']])
    await api.refuses(...row);
});

test('an imported message is returned unchanged and is not pushed', async (t) => {
  const g = group('quiet');
  const eva = new Client('eva-q', 't');
  t.after(() => eva.close());
  await eva.login(node.tcp);
  await api.ok('/channel', { ...g, subscribers: [eva.uid] });
  const message = { header: { no_persist: 0, red_dot: 1, sync_once: 1 },
    setting: 136, message_id: 7, message_idstr: '7', message_seq: 1, ...g,
    client_msg_no: 'n'.repeat(2_000), from_uid: '', topic: 't', expire: 9,
    timestamp: 1_600_000_000, payload: '' };
  await move({ ...g, messages: [message] });
  assert.deepEqual(await api.last(g), message);
  await api.ok('/channel/subscriber_add', { ...g, subscribers: ['new'] });
  await send(g);
  await settle(node);
  assert.deepEqual(eva.recvs.map((x) => x.seq), [2]);
  const [chat] = await api.ok('/conversation/sync', { uid: 'new', msg_count: 1 });
  assert.equal(chat.unread, 1);
});

test('an import may be repeated, also while it runs', async () => {
  const g = group('again');
  const counts = await Promise.all([1, 2, 3].map(() => move(moved(g, 1, 20))));
  assert.equal(counts[0] + counts[1] + counts[2], 20);
  await api.appends(5, async (attempt) => assert.equal(
    await move(moved(g, 11 + 5 * attempt, 15), moved(group('empty'), 1, 0)), 5));
});

test('a rejected import names the bad item and changes no channel', async () => {
  const [g, used] = [group('strict'), group('used')];
  await move(moved(g, 1, 2));
  await send(used);
  await api.appends(0, async () => {
    for (const [why, channel] of [
      [/2\/strict: message 4 does not follow 2/, moved(g, 4, 1)],
      [/message 3 does not follow 3/, moved(g, 3, 2, { message_seq: 3 })],
      [/message 2 is another one/, moved(g, 2, 2, { message_id: 9 })],
      [/message 1 is another one/, moved(g, 1, 1, { payload: '' })],
      [/message 1 was sent to this server/, moved(used, 2, 1)],
      [/twice/, moved(group('fine'), 2, 1)],
      [/message_seq/, moved(g, 0, 1)],
      [/message_id/, moved(g, 3, 1, { message_idstr: '1x' })],
      [/timestamp/, moved(g, 3, 1, { timestamp: 0 })],
      [/too long/, moved(g, 3, 1, { payload: base64('x'.repeat(1_048_449)) })],
      [/payload and the names/, moved(g, 3, 1,
        { topic: 't'.repeat(500), payload: base64('x'.repeat(1_048_000)) })],
      [/10000 messages/, { ...g, messages: Array(10_001).fill({}) }]])
      await api.refuses(why, '/import/messages',
        { channels: [moved(group('fine'), 1, 1), channel] });
    for (const [what, good, wrongs] of [
      ['conversations', { ...g, uid: 'u' }, [{ uid: '' }, { type: 2 }]],
      ['events', { ...g, client_msg_no: 'n' }, [{ status: 'x' }, { snapshot: '{' },
        { snapshot: '1'.repeat(481 << 10) }]]]) {
      for (const x of wrongs)
        await api.refuses(RegExp(Object.keys(x)[0]), `/import/${what}`,
          { [what]: [good, { ...good, ...x }] });
      await api.refuses(/10000/, `/import/${what}`, { [what]: Array(10_001).fill({}) });
    }
  });
});

test('imported chats and commands keep their order and read positions', async () => {
  const uid = 'mover';
  const [newer, older, commands] = ['newer', 'older', 'c____cmd'].map(group);
  await move(moved(newer, 1, 9), moved(commands, 1, 3));
  await move(moved(older, 1, 3));
  for (const x of [newer, older, group('c')])
    await api.ok('/channel', { ...x, subscribers: [uid] });
  await api.ok('/import/conversations', { conversations: [
    { uid, ...newer, readed_to_msg_seq: 4 }, { uid, ...older, deleted_at_msg_seq: 2 },
    { uid, ...commands, type: 1, readed_to_msg_seq: 1 }] });
  const chats = await api.ok('/conversation/sync', { uid, msg_count: 2 });
  assert.deepEqual(chats.map((x) => [x.channel_id, x.unread, seqsOf(x.recents)]),
    [['newer', 5, [9, 8]], ['older', 1, [3]]]);
  assert.equal((await api.ok('/message/sync', { uid })).length, 2);
  await api.ok('/message/syncack', { uid, last_message_seq: 3 });
  assert.deepEqual(await api.ok('/message/sync', { uid }), []);
});

test('imported state is read back completely, and without tokens', async () => {
  const conversations = Array.from({ length: 1_001 },
    (_, i) => ({ uid: 'many', ...group(`many-${i}`), readed_to_msg_seq: 1 }));
  const devices = [0, 1, 2].map((device_flag) => ({ device_flag, token: 'secret' }));
  await api.ok('/import/conversations', { conversations });
  await api.ok('/import/conversations_remove', { conversations: [conversations[7]] });
  await api.ok('/import/devices', { devices: devices.map((x) => ({ uid: 'many', ...x })) });
  const { users } = await api.ok('/import/state', { users: [{ uid: 'nobody' },
    { uid: 'many', devices: [devices[0], { ...devices[1], token: 'secreT' },
      { ...devices[2], device_level: 1 }, { device_flag: 3 }] }] });
  assert.deepEqual(users.map((x) => ({ ...x, chats: x.chats?.length })), [
    { tokens: 0, chats: undefined },
    { tokens: 3, different_devices: [1, 2, 3], chats: 1_000 }]);
});

test('an imported stream keeps its newest state', async () => {
  const g = group('told');
  await move(moved(g, 1, 1, { setting: 2 }));
  for (const [msg_event_seq, text] of [[1, 'a'], [4, 'b'], [2, 'c']])
    await api.ok('/import/events', { events: [{ ...g, client_msg_no: 'old-1',
      status: 'closed', msg_event_seq,
      snapshot: JSON.stringify({ kind: 'text', text }) }] });
  const x = await api.last(g);
  assert.deepEqual([x.end, plain(x.stream_data), x.event_meta.event_version],
    [1, 'b', 4]);
});
