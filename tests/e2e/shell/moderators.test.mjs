// Tests what moderators do against a spammer, and against users who flood the queue.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';

import { launchBrowser, logIn, pageOf } from '../support/console.mjs';
import { nowInSeconds, outcomeOf, secretFile, signJwt } from '../support/jwt.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { ask, run, toNode, wholeTable } from '../support/shell.mjs';
import { moderateSpamWave, moderatorAddress, moderatorOptions } from '../support/spam_wave.mjs';

const folder = mkdtempSync(join(tmpdir(), 'jindou-moderators-'));
const jwt = secretFile(folder);
const person = (channel_id) => ({ channel_id, channel_type: 1 });
let node;
let browser;

const codeOf = async (line, role) => (await run([...toNode(node, role), '-e', line])).code;
const say = async (from_uid, chat, payload = 'hello') => (await node.must('/message/send',
  { ...chat, from_uid, payload: btoa(payload) })).data.message_idstr;
const report = async (login_uid, chat, fields) =>
  (await node.must('/report/create', { ...chat, login_uid, reason: 'spam', ...fields })).report_id;
const sendersIn = async ({ channel_id, channel_type }, uid = 'ann') =>
  (await node.history(uid, channel_id, channel_type)).map((x) => x.from_uid);
const resolve = async (id, ...actions) =>
  (await node.must('/report/resolve', { report_ids: [id], actions })).resolved[0];

async function group(channel_id, ...subscribers) {
  await node.must('/channel', { channel_id, channel_type: 2, subscribers });
  return { channel_id, channel_type: 2 };
}

async function openPage(t, role) {
  const page = await browser.newPage({ locale: 'en-US', reducedMotion: 'reduce' });
  t.after(() => page.close());
  await logIn(page, node, role);
  return page;
}

before(async () => {
  [node, browser] = await Promise.all([
    NodeProcess.start(...moderatorOptions, jwt.option, '--cluster.groups=4'), launchBrowser()]);
});

after(async () => {
  await browser?.close();
  await node?.discard();
  rmSync(folder, { recursive: true });
});

test('after one report, a moderator removes all spam, bans its sender, and lifts the ban', (t) =>
  moderateSpamWave(t, node, `http://${moderatorAddress(node)}`, `http://${node.clientApi}`));

test('a purge finds chats that the user has left or deleted, and spares other senders', async () => {
  const [left, hidden] = [await group('left', 'ann', 'rex'), await group('hidden', 'ann', 'rex')];
  for (const chat of [left, hidden])
    for (const uid of ['rex', 'ann', 'rex'])
      await say(uid, chat);
  await say('rex', person('blocker'));
  await eventually(async () => (await ask(node, 'user rex conversations')).rows.length === 3, 'the chats');
  await node.must('/channel/subscriber_remove', { ...left, subscribers: ['rex'] });
  await node.must('/conversations/delete', { ...hidden, uid: 'rex' });
  await node.must('/channel/blacklist_add', { ...person('blocker'), uids: ['rex'] });
  const id = await report('ben', person('rex'));
  assert.deepEqual(await resolve(id, 'purge'), { report_id: id, actions: ['purge'], purged: 5, more: 0 });
  assert.deepEqual([await sendersIn(left), await sendersIn(hidden), await sendersIn(person('rex'), 'blocker')],
    [['ann'], ['ann'], []]);
  assert.equal((await resolve(id, 'purge')).purged, 0);
});

test('a large purge takes several calls, and the last one closes the report', async () => {
  const busy = await group('busy', 'ann', 'bot');
  await say('ann', busy);
  for (let i = 0; i < 21; ++i)
    await Promise.all(Array.from({ length: 50 }, () => say('bot', busy)));
  const id = await report('ann', busy, { message_id: await say('bot', busy) });
  for (const expected of [[1000, 1, 'open'], [51, 0, 'closed']]) {
    const { purged, more } = await resolve(id, 'purge');
    assert.deepEqual([purged, more, (await node.must('/report/get', { report_id: id })).state], expected);
  }
  assert.deepEqual(await sendersIn(busy), ['ann']);
});

