// Follows docs/operate/support.md with the look role, in the shell and in Chromium. All users have
// JWTs. The tests share one node and run in order.
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';

import { assertAccessible } from '../support/accessibility.mjs';
import { base64 } from '../support/api.mjs';
import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { launchBrowser, logIn, pageOf } from '../support/console.mjs';
import { secretFile, signJwt, tryLogin } from '../support/jwt.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { ask, wholeTable } from '../support/shell.mjs';

const read = (path) => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');
const manual = read('docs/operate/support.md');
const names = { ann: 'Ann Lee', ben: 'Ben <b>Lee', cem: 'Cem', dan: 'Dan', eve: 'Eve' };
const team = { channel_id: 'team', channel_type: 2 };
const chatWith = (uid) => ({ channel_id: uid, channel_type: 1 });
const folder = mkdtempSync(join(tmpdir(), 'jindou-support-'));
const { secret, option } = secretFile(folder);
const tokenOf = (sub) => signJwt(secret, { sub, name: names[sub] });
let node, browser, page, club, ben;

const as = (uid) => new ClientApi(node, uid, { authorization: `Bearer ${tokenOf(uid)}` });
const look = (line) => ask(node, line, 'look');
const cellsOf = (row, columns) => columns.map((x) => row[x]).join(' ').trim();
const cells = async (line, ...columns) => (await look(line)).rows.map((x) => cellsOf(x, columns));
const facts = async (line, ...columns) => cellsOf(await look(line), columns);
const sees = (where, text) => page.locator(where).filter({ hasText: text }).first().waitFor();

/** Sends a message, and returns its id as text. */
async function post(from, channel) {
  await node.must('/message/send', { ...channel, from_uid: from, payload: base64('{"type":1}') });
  const { messages } = await as(from).ok('/channel/messagesync', { ...channel, limit: 1 });
  return messages[0].message_idstr;
}

/** Follows the cursor through pages of one row. */
const allPages = async (line, ...columns) =>
  (await wholeTable(look, `${line} --limit 1`)).rows.map((x) => cellsOf(x, columns));

async function search(text) {
  await page.fill('#search', text);
  await page.press('#search', 'Enter');
  await sees('h1', text);
}

/** Takes the printed steps for ann. Compares the console and the shell with the printed table. */
async function answer(question, chat, states) {
  const section = manual.split('\n## ').find((x) => x.startsWith(`"${question}"`));
  const [first, second, ...more] = section.match(/^\d\. .*/gm);
  assert.deepEqual([first, more], ["1. Enter the user's uid in the search box.", []]);
  const [, button, title] = /Click \*\*(.*)\*\* in the row of the chat, and read \*\*(.*)\*\*/.exec(second);
  await search('ann');
  await page.locator('#conversations tr').filter({ hasText: chat }).getByText(button).click();
  const panel = page.locator('.card').filter({ has: page.locator('h2', { hasText: title }) });
  await panel.locator('tbody').waitFor();
  const printed = (x) => new RegExp(`^\\| (.*) \\| \`${x}\``, 'm').exec(section)[1];
  assert.deepEqual(await panel.locator('tbody .badge').allTextContents(), states.map(printed));
  assert.deepEqual(await cells(/jindou-shell -e "(.*)"/.exec(section)[1], 'state'), states);
}

before(async () => {
  [node, browser] = await Promise.all([NodeProcess.start(clientApiOn, option, '--moderation.on=true',
    '--moderation.emoji-only=false', '--client-api.groups-on=true', '--receipts.members-max=5',
    '--client-api.offline-delay=0s'), launchBrowser()]);
  ben = await tryLogin(node, 'ben', tokenOf('ben'));
  await Promise.all(Object.keys(names).map((x) => as(x).ok('/conversation/sync')));
  await node.must('/channel', { ...team, subscribers: Object.keys(names) });
  const { channel_id: id } = await as('ann').ok('/channel/create',
    { request_id: 'r', name: 'Leeds', subscribers: ['ben', 'cem'] });
  club = { channel_id: id, channel_type: 2 };
  page = await browser.newPage({ locale: 'en-US' });
  await logIn(page, node, 'look');
});

after(async () => {
  await Promise.all([browser?.close(), node?.discard()]);
  rmSync(folder, { recursive: true });
});

test('the users of JWTs exist, and are found by their names', async () => {
  await node.addUsers('bob');
  await eventually(async () => await facts('user ben', 'exists', 'online', 'name')
    === `yes yes ${names.ben}`, 'the name');
  assert.deepEqual(await allPages('users --prefix b', 'uid', 'name'), [`ben ${names.ben}`, 'bob']);
  assert.equal(await facts('user nobody', 'exists', 'name', 'last_seen', 'last_logout'), 'no');
  assert.deepEqual(await allPages('names lEE', 'kind', 'name'),
    ['user Ann Lee', `user ${names.ben}`, 'channel Leeds']);
  await search('lee');
  await sees('#names tr', names.ben);
  await assertAccessible(page);
  await page.click('#names >> text="ann"');
  await sees('[data-fact=name]', 'Ann Lee');
});

test('a group has its name and its roles', async () => {
  const name = `${club.channel_id}/2`;
  await as('ann').ok('/channel/role', { ...club, member_uid: 'cem', role: 2 });
  assert.equal(await facts(`channel ${name}`, 'name', 'user_group', 'owner'), 'Leeds yes ann');
  assert.deepEqual(await cells(`channel ${name} members`, 'role'), ['owner', 'member', 'administrator']);
  assert.deepEqual(await cells(`channel ${name} roles`, 'name', 'role'),
    ['Ann Lee owner', 'Cem administrator']);
  assert.deepEqual(await cells('channel team/2 members --limit 1', 'name', 'role'), ['Ann Lee']);
  await page.goto(pageOf(node, 'channel', { name, tab: 'roles' }));
  await sees('#roles tr', /Cem.*Administrator/);
});

