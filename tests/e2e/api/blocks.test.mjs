// Tests blocks, hidden read marks, the limit of new contacts and drafts. Ann,
// Ben and Cem each use another node.
import assert from 'node:assert/strict';
import { after, before, it } from 'node:test';

import { unusedBucket } from '../support/bucket.mjs';
import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { Cluster } from '../support/cluster.mjs';
import { exportedRecords } from '../support/export.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';

const peer = (uid) => ({ channel_id: uid, channel_type: 1 });
const text = (mention) => JSON.stringify({ type: 1, content: 'hi', mention });
const numbered = (stem, count) => Array.from({ length: count }, (_, i) => `${stem}${i}`);
const noticesOf = (device, cmd) =>
  device.recvs.map((x) => JSON.parse(x.text)).filter((x) => x.cmd === cmd).map((x) => x.param);

let cluster, manager;
let tests = 0;

before(async () => {
  cluster = await Cluster.start('--cluster.groups=2', clientApiOn, '--moderation.on=true',
    '--client-api.groups-on=true', '--client-api.calls-per-second=0',
    '--rates.new-contacts-per-day=3', '--moderation.report-blocks=true', ...unusedBucket);
  [manager] = cluster.nodes;
});

after(() => cluster.discard());

/** Returns three new users, each with the calls and a connection. */
function newUsers() {
  ++tests;
  return Promise.all(cluster.nodes.map(async (node, i) => {
    const uid = `${['ann', 'ben', 'cem'][i]}${tests}`;
    await manager.addUsers(uid);
    return Object.assign(new ClientApi(node, uid), { device: await node.login(uid) });
  }));
}

const block = (by, target_uid, blocked = 1) => by.outcome('/user/block', { target_uid, blocked });
const write = async (from, uid, more) => (await from.device.send(text(), uid, 1, more)).reason;
const groupOf = (owner, ...others) =>
  owner.ok('/channel/create', { request_id: 'r', subscribers: others.map((x) => x.uid) });
const changeMembers = (by, verb, group, ...subscribers) =>
  by.outcome(`/channel/subscriber_${verb}`, { ...group, subscribers });
const rowOf = async (user, { channel_id }) =>
  (await user.ok('/conversation/sync', { msg_count: 1 })).find((x) => x.channel_id === channel_id);

async function post(channel, from, mention) {
  const { data } = await manager.must('/message/send',
    { ...channel, from_uid: from.uid, payload: btoa(text(mention)) });
  return { ...channel, message_id: data.message_idstr };
}

const exported = async (uid) => (await exportedRecords(manager, uid)).map((x) => x.type);

it('stops the messages and invitations of a blocked user, until the block ends', async () => {
  const [ann, ben] = await newUsers();
  await ben.ok('/channel/profile', { ...peer(ben.uid), name: 'Ben' });
  assert.equal(await write(ben, ann.uid), 1);
  for (const attempt of [1, 2])
    assert.equal(await block(ann, ben.uid), '200', `attempt ${attempt}`);
  assert.equal(await write(ben, ann.uid), 4);
  assert.equal(await ben.outcome('/channel/create', { request_id: 'r', subscribers: [ann.uid] }),
    '403 not_allowed');
  assert.deepEqual(await ann.ok('/user/blocks'),
    { blocks: [{ uid: ben.uid, name: 'Ben', logo: '' }], more: 0 });
  assert.deepEqual((await ben.ok('/user/blocks')).blocks, []);
  assert.deepEqual(await eventually(() => noticesOf(ann.device, 'blocksUpdate')[0], 'the notice'),
    peer(ann.uid));
  assert.equal(await ann.node.metric('jindou_blocks_added_total'), 1);

  assert.equal(await block(ann, ben.uid, 0), '200');
  assert.equal(await write(ben, ann.uid), 1);
  await settle(cluster);
  assert.deepEqual(noticesOf(ben.device, 'blocksUpdate'), []);
});