test('the next login with a JWT does not bring a purged name or picture back', async () => {
  const claims = { sub: 'jo', name: 'Pills', picture: 'https://shop.example/a.png' };
  const name = async () => (await ask(node, 'user jo')).name ?? '';
  const logInWith = async (more) =>
    assert.equal(await outcomeOf(node, 'jo', signJwt(jwt.secret, { ...claims, ...more })), 1);
  await logInWith({ iat: nowInSeconds() - 5 });
  await eventually(async () => await name() === 'Pills', 'the name');
  await resolve(await report('ann', person('jo')), 'purge');
  await logInWith();
  // A changed claim is stored, so the write of the login before it would be too.
  await logInWith({ picture: 'https://shop.example/b.png' });
  const chat = await group('club', 'jo');
  const profile = await eventually(async () => {
    const [x] = (await node.must('/channel/members', chat)).members;
    return x.logo && x;
  }, 'the new picture');
  assert.deepEqual([profile.name, profile.logo], ['', 'https://shop.example/b.png']);
});

test('a moderator lifts only what moderators have set, and the operator lifts all', async () => {
  const state = async (uid) => {
    const [x] = (await ask(node, `reports closed --target ${uid}`, 'moderate')).rows;
    return `${x.muted_by ?? ''}/${x.banned_by ?? ''}`;
  };
  const ids = {};
  for (const uid of ['una', 'val', 'wes'])
    ids[uid] = await report('ann', person(uid));
  await node.must('/channel/info', { ...person('val'), ban: 1, send_ban: 1 });
  await ask(node, `resolve mute,ban ${Object.values(ids).join(' ')}`, 'moderate');
  await ask(node, 'ban wes');
  assert.deepEqual([await state('una'), await state('val'), await state('wes')],
    ['moderator/moderator', 'other/other', 'moderator/other']);
  for (const [line, code] of [['unban val', 1], ['unmute val', 1], ['unban wes', 1], ['unmute wes', 0],
    ['unban una', 0], ['unban una', 0], ['ban una', 4]])
    assert.equal(await codeOf(line, 'moderate'), code, line);
  assert.deepEqual([await state('una'), await state('val'), await state('wes')],
    ['moderator/', 'other/other', '/other']);
  assert.equal(await codeOf('unmute una', 'look'), 4);
  for (const line of ['unmute una', 'unmute val', 'unban val'])
    assert.equal((await ask(node, line)).changed, 'yes', line);
  assert.deepEqual([await state('una'), await state('val')], ['/', '/']);

  await ask(node, `resolve ban ${ids.una}`, 'operate');
  assert.equal(await state('una'), '/other');
  await resolve(await report('ann', await group('den', 'ann')), 'ban');
  assert.equal(await state('den'), '/moderator');
  await ask(node, 'unban channel:den/2', 'moderate');
  assert.equal(await state('den'), '/');
});

test('three accounts cannot bury a report, and a moderator dismisses theirs', async (t) => {
  const trolls = ['t1', 't2', 't3'];
  for (const uid of trolls)
    for (let i = 0; i < 20; ++i)
      await report(uid, person(`invented${i}`), { reason: 'child_safety' });
  // Reports of the same millisecond are sorted by their ids.
  const flooded = Date.now();
  await eventually(() => Date.now() > flooded, 'the next millisecond');
  const spam = await report('cem', person('max'));
  const threat = await report('dan', person('max'), { reason: 'violence' });
  const list = async (fields) => (await node.must('/report/list', fields)).reports.map((x) => x.report_id);
  const queue = await list({ order: 'serious' });
  assert.deepEqual([queue.length, ...queue.slice(15, 17)], [62, threat, spam]);
  assert.deepEqual((await list({})).slice(60).sort(), [spam, threat].sort());
  assert.deepEqual(await list({ target_id: 'max', reason: 'spam', kind: 'user' }), [spam]);
  const first = await ask(node, 'reports --order serious --limit 16', 'look');
  const rest = await ask(node, `reports --order serious --after ${first.next}`, 'look');
  assert.deepEqual([...first.rows, ...rest.rows].map((x) => x.id), queue);
  for (const wrong of [{ order: 'new' }, { reason: 'x' }, { order: 'serious', after: '1-2' }])
    assert.equal((await node.post('/report/list', wrong)).status, 400);

  assert.deepEqual(await node.must('/report/dismiss', { reporter_uid: 't1' }), { dismissed: 20, more: 0 });
  assert.equal(await codeOf('dismiss t2', 'look'), 4);
  assert.equal((await ask(node, 'dismiss t2', 'moderate')).dismissed, 20);
  const page = await openPage(t, 'moderate');
  await page.locator('[data-by-reporter]').first().click();
  await page.click('[data-change=dismissAll]');
  await page.click('dialog [type=submit]');
  await page.getByText('Closed reports: 20').waitFor();
  assert.deepEqual(await list({ order: 'serious' }), [threat, spam]);
});

