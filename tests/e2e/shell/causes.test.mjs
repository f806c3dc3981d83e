// Provokes each cause of a rejected message, and compares what support is told with the manual.
// The tests share one node and run in order.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { fileURLToPath } from 'node:url';

import { base64 } from '../support/api.mjs';
import { BackEnd } from '../support/back_end.mjs';
import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { launchBrowser, logIn, pageOf } from '../support/console.mjs';
import { nowInSeconds, outcomeOf, secretFile, signJwt } from '../support/jwt.mjs';
import { NodeProcess } from '../support/node_process.mjs';
import { ask } from '../support/shell.mjs';

const manual = readFileSync(new URL('../../../docs/operate/support.md', import.meta.url), 'utf8');
const folder = mkdtempSync(join(tmpdir(), 'jindou-causes-'));
const { secret, option } = secretFile(folder);
const parties = { iss: 'us', aud: 'chat' };
const peer = (uid) => ({ channel_id: uid, channel_type: 1 });
const text = (more) => JSON.stringify({ type: 1, content: 'hi', ...more });
const cleanUps = [() => rmSync(folder, { recursive: true })];
let node, page, owner;

/** Returns the title and the advice of each cause in a section of the manual. */
function causesIn(section) {
  const rows = manual.split('\n### ').find((x) => x.startsWith(`${section}\n`))
    .matchAll(/^\| (.*) \| `(\w+)` \| (.*) \|$/gm);
  return new Map([...rows].map(([, title, cause, advice]) =>
    [cause, title + advice.replaceAll('`', '')]));
}

const newest = async (uid, of = node) =>
  (await ask(of, `events ${uid} --event rejected`, 'look')).rows[0];

async function newUser(uid, of = node) {
  await of.addUsers(uid);
  const device = await of.login(uid);
  const send = async (to, payload = text(), more = {}) => (await device.send(payload,
    to.channel_id, to.channel_type, { clientMsgNo: `${uid}-${device.lastSeq}`, ...more })).reason;
  return Object.assign(new ClientApi(of, uid), { send });
}

const userGroup = async (user) => ({ channel_type: 2, channel_id: (await owner.ok('/channel/create',
  { request_id: user.uid, subscribers: [user.uid, 'third'] })).channel_id });

async function backEndGroup(user, more) {
  const group = { channel_id: `of-${user.uid}`, channel_type: 2 };
  await node.must('/channel', { ...group, subscribers: [user.uid], ...more });
  return group;
}

/** Stores a message of the user through the back end, to which no rule applies. */
async function post(user, channel) {
  const { data } = await node.must('/message/send',
    { ...channel, from_uid: user.uid, payload: base64(text()) });
  return { ...channel, message_id: data.message_idstr };
}

const change = (path, more) => (user, group) => node.must(path, { ...group, ...more(user) });

/** Rules that also stop a reaction: the group, the step that sets the rule, the reason, `why`. */
const rights = {
  read_only: [userGroup, (_, group) => owner.ok('/channel/settings', { ...group, read_only: 1 }),
    13, /group is read-only/],
  silenced: [userGroup, (user, group) =>
    owner.ok('/channel/silence', { ...group, member_uid: user.uid, silenced: 1 }), 4, /silenced/],
  muted_by_moderator: [userGroup, async (user) => {
    const { report_id } = await owner.ok('/report/create', { ...peer(user.uid), reason: 'spam' });
    await node.must('/report/resolve', { report_ids: [report_id], actions: ['mute'] });
  }, 25, /moderator has muted/],
  send_banned: [userGroup, (user) => node.must('/channel/info', { ...peer(user.uid), send_ban: 1 }),
    25, /banned from sending/],
  on_deny_list: [backEndGroup, change('/channel/blacklist_add', (x) => ({ uids: [x.uid] })),
    4, /deny list/],
  not_on_allow_list: [backEndGroup, change('/channel/whitelist_add', () => ({ uids: ['third'] })),
    13, /allow list/],
  channel_banned: [backEndGroup, change('/channel/info', () => ({ ban: 1 })), 19, /channel is banned/],
  channel_send_banned: [backEndGroup, change('/channel/send_ban', () => ({ send_ban: 1 })), 25, /has a send ban/],
};

const toOwner = (payload, more) => (user) => user.send(peer('owner'), payload, more);

