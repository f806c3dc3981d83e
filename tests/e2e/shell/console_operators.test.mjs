// What an operator needs from the web console and the shell: connections,
// alerts, a silent node, and pages that work with a keyboard or a screen reader.
// The tests share three nodes and run in order.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, afterEach, before, test } from 'node:test';

import { assertAccessible, violationsOf } from '../support/accessibility.mjs';
import { group } from '../support/api.mjs';
import { BackEnd, say, textOf } from '../support/back_end.mjs';
import { Cluster } from '../support/cluster.mjs';
import { launchBrowser, logIn, pageOf } from '../support/console.mjs';
import { eventually } from '../support/node_process.mjs';
import { ask, run, toNode } from '../support/shell.mjs';

const begun = Date.now();
const twins = ['twin', 'twin ', 'twin\u00a0', 'twin\u034f', 'twin\u200b',
  'twin\u3164', 'twin\ufe0f'];
const cleanUps = [];
const faults = [];
let cluster;
let node;
let browser;
let page;

const open = (name, params) => page.goto(pageOf(node, name, params));
const sees = (where, text) =>
  page.locator(where).filter({ hasText: text }).first().waitFor();
const printed = async (line) =>
  (await run([...toNode(node, 'look'), '-e', line])).out;

/** Waits until `probe` is true, and skips the pauses between the refreshes. */
const refreshUntil = (probe, what) => eventually(async () => {
  if (await probe())
    return true;
  await page.evaluate(() => window.endPauses());
  await page.waitForTimeout(150);
  return false;
}, what, 60_000);

const soonSees = (where, text) => refreshUntil(() =>
  page.locator(where).filter({ hasText: text }).count(), `${text} in ${where}`);

const lists = (panel, names) => refreshUntil(async () => String(names) === String(
  await page.locator(`${panel} td:first-child`).allTextContents()), names);

/** Runs in the browser. The timers of 3 and 5 seconds are those pauses. */
function controlPauses() {
  const { setTimeout } = window;
  const paused = [];
  window.setTimeout = (f, ms, ...more) => [3_000, 5_000].includes(ms)
    ? -paused.push(f) : setTimeout(f, ms, ...more);
  window.endPauses = () => paused.splice(0).forEach((f) => f());
}

/** Asserts that an element has a time of this test, in the browser's zone. */
async function assertTime(where) {
  const [, day, time] = /(\d{4}-\d\d-\d\d) (\S+) UTC\+5:30/
    .exec(await page.textContent(where));
  const ms = Date.parse(`${day}T${time}+05:30`);
  assert.ok(ms > begun - 1_000 && ms <= Date.now(), `${day} ${time}`);
}

before(async () => {
  const back = await BackEnd.start({ after: (f) => cleanUps.push(f) });
  back.answer = (x) => x.body.some((m) => textOf(m) === 'bad') ? 400 : 200;
  cluster = await Cluster.plan([...back.options, '--cluster.groups=1',
    '--webhook.focus-events=msg.notify', '--webhook.refusals-max=1']);
  [browser] = await Promise.all([launchBrowser(), cluster.run()]);
  node = cluster.node(1);
  await say(node, 'bad', 'eve');
  await node.addUsers('ann', 'bob', 'bobby', 'cat', ...twins);
  await node.must('/user/token', { uid: 'ann', token: 'ann-token', device_flag: 0 });
  await node.login('ann', { deviceFlag: 0, deviceId: 'pixel' });
  const bob = await cluster.node(2).login('bob');
  const bobby = await cluster.node(3).login('bobby');
  for (const sender of [bob, bob, bobby])
    await sender.send('hello', 'eve');
  page = await browser.newPage({ locale: 'en-US', reducedMotion: 'reduce',
    timezoneId: 'Asia/Kolkata' });
  page.on('pageerror', (e) => faults.push(e.message));
  await page.addInitScript(controlPauses);
});

afterEach(() => assert.deepEqual(faults.splice(0), []));

after(async () => {
  await browser?.close();
  await cluster.discard();
  await Promise.all(cleanUps.map((f) => f()));
});