test('a report with evidence that the moderator has not read is not dismissed', async (t) => {
  await say('quin', person('ann'), 'rude');
  const report_id = await report('ann', person('quin'));
  const page = await openPage(t, 'moderate');
  const card = page.locator('[data-target="1/quin"]');
  async function dismiss() {
    await card.locator('[data-dismiss]').click();
    await page.click('dialog [type=submit]');
  }
  await card.locator('[data-show]').click();
  await card.getByText('rude').waitFor();
  await say('quin', person('ann'), 'threat');
  await report('ann', person('quin'));
  await dismiss();
  await page.getByText('has got more evidence').waitFor();
  assert.equal((await node.must('/report/get', { report_id })).state, 'open');
  await page.keyboard.press('Escape');
  await card.locator('[data-show]').click();
  await card.locator('[data-show]').click();
  await card.getByText('threat').waitFor();
  await dismiss();
  await card.waitFor({ state: 'detached' });
});

test('a report that arrives later is not selected, and a second moderator adds a note', async (t) => {
  const first = await report('ann', person('pat'));
  const page = await openPage(t, 'moderate');
  const card = page.locator('[data-target="1/pat"]');
  await card.locator('[data-show]').click();
  const later = await report('ben', person('pat'), { reason: 'violence' });
  await card.locator(`[data-report="${later}"]`).getByText('New', { exact: true }).waitFor();
  await card.locator('[data-dismiss]').click();
  await ask(node, `resolve mute ${first} --note "warned twice"`, 'moderate');
  await page.fill('dialog [name=note]', 'harmless');
  await page.click('dialog [type=submit]');
  await page.locator('.toast.warn').getByText('Reports that were already closed: 1').waitFor();
  const stored = (report_id) => node.must('/report/get', { report_id });
  assert.deepEqual([(await stored(first)).moderator_note, (await stored(later)).state],
    ['warned twice\nharmless', 'open']);
  await card.locator(`[data-report="${first}"]`).waitFor({ state: 'detached' });
  assert.equal(await card.locator('[data-dismiss]').isDisabled(), true);
});

test('the page says when nothing has changed, and lifts the ban of a group by its id', async (t) => {
  const chat = await group('lair', 'ann');
  await resolve(await report('ann', chat), 'ban');
  const page = await openPage(t, 'moderate');
  await page.goto(pageOf(node, 'reports', { target: 'lair' }));
  for (const [change, note] of [['unmute', 'was not muted'], ['unbanUser', 'was not banned']]) {
    await page.click(`[data-change=${change}]`);
    await page.click('dialog [type=submit]');
    assert.equal(await page.textContent('dialog .outcome'), 'Nothing has changed.');
    await page.getByText(note).waitFor();
    await page.getByRole('button', { name: 'Close', exact: true }).click();
  }
  await page.click('[data-change=unbanGroup]');
  await page.click('dialog [type=submit]');
  await page.getByText('Done: unban channel:lair/2').waitFor();
  assert.equal((await ask(node, 'channel lair/2')).ban, 'no');

  // The node skips the ban of the system account.
  await report('ann', person('____system'));
  await page.goto(pageOf(node, 'reports', { target: '____system' }));
  await page.check('[data-action=ban]');
  await page.click('[data-resolve]');
  await page.click('dialog [type=submit]');
  await page.getByText('These actions have not run: Ban').waitFor();
});

test('the page says when reports can be left after a dismissal', async (t) => {
  const page = await openPage(t, 'moderate');
  // The node says this only after 1,000 reports.
  await page.route('**/api/shell', async (route) => {
    const body = await (await route.fetch()).text();
    await route.fulfill({ body: body.replace('"more","no"', '"more","yes"') });
  });
  await page.goto(pageOf(node, 'reports', { reporter: 'nobody' }));
  await page.click('[data-change=dismissAll]');
  await page.click('dialog [type=submit]');
  await page.locator('.toast.warn').getByText('More can be left').waitFor();
  await page.unrouteAll({ behavior: 'ignoreErrors' });
});

test('a note without room is rejected', async () => {
  const report_ids = [await report('ann', person('quinn'))];
  const note = (letter) => letter.repeat(1024);
  for (const letter of 'abcdefg')
    await node.must('/report/resolve', { report_ids, note: note(letter) });
  assert.equal((await node.post('/report/resolve', { report_ids, note: note('h') })).status, 400);
});

