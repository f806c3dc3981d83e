// Tests the labels of groups. The tests share one node, and each has its own users.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { BackEnd } from '../support/back_end.mjs';
import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { exportedRecords } from '../support/export.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { peer, say } from '../support/pushes.mjs';
import { reminderFor, remindersOn } from '../support/reminders.mjs';
import { settle } from '../support/settle.mjs';
import { ask } from '../support/shell.mjs';
import { checkWebhook } from '../support/webhook_schemas.mjs';

let node, back;

before(async () => {
  back = await BackEnd.start({ after: () => {} });
  node = await NodeProcess.start('--cluster.groups=4', clientApiOn, '--client-api.calls-per-second=0',
    '--search.on=true', ...remindersOn(back, '1s'));
});

after(async () => {
  await node.discard();
  back.down();
});

const group = (id) => ({ channel_id: id, channel_type: 2 });
const label = (id, labels) => node.must('/channel/settings', { ...group(id), labels });
const ids = (rows) => rows.map((x) => x.channel_id);

async function user(uid) {
  await node.addUsers(uid);
  return new ClientApi(node, uid);
}

/** Makes a group with one unread message. */
async function ticket(id, uid, labels) {
  await node.must('/channel', { ...group(id), subscribers: [uid, 'resident'] });
  await label(id, labels);
  await say(node, 'resident', group(id), 'cold heating');
}

test('labels filter the list, the count and both searches', async () => {
  const mara = await user('mara');
  const all = { t1: ['open', 'b:7'], t2: ['b:7'], t3: ['open', 'b:7'], t4: ['open', 'b:70'], t5: [],
    t6: ['open', 'b:7'], t7: ['open', 'b:7'], t8: ['open', 'b:7'] };
  for (const [id, labels] of Object.entries(all))
    await ticket(id, 'mara', labels);
  await say(node, 'tom', peer('mara'), 'cold heating');
  await settle(node);
  await mara.ok('/conversations/clearUnread', group('t3'));
  await mara.ok('/conversation/settings', { ...group('t6'), archived: 1 });
  await mara.ok('/conversation/settings', { ...group('t7'), mute: 1 });
  await node.must('/channel/subscriber_remove', { ...group('t8'), subscribers: ['mara'] });

  const labels = ['open', 'b:7'], sorted = ['b:7', 'open'];
  const page = (more) => mara.ok('/conversation/page', { labels, ...more });
  const first = await page({ limit: 3 }), last = await page({ limit: 3, after: first.next });
  assert.deepEqual([ids(first.conversations), ids(last.conversations), last.more], [['t7', 't6', 't3'], ['t1'], 0]);
  assert.deepEqual(first.conversations[0].labels, sorted);
  for (const [filter, wanted] of Object.entries({ inbox: 't7,t3,t1', unread: 't7,t1', archived: 't6' }))
    assert.equal(ids((await page({ filter })).conversations).join(), wanted);
  assert.equal((await page({ labels: [] })).conversations.length, 8);

  const counts = await mara.ok('/conversation/unread', { labels, per_chat: 1 });
  assert.deepEqual([counts.unread, counts.conversations.map((x) => x.labels)], [1, [sorted, sorted, sorted]]);
  assert.deepEqual(await mara.ok('/conversation/unread', { per_label: 1 }), { unread: 5, chats: 5, labels: [
    { label: 'b:7', unread: 2, chats: 2 }, { label: 'b:70', unread: 1, chats: 1 },
    { label: 'open', unread: 2, chats: 2 }] });

  assert.deepEqual((await mara.ok('/conversation/search', { keyword: 't', labels })).conversations,
    ['t1', 't3', 't6', 't7'].map((x) => ({ ...group(x), name: '', labels: sorted })));
  const hits = await mara.search({ payload: { content: 'cold' }, labels, limit: 3 });
  assert.deepEqual([hits.total, ids(hits.messages)], [4, ['t7', 't6', 't3']]);

  const stranger = await user('stranger');
  assert.deepEqual((await stranger.ok('/conversation/page', { labels })).conversations, []);
  assert.deepEqual((await stranger.ok('/channel/get', { channels: [group('t1')] })).channels, []);
});

