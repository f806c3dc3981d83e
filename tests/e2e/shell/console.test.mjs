// The web console in a real browser, on a cluster of three nodes. The tests
// share the nodes and run in order. console_access.test.mjs checks the HTTP
// routes without a browser.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { after, afterEach, before, test } from 'node:test';

import { base64, group } from '../support/api.mjs';
import { Cluster, freeAddresses } from '../support/cluster.mjs';
import {
  launchBrowser, logIn, pageOf, secretOf, submitLogin,
} from '../support/console.mjs';
import { JsonClient } from '../support/json_client.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { reopenDialog } from '../support/reopen_dialog.mjs';

const markup = '<img src=x onerror="window.run=1">';
const hostile = `--${markup} it's/2?a=%\u202e\u200b`;
const hostileShown = `--${markup} it's/2?a=%U+202EU+200B`;

let cluster;
let node;
let browser;
let page;
const clients = [];
/** The command lines that the pages have sent. */
const lines = [];
/** Script errors, violations of the policy and requests to other hosts. */
const faults = [];

/** Returns a page with its own cookies. */
async function newPage(on, options = {}) {
  const context = await browser.newContext({ locale: 'en-US',
    reducedMotion: 'reduce', ...options });
  context.setDefaultTimeout(60_000);
  const res = await context.newPage();
  res.on('pageerror', (e) => faults.push(e.message));
  res.on('console', (x) => {
    if (/Content Security Policy/i.test(x.text()))
      faults.push(x.text());
  });
  const home = `http://${on.monitor}/`;
  res.on('request', (x) => {
    if (!x.url().startsWith(home))
      faults.push(`request to ${x.url()}`);
    if (x.url().endsWith('/api/shell'))
      lines.push(x.postDataJSON().line);
  });
  return res;
}

/**
 * Returns a page that is logged in to the first node, and ends with test `t`. Use it for another
 * window size or a second tab, so that the shared page keeps its window. If Chromium stops
 * drawing that page, each later click on it times out.
 */
async function ownPage(t, role, options) {
  const res = await newPage(node, options);
  t.after(() => res.context().close());
  await logIn(res, node, role);
  return res;
}

async function connect(uid, id) {
  const client = new JsonClient(`ws://${cluster.node(id).ws}`, uid,
    `${uid}-token`);
  clients.push(client);
  await client.connect();
  return client;
}

const sees = (where, text, on = page) =>
  on.locator(where).filter({ hasText: text }).first().waitFor();

const button = (name, on = page) =>
  on.getByRole('button', { name, exact: true }).first();

async function search(text) {
  await page.fill('#search', text);
  await page.press('#search', 'Enter');
}

/** Confirms the open dialog. Returns the command that it has shown. */
async function confirm() {
  const line = await page.textContent('dialog .command');
  await button('Confirm').click();
  await page.waitForSelector('dialog', { state: 'detached' });
  return line;
}

before(async () => {
  cluster = await Cluster.plan(['--cluster.groups=3']);
  cluster.node(2).more.push('--console.session-time=2s');
  [browser] = await Promise.all([launchBrowser(), cluster.run()]);
  node = cluster.node(1);
  await node.addUsers('ann', 'bob', 'cat', hostile);
  await node.must('/channel',
    { ...group('team'), subscribers: ['ann', 'bob', 'cat'] });
  const [ann, bob] = [await connect('ann', 1), await connect('bob', 2)];
  await ann.send('team', 2, { content: 'for the team' },
    { clientMsgNo: 'first-one' });
  await eventually(() => bob.recvs.length > 0, 'the message');
  page = await newPage(node);
});

afterEach(() => assert.deepEqual(faults.splice(0), []));

after(async () => {
  clients.forEach((x) => x.close());
  await browser?.close();
  await cluster.discard();
});

test('a login needs the secret, and leads to the overview', async () => {
  await page.goto(`http://${node.monitor}/`);
  await submitLogin(page, 'guest');
  await sees('[role=alert]', 'The secret is wrong');
  await submitLogin(page, secretOf(node, 'operate'));
  await sees('#health', '3 of 3 nodes ready');
  await page.locator('#history canvas').nth(5).waitFor();
  assert.equal(await page.evaluate(() => document.cookie), '');
});

test('the search finds a user who is connected to another node', async () => {
  await search('bob');
  await sees('h1', 'bob');
  await sees('#connections tbody', 'Node 2');
  await page.click('#conversations >> text=team/2');
  await sees('#messages tbody', 'first-one');
});