test('release says whether it has changed anything', async () => {
  await say('ann', await group('paused', 'ann'));
  await ask(node, 'hold channel:paused/2');
  for (const changed of ['yes', 'no'])
    assert.equal((await ask(node, 'release channel:paused/2')).changed, changed);
});

test('a removal through a report names the moderator, for each role of the shell', async () => {
  for (const [role, action] of [['moderate', 'recall'], ['operate', 'purge']]) {
    const chat = await group(`by-${role}`, 'ann', role);
    await ask(node, `resolve ${action} ${await report('ann', chat, { message_id: await say(role, chat) })}`, role);
    assert.equal((await ask(node, `message by-${role}/2 1`)).changed_by, 'moderator');
  }
});

test('the search by name ignores case in each alphabet, and needs no login of the user', async () => {
  for (const [uid, name] of Object.entries({ n1: 'Éloïse Straße', n2: 'Мария', n3: 'Мария Иванова' }))
    await node.must('/channel/profile', { ...person(uid), name });
  await node.erase('n3');
  const found = async (text) =>
    (await wholeTable((x) => ask(node, x), `names "${text}"`)).rows.map((x) => x.uid).join();
  await eventually(async () => await found('МАРИЯ') === 'n2', 'the erasure of the name');
  for (const [text, uid] of [['éLOÏSE', 'n1'], ['eloise STRASSE', 'n1'], ['АРИ', 'n2'], ['Иванова', '']])
    assert.equal(await found(text), uid, text);
});

test('the page loads no address of a user, and shows edits and unknown fields', async (t) => {
  const address = `http://${node.http}/beacon.png`;
  await node.must('/channel/profile', { ...person('zed'), name: 'Zed', logo: address, extra: { bio: '<i>' } });
  await say('zed', person('ann'), JSON.stringify({ type: 2, url: address }));
  await say('zed', person('ann'), JSON.stringify({ type: 77, card: { title: 'hidden words' } }));
  const message_id = await say('zed', person('ann'), JSON.stringify({ type: 1, content: 'a threat' }));
  await node.must('/message/update', { ...person('ann'), login_uid: 'zed', message_id, request_id: 'r1',
    expected_version: '0', expected_content_epoch: '0',
    payload: btoa(JSON.stringify({ pad: 'x'.repeat(9000), type: 1, content: 'sorry' })) });
  await report('ann', person('zed'), { message_id });
  const page = await openPage(t, 'moderate');
  const card = page.locator('[data-target="1/zed"]');
  await card.locator('[data-show]').click();
  assert.match(await card.locator('[data-evidence=message]').textContent(), /^sorry\s*$/);
  for (const text of [address, 'card.title: hidden words', 'Edited:'])
    await card.getByText(text).first().waitFor();
  assert.equal(await card.locator('img, .evidence a').count(), 0);
});

test('only the operator erases a user, and the log does not name that user', async (t) => {
  const chat = await group('last', 'ann', 'ursula', 'victor');
  await say('victor', chat);
  const id = await report('ann', chat, { message_id: await say('ursula', chat, 'the proof') });
  await ask(node, 'ban ursula');
  for (const [line, role, code] of [['erase ursula', 'moderate', 4], ['erase ursula', 'look', 4],
    ['erase ursula keep', 'operate', 2], ['erase ____system', 'operate', 2]])
    assert.equal(await codeOf(line, role), code, `${role}: ${line}`);
  const page = await openPage(t, 'operate');
  await page.goto(pageOf(node, 'user', { uid: 'ursula' }));
  await page.getByRole('button', { name: 'Erase' }).click();
  await page.fill('dialog [name=word]', 'erase');
  await page.click('dialog [type=submit]');
  await page.getByText('Started: erase user:ursula').waitFor();
  assert.equal((await ask(node, 'erase victor')).ban_kept, 'no');
  await eventually(async () => (await sendersIn(chat)).length === 0, 'the erasures');
  const kept = await eventually(async () => {
    const x = await ask(node, `report ${id}`, 'moderate');
    return x.target_erased === 'yes' && x;
  }, 'the report of the erased user');
  assert.deepEqual([kept.banned_by, kept.rows.at(-1).content], ['other', 'the proof']);
  assert.equal(await codeOf('unban ursula', 'moderate'), 1);
  assert.doesNotMatch(node.output, /victor/);
});
