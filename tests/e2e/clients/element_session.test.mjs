// What the element shows after a logout, an ended session, a refused WebSocket and a restore.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';

import { becomes, ChatTab, phone, sendText, signerOptions } from '../support/chat_page.mjs';
import { launchBrowser } from '../support/console.mjs';
import { HostSite } from '../support/host_page.mjs';
import { nowInSeconds } from '../support/jwt.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { settleChats } from '../support/settle_chats.mjs';
import { verb } from '../support/verbs.mjs';

const folder = mkdtempSync(join(tmpdir(), 'jindou-e2e-'));
const css = 'body { margin: 0; } jindou-chat { height: 100dvh; }';

let node;
let site;
let browser;

before(async () => {
  node = await NodeProcess.start(...signerOptions, '--cluster.groups=4');
  [site, browser] = await Promise.all([HostSite.start(node), launchBrowser()]);
});

after(async () => {
  await browser?.close();
  await site?.close();
  await node.discard();
  rmSync(folder, { recursive: true });
});

async function chatOf(t, uid) {
  await sendText(node, 'shop', uid, 'Your door code is 4711');
  const tab = await site.open(t, browser, { html: site.element(uid, 'id="a"'), css });
  await tab.openChat('shop');
  await tab.endsWith('Your door code is 4711');
  return tab;
}

async function isHidden(tab, text) {
  await tab.shows('.ended', text);
  assert.deepEqual([await tab.page.getByText('4711').count(), await tab.page.locator('textarea, input').count()], [0, 0]);
}

/** Checks a view on a computer, in the dark theme and on a phone. */
async function views(tab, name) {
  const size = tab.page.viewportSize();
  await tab.view(name);
  await tab.page.emulateMedia({ colorScheme: 'dark' });
  await tab.page.waitForSelector('[data-theme=dark]');
  await tab.view(`${name}-dark`);
  await tab.page.emulateMedia({ colorScheme: 'light' });
  await tab.page.waitForSelector('[data-theme=light]');
  await tab.page.setViewportSize(phone.viewport);
  await tab.view(`${name}-phone`);
  await tab.page.setViewportSize(size);
}

/** A logout and a restore revoke only the tokens of earlier seconds. */
async function nextSecond() {
  const now = nowInSeconds();
  await eventually(() => nowInSeconds() > now, 'the next second');
}

test('a logout ends the other tabs, also if they are offline', async (t) => {
  const first = await chatOf(t, 'ann');
  const second = await ChatTab.inContext(first.page.context());
  await second.page.routeWebSocket(/./, (x) => x.close());
  await second.page.goto(first.page.url());
  await second.is('offline');
  const third = await ChatTab.inContext(first.page.context());
  await third.page.goto(first.page.url());
  await third.is('online');
  await third.page.evaluate('a.logOut()');
  for (const tab of [first, second, third]) {
    await isHidden(tab, 'You are logged out');
    assert.deepEqual([await tab.page.getByRole('button').count(), tab.problems], [0, []]);
  }
  await views(first, 'logged-out');
});

test('a kick and a ban hide the chats until a login succeeds, and the draft stays', async (t) => {
  const tab = await chatOf(t, 'ben');
  await tab.page.fill('textarea', 'a draft');
  await node.must('/user/device_quit', { uid: 'ben', device_flag: -1 });
  await isHidden(tab, 'You were logged out');
  await views(tab, 'kicked');

  await tab.page.route(`${site.api}/**`, (x) => x.abort());
  await tab.click('Reconnect');
  await tab.is('offline');
  await isHidden(tab, 'You were logged out');
  await tab.page.unrouteAll();
  await nextSecond();
  await tab.page.evaluate('a.chat.reconnect()');
  await tab.is('online');
  assert.equal(await tab.page.inputValue('textarea'), 'a draft');

  await node.must('/channel/info', { channel_id: 'ben', channel_type: 1, ban: 1 });
  await isHidden(tab, 'This account is banned');
  await node.must('/channel/info', { channel_id: 'ben', channel_type: 1, ban: 0 });
  await tab.click('Reconnect');
  await tab.is('online');
  assert.deepEqual([await tab.page.inputValue('textarea'), tab.problems], ['a draft', []]);
});

test('a refused WebSocket is named, and only a logout meanwhile hides the chats', async (t) => {
  const tab = await chatOf(t, 'cem');
  let link;
  let refuses = false;
  await tab.page.routeWebSocket(/./, (x) => refuses ? x.close() : (link = x).connectToServer());
  await tab.page.reload();
  await tab.openChat('shop');
  await tab.endsWith('Your door code is 4711');
  refuses = true;
  await link.close();
  await tab.shows('.connection', 'its WebSocket is refused');
  await tab.say('Is anybody there?');
  await views(tab, 'socket-refused');

  await tab.page.route(`${site.api}/**`, (x) => x.abort());
  await tab.shows('.connection', 'You are offline');
  await tab.page.focus('textarea');
  await tab.page.route('**/token?*', (x) => x.fulfill({ status: 401 }));
  await nextSecond();
  await node.must('/user/device_quit', { uid: 'cem', device_flag: -1 });
  await tab.page.unroute(`${site.api}/**`);
  await tab.page.evaluate('a.chat.reconnect()');
  await isHidden(tab, 'You are logged out');

  refuses = false;
  await tab.page.unroute('**/token?*');
  await tab.page.evaluate('a.chat.reconnect()');
  await tab.shows('[data-state=sent]', 'Is anybody there?');
  // It is the field that was in use. element_keys.test.mjs has the case of a note.
  await tab.page.waitForSelector('textarea:focus');
});

test('an open chat whose messages a restore has undone says so', async (t) => {
  const run = async (...args) => assert.equal((await verb(`--node.data-dir=${node.dataFolder}`, ...args)).code, 0);
  const backup = join(folder, 'backup');
  const [changed, unchanged] = [await chatOf(t, 'dan'), await chatOf(t, 'eva')];
  await run(`--monitor.addr=${node.monitor}`, '--backup-to', backup);
  await changed.say('After the backup');
  await changed.shows('[data-state=sent]', 'After the backup');
  await Promise.all([changed.page.waitForResponse((x) => x.request().postData()?.includes('a draft')),
    changed.page.fill('textarea', 'a draft')]);
  const newer = await chatOf(t, 'fay');

  await node.discard();
  const options = node.options.map((x) => x.replace(/^(--client-api.addr=).*/, `$1${node.clientApi}`));
  site.node = node = new NodeProcess([...options, `--gateway.ws-addr=${node.ws}`]);
  await run('--restore-from', backup);
  await node.run();
  const tabs = [changed, unchanged, newer];
  for (const tab of tabs) {
    await tab.page.evaluate('a.chat.reconnect()');
    await tab.is('online');
  }
  await settleChats(node, tabs);
  await becomes(() => Promise.all(tabs.map(async (x) => [await x.page.locator('.undone').count(), (await x.texts()).length])),
    [[1, 1], [0, 1], [1, 0]]);
  assert.equal(await changed.page.inputValue('textarea'), 'a draft');
  await views(changed, 'undone');
  await changed.click('Close', '.undone');
  await changed.lacks('.undone');
  assert.deepEqual(tabs.flatMap((x) => x.problems), []);
});