test('the header names the cluster, but only after the login', async () => {
  await open();
  await page.waitForSelector('.login');
  assert.doesNotMatch(await page.content(), /e2e/);
  await assertAccessible(page);
  await logIn(page, node, 'operate');
  await sees('#cluster-name', 'e2e');
});

test('the connections of all nodes are filtered and sorted', async () => {
  const top = await ask(node, 'connections --sort messages_in --limit 1', 'look');
  assert.deepEqual([top.matching, ...top.rows.map((x) => x.uid)], [3, 'bob']);
  await assert.rejects(ask(node, 'connections --sort x'), /no column/);
  await page.click('nav >> text=Connections');
  await page.getByLabel('Sort by').selectOption('messages_in');
  await lists('#connections', ['bob', 'bobby', 'ann']);
  await page.getByLabel('Uid contains').fill('ob');
  await page.keyboard.press('Enter');
  await sees('#connections h2', '2 of 3');
  for (const [filter, uids] of [[{ flag: 0 }, ['ann']], [{ node: 3 }, ['bobby']],
    [{ device: 'pix' }, ['ann']],
    [{ address: top.rows[0].address, node: 2 }, ['bob']]]) {
    await open('connections', filter);
    await lists('#connections', uids);
  }
  assert.equal(await page.inputValue('[name=user]'), '');
  for (const filter of ['--idle 1h', '--address 10.', `--uid='--a "b'`])
    assert.equal((await ask(node, `connections ${filter}`)).matching, 0);
});

test('a refresh keeps the row under the keyboard focus', async () => {
  const focusedUser = () => page.evaluate(() =>
    document.activeElement.closest('tr')?.cells[0].textContent);
  await open('connections', { sort: 'messages_in' });
  await lists('#connections', ['bob', 'bobby', 'ann']);
  await page.locator('tr:has-text("bobby") a').last().focus();
  await page.keyboard.press('Tab');
  const cat = await node.login('cat');
  for (const text of ['one', 'two', 'three'])
    await cat.send(text, 'eve');
  await lists('#connections', ['cat', 'bobby', 'bob', 'ann']);
  assert.equal(await focusedUser(), 'bobby');

  await page.keyboard.press('Enter');
  await page.waitForSelector('dialog[open]');
  await assertAccessible(page);
  cat.close();
  await lists('#connections', ['bob', 'bobby', 'ann']);
  await page.getByRole('button', { name: 'Confirm' }).press('Enter');
  await page.waitForSelector('dialog', { state: 'detached' });
  await soonSees('tr.gone', 'bobby');
  assert.equal(await focusedUser(), 'bobby');
  await page.focus('#search');
  await lists('#connections', ['bob', 'ann']);
});

test('conversations are sorted by their last message, across pages', async () => {
  for (const id of ['b', 'c', 'a'])
    await node.must('/channel', { ...group(id), subscribers: ['ann', 'dan'] });
  for (const id of ['b', 'c', 'a', 'b'])
    await say(node, 'hello', id, 2);
  const first = await ask(node, 'user dan conversations --limit 2');
  const rest = await ask(cluster.node(2), `user dan conversations --after ${first.next}`);
  assert.deepEqual([...first.rows, ...rest.rows].map((x) => x.id), ['b', 'a', 'c']);
  assert.equal(rest.next, '');
  await open('user', { uid: 'dan' });
  await lists('#conversations', ['b/2', 'a/2', 'c/2']);
  await assertTime('#conversations td.time');
});

test('names that differ by invisible characters look different', async () => {
  await open('users', { prefix: 'twin' });
  await lists('#users', ['twin', ...['0020', '00A0', '034F', '200B', '3164', 'FE0F']
    .map((x) => `twinU+${x}`)]);
  const shown = (await printed('users --prefix twin')).match(/^twin[!-~]*/gm);
  assert.equal(new Set(shown).size, twins.length);
});

