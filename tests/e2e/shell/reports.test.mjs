// Tests the moderators' queue in the shell and in the web console. The tests share one node, and
// run in order.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';

import { assertAccessible } from '../support/accessibility.mjs';
import { unusedBucket } from '../support/bucket.mjs';
import { launchBrowser, logIn, pageOf, secretOf } from '../support/console.mjs';
import { httpCall } from '../support/http_call.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { ask, run, toNode } from '../support/shell.mjs';

const team = { channel_id: 'team', channel_type: 2 };
const insult = '<img src=x onerror=alert(1)> you fool\u202e';
const ids = {};
let node;
let browser;

const codeOf = async (line, role) => (await run([...toNode(node, role), '-e', line])).code;

async function say(from_uid, payload) {
  const { data } = await node.must('/message/send',
    { ...team, from_uid, payload: Buffer.from(JSON.stringify(payload)).toString('base64') });
  return data.message_idstr;
}

const report = async (login_uid, fields) =>
  (await node.must('/report/create', { ...team, login_uid, reason: 'spam', ...fields })).report_id;

before(async () => {
  [node, browser] = await Promise.all([
    NodeProcess.start('--moderation.on=true', '--cluster.groups=4', ...unusedBucket), launchBrowser()]);
  await node.must('/channel', { ...team, subscribers: ['ann', 'ben', 'eve', 'max'] });
  await say('ann', { type: 1, content: 'hello' });
  const message_id = await say('eve', { type: 1, content: insult });
  ids.insult = await report('ann', { message_id, reason: 'harassment', note: 'again today' });
  ids.second = await report('ben', { message_id });
  const { key } = await node.must('/file/upload',
    { ...team, login_uid: 'max', size: 1, content_type: 'image/png' });
  ids.picture = await report('ann', { message_id: await say('max', { type: 2, url: key }) });
  ids.group = await report('ben', { reason: 'other' });
});

after(async () => {
  await browser?.close();
  await node?.discard();
});

test('the shell lists reports page by page, and shows their evidence', async () => {
  const first = await ask(node, 'reports --limit 3', 'moderate');
  const rest = await ask(node, `reports open --after ${first.next}`, 'moderate');
  assert.deepEqual([...first.rows, ...rest.rows].map((x) => x.id).sort(), Object.values(ids).sort());
  const shown = await ask(node, `report ${ids.insult}`, 'moderate');
  assert.deepEqual([shown.target, shown.note], ['eve/1', 'again today']);
  assert.deepEqual(shown.rows.map((x) => [x.part, x.from, JSON.parse(x.content).content]),
    [['earlier', 'ann', 'hello'], ['message', 'eve', insult]]);
  await node.says(/\[report-read\]/);
  assert.ok(!node.output.includes('you fool'));
  for (const [line, code] of [['reports all', 2], ['reports --after x', 2], ['report 00', 1],
    [`resolve ban, ${ids.group}`, 2], [`resolve ban ${ids.group} 00`, 1]])
    assert.equal(await codeOf(line, 'moderate'), code, line);
});

test('the look role gets no texts, and resolves nothing', async () => {
  const list = await ask(node, 'reports', 'look');
  assert.equal(list.rows.length, 4);
  assert.doesNotMatch(JSON.stringify(list), /again today|fool/);
  assert.equal(await codeOf(`report ${ids.insult}`, 'look'), 4);
  assert.equal(await codeOf(`resolve dismiss ${ids.insult}`, 'look'), 4);
});