it('lists a blocked user with the address of an uploaded picture', async () => {
  const [ann, ben] = await newUsers();
  const { key } = await ben.ok('/file/upload', { ...peer(ben.uid), size: 4, content_type: 'image/png' });
  await ben.ok('/channel/profile', { ...peer(ben.uid), logo: key });
  await block(ann, ben.uid);
  assert.ok(decodeURIComponent((await ann.ok('/user/blocks')).blocks[0].logo_url).includes(key));
});

it('files a report for a new block, but not for a repeat or an unblock', async () => {
  const [ann, ben] = await newUsers();
  const open = async () => (await manager.must('/report/list', { state: 'open' })).reports
    .filter((x) => x.reporter_uid === ann.uid);
  await block(ann, ben.uid);
  const reports = await open();
  assert.deepEqual(reports.map((x) => [x.kind, x.target_id, x.reason]), [['user', ben.uid, 'blocked']]);
  await manager.must('/report/resolve', { report_ids: [reports[0].report_id] });
  for (const blocked of [1, 0])
    await block(ann, ben.uid, blocked);
  assert.deepEqual(await open(), []);
  assert.equal(await write(ben, ann.uid), 1);
});

it('rejects wrong blocks and the 1,001st, and lists the entries of the back end', async () => {
  const [ann] = await newUsers();
  await manager.must('/user/systemuids_add', { uids: ['robot'] });
  for (const target of [ann.uid, '____system', 'robot', '', 'a\0'])
    assert.equal(await block(ann, target), '400 invalid_request', target);
  for (const blocked of [null, 2, '1'])
    assert.equal(await block(ann, 'x', blocked), '400 invalid_request');

  await manager.must('/channel/blacklist_add', { ...peer(ann.uid), uids: numbered('u', 999) });
  await eventually(() => noticesOf(ann.device, 'blocksUpdate')[0], 'the notice');
  const outcomes = await Promise.all(cluster.nodes.map((x, i) =>
    block(new ClientApi(x, ann.uid), `x${i}`)));
  assert.deepEqual(outcomes.sort(), ['200', '409 limit_reached', '409 limit_reached']);
  assert.equal(await block(ann, 'u1'), '200');
  const page = await ann.ok('/user/blocks', { after: 'u0', limit: 2 });
  assert.deepEqual([page.blocks.map((x) => x.uid), page.more], [['u1', 'u10'], 1]);
});

it('omits the reactions and mentions of a blocked user, but not the messages', async () => {
  const [ann, ben, cem] = await newUsers();
  const group = await groupOf(ann, ben, cem);
  await post(group, cem, { uids: [ann.uid] });
  for (let i = 0; i < 11; ++i)
    await post(group, ben, i % 2 ? { all: 1 } : { uids: [ann.uid] });
  const last = await post(group, ben);
  for (const x of [ben, cem])
    await x.ok('/reaction/set', { ...last, emoji: '👍' });
  const reacting = async (x) => [(await rowOf(x, group)).recents[0],
    (await x.ok('/channel/messagesync', group)).messages.at(-1),
    (await x.ok('/messages', { ...group, message_seqs: [13] })).messages[0],
    await x.ok('/reaction/sync', group)].map((one) => one.reactions.map((r) => r.uid).join());

  await block(ann, ben.uid);
  const row = await rowOf(ann, group);
  assert.deepEqual([row.unread, row.mentions.map((x) => x.message_seq)], [13, [1]]);
  assert.deepEqual(await reacting(ann), Array(4).fill(cem.uid));
  const { messages } = await ann.ok('/channel/messagesync', { ...group, reactions_max: 0 });
  assert.deepEqual(messages.at(-1).reaction_counts.map((x) => x.count), [1]);
  assert.deepEqual(await reacting(cem), Array(4).fill(`${ben.uid},${cem.uid}`));
  await block(ann, ben.uid, 0);
  assert.equal((await rowOf(ann, group)).mentions.length, 10);
  assert.deepEqual(await reacting(ann), await reacting(cem));
});

