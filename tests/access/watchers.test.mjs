// Makes every call of the client API, and sends every frame, as each kind of user who is no member of a public group.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';

import { ClientApi } from '../e2e/support/client_api.mjs';
import { outcomeOf, secretFile, signJwt } from '../e2e/support/jwt.mjs';
import { NodeProcess } from '../e2e/support/node_process.mjs';
import { say } from '../e2e/support/pushes.mjs';
import { settle } from '../e2e/support/settle.mjs';
import { guestOf, Viewer } from '../e2e/support/viewers.mjs';
import { makeCalls, reads } from './all_requests.mjs';
import { allCalls, hiddenUserOptions } from './hidden_users.mjs';

const folder = mkdtempSync(join(tmpdir(), 'jindou-watchers-'));
const { secret, option } = secretFile(folder);
const [coach, member, host] = ['acme:coach', 'acme:hidden-member', 'acme:host'];
const named = (channel_id, channel_type = 2) => ({ channel_id, channel_type });
const [live, readable, closed] = ['acme:live', 'acme:readable', 'acme:closed'].map((x) => named(x));
const feed = named('acme:feed', 7);
const chats = new Map();
let node, notes;

const watcherReads = ['/channel/messagesync', '/channel/messageupdates', '/file/link', '/message/extra/sync',
  '/message/pins', '/message/thread', '/messages', '/reaction/list', '/reaction/sync'];
/** These answer for any id, and show nothing of a chat that the user may not read. */
const forAnyChat = ['/user/block_group'];

async function addChat(of, settings) {
  await node.must('/channel/set', { channel_id: of.channel_id, admins: [coach], members: [member], labels: ['hidden-label'], ...settings });
  const { message_id } = await say(node, host, of, 'text');
  await node.must('/message/pin', { ...of, message_id, login_uid: coach });
  chats.set(of, { of, message_id, message_seq: 1, streamId: message_id, key: 'none' });
}

before(async () => {
  node = await NodeProcess.start(...hiddenUserOptions, option, '--jwt.failures-per-minute=0');
  await addChat(live, { public_read: 1, public_write: 1 });
  await addChat(readable, { public_read: 1 });
  await addChat(closed, { public_write: 1 });
  await node.must('/channel/flags', { ...feed, public_read: 1 });
  await node.must('/channel/notes_set', { ...live, uids: [coach] });
  notes = named((await node.must('/channel/get', { channels: [live] })).channels[0].notes_group);
  chats.set(notes, { ...chats.get(live), of: notes, ...await say(node, coach, notes, 'hidden note') });
  await node.must('/channel/bar', { ...live, member_uid: 'acme:barred', barred: 1 });
});

after(() => node.discard().finally(() => rmSync(folder, { recursive: true })));

/** Returns the calls that succeed although they name the chat. No response may reveal what only members know. */
async function passedCalls(viewer, of) {
  const calls = { ...allCalls };
  delete calls['/user/revoke_jwts'];
  const all = await makeCalls(viewer.api, calls, [chats.get(of)], [host]);
  for (const { path, body } of all)
    assert.doesNotMatch(JSON.stringify(body), /hidden[- ]|acme:coach|notes_group/, path);
  const passed = all.filter((x) => x.status === 200 && x.request.channel_id === of.channel_id).map((x) => x.path);
  const { channels } = await viewer.api.ok('/channel/get', { channels: [of] });
  return [...new Set([...passed, ...channels.map(() => '/channel/get')])].filter((x) => !forAnyChat.includes(x)).sort();
}

const mayRead = [...watcherReads, '/channel/get'];
const cases = [
  ['a user of the tenant', { sub: 'acme:ann' }, live, 1, 1, [...mayRead, '/reaction/set', '/report/create']],
  ['a user without public_write', { sub: 'acme:bea' }, readable, 1, 3, [...mayRead, '/report/create']],
  ['a user without public_read', { sub: 'acme:cem' }, closed, 3, 3, []],
  ['a barred user', { sub: 'acme:barred' }, live, 4, 4, []],
  ['a user of another tenant', { sub: 'acme2:bob' }, live, 3, 3, []],
  ['a user without a tenant', { sub: 'acme.rita' }, live, 3, 3, []],
  ['a guest', guestOf(live.channel_id), live, 1, 11, mayRead],
  ['a guest of another group', guestOf(readable.channel_id), live, 3, 11, []],
  ['a guest of a group that is not public', guestOf(closed.channel_id), closed, 3, 11, []],
];

for (const [name, claims, of, sub, send, calls] of cases)
  test(`${name} has only the rights of the table`, async (t) => {
    const viewer = await Viewer.of(t, node, secret, claims);
    assert.deepEqual([await viewer.watch(of), (await viewer.say(of, 'mine')).reasonCode], [sub, send]);
    assert.deepEqual(await passedCalls(viewer, of), calls.toSorted());
    await say(node, host, of, name);
    if (sub === 1)
      await viewer.hears(name);
    await settle(node);
    assert.deepEqual(viewer.texts(of), sub === 1 ? [name] : []);
  });

test('no flag opens the notes of a group', async (t) => {
  for (const claims of [{ sub: 'acme:dan' }, guestOf(live.channel_id, notes.channel_id)]) {
    const viewer = await Viewer.of(t, node, secret, claims);
    assert.equal(await viewer.watch(notes), 3);
    assert.deepEqual(await passedCalls(viewer, notes), []);
  }
});

test('a public data channel is open only to the users of its tenant', async (t) => {
  const reasons = [];
  for (const claims of [{ sub: 'acme:eva' }, { sub: 'acme2:eva' }, guestOf(feed.channel_id)])
    reasons.push(await (await Viewer.of(t, node, secret, claims)).watch(feed));
  assert.deepEqual(reasons, [1, 3, 3]);
});

