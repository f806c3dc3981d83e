// Tests the observers of a group. tests/unit/tables/observer_rules_test.cpp has the rules themselves.
import assert from 'node:assert/strict';
import { after, before, it } from 'node:test';

import { BackEnd } from '../support/back_end.mjs';
import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { exportedRecords } from '../support/export.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { explained, peer, say, textPayload } from '../support/pushes.mjs';
import { settle } from '../support/settle.mjs';
import { ask } from '../support/shell.mjs';

let node, back;

before(async () => {
  back = await BackEnd.start({ after: () => {} });
  node = await NodeProcess.start(clientApiOn, '--cluster.groups=2', '--client-api.calls-per-second=0',
    '--client-api.history=since-join', '--client-api.closed-on', '--search.on', '--files.dir=files',
    '--storage.reserve-bytes=0', ...back.options, '--webhook.focus-events=msg.offline,msg.push');
});
after(async () => {
  await node.discard();
  back.down();
});

const observe = (g, ...observers) => node.must('/channel/observer_add', { ...g, observers });
const admit = (g, ...subscribers) => node.must('/channel/subscriber_add', { ...g, subscribers });
const payloads = (device) => device.recvs.map((x) => JSON.parse(x.text));
const contents = (device) => payloads(device).filter((x) => x.type === 1).map((x) => x.content);
const rowsOf = async (user, more) => (await user.ok('/conversation/page', more)).conversations;
const catchUp = (user, cursor) => user.ok('/conversation/sync', { cursor, msg_count: 1 });
const historyOf = async (user, g) => (await user.ok('/channel/messagesync', g)).messages
  .map((x) => JSON.parse(atob(x.payload))).filter((x) => x.type === 1).map((x) => x.content);

/** Makes a group with a customer and an administrator. `oli` is not in it yet. */
async function ticket(channel_id, settings = {}) {
  const g = { channel_id, channel_type: 2 };
  const [cus, adm, oli] = ['cus', 'adm', 'oli'].map((x) => new ClientApi(node, `${x}-${channel_id}`));
  await node.addUsers(cus.uid, adm.uid, oli.uid);
  await admit(g, cus.uid, adm.uid);
  await node.must('/channel/role', { ...g, member_uid: adm.uid, role: 2 });
  await node.must('/channel/settings', { ...g, ...settings });
  return { g, cus, adm, oli };
}

it('shows the chat to an observer, and counts it nowhere', async () => {
  const { g, cus, adm, oli } = await ticket('heating');
  await say(node, cus.uid, g, 'cold before');
  const { cursor } = await catchUp(oli, '');
  await observe(g, oli.uid);
  assert.deepEqual((await catchUp(oli, cursor)).conversations.map((x) => x.observer), [1]);
  const device = await node.login(oli.uid);
  await say(node, cus.uid, g, 'cold', { payload: textPayload('cold', { mention: { all: 1, uids: [oli.uid] } }) });
  await eventually(() => contents(device).includes('cold'), 'the RECV');

  assert.deepEqual(await historyOf(oli, g), ['cold']);
  assert.deepEqual((await rowsOf(oli)).map((x) => [x.observer, x.mute, x.unread]), [[1, 1, 1]]);
  assert.deepEqual((await rowsOf(adm)).map((x) => [x.observer, x.mute]), [[undefined, undefined]]);
  assert.deepEqual(await rowsOf(oli, { filter: 'unread' }), []);
  assert.deepEqual(await oli.ok('/conversation/unread', { per_chat: 1 }), { unread: 0, chats: 0, conversations: [] });
  for (const [user, expected] of [[oli, 1], [adm, undefined]])
    assert.deepEqual((await user.ok('/conversation/search', { keyword: 'heat' })).conversations
      .map((x) => x.observer), [expected]);
  assert.equal((await oli.search({ payload: { content: 'cold' } })).messages.length, 1);
  await oli.ok('/channel/messageupdates', g);
  assert.deepEqual((await oli.ok('/channel/members', g)).members.map((x) => x.uid), [adm.uid, cus.uid]);

  await node.must('/channel/observer_remove', { ...g, observers: [oli.uid, adm.uid] });
  await say(node, cus.uid, g, 'later');
  await settle(node);
  assert.deepEqual([contents(device), await rowsOf(oli), (await rowsOf(adm)).length], [['cold'], [], 1]);
  assert.equal(await oli.outcome('/channel/messagesync', g), '403 channel_not_accessible');
});