it('tells a blocked user nothing of a new profile', async () => {
  const [ann, ben, cem] = await newUsers();
  for (const x of [ben, cem])
    await write(x, ann.uid);
  await block(ann, ben.uid);
  const starts = await Promise.all([ben, cem].map((x) => x.ok('/conversation/sync', { cursor: '' })));
  await ann.ok('/channel/profile', { ...peer(ann.uid), name: 'Ann' });
  await settle(cluster, { timersOf: ['notices'] });
  assert.equal(noticesOf(cem.device, 'channelUpdate').length, 1);
  const changes = await Promise.all([ben, cem].map(async (x, i) =>
    (await x.ok('/conversation/sync', { cursor: starts[i].cursor })).conversations[0]?.changes));
  assert.deepEqual(changes, [undefined, ['profile']]);
  assert.deepEqual(noticesOf(ben.device, 'channelUpdate'), []);
});

it('lets no user add somebody who has blocked the group', async () => {
  const [ann, ben, cem] = await newUsers();
  const group = await groupOf(ben, ann);
  assert.equal(await changeMembers(ann, 'remove', group, ann.uid), '200');
  await ann.ok('/user/block_group', { ...group, blocked: 1 });
  assert.equal(await changeMembers(ben, 'add', group, cem.uid, ann.uid), '403 not_allowed');
  assert.equal((await ben.ok('/channel/members', group)).members.length, 1);
  assert.deepEqual(await ann.ok('/user/blocked_groups'), { groups: [group], more: 0 });
  assert.deepEqual((await ann.ok('/user/blocked_groups', { after: group.channel_id })).groups, []);
  assert.equal(await ann.outcome('/user/block_group', { ...peer(ben.uid), blocked: 1 }),
    '400 invalid_request');
  await ann.ok('/user/block_group', { ...group, blocked: 0 });
  assert.equal(await changeMembers(ben, 'add', group, ann.uid), '200');
});

it('shows hidden read marks only as delivered, and still lowers the unread count', async () => {
  const [ann, ben] = await newUsers();
  const marksOfAnn = async () => (await ben.ok('/channel/receipts', peer(ann.uid))).receipts[0];
  await write(ben, ann.uid);
  assert.deepEqual(await ann.ok('/user/privacy'), { hide_read_marks: 0, only_contacts_add: 0 });
  await new ClientApi(ben.node, ann.uid).ok('/user/privacy', { hide_read_marks: 1 });
  await ann.ok('/message/readed', { ...peer(ben.uid), read_seq: 1 });
  const hidden = { uid: ann.uid, read_seq: 0, delivered_seq: 1 };
  assert.deepEqual(await marksOfAnn(), hidden);
  assert.deepEqual((await eventually(() => noticesOf(ben.device, 'syncReceipts')[0], 'the notice'))
    .receipts, [hidden]);
  assert.equal((await rowOf(ann, peer(ben.uid))).unread, 0);
  assert.deepEqual(await ann.ok('/user/privacy'), { hide_read_marks: 1, only_contacts_add: 0 });

  await ann.ok('/user/privacy', { hide_read_marks: 0 });
  await ann.ok('/message/readed', { ...peer(ben.uid), read_seq: 1 });
  assert.equal((await marksOfAnn()).read_seq, 1);
});

it('counts new chats and new members together, on all nodes', async () => {
  const [ann, ben, cem] = await newUsers();
  await write(cem, ben.uid);
  const group = await ben.ok('/channel/create', { request_id: 'r', subscribers: ['new0', cem.uid] });
  const elsewhere = { device: await ann.node.login(ben.uid, { deviceId: 'other' }) };
  assert.equal(await changeMembers(ben, 'add', group, 'new1', 'new2', 'new3'), '409 limit_reached');
  assert.deepEqual([await write(elsewhere, 'new1'), await write(elsewhere, 'new2'),
    await write(elsewhere, ann.uid)], [1, 1, 11]);
  assert.deepEqual((await ann.ok('/conversation/sync', { cursor: '' })).conversations, []);
  assert.equal(await ann.node.metric('jindou_new_contacts_rejected_total'), 1);
  assert.equal(await ben.outcome('/channel/create', { request_id: 's', subscribers: [ann.uid] }),
    '409 limit_reached');
  const isFinal = async (...subscribers) => (await ben.call('/channel/subscriber_add', { ...group, subscribers })).body.outcome === 'final';
  assert.deepEqual([await isFinal('a'), await isFinal(...'abcd')], [false, true], 'only the second fits into no day');

  // These are counted already, have a chat, or do not count.
  for (const uid of ['new0', 'new1', cem.uid, ben.uid])
    assert.equal(await write(elsewhere, uid), 1, uid);
  assert.equal(await changeMembers(ben, 'add', group, 'new1', 'new2'), '200');
  await post(peer(ann.uid), ben);
  assert.equal(await write(elsewhere, ann.uid), 1);
});