test('a guest makes no call for its own data, and writes to no user', async (t) => {
  const guest = await Viewer.of(t, node, secret, guestOf(live.channel_id));
  const all = await makeCalls(guest.api, allCalls, [chats.get(closed)], [host]);
  assert.deepEqual([...new Set(all.filter((x) => x.status !== 403).map((x) => x.path))].sort(),
    ['/channel/get', '/features', '/route']);
  assert.deepEqual(await guest.api.ok('/channel/get', { channels: [named(host, 1)] }), { channels: [] });
  assert.equal((await guest.send(host, 1, { type: 1, content: 'hi' })).reasonCode, 11);
});

test('nobody writes to a guest', async (t) => {
  const [guest, user] = await Promise.all([guestOf(live.channel_id), { sub: coach }].map((x) => Viewer.of(t, node, secret, x)));
  for (const type of [1, 3, 10, 11])
    assert.equal((await user.send(guest.uid, type, { type: 1, content: 'hi' })).reasonCode, 11, `type ${type}`);
  const subscribers = [guest.uid];
  for (const [path, body] of [['/message/send', { subscribers, header: { sync_once: 1 }, payload: { type: 99 } }],
    ['/channel/subscriber_add', { ...closed, subscribers }], ['/channel', { ...closed, subscribers }],
    ['/channel/observer_add', { ...closed, observers: subscribers }],
    ['/tmpchannel/subscriber_set', { channel_id: 'some', uids: subscribers }]])
    assert.match((await node.post(path, body)).body.msg, /a guest can only watch/, path);
});

test('the commands of a public channel reach only its members', async (t) => {
  const viewers = await Promise.all(['acme:fay', member].map((sub) => Viewer.of(t, node, secret, { sub })));
  await node.must('/channel/subscriber_add', { ...feed, subscribers: [member] });
  for (const of of [live, feed]) {
    const commands = { ...of, channel_id: `${of.channel_id}____cmd` };
    assert.deepEqual([await viewers[0].watch(commands), await viewers[1].watch(commands)], [3, 1]);
    await node.must('/message/send', { ...of, header: { sync_once: 1 }, payload: { type: 99, cmd: 'secret' } });
  }
  await settle(node, { timersOf: ['watching'] });
  assert.deepEqual(viewers.map((x) => x.recvs.filter((y) => y.content.cmd === 'secret').length), [0, 2]);
});

test('a watcher gets no system line of the time before the group was public, and it gets no new one', async (t) => {
  const of = named('acme:opened');
  await node.must('/channel/set', { channel_id: of.channel_id, admins: [coach], members: [member], system_lines: 1 });
  const [line] = await node.history(member, of.channel_id, 2);
  const message_id = line.message_idstr;
  await node.must('/message/pin', { ...of, message_id, login_uid: coach });
  await node.must('/channel/set', { channel_id: of.channel_id, members: [member, 'acme:hidden-too'], public_read: 1 });
  await node.must('/channel/subscriber_remove', { ...of, subscribers: ['acme:hidden-too'] });
  assert.equal((await node.history(member, of.channel_id, 2)).length, 1);
  chats.set(of, { of, message_id, message_seq: 1, streamId: message_id, key: 'none' });
  const guest = await Viewer.of(t, node, secret, guestOf(of.channel_id));
  const all = await makeCalls(guest.api, reads, [chats.get(of)], [host]);
  assert.deepEqual(all.filter((x) => JSON.stringify(x.body).includes(line.payload)).map((x) => x.path), []);
  for (const page of [await guest.api.ok('/channel/messagesync', { ...of, limit: 9 }),
    await node.must('/channel/messagesync', { ...of, limit: 9, login_uid: 'acme:ann' })])
    assert.deepEqual([page.messages, page.missing_seqs], [[], [1]]);
});

test('the uid and the claim of a guest need each other', async () => {
  await node.must('/user/token', { uid: 'acme:stored', token: 'stored', device_flag: 1 });
  for (const claims of [{ sub: 'guest#1' }, { sub: coach, guest_of: ['a'] }, { sub: 'guest#1', guest_of: 'a' },
    { sub: 'guest#1', guest_of: [] }, { sub: 'guest#1', guest_of: [1] }, { sub: 'guest#1', guest_of: Array(21).fill('a') }])
    assert.equal(await outcomeOf(node, claims.sub, signJwt(secret, claims)), 2, JSON.stringify(claims));
  assert.equal(await outcomeOf(node, 'guest#1', 'stored'), 2);
});

test('only the back end opens a group, and only a higher role bars a user', async () => {
  const as = (uid) => new ClientApi(node, uid, { authorization: `Bearer ${signJwt(secret, { sub: uid })}` });
  const bar = (by, member_uid, of = readable) => as(by).outcome('/channel/bar', { ...of, member_uid, barred: 1 });
  assert.equal(await as(coach).outcome('/channel/settings', { ...closed, public_read: 1 }), '400 invalid_request');
  for (const rejected of [bar(member, 'acme:x'), bar(coach, coach), bar(coach, member), bar(coach, 'acme:x', closed)])
    assert.equal(await rejected, '403 not_allowed');
  assert.deepEqual(await node.must('/channel/bars', readable),
    { barred: [], silenced: [], barred_by_back_end: [], silenced_by_back_end: [] });

  await node.must('/channel/settings', { ...readable, admins_change_members: 1, open: 0 });
  assert.equal(await bar(coach, member), '200');
  assert.equal(await as(member).outcome('/channel/messagesync', readable), '403 channel_not_accessible');
  await node.erase(member);
  assert.deepEqual((await node.must('/channel/bars', readable)).barred, []);
});
