// Tests the notes of a ticket. tests/unit/tables/notes_rules_test.cpp has the rules themselves, and
// tests/access/hidden_notes.mjs shows that no other user can find them.
import assert from 'node:assert/strict';
import { after, before, it } from 'node:test';

import { BackEnd } from '../support/back_end.mjs';
import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { exportedRecords } from '../support/export.mjs';
import { httpCall } from '../support/http_call.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { say, textPayload } from '../support/pushes.mjs';
import { reminderFor } from '../support/reminders.mjs';
import { settle } from '../support/settle.mjs';
import { ask } from '../support/shell.mjs';

let node, back;

before(async () => {
  back = await BackEnd.start({ after: () => {} });
  back.answer = (x) => x.event === 'msg.veto' ? x.body.map(() => true) : 200;
  node = await NodeProcess.start(clientApiOn, '--cluster.groups=2', '--client-api.calls-per-second=0',
    '--client-api.history=since-join', '--search.on', '--moderation.on', '--storage.reserve-bytes=0', ...back.options,
    '--webhook.focus-events=msg.notify,msg.offline,msg.push,msg.edited,msg.deleted,msg.unread,report.created',
    '--webhook.unread-delay=1s', `--webhook.veto-addr=${back.url}`);
});
after(async () => {
  await node.discard();
  back.down();
});

const setStaff = (g, ...users) => node.must('/channel/notes_set', { ...g, uids: users.map((x) => x.uid) });
const describe = async (user, g) => (await user.ok('/channel/get', { channels: [g] })).channels[0];
const payloads = (device) => device.recvs.map((x) => JSON.parse(x.text));
const contents = (device) => payloads(device).filter((x) => x.type === 1).map((x) => x.content);
const historyOf = async (user, g) => (await user.ok('/channel/messagesync', g)).messages
  .map((x) => JSON.parse(atob(x.payload)).content);
const rowOf = async (user, g, more) => (await user.ok('/conversation/page', more)).conversations
  .find((x) => x.channel_id === g.channel_id);
const write = async (device, g, content) =>
  (await device.send(JSON.stringify({ type: 1, content }), g.channel_id, 2, { clientMsgNo: content })).reason;

/** `cus` and `mem` are members, and `oli` observes. All but `cus` are staff, and `sam` is not in the ticket. */
async function ticket(channel_id) {
  const g = { channel_id, channel_type: 2 };
  const [cus, mem, oli, sam] = ['cus', 'mem', 'oli', 'sam'].map((x) => new ClientApi(node, `${x}-${channel_id}`));
  await node.addUsers(cus.uid, mem.uid, oli.uid, sam.uid);
  await node.must('/channel/subscriber_add', { ...g, subscribers: [cus.uid, mem.uid] });
  await node.must('/channel/observer_add', { ...g, observers: [oli.uid] });
  await setStaff(g, mem, oli, sam);
  const { channels } = await node.must('/channel/get', { channels: [g] });
  return { g, notes: { ...g, channel_id: channels[0].notes_group }, cus, mem, oli, sam };
}

it('lets the staff of a frozen ticket talk, and nobody else', async () => {
  const { g, notes, cus, mem, oli, sam } = await ticket('talk');
  await node.must('/channel/settings', { ...g, frozen: 1, labels: ['open'] });
  await node.must('/channel/profile', { ...g, name: 'Heating' });
  const devices = await Promise.all([cus, mem, oli, sam].map((x) => node.login(x.uid)));
  const reasons = [];
  for (const [i, device] of devices.entries())
    reasons.push(await write(device, notes, `note${i}`));
  await settle(node);
  assert.deepEqual(reasons, [3, 1, 1, 3]);
  assert.deepEqual(devices.map(contents), [[], ['note2'], ['note1'], []]);
  assert.deepEqual(await Promise.all([cus, oli].map(async (x) => (await describe(x, g)).notes_group)),
    [undefined, notes.channel_id]);
  assert.equal((await node.must('/channel/get', { login_uid: cus.uid, channels: [g] })).channels[0].notes_group, undefined);
  const { notes_of, name, labels } = await describe(oli, notes);
  assert.deepEqual([notes_of, name, labels], ['talk', '🔒 Heating', ['open']]);
  assert.equal((await rowOf(mem, notes, { labels: ['open'] })).unread, 1);
  assert.deepEqual(await node.must('/channel/notes', g), { uids: [mem.uid, oli.uid, sam.uid] });

  assert.equal((await ask(node, `why ${notes.channel_id}/2 note3 ${sam.uid}`, 'look')).cause, 'not_staff');
  assert.equal((await ask(node, 'channel talk/2', 'look')).notes_group, `${notes.channel_id}/2`);
  assert.equal((await ask(node, `channel ${notes.channel_id}/2`, 'look')).notes_of, 'talk/2');
  assert.deepEqual((await ask(node, `channel ${notes.channel_id}/2 staff`, 'look')).rows
    .map((x) => [x.uid, x.reads_notes]), [[mem.uid, 'yes'], [oli.uid, 'yes'], [sam.uid, 'no']]);
});

