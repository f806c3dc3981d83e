// Tests what the owner of a group and the operator of a product can forbid, on
// three nodes. Consecutive calls go to different nodes.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, it } from 'node:test';

import { clientApiOn, clientCall } from '../support/client_api.mjs';
import { Cluster } from '../support/cluster.mjs';
import { exportedText } from '../support/export.mjs';
import { secretFile, signJwt } from '../support/jwt.mjs';
import { eventually } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';

const folder = mkdtempSync(join(tmpdir(), 'jindou-controls-'));
const key = secretFile(folder);
const [inaccessible, forbidden] = ['403 channel_not_accessible', '403 not_allowed'];
const invalid = '400 invalid_request';
const user = (uid) => ({ channel_id: uid, channel_type: 1 });
let cluster;
let turn = 0;
const node = () => cluster.nodes[++turn % 3];

before(async () => {
  cluster = await Cluster.start('--cluster.groups=4', clientApiOn, key.option,
    '--client-api.calls-per-second=0', '--client-api.groups-on=true', '--moderation.on=true',
    '--client-api.rename-on=false', '--client-api.member-lists-on=false');
});
after(async () => {
  await cluster?.discard();
  rmSync(folder, { recursive: true });
});

const token = (uid, claims) => signJwt(key.secret, { sub: uid, ...claims });
const call = (uid, path, body, claims) =>
  clientCall(node(), { authorization: `Bearer ${token(uid, claims)}` }, path, body);
const login = (uid) => node().login(uid, { token: token(uid) });

async function must(...all) {
  const { status, body } = await call(...all);
  assert.equal(status, 200, `${all[1]}: ${body.msg}`);
  return body;
}

async function rejects(expected, ...all) {
  const { status, body } = await call(...all);
  assert.equal(`${status} ${body.code}`, expected, JSON.stringify(all));
}

/** Creates a group of `owner`, in which the first member is an administrator. */
async function create(owner, ...subscribers) {
  const g = await must(owner, '/channel/create', { request_id: `r${turn}`, subscribers });
  await must(owner, '/channel/role', { ...g, member_uid: subscribers[0], role: 2 });
  return g;
}

const get = async (uid, x, claims) =>
  (await must(uid, '/channel/get', { channels: [x] }, claims)).channels[0];
const send = async (client, g) => (await client.send('{"type":1}', g.channel_id, 2)).reason;
const ownerOf = async (g) =>
  (await node().must('/channel/members', g)).members.find((x) => x.role === 1)?.uid;
const emojiIn = async (uid, g) => (await must(uid, '/channel/messagesync', g))
  .messages[0].reactions?.map((x) => x.emoji) ?? [];

/** Sends a message, and returns the fields that name it. */
async function say(from_uid, g) {
  await node().must('/message/send', { ...g, from_uid, payload: btoa('{"type":1}') });
  return { ...g, message_id: (await must(from_uid, '/channel/messagesync', g))
    .messages.at(-1).message_id };
}

it('leaves a banned or denied owner no power of the role', async () => {
  for (const uid of ['banned', 'denied']) {
    const g = await create(uid, 'ben', 'cat');
    const at = await say('cat', g);
    await (uid === 'banned' ? node().must('/channel/info', { ...user(uid), send_ban: 1 })
      : node().must('/channel/blacklist_add', { ...g, uids: [uid] }));
    for (const [path, more] of Object.entries({
      '/channel/profile': { name: 'x' }, '/message/delete': { message_ids: [at.message_id] },
      '/channel/subscriber_add': { subscribers: ['dan'] },
      '/channel/subscriber_remove': { subscribers: ['cat'] },
      '/channel/role': { member_uid: 'cat', role: 2 }, '/channel/settings': { open: 1 },
      '/channel/silence': { member_uid: 'cat', silenced: 1 }, '/channel/delete': {},
      '/reaction/set': { ...at, member_uid: 'cat', emoji: '' } }))
      await rejects(forbidden, uid, path, { ...g, ...more });
    await must(uid, '/channel/subscriber_remove', { ...g, subscribers: [uid] });
  }
});

it('silences a member, who keeps the chat and cannot escape by leaving', async () => {
  const g = await create('ann', 'ben', 'sam');
  const silence = (member_uid, silenced = 1) => ['/channel/silence', { ...g, member_uid, silenced }];
  const sam = await login('sam');
  assert.equal(await send(sam, g), 1);
  await rejects(inaccessible, 'eve', ...silence('sam'));
  await rejects(forbidden, 'sam', ...silence('ben'));
  await rejects(forbidden, 'ben', ...silence('ann'));
  await rejects('404 member_not_found', 'ben', ...silence('eve'));
  await must('ben', ...silence('sam'));
  assert.equal(await send(sam, g), 4);
  assert.equal((await get('sam', g)).silenced, 1);
  assert.deepEqual((await must('ann', '/channel/members', g)).members.map((x) => x.silenced),
    [0, 0, 1]);
  assert.equal((await must('sam', '/conversation/sync', { msg_count: 1 })).length, 1);
  await must('ann', '/channel/settings', { ...g, open: 1 });
  await must('sam', '/channel/subscriber_remove', { ...g, subscribers: ['sam'] });
  await rejects(forbidden, 'sam', '/channel/join', g);
  await must('ben', ...silence('sam', 0));
  await must('sam', '/channel/join', g);
  assert.equal(await send(sam, g), 1);
});