it('sends no push and no msg.offline for an observer', async () => {
  const { g, cus, adm, oli } = await ticket('quiet');
  await observe(g, oli.uid);
  for (const user of [adm, oli])
    await user.ok('/push/register', { provider: 'webhook', token: user.uid });
  const message = await say(node, cus.uid, g, 'help', { payload: textPayload('help', { mention: { uids: [oli.uid] } }) });
  await say(node, cus.uid, g, 'not stored', { header: { no_persist: 1 } });
  await explained(node, message, adm.uid, 'sent');
  await explained(node, message, oli.uid, 'observer');
  const offline = () => back.taken('msg.offline').filter((x) => x.channel_id === g.channel_id);
  await eventually(() => offline().length === 2, 'msg.offline');
  await settle(node, { timersOf: ['push'] });
  assert.deepEqual(offline().map((x) => x.to_uids), [[adm.uid], [adm.uid]]);
  assert.deepEqual(back.taken('msg.push').map((x) => x.token), [adm.uid]);
  await say(node, cus.uid, peer(oli.uid), 'direct');
  assert.equal((await eventually(() => back.taken('msg.push').find((x) => x.token === oli.uid), 'a push')).badge, 1);
});

it('lets a plain member notice nothing of an observer', async () => {
  const { g, cus, adm, oli } = await ticket('hidden', { system_lines: 1 });
  await node.must('/channel/profile', { ...peer(oli.uid), name: 'Oli' });
  await node.must('/channel/profile', { ...peer(cus.uid), name: 'Cus' });
  await say(node, cus.uid, g, 'hello');
  const named = (user, other) => user.ok('/channel/get', { channels: [{ ...peer(other.uid), via: g }] });
  const seen = () => Promise.all([cus.ok('/channel/get', { channels: [g] }), named(cus, oli),
    ...['members', 'receipts', 'messagesync'].map((x) => cus.ok(`/channel/${x}`, g)),
    cus.call('/channel/observers', g).then((x) => x.body), node.must('/channel/subscribers', g)]);
  await settle(node, { timersOf: ['notices'] });
  const [device, known, { cursor }] = [await node.login(cus.uid), await seen(), await catchUp(cus, '')];

  await observe(g, oli.uid);
  await oli.ok('/message/readed', { ...g, read_seq: 1 });
  const typing = await (await node.login(oli.uid)).send('{"type":1}', g.channel_id, 2, { flags: 1 });
  assert.equal(typing.reason, 13);
  assert.deepEqual(await seen(), known);
  assert.equal((await named(oli, cus)).channels[0].name, 'Cus');
  for (const user of [adm, oli])
    assert.deepEqual(await user.ok('/channel/observers', g), { observers: [oli.uid] });
  await node.must('/channel/observer_remove', { ...g, observers: [oli.uid] });
  await settle(node, { timersOf: ['notices'] });
  assert.deepEqual([payloads(device), (await catchUp(cus, cursor)).conversations], [[], []]);
});

it('lets an observer watch the presence of a member, and not the reverse', async () => {
  const { g, cus, oli } = await ticket('presence');
  await admit(g, oli.uid);
  for (const user of [cus, oli])
    await say(node, user.uid, g, 'hello');
  await observe(g, oli.uid);
  const devices = [await node.login(cus.uid), await node.login(oli.uid)];
  const param = { channels: [cus, oli].map(({ uid }) => ({ ...g, uid })) };
  for (const x of devices)
    await x.send(JSON.stringify({ type: 99, cmd: 'watchPresence', param }), '____system', 1, { flags: 1 });
  await settle(node, { timersOf: ['watching'] });
  const sees = (device, { uid }) => payloads(device).some((x) => x.cmd === 'onlineStatus' && x.param.uid === uid);
  assert.deepEqual([sees(devices[0], oli), sees(devices[1], cus)], [false, true]);
});

it("rejects an observer's edit that mentions all as an observer's", async (t) => {
  const strict = await NodeProcess.start(clientApiOn, '--moderation.on', '--moderation.mention-all-members-max=1');
  t.after(() => strict.discard());
  const g = { channel_id: 'large', channel_type: 2 };
  await strict.addUsers('adm', 'cus', 'oli');
  await strict.must('/channel/subscriber_add', { ...g, subscribers: ['adm', 'cus', 'oli'] });
  await strict.must('/channel/role', { ...g, member_uid: 'adm', role: 2 });
  const own = await say(strict, 'oli', g, 'as a member');
  await strict.must('/channel/observer_add', { ...g, observers: ['oli'] });
  const edit = { ...own, expected_version: '0', expected_content_epoch: '0', request_id: 'r',
    payload: btoa(JSON.stringify({ type: 1, content: 'All', mention: { all: 1 } })) };
  assert.equal(await new ClientApi(strict, 'oli').outcome('/message/update', edit), '403 observer_only');
});