it('gives and takes the notes with the ticket', async () => {
  const { g, notes, mem, sam } = await ticket('follow');
  const device = await node.login(sam.uid);
  const notices = async () => {
    await settle(node, { timersOf: ['notices'] });
    return [...new Set(device.recvs.splice(0).map((x) => JSON.parse(x.text)).filter((x) => x.cmd)
      .map((x) => `${x.cmd} ${x.param.channel_id === g.channel_id ? 'ticket' : 'notes'}`))].sort();
  };
  await say(node, mem.uid, notes, 'earlier');
  await node.must('/channel/subscriber_add', { ...g, subscribers: [sam.uid] });
  assert.equal((await rowOf(sam, notes)).unread, 0);
  await say(node, mem.uid, notes, 'later');
  await eventually(() => contents(device).includes('later'), 'the RECV');
  assert.deepEqual(await historyOf(sam, notes), ['earlier', 'later']);
  assert.deepEqual(await notices(), ['channelUpdate ticket', 'conversationUpdate notes', 'conversationUpdate ticket',
    'memberUpdate notes', 'memberUpdate ticket']);

  const { cursor } = await sam.ok('/conversation/sync', { cursor: '' });
  await setStaff(g, mem);
  assert.deepEqual((await sam.ok('/conversation/sync', { cursor })).removed, [{ ...notes, reason: 'left' }]);
  assert.equal(await write(device, notes, 'rejected'), 3);
  await say(node, mem.uid, notes, 'hidden');
  await settle(node);
  assert.deepEqual(contents(device), []);
  assert.deepEqual(await notices(), ['channelUpdate ticket', 'conversationUpdate notes', 'memberUpdate notes']);
  assert.equal(await sam.outcome('/channel/messagesync', notes), '403 channel_not_accessible');
});

it('takes the notes from a user on the deny list, but not from a silenced one', async () => {
  const { g, notes, mem } = await ticket('denied');
  const device = await node.login(mem.uid);
  const access = async (content) => [await write(device, notes, content), await mem.outcome('/channel/messagesync', notes),
    await rowOf(mem, notes) !== undefined];
  await node.must('/channel/silence', { ...g, member_uid: mem.uid, silenced: 1 });
  assert.deepEqual(await access('silenced'), [1, '200', true]);
  await node.must('/channel/blacklist_add', { ...g, uids: [mem.uid] });
  assert.deepEqual(await access('denied'), [3, '403 channel_not_accessible', false]);
  await node.must('/channel/blacklist_remove', { ...g, uids: [mem.uid] });
  assert.deepEqual(await access('back'), [1, '200', true]);
});