it('lets only those with a role write in a read-only group', async () => {
  const g = await create('ann', 'ben', 'rob');
  const [ben, rob] = [await login('ben'), await login('rob')];
  const at = await say('rob', g);
  assert.equal(await send(rob, g), 1);
  await rejects(forbidden, 'rob', '/channel/settings', { ...g, read_only: 1 });
  await must('ben', '/channel/settings', { ...g, read_only: 1 });
  await node().must('/channel/info', g);
  assert.equal((await get('rob', g)).read_only, 1);
  assert.deepEqual([await send(ben, g), await send(rob, g)], [1, 13]);
  assert.equal((await rob.send('{"type":1}', g.channel_id, 2, { flags: 1 })).reason, 13);
  await rejects(forbidden, 'rob', '/reaction/set', { ...at, emoji: '👍' });
  await rejects(forbidden, 'rob', '/message/update',
    { ...at, expected_version: '0', expected_content_epoch: '0', request_id: 'e',
      payload: btoa('{"type":1}') });
  await must('ann', '/channel/role', { ...g, member_uid: 'rob', role: 2 });
  await must('ann', '/channel/role', { ...g, member_uid: 'ben', role: 0 });
  assert.deepEqual([await send(ben, g), await send(rob, g)], [13, 1]);
  await must('ann', '/channel/settings', { ...g, read_only: 0 });
  assert.equal(await send(ben, g), 1);
});

it('lets users join an open group, unless they were removed', async () => {
  const g = await create('ann', 'ben', 'tom');
  await rejects(inaccessible, 'joe', '/channel/join', g);
  await rejects(inaccessible, 'joe', '/channel/join', { ...g, channel_id: 'none' });
  await must('ben', '/channel/subscriber_remove', { ...g, subscribers: ['tom'] });
  await must('ben', '/channel/settings', { ...g, open: 1 });
  await rejects(forbidden, 'tom', '/channel/join', g);
  await must('joe', '/channel/join', g);
  assert.equal((await get('joe', g)).open, 1);
  await node().must('/channel/subscriber_remove', { ...g, subscribers: ['joe'] });
  await rejects(forbidden, 'joe', '/channel/join', g);
  await must('ben', '/channel/subscriber_add', { ...g, subscribers: ['tom'] });
  await must('tom', '/channel/subscriber_remove', { ...g, subscribers: ['tom'] });
  await must('tom', '/channel/join', g);
});

it('lets only the owner disband a group', async () => {
  const g = await create('ann', 'ben');
  const ben = await login('ben');
  await must('ann', '/channel/settings', { ...g, open: 1 });
  await rejects(forbidden, 'ben', '/channel/delete', g);
  await must('ann', '/channel/delete', g);
  await must('ann', '/channel/delete', g);
  assert.equal((await get('ben', g)).disband, 1);
  assert.equal(await send(ben, g), 24);
  await rejects(inaccessible, 'joe', '/channel/join', g);
});

it('lets administrators and the back end remove the reaction of a former member', async () => {
  const g = await create('ann', 'ben', 'cat', 'rex', 'roy');
  const at = await say('cat', g);
  for (const uid of ['rex', 'roy'])
    await must(uid, '/reaction/set', { ...at, emoji: '🐷' });
  await must('ann', '/channel/subscriber_remove', { ...g, subscribers: ['rex', 'roy'] });
  await node().must('/channel/info', { ...user('roy'), ban: 1 });
  const removal = { ...at, member_uid: 'rex', emoji: '' };
  await rejects(forbidden, 'cat', '/reaction/set', removal);
  await rejects(invalid, 'ann', '/reaction/set', { ...removal, emoji: '👍' });
  await must('ben', '/reaction/set', removal);
  await node().must('/reaction/set', { ...at, login_uid: 'roy', emoji: '' });
  assert.deepEqual(await emojiIn('cat', g), []);
});