/** Each function returns the reason code of a rejected SEND. */
const sends = {
  not_a_member: [3, (user) => user.send({ channel_id: 'none', channel_type: 2 })],
  disbanded: [24, async (user) => user.send(await backEndGroup(user, { disband: 1 }))],
  frozen: [11, async (user) => {
    const group = await backEndGroup(user);
    await node.must('/channel/settings', { ...group, frozen: 1 });
    return user.send(group);
  }],
  observer_only: [13, async (user) => {
    const group = await backEndGroup(user, { subscribers: ['third'] });
    await node.must('/channel/observer_add', { ...group, observers: [user.uid] });
    return user.send(group);
  }],
  not_staff: [3, async (user) => {
    const ticket = await backEndGroup(user);
    await node.must('/channel/notes_set', { ...ticket, uids: ['third'] });
    const { channels } = await node.must('/channel/get', { channels: [ticket] });
    return user.send({ ...ticket, channel_id: channels[0].notes_group });
  }],
  barred: [4, async (user) => {
    const group = await backEndGroup(user);
    await node.must('/channel/settings', { ...group, public_read: 1, public_write: 1 });
    await node.must('/channel/bar', { ...group, member_uid: user.uid, barred: 1 });
    return user.send(group);
  }],
  slow_mode: [11, async (user) => {
    const group = await backEndGroup(user);
    await node.must('/channel/settings', { ...group, slow_seconds: 3600 });
    await user.send(group);
    return user.send(group);
  }],
  vetoed: [11, toOwner(text({ content: 'veto' }))],
  too_large: [15, (user) => user.send(peer('x'.repeat(5_000)))],
  bad_payload: [9, toOwner(text(), { msgKey: 'wrong' })],
  forbidden_payload: [11, toOwner('no JSON')],
  too_many_contacts: [11, async (user) => {
    await user.send(peer('third'));
    return user.send(peer('fourth'));
  }],
  bad_name: [11, (user) => user.send(peer('a\0'))],
  forbidden_channel: [11, (user) => user.send({ channel_id: 'x', channel_type: 6 })],
  payload_too_large: [11, toOwner(text({ content: '.'.repeat(2_000) }))],
  reserved_type: [11, toOwner(text({ type: 1_000 }))],
  bad_shape: [11, toOwner(text({ reply: 1 }))],
  forbidden_word: [11, toOwner(text({ content: 'a scam' }))],
  forbidden_mention: [11, async (user) => user.send(await userGroup(user), text({ mention: { all: 1 } }))],
};

/** Opens the user's page, which must explain the cause as the manual does. */
async function assertExplained(uid, cause, section = 'Messages') {
  assert.equal((await newest(uid)).cause, cause);
  await page.goto(pageOf(node, 'user', { uid }));
  await page.locator('h1').filter({ hasText: uid }).waitFor();
  await page.locator('#events td').filter({ hasText: causesIn(section).get(cause) }).first().waitFor();
}

before(async () => {
  const back = await BackEnd.start({ after: (f) => cleanUps.push(f) });
  back.answer = ({ body }) => body.map((x) => !atob(x.payload).includes('veto') || { allow: false });
  writeFileSync(join(folder, 'words.txt'), '# list\nscam\n');
  node = await NodeProcess.start(clientApiOn, option, '--jwt.issuer=us', '--jwt.audience=chat',
    '--jwt.failures-per-minute=0', '--moderation.on=true', '--client-api.groups-on=true',
    '--moderation.payload-bytes-max=1000', '--moderation.mention-all-members-max=2',
    `--moderation.words-file=${folder}/words.txt`,
    '--rates.new-contacts-per-day=1', '--rates.exempt-uids=owner', `--webhook.veto-addr=${back.url}`,
    '--webhook.veto-timeout=4s');
  const browser = await launchBrowser();
  cleanUps.push(() => browser.close(), () => node.discard());
  page = await browser.newPage({ locale: 'en-US' });
  await logIn(page, node, 'look');
  await node.addUsers('third', 'fourth');
  owner = await newUser('owner');
});

after(() => Promise.all(cleanUps.map((f) => f())));

for (const [cause, [groupOf, forbid, reason, sentence]] of Object.entries(rights)) {
  test(`a SEND, why and a reaction name the cause ${cause}`, async () => {
    const user = await newUser(`user-${cause}`);
    const group = await groupOf(user);
    const message = await post(user, group);
    await forbid(user, group);
    assert.equal(await user.send(group), reason);
    await assertExplained(user.uid, cause);
    const { number, channel } = await newest(user.uid);
    const why = await ask(node, `why ${channel} ${number} third`, 'look');
    assert.equal(why.cause, cause);
    assert.match(JSON.stringify(why), sentence);
    assert.equal((await ask(node, `channel ${channel}`, 'look')).read_only, cause === 'read_only' ? 'yes' : 'no');
    assert.equal(await user.outcome('/reaction/set', { ...message, emoji: '👍' }), '403 not_allowed');
    const call = await newest(user.uid);
    assert.deepEqual([call.event, call.cause], ['call_rejected', cause]);
  });
}