it('returns notes to the manager only for their readers and for system accounts', async () => {
  const { notes, cus, mem, sam } = await ticket('managed');
  await node.must('/user/systemuids_add', { uids: ['robot'] });
  const payload = textPayload('internal');
  const { message_id } = await say(node, mem.uid, notes, '', { payload, client_msg_no: 'n1' });
  const post = (path, more) => async (login_uid) => (await node.post(path, { ...notes, login_uid, ...more(login_uid) })).body;
  const raw = async (path, body) => (await httpCall(node.http, path, { headers: { token: node.token }, body })).text;
  const query = `channel_type=2&channel_id=${notes.channel_id}&client_msg_no=n1`;
  const reads = [
    post('/channel/messagesync', () => ({ limit: 9 })), post('/messages', () => ({ message_seqs: [1] })),
    post('/message', () => ({ message_id })), post('/conversation/syncByChannels', (uid) => ({ uid, channels: [notes] })),
    (uid) => raw(`/channel/last_message?${query}&login_uid=${uid}`),
    (uid) => raw(`/message/byclientmsgno?${query.replace('notes', '%6eotes')}&login_uid=${uid}`),
    (login_uid) => raw('/channel/messagesync', JSON.stringify({ ...notes, login_uid, limit: 9 }).replace('notes', '\\u006eotes'))];
  for (const [uid, gets] of [[mem.uid, true], ['____system', true], ['robot', true], [cus.uid, false], [sam.uid, false]]) {
    for (const [i, read] of reads.entries())
      assert.equal(JSON.stringify(await read(uid)).includes(payload), gets, `read ${i} of ${uid}`);
    assert.equal((await node.must('/channel/get', { login_uid: uid, channels: [notes] })).channels.length, Number(gets), uid);
    for (const path of ['/channel/receipts', '/message/eventsync'])
      assert.equal((await post(path, () => ({ client_msg_no: 'n1' }))(uid)).code, gets ? undefined : 'channel_not_accessible', path);
  }
  assert.equal((await node.post('/message/delete', { ...notes, login_uid: cus.uid, message_seqs: [1] })).status, 403);
  assert.equal((await node.must('/messages', { ...notes, message_seqs: [1] })).messages.length, 1);
});

it('counts a ticket with its notes as one chat', async () => {
  const { g, notes, cus, mem, oli } = await ticket('counted');
  await node.must('/channel/settings', { ...g, labels: ['open'] });
  await say(node, cus.uid, g, 'question');
  await settle(node, { timersOf: ['push'] });
  await mem.ok('/push/register', { provider: 'webhook', token: mem.uid });
  await say(node, oli.uid, notes, 'hint');
  const push = await eventually(() => back.taken('msg.push').find((x) => x.data.notes_of === 'counted'), 'the push');
  const total = await mem.ok('/conversation/unread', { per_chat: 1, per_label: 1 });
  assert.deepEqual([push.badge, total.chats, total.unread, total.labels], [1, 1, 2, [{ label: 'open', unread: 2, chats: 1 }]]);
  for (const rows of [total.conversations, await mem.ok('/conversation/sync', { msg_count: 1 }), [await rowOf(mem, notes)],
    (await mem.ok('/conversation/sync', { cursor: '', msg_count: 1 })).conversations,
    (await mem.ok('/conversation/search', { keyword: 'counted' })).conversations,
    (await mem.search({ payload: { content: 'hint' } })).messages])
    assert.deepEqual(rows.filter((x) => x.notes_of).map((x) => [x.channel_id, x.notes_of]), [[notes.channel_id, 'counted']]);
});

it('names the ticket in webhooks and pushes', async () => {
  const { notes, mem, oli } = await ticket('hooks');
  await oli.ok('/push/register', { provider: 'webhook', token: oli.uid });
  const message = await say(node, mem.uid, notes, 'rude');
  const push = await eventually(() => back.taken('msg.push').find((x) => x.token === oli.uid), 'the push');
  assert.deepEqual([push.title, push.data.channel_id, push.data.notes_of], ['🔒 hooks', notes.channel_id, 'hooks']);
  // A recall cancels the webhooks of its message that are not sent yet.
  await settle(node, { timersOf: ['webhooks'] });
  const { report_id } = await oli.ok('/report/create', { ...message, reason: 'spam' });
  const { resolved } = await node.must('/report/resolve', { report_ids: [report_id], actions: ['recall', 'disband'] });
  assert.deepEqual(resolved[0].actions, ['recall']);
  for (const event of ['msg.notify', 'msg.offline', 'msg.deleted', 'report.created']) {
    const found = await eventually(() => back.taken(event).flat().find((x) => x.channel_id === notes.channel_id), event);
    assert.equal(found.notes_of, 'hooks', event);
  }
});