it('takes the longest emoji, and no text or control character', async () => {
  const g = await create('ann', 'ben');
  const at = await say('ann', g);
  const kiss = '👩🏻\u200d❤\ufe0f\u200d💋\u200d👨🏿';
  await must('ben', '/reaction/set', { ...at, emoji: kiss });
  assert.deepEqual(await emojiIn('ann', g), [kiss]);
  const { messages } = await must('ann', '/channel/messagesync', { ...g, reactions_max: 0 });
  assert.equal(messages[0].reaction_counts[0].emoji, kiss);
  await rejects(invalid, 'ben', '/reaction/set', { ...at, emoji: 'ugly' });
  const byBackEnd = async (emoji) =>
    (await node().post('/reaction/set', { ...at, login_uid: 'ben', emoji })).status;
  assert.deepEqual([await byBackEnd('+1'), await byBackEnd('x'.repeat(33))], [200, 400]);
  for (const text of ['a\nb', '\u007f', '\u0085', '\u202eb']) {
    assert.equal(await byBackEnd(text), 400);
    await rejects(invalid, 'ann', '/channel/profile', { ...g, name: text });
  }
  await must('ann', '/channel/profile', { ...g, name: `${kiss} \u200fשלום` });
});

it('chooses a successor who can manage the group, however the owner goes', async () => {
  await node().must('/channel/info', { ...user('a-banned'), ban: 1 });
  await node().addUsers('a-banned');
  await must('y-caller', '/features');
  const members = ['a-banned', 'b-unseen', 'y-caller'];
  for (const [owner, go] of Object.entries({
    leaver: (g) => must('leaver', '/channel/subscriber_remove', { ...g, subscribers: ['leaver'] }),
    removed: (g) => node().must('/channel/subscriber_remove', { ...g, subscribers: ['removed'] }),
    reset: (g) => node().must('/channel/subscriber_add', { ...g, reset: 1, subscribers: members }),
    erased: () => node().erase('erased') })) {
    const g = await create(owner, ...members);
    await must(owner, '/channel/settings', { ...g, open: 1 });
    await go(g);
    assert.equal(await ownerOf(g), 'y-caller', owner);
  }
  assert.doesNotMatch(await exportedText(node(), 'erased'), /removed_member/);
});

it('prefers an administrator who has only connected with a JWT', async () => {
  await login('z-connected');
  await eventually(async () => (await exportedText(node(), 'z-connected')).includes('last_seen'),
    'the note of the login');
  const g = await create('ann', 'z-connected', 'ben');
  await must('ann', '/channel/subscriber_remove', { ...g, subscribers: ['ann'] });
  assert.equal(await ownerOf(g), 'z-connected');
});

it('cleans a name from the back end, and does not reject it', async () => {
  for (const name of ['Kim\t Lee', 'Kim Lee\r\n', '\u202aKim Lee\u202c', '\u2068Kim\u2069 Lee']) {
    await node().must('/channel/profile', { ...user('kim'), name });
    const { channel_id, channel_type } =
      await node().must('/channel/create', { login_uid: 'kim', request_id: name, name });
    const { channels } = await node().must('/channel/get',
      { channels: [user('kim'), { channel_id, channel_type }] });
    assert.deepEqual(channels.map((x) => x.name), ['Kim Lee', 'Kim Lee']);
  }
});

it('takes the name of a user only from the token and the back end', async () => {
  await rejects(forbidden, 'nia', '/channel/profile', { ...user('nia'), name: 'Support' });
  await must('nia', '/channel/profile', { ...user('nia'), extra: { mood: 'fine' } });
  assert.equal((await get('nia', user('nia'), { name: 'Nia\n\u202eLee' })).name, 'NiaLee');
  await node().must('/channel/profile', { ...user('nia'), name: 'Nia' });
  assert.equal((await get('ann', user('nia'))).name, 'Nia');
});

it('hides the members and receipts of a channel that is no user group', async () => {
  const [news, g] = [{ channel_id: 'news', channel_type: 2 }, await create('hal', 'ida')];
  await node().must('/channel', { ...news, subscribers: ['hal', 'ida'] });
  const hal = await login('hal');
  for (const x of [news, g]) {
    await say('hal', x);
    await must('ida', '/message/readed', { ...x, read_seq: 1 });
  }
  assert.deepEqual(await must('hal', '/channel/members', news), { members: [], more: 0, hidden: 1 });
  assert.deepEqual(await must('hal', '/channel/receipts', news),
    { receipts: [], member_count: 2, too_large: 1 });
  assert.equal((await must('hal', '/channel/receipts', g)).receipts.length, 2);
  assert.equal((await node().must('/channel/receipts', news)).receipts.length, 2);
  const noticed = () => hal.recvs.map((x) => JSON.parse(x.text))
    .filter((x) => x.cmd === 'syncReceipts').map((x) => x.param.channel_id);
  await settle(cluster, { timersOf: ['notices'] });
  assert.deepEqual(noticed(), [g.channel_id]);
});