test('every page has the badge, and axe-core finds no violation', async () => {
  const tabs = ['webhooks', 'backups', 'files', 'services', 'options', 'warnings', 'actions',
    'quarantine'];
  const pages = [
    ['flow', 'pools'], ['actor', 'actor', { name: 'user:bob' }], ['users', 'users'],
    ['connections', 'connections'], ['user', 'user', { uid: 'bob' }],
    ['ticks', 'chat', { uid: 'dan', channel: 'a/2' }],
    ['channels', 'channels'], ['channel', 'channel', { name: 'a/2' }],
    ['message', 'message', { channel: 'a/2', seq: 1, to: 'dan' }],
    ['rejections', 'rejections'], ['slow', 'messages'], ['results', 'search', { text: 'nobody' }],
    ['members', 'cluster'], ['node', 'node', { id: 1 }], ['group', 'group', { id: 1 }],
    ['reports', 'reports'],
    ...tabs.map((tab) => [tab, 'operations', { tab, filter: 'console' }]),
  ];
  const routes = readFileSync(
    new URL('../../../apps/console/src/frame/routes.ts', import.meta.url), 'utf8');
  // The last test checks the overview, when it has the most to show.
  assert.deepEqual(new Set(['overview', ...pages.map((x) => x[1])]),
    new Set(/pageNames = \[([^\]]*)/.exec(routes)[1].match(/\w+/g)));
  const found = [];
  for (const [id, name, params] of pages) {
    await open(name, params);
    await page.waitForSelector(`body:has(#alerts) #${id}`);
    found.push(...(await violationsOf(page)).map((x) => `${id}: ${x}`));
  }
  assert.deepEqual(found, []);

  // This colour is too dark only for the dark theme.
  await page.$eval('h1', (x) => { x.style.color = '#222'; });
  await assert.rejects(assertAccessible(page), /dark color-contrast h1/);
});

test('skipped messages are one alert with advice, and a failure has a time', async () => {
  const alert = '[data-alert=JindouWebhookSkipped]';
  await page.click('#alerts');
  await soonSees(`${alert} li`, 'Node 1Node 2Node 3');
  await sees(`${alert} .advice`, 'send the messages again');
  await sees('#alerts', `Alerts: ${await page.locator('[data-alert]').count()}`);
  assert.equal((await printed('overview')).match(/webhooks resend all/g).length, 1);
  assert.equal(await node.metric('jindou_webhook_skipped_messages'), 1);
  await page.click(`${alert} .cause`);
  await assertTime('#webhooks td:has-text("status 400")');
});

test('a silent node shows its address, last contact and the next step', async () => {
  await cluster.kill(3);
  await soonSees('#alerts.bad', 'Alerts');
  await page.click('#alerts');
  await soonSees('[data-alert=NodeSilent]', cluster.addresses[2]);
  await page.click('[data-alert=NodeSilent] .cause:text("Node 3")');
  await sees('#silent [data-fact=address]', cluster.addresses[2]);
  await assertTime('#silent [data-fact=last_contact]');
  await sees('#silent .advice', 'start the node');
  await assertAccessible(page);
  assert.equal(await page.locator('[role=alert]').count(), 0);
});

test('the overview shows a replacement and an upgrade', async () => {
  await eventually(async () => {
    await run([...toNode(node), '-e', 'member replace 3']);
    return /replace node 3/.test(await printed('overview'));
  }, 'the replacement', 60_000);
  await open('overview');
  await soonSees('#changes li', /Replacing a member.*Node 3/);
  assert.equal(await page.locator('#changes li').count(), 1);

  // A real upgrade needs the program of an earlier release.
  await page.route('**/api/shell', async (route) => {
    if (!route.request().postDataJSON().line.startsWith('upgrade status'))
      return route.continue();
    const json = await (await route.fetch()).json();
    json.facts.push(['finalized', 'no'], ['step', 'upgrade_node'], ['step_node', '2']);
    return route.fulfill({ json });
  });
  await soonSees('#changes li', /Upgrade this node next.*Node 2/);
  await page.unrouteAll({ behavior: 'wait' });
  await assertAccessible(page);
});