test('"My reaction vanished"', async () => {
  const react = (id, emoji) => as('ann').call('/reaction/set', { ...team, message_id: id, emoji });
  // The list is sorted by time, so each step needs a millisecond of its own.
  const later = () => new Promise((done) => { setTimeout(done, 5); });
  const ids = [await post('ben', team), await post('ben', team), await post('ben', team)];
  await as('cem').ok('/reaction/set', { ...team, message_id: ids[0], emoji: 'private' });
  for (const id of ids)
    await react(id, 'private');
  await later().then(() => react(ids[1], ''));
  await later().then(() => node.must('/message/delete', { ...team, message_seqs: [3] }));
  await later().then(() => react(ids[2], 'private'));
  await answer('My reaction vanished', 'team/2', ['rejected', 'message_deleted', 'unset', 'set']);
  await sees('#reactions tr', 'No such message');
  assert.deepEqual((await cells('reactions team/2 --seq 1', 'uid')).sort(), ['ann', 'cem']);
  assert.doesNotMatch(JSON.stringify(await look('reactions team/2')), /private/);
  assert.equal(await facts('reactions team/2 bob', 'obstacle'), 'not_member');
});

test('"I see no ticks"', async () => {
  assert.equal(await facts('receipts team/2 ann', 'obstacle'), 'no_message');
  await post('ann', team);
  await as('cem').ok('/user/privacy', { hide_read_marks: 1 });
  for (const [uid, seq] of [['ben', 4], ['cem', 4], ['dan', 2]])
    await as(uid).ok('/message/readed', { ...team, read_seq: seq });
  await answer('I see no ticks', 'team/2', ['read', 'hides_reading', 'not_marked', 'never_marked']);
  await assertAccessible(page);
  assert.equal((await cells('receipts team/2 ann --seq 2', 'state'))[2], 'read');
  await node.must('/channel/subscriber_add', { ...team, subscribers: ['bob'] });
  assert.equal(await facts('receipts team/2 ann', 'obstacle'), 'too_many_members');
});

test('"I cannot see Ben online"', async () => {
  const state = async () => (await cells('presence ben/1 ann', 'state')).join();
  await post('ann', chatWith('ben'));
  await answer('I cannot see Ben online', names.ben, ['never_wrote']);
  await post('ben', chatWith('ann'));
  assert.equal(await state(), 'online');
  await as('ben').ok('/user/block', { target_uid: 'ann', blocked: 1 });
  assert.equal(await state(), 'has_blocked');
  await as('ben').ok('/channel/profile', { ...chatWith('ben'), hide_presence: 1 });
  assert.equal(await state(), 'hides_presence');
  assert.deepEqual(await cells('presence team/2 ben --peer ann', 'name', 'state'), ['Ann Lee offline']);
  assert.deepEqual(await allPages('presence team/2 ben', 'uid'), ['ann', 'bob', 'cem', 'dan', 'eve']);
  await search('cem');
  await page.fill('[name=channel]', 'ben');
  await page.press('[name=channel]', 'Enter');
  await sees('#online tr', 'Hides the status');
});

test('a user has blocks, settings and the last logout', async () => {
  await as('ben').ok('/user/block_group', { ...club, blocked: 1 });
  assert.deepEqual(await allPages('user ben blocks', 'kind', 'name'), ['user Ann Lee', 'channel Leeds']);
  assert.equal(await facts('user ben', 'hide_presence', 'hide_read_marks', 'last_logout'), 'yes no');
  await node.must('/user/device_quit', { uid: 'ben', device_flag: -1 });
  await eventually(async () => ben.closed && (await look('user ben')).last_seen, 'the last seen time');
  assert.ok((await look('user ben')).last_logout);
  await page.goto(pageOf(node, 'user', { uid: 'ben', tab: 'blocks' }));
  await sees('#blocks tr', 'Leeds');
  await sees('[data-fact=last_logout]', /\d/);
});

test('a rejected call names its channel, field or limit until an erasure', async () => {
  const sync = (body) => as('dan').call('/channel/messagesync', body);
  await sync(club);
  await sync({ ...team, limit: 101 });
  await sync({ ...chatWith('eve'), limit: 'private' });
  await sync({ ...team, eve: 'private' });
  await sync(chatWith('cem@eve'));
  const calls = async () => (await cells('events dan', 'channel', 'call')).reverse()
    .map((x) => x.replace('/channel/messagesync: ', '').replace('eve@dan', 'dan@eve'));
  const noAccess = 'the user is not a member, or the channel is disbanded';
  assert.deepEqual(await calls(), [`${club.channel_id}/2 ${noAccess}`,
    'team/2 field limit exceeds its limit of 100', 'dan@eve/1 field limit must be a whole number',
    'team/2 field eve is not allowed in this call', noAccess]);
  await search('dan');
  await sees('#events tr', /team\/2.*field limit exceeds its limit of 100/);
  await node.erase('eve');
  await eventually(async () => !/eve/.test(await calls()), 'the erasure of the events');
  await eventually(async () => await facts('user eve', 'exists', 'name', 'last_logout') === 'no',
    'the erasure of the user');
});

test('the manual has each state of the console', () => {
  const states = /^ {2}(\w+): \[\s*\[\s*'(.*?)'/gm;
  const all = ['social', 'answers'].flatMap((x) => [...read(`apps/console/src/text/${x}.ts`).matchAll(states)]);
  assert.ok(all.length > 20);
  for (const [, word, title] of all)
    assert.ok(manual.includes(`| ${title} | \`${word}\` |`), word);
});