test('a message shows its stages, and why it has arrived or not', async () => {
  await page.click('#messages >> text=#1');
  await page.waitForSelector('#timeline [data-stage=log]');
  await button('bob').click();
  await sees('#why [data-answer=acknowledged]', 'Delivered');
  await page.fill('[name=to]', 'cat');
  await page.press('[name=to]', 'Enter');
  await sees('#why .verdict', 'The user was offline');
  await page.click('#language');
  await sees('#why .verdict', '用户当时不在线');
  await page.click('#language');

  const id = await page.textContent('[data-fact=message_id] dd');
  await page.click('nav >> text=Messages');
  await sees('#slow tbody', id);
  await search(id);
  await sees('h1', 'Message #1');
});

test('a payload is read only on request, and the node logs it', async () => {
  assert.ok(!lines.some((x) => x.startsWith('payload')));
  await button('Show payload').click();
  assert.equal(await confirm(), 'payload channel:team/2 1');
  await sees('#payload pre', 'for the team');
  await node.says(/\[payload-read\]/);
});

test('why also explains a message that was rejected', async () => {
  await node.must('/channel', { ...group('closed'), subscribers: ['bob'] });
  await clients[0].send('closed', 2, {}, { clientMsgNo: 'not-in' });
  await search('closed/2');
  await page.fill('[name=seq]', 'not-in');
  await button('Open message').click();
  await sees('#why .verdict', 'The sender was not a member');
  await button('bob').click();
  await sees('#why [aria-pressed=true]', 'bob');
  await sees('#why .verdict h3', 'Sender ann · Rejected');
});

/** Sends a message of ann, and returns its id. */
async function sentByAnn(channel, type, clientMsgNo) {
  await clients[0].send(channel, type, {}, { clientMsgNo });
  return (await node.must('/message', { login_uid: 'ann', channel_id: channel,
    channel_type: type, client_msg_no: clientMsgNo })).message_idstr;
}

test('a chat message shows the verdict of its receiver first', async () => {
  await search(await sentByAnn('cat', 1, 'for-cat'));
  await sees('#why .verdict h3', 'cat · Offline');
  assert.equal(await page.inputValue('[name=to]'), 'cat');
  await page.waitForSelector('#why ~ #timeline');
});

test('the search box leads to the verdict on a deleted message', async () => {
  await node.must('/channel', { ...group('oops'), subscribers: ['ann', 'cat'] });
  const id = await sentByAnn('oops', 2, 'recalled');
  await node.must('/message/delete', { ...group('oops'), message_seqs: [1] });
  await search(id);
  await sees('#why [data-answer=deleted]', 'deleted or recalled');
  await search('oops/2');
  await page.click('#messages >> text=#1');
  await sees('#why [data-answer=deleted]', 'deleted or recalled');
});

test('a connection is kicked only after the confirmation', async () => {
  const cat = await connect('cat', 3);
  await search('cat');
  await button('Kick').click();
  await page.keyboard.press('Escape');
  await page.waitForSelector('dialog', { state: 'detached' });
  assert.ok(!lines.some((x) => x.startsWith('kick')));
  await button('Watch').click();
  await page.waitForSelector('#tap >> text=No events so far');
  await button('Kick').click();
  assert.match(await confirm(), /^kick session:\d+$/);
  await cat.gone();
  await sees('#connections', 'The user is not connected');
  await sees('#tap tbody', 'Connection closed');
});

test('the late close event of a confirmation does not close the next one', async () => {
  await page.goto(pageOf(node, 'actor', { name: 'user:bob', node: 2 }));
  await button('Hold').click();
  await button('Hold').evaluate(reopenDialog, await page.waitForSelector('dialog[open]'));
  assert.equal(await page.locator('dialog[open]').count(), 1);
  await page.keyboard.press('Escape');
  await page.waitForSelector('dialog', { state: 'detached' });
});

test('an actor of another node can be held and released', async () => {
  await page.goto(pageOf(node, 'actor', { name: 'user:bob', node: 2 }));
  await button('Hold').click();
  assert.equal(await confirm(), 'hold user:bob --node=2 --for 60s');
  await sees('.heading .badge', 'Held');
  await button('Step').click();
  assert.equal(await confirm(), 'step user:bob --node=2');
  await button('Release').click();
  await confirm();
  await sees('.heading .badge', 'Idle');
});