test('a moderator has one page, reads evidence as text, and bans', async () => {
  const page = await browser.newPage({ locale: 'en-US', reducedMotion: 'reduce' });
  const [lines, faults] = [[], []];
  page.on('pageerror', (e) => faults.push(e.message));
  page.on('request', (x) => x.url().endsWith('/shell') && lines.push(x.postDataJSON().line));
  await page.route('http://bucket.invalid/**', (x) => x.abort());
  await logIn(page, node, 'moderate', 'Mia');
  await page.goto(pageOf(node, 'cluster'));
  const eve = page.locator('[data-target="1/eve"]');
  await eve.locator(`[data-report="${ids.insult}"] [data-show]`).click();
  assert.equal(await eve.locator('[data-evidence=message]').textContent(),
    insult.replace('\u202e', 'U+202E'));
  assert.deepEqual(await page.locator('nav a').allTextContents(), ['Reports']);
  assert.deepEqual([await eve.locator('[data-report]').count(),
    await page.locator('main img, #search').count()], [2, 0]);
  await page.click('[data-target="1/max"] [data-show]');
  assert.match(await page.getAttribute('[data-target="1/max"] .evidence a', 'href'),
    /^http:\/\/bucket\.invalid\/chat\/.*Signature/);
  await eve.locator('[data-action=recall]').check();
  await eve.locator('[data-action=ban]').check();
  await assertAccessible(page);
  await eve.locator('[data-resolve]').click();
  await page.fill('dialog [name=note]', 'second "warning"');
  await page.click('dialog [type=submit]');
  await eve.waitFor({ state: 'detached' });
  await page.click('[data-target="1/max"] [data-dismiss]');
  await page.click('dialog [type=submit]');
  await page.locator('[data-target="1/max"]').waitFor({ state: 'detached' });
  await page.click('[data-value=closed]');
  await eve.locator('[data-show]').first().click();
  await eve.getByText('second "warning"').waitFor();
  assert.deepEqual([faults, lines.filter((x) => !/^(reports?|resolve) /.test(x))], [[], []]);

  assert.deepEqual([(await ask(node, 'user eve')).ban, (await ask(node, 'user max')).ban],
    ['yes', 'no']);
  assert.deepEqual((await node.history('ann', 'team', 2)).map((x) => x.from_uid), ['ann', 'max']);
  const actions = JSON.stringify(await ask(node, 'recent actions'));
  assert.match(actions, new RegExp(`Mia.*resolve recall,ban [^"]*${ids.insult}`));
  assert.match(actions, /resolved: recall,ban for eve\/1/);

  // A colleague decides while the dialog is open.
  const late = await report('ann', { message_id: await say('max', { type: 1, content: 'hi' }) });
  await page.click('[data-value=open]');
  const max = page.locator('[data-target="1/max"]', { has: page.locator(`[data-report="${late}"]`) });
  await max.locator('[data-action=ban]').check();
  await max.locator('[data-resolve]').click();
  await ask(node, `resolve dismiss ${late}`, 'moderate');
  await page.click('dialog [type=submit]');
  await page.getByText('These actions have not run: Ban').waitFor();
  assert.equal((await ask(node, 'user max')).ban, 'no');
});

test('only the report has the note of the moderator, until its target is erased', async () => {
  const reported = await report('ann', { message_id: await say('ben', { type: 1, content: 'hi' }) });
  await ask(node, `resolve dismiss ${reported} --note "a known fraud"`, 'moderate');
  assert.equal((await ask(node, `report ${reported}`)).moderator_note, 'a known fraud');
  const actions = JSON.stringify(await ask(node, 'recent actions', 'look'));
  assert.match(actions, new RegExp(`resolve dismiss ${reported}`));
  assert.doesNotMatch(actions + node.output, /known fraud|second \S*warning/);

  await node.erase('ben');
  assert.equal((await ask(node, `report ${reported}`)).moderator_note ?? '', '');
  await eventually(async () => (await node.must('/user/erase_status', { uid: 'ben' })).state === 'done',
    'the end of the erasure', 60_000);
  for (const name of ['store.db', 'store.db-wal', 'admin-actions'])
    assert.ok(!readFileSync(join(node.dataFolder, name)).includes('known fraud'), name);
});

test('a moderator must confirm, and the operator can resolve too', async () => {
  const { status } = await httpCall(node.monitor, '/console/api/shell', {
    headers: { authorization: `Bearer ${secretOf(node, 'moderate')}`,
      'content-type': 'application/json' },
    body: JSON.stringify({ line: `resolve dismiss ${ids.group}` }) });
  assert.equal(status, 428);
  assert.deepEqual((await ask(node, `resolve recall,disband ${ids.group}`)).rows,
    [{ id: ids.group, target: 'team/2', actions: 'disband' }]);
});

test('a node reads a new secret at a reload, and can hide evidence', async () => {
  const file = join(node.dataFolder, 'moderate.secret');
  await node.stop();
  node.options.push('--inspection.payloads-on=false');
  await node.run();
  writeFileSync(file, `${'7'.repeat(32)}\n`, { mode: 0o600 });
  assert.equal(await codeOf('reports', 'moderate'), 4);
  node.child.kill('SIGHUP');
  await node.says(/\[node-reloaded\]/);
  const shown = await ask(node, `report ${ids.insult}`, 'moderate');
  assert.deepEqual([shown.evidence, shown.rows, shown.actions], ['off', [], 'recall,ban']);
});