it('lets an observer change nothing, and says why', async () => {
  const { g, oli } = await ticket('readonly', { members_leave: 1 });
  await admit(g, oli.uid);
  const own = await say(node, oli.uid, g, 'as a member');
  await observe(g, oli.uid);
  // Not even a system account, to which no other list applies.
  await node.must('/user/systemuids_add', { uids: [oli.uid] });
  for (const [path, body] of [['/message/delete', { ...g, message_seqs: [1] }], ['/message/pin', own],
    ['/message/update', { ...own, expected_version: '0', expected_content_epoch: '0', request_id: 'r',
      payload: textPayload('edited') }],
    ['/reaction/set', { ...own, emoji: '👍' }], ['/file/upload', { ...g, size: 1 }], ['/channel/join', g],
    ['/channel/profile', { ...g, name: 'Mine' }], ['/channel/settings', { ...g, read_only: 1 }],
    ['/channel/delete', g], ['/channel/subscriber_add', { ...g, subscribers: [oli.uid] }],
    ['/channel/subscriber_remove', { ...g, subscribers: [oli.uid] }]])
    assert.equal(await oli.outcome(path, body), '403 observer_only', path);
  const [row] = (await oli.ok('/channel/get', { channels: [g] })).channels;
  assert.deepEqual([row.observer, ...new Set(Object.values(row.rights))], [1, 'observer']);

  const sent = await (await node.login(oli.uid)).send('{"type":1}', g.channel_id, 2, { clientMsgNo: 'n' });
  assert.equal(sent.reason, 13);
  await say(node, oli.uid, g, 'from the back end');
  const why = await ask(node, `why readonly/2 n ${oli.uid}`, 'look');
  assert.equal(why.cause, 'observer_only');
  assert.match(JSON.stringify(why), /only observes/);
  assert.deepEqual((await ask(node, 'channel readonly/2 observers', 'look')).rows.map((x) => [x.uid, x.role]),
    [[oli.uid, 'observer']]);
});

it('keeps the history and the read position when a user takes over and hands back', async () => {
  const { g, cus, adm, oli } = await ticket('move');
  await say(node, cus.uid, g, 'before');
  await observe(g, oli.uid);
  for (const text of ['one', 'two'])
    await say(node, cus.uid, g, text);
  await oli.ok('/message/readed', { ...g, read_seq: 2 });
  const state = async () => [await historyOf(oli, g), (await rowsOf(oli))[0].readed_to_msg_seq,
    (await oli.ok('/conversation/unread')).unread];
  await node.must('/channel', { ...g, reset: 1, subscribers: [cus.uid, adm.uid] });
  assert.deepEqual(await state(), [['one', 'two'], 2, 0]);
  await admit(g, oli.uid);
  assert.deepEqual(await state(), [['one', 'two'], 2, 1]);
  await observe(g, oli.uid);
  assert.deepEqual(await state(), [['one', 'two'], 2, 0]);
});

it('shows a user who takes over like one who has just joined', async () => {
  const { g, cus, oli } = await ticket('handover');
  await say(node, cus.uid, g, 'before');
  await observe(g, oli.uid);
  await say(node, cus.uid, g, 'observed');
  await admit(g, oli.uid, 'newcomer');
  await oli.ok('/message/readed', { ...g, read_seq: 2 });
  await settle(node);
  const { receipts } = await cus.ok('/channel/receipts', g);
  for (const uid of [oli.uid, 'newcomer'])
    assert.deepEqual(receipts.find((x) => x.uid === uid), { uid, read_seq: 0, delivered_seq: 0, joined_after_seq: 2 });
});

it('exports an observer, and delivers nothing to the next user of an erased uid', async () => {
  const { g, cus, oli } = await ticket('erased');
  await observe(g, oli.uid);
  await say(node, cus.uid, g, 'before');
  assert.deepEqual((await exportedRecords(node, oli.uid)).filter((x) => x.type === 'observer').map((x) => x.channel_id),
    ['erased']);
  await node.erase(oli.uid);
  assert.deepEqual(await node.must('/channel/observers', g), { observers: [] });
  await node.addUsers(oli.uid);
  const device = await node.login(oli.uid);
  await say(node, cus.uid, g, 'after');
  await settle(node);
  assert.deepEqual(contents(device), []);
});