for (const [cause, [reason, provoke]] of Object.entries(sends)) {
  test(`a SEND names the cause ${cause}`, async () => {
    const user = await newUser(`user-${cause}`);
    assert.equal(await provoke(user), reason);
    await assertExplained(user.uid, cause);
  });
}

test('a change of the profile names the mute of a moderator', async () => {
  const user = new ClientApi(node, 'user-muted_by_moderator');
  assert.equal(await user.outcome('/channel/profile', { ...peer(user.uid), name: 'New' }), '403 not_allowed');
  const { call, cause } = await newest(user.uid);
  assert.deepEqual([call.split(':')[0], cause], ['/channel/profile', 'muted_by_moderator']);
});

test('a recall names the cause final_messages', async () => {
  const user = await newUser('driver');
  const group = await backEndGroup(user);
  const { message_id } = await post(user, group);
  await node.must('/channel/settings', { ...group, final_messages: 1 });
  assert.equal(await user.outcome('/message/delete', { ...group, message_ids: [message_id] }), '403 final_messages');
  assert.equal((await newest(user.uid)).cause, 'final_messages');
});

test('a block in a one-to-one chat is no silence', async () => {
  const user = await newUser('pest');
  await owner.ok('/user/block', { target_uid: user.uid, blocked: 1 });
  assert.equal(await user.send(peer('owner')), 4);
  await assertExplained(user.uid, 'on_deny_list');
});

const rates = { rate_limited: 'user', channel_rate_limited: 'channel' };

for (const [cause, scope] of Object.entries(rates)) {
  test(`a SEND names the cause ${cause}`, async (t) => {
    const slow = await NodeProcess.start(`--rates.${scope}-per-second=1`, `--rates.${scope}-burst=1`);
    t.after(() => slow.discard());
    const user = await newUser('ann', slow);
    while (await user.send(peer('ben')) !== 22);
    assert.equal((await newest('ann', slow)).cause, cause);
  });
}

test('a SEND names the cause other_tenant', async (t) => {
  const closed = await NodeProcess.startFor(t, '--cluster.groups=2', '--client-api.closed-on',
    '--client-api.tenant-separator=:');
  const user = await newUser('acme:ann', closed);
  assert.equal(await user.send(peer('acme2:bob')), 13);
  assert.equal((await newest(user.uid, closed)).cause, 'other_tenant');
});

const ofV3 = { unknown_group: [2, 5], reserved_channel_type: [12, 23] };

test('a SEND names the causes that only the rules of v3 have', async (t) => {
  const v3 = await NodeProcess.startFor(t, '--node.v3-rules');
  const user = await newUser('ann', v3);
  for (const [cause, [channel_type, reason]] of Object.entries(ofV3)) {
    assert.equal(await user.send({ channel_id: 'none', channel_type }), reason);
    assert.equal((await newest(user.uid, v3)).cause, cause);
  }
});

test('the manual has no other cause of a message', () => {
  assert.deepEqual([...causesIn('Messages').keys()].sort(),
    [...Object.keys({ ...rights, ...sends, ...rates, ...ofV3 }), 'final_messages', 'other_tenant'].sort());
});

test("the console's texts and the manual's tables follow causes.def", () => {
  const script = new URL('../../../scripts/docs/cause-texts.mjs', import.meta.url);
  execFileSync(process.execPath, [fileURLToPath(script), '--check']);
});

test('a login names what is wrong with its JWT', async () => {
  const now = nowInSeconds();
  for (const [cause, claims, header, key = secret] of [
    ['jwt_expired', { iat: now - 900, exp: now - 600 }],
    ['jwt_not_yet_valid', { iat: now + 900 }],
    ['jwt_life_too_long', { exp: now + 1e8 }],
    ['jwt_wrong_uid', { sub: 'other' }],
    ['jwt_invalid_uid', { sub: 'a@b' }],
    ['jwt_wrong_issuer', { iss: 'them' }],
    ['jwt_wrong_audience', { aud: 'mail' }],
    ['jwt_missing_claim', { exp: undefined }],
    ['jwt_wrong_algorithm', {}, { alg: 'none' }],
    ['jwt_critical_header', {}, { crit: ['x'] }],
    ['jwt_bad_signature', {}, {}, 'another secret'],
  ]) {
    const sub = `user-${cause}`;
    await outcomeOf(node, sub, signJwt(key, { ...parties, sub, ...claims }, header));
    await assertExplained(sub, cause, 'JWTs');
  }
});