it('clears the settings of a group that the user has left', async () => {
  const [ann, ben, cem] = await newUsers();
  const group = await groupOf(ben, ann);
  const stored = async () => (await exported(ann.uid))
    .filter((x) => ['conversation_settings', 'muted_chat'].includes(x)).length;
  await ann.ok('/conversation/settings', { ...group, mute: 1, draft: 'Bye' });
  await changeMembers(ann, 'remove', group, ann.uid);
  assert.equal(await stored(), 2);
  for (const x of [ann, cem]) {
    assert.equal(await x.outcome('/conversation/settings', { ...group, mute: 0, draft: 'x' }),
      '403 channel_not_accessible');
    await x.ok('/conversation/settings', { ...group, mute: 0, stick: 0, draft: '' });
  }
  assert.equal(await stored(), 0);
});

it('exports and erases the blocked groups, the privacy settings and the contacts', async () => {
  const [ann, ben] = await newUsers();
  const kinds = ['blocked_group', 'list_entry', 'new_contact', 'privacy'];
  const stored = async (x) => (await exported(x.uid)).filter((one) => kinds.includes(one)).sort();
  await write(ann, 'somebody');
  await write(ben, ann.uid);
  await block(ann, ben.uid);
  await ann.ok('/user/block_group', { channel_id: 'g', channel_type: 2, blocked: 1 });
  await ann.ok('/user/privacy', { hide_read_marks: 1 });
  assert.deepEqual([await stored(ann), await stored(ben)], [kinds, ['new_contact']]);
  await manager.erase(ann.uid);
  assert.deepEqual([await stored(ann), await stored(ben)], [[], []]);
});

it('without moderation.on, has no blocks, but lists drafts and makes room for them', async (t) => {
  const node = await NodeProcess.startFor(t, clientApiOn);
  await node.addUsers('ann');
  const ann = new ClientApi(node, 'ann');
  assert.deepEqual([await block(ann, 'ben'), await ann.outcome('/user/blocks')],
    Array(2).fill('403 moderation_off'));
  assert.equal((await ann.ok('/features')).blocks, 0);

  const [left, kept] = ['left', 'kept'].map((id) => ({ channel_id: id, channel_type: 2 }));
  await node.must('/channel', { ...kept, subscribers: ['ann'] });
  const todo = [left, kept, ...numbered('u', 1_998).map(peer)];
  await Promise.all(numbered('', 32).map(async () => {
    while (todo.length > 0)
      await node.must('/conversation/settings', { ...todo.pop(), uid: 'ann', stick: 1 });
  }));
  const save = (uid) => ann.outcome('/conversation/settings', { ...peer(uid), draft: `Hi ${uid}` });
  assert.deepEqual([await save('zoe'), await save('eve'), await save('u7')],
    ['200', '409 limit_reached', '200']);
  assert.equal((await ann.ok('/channel/get', { channels: [kept] })).channels[0].stick, 1);

  const first = await ann.ok('/conversation/drafts', { limit: 1 });
  const second = await ann.ok('/conversation/drafts', { after: first.drafts[0].channel_id });
  assert.deepEqual([first.more, second.more], [1, 0]);
  assert.deepEqual(new Set([...first.drafts, ...second.drafts]),
    new Set(['u7', 'zoe'].map((uid) => ({ ...peer(uid), draft: `Hi ${uid}` }))));
});