test('a change of labels reaches the devices, and changes nothing else', async () => {
  const ann = await user('ann');
  await ticket('a1', 'ann', []);
  await settle(node, { timersOf: ['notices'] });
  const device = await node.login('ann');
  const described = async () => (await ann.ok('/channel/get', { channels: [group('a1')] })).channels[0];
  const plain = await described();
  let { cursor } = await ann.ok('/conversation/page', { labels: ['open'] });
  async function changed() {
    const page = await ann.ok('/conversation/sync', { cursor, msg_count: 1 });
    cursor = page.cursor;
    return page.conversations.map((x) => [x.changes, x.labels, x.unread]);
  }

  await label('a1', ['open', '\u5de5\u5355', 'open']);
  const labels = ['open', '\u5de5\u5355'];
  await eventually(() => device.recvs.some((x) => x.text.includes('"channelUpdate"')), 'the notice');
  assert.deepEqual(await changed(), [[['profile'], labels, 1]]);
  assert.deepEqual(await described(), { ...plain, labels });
  assert.equal((await ask(node, 'channel a1/2', 'look')).labels, labels.join(' '));
  assert.deepEqual((await exportedRecords(node, 'ann')).find((x) => x.type === 'membership').labels, labels);

  await label('a1', labels);
  await node.must('/channel/settings', { ...group('a1'), labels: null });
  assert.deepEqual(await changed(), []);
  await node.must('/channel', { ...group('a1'), subscribers: ['ann', 'resident'] });
  assert.deepEqual((await changed()).filter(([, x]) => !x), []);
  assert.deepEqual((await described()).labels, labels);
  await label('a1', []);
  assert.deepEqual(await changed(), [[['profile'], undefined, 1]]);
  assert.deepEqual(await described(), plain);
  device.close();
});

test('an observer filters a group without messages, and an erasure removes its labels', async () => {
  const dan = await user('dan');
  const observe = () => node.must('/channel/observer_add', { ...group('o1'), observers: ['dan'] });
  const rows = async (labels) => (await dan.ok('/conversation/page', { labels })).conversations
    .map((x) => [x.labels, x.observer]);
  await observe();
  await node.must('/channel/settings', { ...group('o1'), labels: ['done'], frozen: 1 });
  assert.deepEqual(await rows(['done']), [[['done'], 1]]);
  await node.post('/channel/erase', group('o1'));
  await eventually(async () => (await node.must('/channel/erase_status', group('o1'))).state !== 'hiding', 'the erasure');
  await observe();
  assert.deepEqual([await rows(['done']), await rows([])], [[], [[undefined, 1]]]);
});

test('only the back end sets labels, and only valid ones', async () => {
  const owner = await user('owner');
  await ticket('v1', 'owner', ['kept']);
  await node.must('/channel/role', { ...group('v1'), member_uid: 'owner', role: 1 });
  assert.equal(await owner.outcome('/channel/settings', { ...group('v1'), labels: ['mine'] }), '400 invalid_request');
  const many = (n) => Array.from({ length: n }, (_, i) => `${i}`.padEnd(64, 'x'));
  for (const labels of [[''], [' '], ['a b'], [null], [7], 'open', ['x'.repeat(65)], many(11)]) {
    const got = await node.post('/channel/settings', { ...group('v1'), read_only: 1, labels });
    assert.equal(got.status, 400, JSON.stringify(labels));
    assert.equal((await owner.call('/conversation/unread', { labels })).status, 400, JSON.stringify(labels));
  }
  assert.equal((await node.post('/conversation/page', { uid: 'owner', labels: many(5) })).status, 400);
  assert.equal((await node.post('/channel/settings', { ...peer('owner'), labels: ['open'] })).status, 403);
  const row = async () => (await node.must('/channel/get', { channels: [group('v1')] })).channels
    .map((x) => [x.labels, x.read_only, x.members_leave])[0];
  assert.deepEqual(await row(), [['kept'], 0, 0]);
  await node.must('/channel/settings', { ...group('v1'), labels: many(10), read_only: 1, members_leave: 1 });
  assert.deepEqual(await row(), [many(10), 1, 1]);
});

test('a reminder has the labels and the extra of a group, and not the extra of a person', async () => {
  await node.addUsers('ben', 'cem');
  const extra = { url: '/tickets/r1' };
  for (const x of [group('r1'), peer('resident')])
    await node.must('/channel/profile', { ...x, extra });
  await ticket('r1', 'ben', ['open']);
  await say(node, 'resident', peer('cem'), 'Hello');
  const all = [await reminderFor(back, 'ben'), await reminderFor(back, 'cem')];
  assert.deepEqual(all.map(({ chats: [x] }) => [x.labels, x.extra]), [[['open'], extra], [undefined, undefined]]);
  checkWebhook('msg.unread', all[0]);
});