it('names the ticket in the veto, in an edit and in a reminder', async () => {
  const { notes, mem, oli } = await ticket('later');
  const device = await node.login(mem.uid);
  assert.equal(await write(device, notes, 'draft'), 1);
  const { message_id } = await say(node, mem.uid, notes, 'wrong');
  await mem.ok('/message/update', { ...notes, message_id, payload: textPayload('right'), request_id: 'r',
    expected_version: '0', expected_content_epoch: '0' });
  const ticketsIn = (event) => back.taken(event).filter((x) => x.channel_id === notes.channel_id)
    .map((x) => x.notes_of);
  assert.deepEqual(ticketsIn('msg.veto'), ['later', 'later']);
  assert.equal(await eventually(() => ticketsIn('msg.edited')[0], 'the edit'), 'later');
  assert.deepEqual((await reminderFor(back, oli.uid)).chats.map((x) => [x.channel_id, x.notes_of]),
    [[notes.channel_id, 'later']]);
});

it('imports messages only into notes that exist', async () => {
  // The id is a stored format.
  const notes = { channel_id: 'ticket____notes1147', channel_type: 2 };
  const body = { channels: [{ ...notes,
    messages: [{ message_seq: 1, message_id: '5', timestamp: 1, payload: textPayload('old') }] }] };
  assert.match((await node.post('/import/messages', body)).body.msg, /^the id is reserved/);
  const { cus, mem } = await ticket('ticket');
  await node.must('/import/messages', body);
  assert.deepEqual(await historyOf(mem, notes), ['old']);
  assert.equal(await cus.outcome('/channel/messagesync', notes), '403 channel_not_accessible');
});

it('rejects other changes of the notes, and a wrong staff', async () => {
  const { g, notes, cus } = await ticket('reserved');
  const outcome = async (path, body) => {
    const { status, body: res } = await node.post(path, body);
    return `${status} ${res.code ?? res.msg}`;
  };
  assert.match(await outcome('/channel/subscriber_add', { ...notes, subscribers: [cus.uid] }), /^400 the id is reserved/);
  for (const [path, more] of [['notes_set', { uids: [cus.uid] }], ['observer_add', { observers: [cus.uid] }],
    ['flags', { ban: 1 }], ['profile', { name: 'x' }], ['settings', { frozen: 1 }]])
    assert.equal(await outcome(`/channel/${path}`, { ...notes, ...more }), '409 reserved_for_notes', path);
  for (const wrong of [{}, { uids: Array.from({ length: 501 }, (_, i) => `u${i}`) }, { uids: ['a'], channel_type: 1 },
    { uids: ['a'], channel_id: 'x'.repeat(1_001) }])
    assert.equal(await outcome('/channel/notes_set', { ...g, ...wrong }), '400 invalid_request');
});

it('erases the notes with their ticket', async () => {
  const { g, notes, mem } = await ticket('erased');
  const device = await node.login(mem.uid);
  assert.equal(await write(device, notes, 'obsolete'), 1);
  await node.must('/channel/erase', g);
  assert.equal(await mem.outcome('/channel/messagesync', notes), '403 channel_not_accessible');
  assert.equal(await write(device, notes, 'late'), 3);
  await eventually(async () => (await node.must('/channel/erase_status', g)).state !== 'hiding', 'a free id');
  await node.must('/channel/subscriber_add', { ...g, subscribers: [mem.uid] });
  assert.equal((await describe(mem, g)).notes_group, undefined);
  await setStaff(g, mem);
  assert.equal(await write(device, notes, 'fresh'), 1);
  assert.deepEqual(await historyOf(mem, notes), ['fresh']);
  assert.deepEqual((await mem.search({ payload: { content: 'obsolete' } })).messages, []);
});

it('erases a group whose id leaves no room for notes', async () => {
  const g = { channel_id: 'x'.repeat(1_017), channel_type: 2 };
  await node.must('/channel/subscriber_add', { ...g, subscribers: ['ann'] });
  await node.must('/channel/erase', g);
  await eventually(async () => (await node.must('/channel/erase_status', g)).state !== 'hiding', 'a free id');
});

it('erases a user of the staff', async () => {
  const { g, notes, mem, oli, sam } = await ticket('leaver');
  for (const { uid } of [mem, oli]) {
    await say(node, uid, notes, 'mine');
    await node.post('/user/erase', { uid });
    await eventually(async () => (await node.must('/user/erase_status', { uid })).state !== 'hiding', 'the erasure');
    assert.deepEqual(await exportedRecords(node, uid), []);
  }
  assert.deepEqual([await node.must('/channel/notes', g), await node.must('/channel/subscribers', notes)],
    [{ uids: [sam.uid] }, []]);
});