test('hostile names and payloads stay text, also in commands', async () => {
  await node.must('/channel', { ...group(hostile), subscribers: [hostile] });
  await node.must('/message/send', { ...group(hostile), from_uid: hostile,
    payload: base64(`${markup}\u001b[2J\u202e`) });
  await search(hostile);
  await page.click('#results tr:has-text("Channel") a');
  await page.click('#messages >> text=#1');
  await button('Show payload').click();
  await confirm();
  assert.equal(await page.textContent('#payload pre'),
    `${markup}U+001B[2JU+202E`);
  await page.click('[data-fact=from] a');
  await button('Ban').click();
  await confirm();
  await sees('.heading .badge', 'Banned');
  assert.equal(await page.textContent('h1'), hostileShown);
  await assert.rejects(connect(hostile, 1));
  assert.equal(await page.locator('main img').count(), 0);
  assert.equal(await page.evaluate(() => window.run), undefined);
});

test('a list is paged, and fits a phone', async (t) => {
  const members = Array.from({ length: 25 }, (_, i) => `m${10 + i}`);
  await node.must('/channel', { ...group('many'), subscribers: members });
  const phone = await ownPage(t, 'operate', { viewport: { width: 390, height: 800 } });
  await phone.goto(pageOf(node, 'channel', { name: 'many/2', tab: 'members' }));
  await sees('#members tbody', 'm10', phone);
  await button('Next page', phone).click();
  await sees('#members tbody', 'm34', phone);
  assert.deepEqual(await phone.locator('#members tbody a').allTextContents(),
    members.slice(20));
  assert.equal(await phone.evaluate(() => document.body.scrollWidth), 390);
  await button('Previous page', phone).click();
  await sees('#members tbody', 'm10', phone);
});

test('a page of another origin cannot act in the session', async (t) => {
  const server = createServer((_, res) => res.end('<p>Another site'));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => server.close().closeAllConnections());
  // Another port is the hard case, because the browser sends the cookie.
  const other = await (await ownPage(t, 'operate')).context().newPage();
  await other.goto(`http://127.0.0.1:${server.address().port}/`);
  const api = `http://${node.monitor}/console/api`;
  const outcomes = await other.evaluate(async (api) => {
    const kick = { method: 'POST', credentials: 'include',
      body: '{"line":"kick user:bob","confirm":true}' };
    const all = await Promise.allSettled([
      fetch(`${api}/session`, { credentials: 'include' }),
      fetch(`${api}/shell`,
        { ...kick, headers: { 'Content-Type': 'application/json' } }),
      fetch(`${api}/shell`, { ...kick, mode: 'no-cors' }),
    ]);
    return all.map((x) => x.value?.ok ?? false);
  }, api);
  assert.deepEqual(outcomes, [false, false, false]);
  await clients[1].ping();
  assert.doesNotMatch(node.output, /kick user:bob/);
});

test('the look role can neither change nor see a payload', async (t) => {
  const look = await ownPage(t, 'look');
  await look.goto(pageOf(node, 'user', { uid: 'bob' }));
  for (const name of ['Kick', 'Kick all connections', 'Ban'])
    assert.ok(await button(name, look).isDisabled(), name);
  await look.goto(pageOf(node, 'message', { channel: 'team/2', seq: 1 }));
  assert.ok(await button('Show payload', look).isDisabled());

  // The node enforces it too.
  await button('Show payload', look).evaluate((x) => {
    x.disabled = false;
    x.click();
  });
  await button('Confirm', look).click();
  await sees('dialog [role=alert]', 'This is not allowed', look);
  assert.doesNotMatch(await look.content(), /for the team/);
});

test('an expired session leads to the login', async (t) => {
  const brief = await newPage(cluster.node(2));
  t.after(() => brief.context().close());
  await brief.goto(pageOf(cluster.node(2)));
  await submitLogin(brief, secretOf(cluster.node(2), 'look'));
  await sees('.login [role=alert]', 'Your session has ended', brief);
});

test('a node dies and returns', async (t) => {
  const doomed = await newPage(cluster.node(3));
  t.after(() => doomed.context().close());
  await logIn(doomed, cluster.node(3), 'look');
  await sees('#health', '3 of 3 nodes ready', doomed);
  await page.goto(pageOf(node, 'cluster'));
  await sees('[data-node="3"]', 'Ready');

  await cluster.kill(3);
  await sees('[data-node="3"]', 'Silent');
  await sees('#health .stale', 'The node does not respond', doomed);
  await sees('#health h2', 'unknown', doomed);
  await doomed.click('nav >> text=Users');
  await sees('#users .failed', 'The node does not respond', doomed);

  await page.click('nav >> text=Overview');
  await sees('#health', '2 of 3 nodes ready');
  await page.click('[data-alert=NodeSilent] .cause');
  await sees('h1', 'Node 3');
  await sees('.heading .badge', 'Silent');
  await page.click('nav >> text=Cluster');
  await sees('[data-node="3"]', 'Silent');
  await cluster.restart(3);
  await sees('[data-node="3"]', 'Ready');
});

test('a member is added, and the change is cancelled', async () => {
  const [address] = await freeAddresses(1);
  const confirmReport = async () => {
    await button('Confirm').click();
    await page.waitForSelector('dialog .outcome.good');
    await button('Close').click();
  };
  await cluster.node(1).ready(true);
  await button('Add member').click();
  await page.fill('dialog [name=id]', '4');
  await page.fill('dialog [name=address]', address);
  await confirmReport();
  const row = page.locator('#members tr', { hasText: address });
  await row.getByText('Awaited').waitFor();
  await button('Cancel change', row).click();
  await confirmReport();
  await row.waitFor({ state: 'detached' });
  assert.deepEqual(lines.filter((x) => /^member (add|cancel)/.test(x)),
    [`member add 4 ${address}`, 'member cancel 4']);
});

test('a hidden tab sends no commands until it is visible', async () => {
  const hide = (value) => page.evaluate((value) => {
    Object.defineProperty(document, 'hidden', { value, configurable: true });
    document.dispatchEvent(new Event('visibilitychange'));
  }, value);
  await hide(true);
  await page.click('nav >> text=Channels');
  await page.waitForSelector('#channels .loading');
  await page.evaluate(() => new Promise((done) => setTimeout(done, 300)));
  assert.ok(!lines.some((x) => x.startsWith('channels')));
  await hide(false);
  await sees('#channels tbody', 'team/2');
});

test('after the logout, the cookie is of no use', async () => {
  const cookies = await page.context().cookies();
  await page.click('#logout');
  await page.waitForSelector('.login');
  await page.context().addCookies(cookies);
  await page.reload();
  await page.waitForSelector('.login');
});

test('every page loads on a single, empty node', async (t) => {
  const single = await NodeProcess.start();
  const own = await newPage(single);
  t.after(() => own.context().close().then(() => single.discard()));
  await logIn(own, single, 'look');
  const tabs = ['webhooks', 'backups', 'services', 'options', 'warnings', 'quarantine'];
  for (const [id, name, params] of [
    ['health', 'overview'], ['flow', 'pools'], ['users', 'users'],
    ['actor', 'actor', { name: 'user:x' }], ['user', 'user', { uid: 'x' }],
    ['channels', 'channels'], ['channel', 'channel', { name: 'x/2' }],
    ['message', 'message', { channel: 'x/2', seq: 1, to: 'x' }],
    ['slow', 'messages'], ['results', 'search', { text: 'x' }],
    ['members', 'cluster'], ['node', 'node', { id: 1 }],
    ['group', 'group', { id: 1 }],
    ...tabs.map((tab) => [tab, 'operations', { tab }]),
  ]) {
    await own.goto(pageOf(single, name, params));
    await own.waitForFunction((x) => document.getElementById(x)
      && !document.querySelector('.loading'), id);
    assert.deepEqual(await own.locator('[role=alert]').allTextContents(), [],
      id);
  }
});

test('every alert and every answer of why has its texts', () => {
  const read = (path) =>
    readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');
  const alerts = read('actors/inspection/alerts/alerts.def').match(/(?<=")Jindou(?!NodeDown)\w+/g);
  for (const x of alerts)
    assert.ok(read('apps/console/src/text/alert_texts.ts').includes(` ${x}:`), x);
  const answers = /cause_names\[\]\{([^}]*)\}/
    .exec(read('actors/inspection/trace_queries/why.cpp'))[1].match(/".*"/g);
  const verdicts = read('apps/console/src/text/verdicts.ts');
  for (const x of answers)
    assert.match(verdicts, new RegExp(`^  ['"]${JSON.parse(x)}['"]:`, 'm'));
});
