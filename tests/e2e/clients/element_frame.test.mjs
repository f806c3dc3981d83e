// What a host page can choose: the pop-up, trimming, the Back button, sound, and how the script loads.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';

import { assertAccessible } from '../support/accessibility.mjs';
import { becomes, phone, sendAs, sendText, signerOptions } from '../support/chat_page.mjs';
import { launchBrowser } from '../support/console.mjs';
import { HostSite } from '../support/host_page.mjs';
import { binFolder, NodeProcess } from '../support/node_process.mjs';
import { settleChats } from '../support/settle_chats.mjs';
import { countTones, tonesOf } from '../support/sounds.mjs';

let node;
let site;
let browser;

before(async () => {
  node = await NodeProcess.start(...signerOptions, '--moderation.on', '--cluster.groups=4');
  [site, browser] = await Promise.all([HostSite.start(node), launchBrowser()]);
});

after(async () => {
  await browser?.close();
  await site?.close();
  await node.discard();
});

const has = (tab, code, value) => becomes(() => tab.page.evaluate(code), value);

const inShop = (html) => `<main><h1>Shop</h1>${html}</main>`;

const sendMarkdown = (to) =>
  sendAs(node, 'shop', to, JSON.stringify({ type: 1, format: 'markdown', content: '**Paid**' }));

test('a pop-up counts while it is closed, and reads and sounds only when it should', async (t) => {
  await sendText(node, 'shop', 'ann', 'Welcome');
  const tab = await site.open(t, browser, {
    html: inShop(site.element('ann', 'id="a" popup sound person="shop"')),
    // The element gives up its reading lock some frames after the chat has closed, and here never.
    js: `window.toggles = []; ${countTones}
      addEventListener('jindou-toggle', (e) => toggles.push(e.detail.expanded));
      const { request } = navigator.locks;
      navigator.locks.request = (name, options, work) =>
        request(name, options, name.includes('reading') ? () => new Promise(() => {}) : work);`,
  });
  await tab.shows('.launcher .badge', '1');
  assert.deepEqual(await tab.page.evaluate('[a.unread, a.canGoBack, a.offsetHeight]'), [1, false, 0]);
  await assertAccessible(tab.page);

  await tab.page.click('.launcher');
  await tab.endsWith('Welcome');
  await sendText(node, 'shop', 'ann', 'Seen at once');
  await tab.endsWith('Seen at once');
  await settleChats(node, [tab]);
  assert.deepEqual([await tab.page.evaluate('[a.unread, a.expanded]'), await tonesOf(tab)], [[0, true], 0]);
  await assertAccessible(tab.page);

  await tab.page.press('textarea', 'Escape');
  await tab.page.waitForSelector('.launcher[aria-expanded=false]:focus');
  await sendText(node, 'shop', 'ann', 'Still there?');
  await tab.shows('.launcher .badge', '1');
  await settleChats(node, [tab]);
  assert.deepEqual([await tab.page.evaluate('toggles'), await tonesOf(tab)], [[true, false], 1]);
  await tab.page.evaluate("a.active = false; a.open({ id: 'shop', type: 1 })");
  await tab.endsWith('Still there?');
  await sendText(node, 'shop', 'ann', 'Hello?');
  await settleChats(node, [tab]);
  assert.equal(await tab.page.evaluate('a.unread'), 2);
  await tab.page.evaluate('a.active = true');
  await has(tab, 'a.unread', 0);
  assert.deepEqual([...tab.problems, ...tab.printed], []);
});

test("a phone's Back button closes one view after the other", async (t) => {
  await sendText(node, 'shop', 'ben', 'Welcome');
  const tab = await site.open(t, browser, { html: site.element('ben', 'id="a" popup back-button') }, phone);
  const address = tab.page.url();
  await tab.page.tap('.launcher');
  assert.deepEqual(await tab.page.locator('.frame').boundingBox(), { x: 0, y: 44, width: 390, height: 716 });
  await tab.openChat('shop');
  await tab.click('Details');
  for (const view of ['.details', '.messages', '.frame']) {
    await tab.page.waitForSelector(view);
    await tab.page.evaluate('history.back()');
    await tab.lacks(view);
  }
  await tab.page.tap('.launcher');
  await tab.openChat('shop');
  assert.deepEqual(await tab.page.evaluate('[a.back(), a.back(), a.back()]'), [true, true, false]);
  await has(tab, '[history.state, location.href]', [null, address]);

  await tab.page.tap('.launcher');
  await tab.openChat('shop');
  await tab.page.reload();
  await tab.page.waitForFunction(() => globalThis.history.state === null);
});

test('a page trims the element, names and filters the chats, and styles its parts', async (t) => {
  await sendText(node, 'noise', 'cem', 'an order of another shop');
  await sendText(node, 'u-17', 'cem', 'hello');
  await sendText(node, 'u-42', 'cem', 'My order has not arrived yet, and I would like to know why');
  const tab = await site.open(t, browser, {
    html: inShop(site.element('cem', 'id="a" without="account blocks new-chat reports uids"')
      .replace('></', '><a slot="header" href="/order">Order</a><b slot="list-header">Open</b></')),
    css: `jindou-chat { --jindou-accent: #0f766e; }
      jindou-chat::part(row), jindou-chat::part(header) { border-top: 3px solid; }`,
    js: `a.chatFilter = (x) => x.chat.id !== 'noise';
      a.chatTitle = (x) => x.chat.id === 'u-42' ? 'Order 42' : x.missing.field;`,
  });
  const { page } = tab;
  await becomes(() => page.locator('.row .name').allTextContents(), ['Order 42', 'Chat']);
  await has(tab, 'a.unread', 2);
  assert.deepEqual(tab.printed.map((x) => x.includes('chatTitle has thrown TypeError')), [true]);
  assert.equal(await page.locator('.sidebar button:not(.row, .chat-menu *)').count(), 0);
  const [room, text] = await Promise.all(['.preview', '.preview bdi'].map((x) =>
    page.locator(x).first().boundingBox()));
  assert.ok(text.width >= room.width, 'the preview fills its room');

  await page.fill('#search', 'order');
  await becomes(() => page.locator('.hit .name').allTextContents(), ['Order 42']);
  await page.press('#search', 'Escape');
  await tab.openChat('Order 42');
  await tab.click('Details');
  await page.waitForSelector('.details');
  assert.doesNotMatch(await page.textContent('.frame'), /u-42|Report|Block/);
  assert.deepEqual(await page.locator('[slot]:visible').allTextContents(), ['Order', 'Open']);
  for (const x of ['.row', '.conversation > header'])
    assert.equal(await page.locator(x).first().evaluate((y) => y.clientTop), 3, x);
  await assertAccessible(page);

  await page.evaluate("a.without = 'search details'; a.setAttribute('getToken', '() => 1')");
  await tab.lacks('#search');
  assert.equal(await page.locator('.conversation > header button:visible').count(), 0);
  await becomes(() => tab.printed.some((x) => x.includes('getToken was set as an attribute')), true);
});

test('the list shows a system line without a sender, and the search leaves it out', async (t) => {
  await node.must('/channel', { channel_id: 'club', channel_type: 2, subscribers: ['fay', 'gus'] });
  await sendText(node, 'gus', 'club', 'Is the harbour open?', { channel_type: 2 });
  await sendAs(node, '', 'club', JSON.stringify({ type: 1001, content: 'The harbour is closed' }),
    { channel_type: 2 });
  const tab = await site.open(t, browser, { html: site.element('fay') });
  const previews = () => tab.page.locator('.preview').allTextContents();
  await becomes(previews, ['The harbour is closed']);
  await tab.page.fill('#search', 'harbour');
  await becomes(previews, ['gus: Is the harbour open?']);
});

test('the first load is below 145 kB, and Markdown and emojis load when they are needed', async (t) => {
  const script = await fetch(`${site.api}/jindou-chat.js`, { headers: { 'Accept-Encoding': 'gzip' } });
  assert.ok(Number(script.headers.get('Content-Length')) < 145_000);
  await sendText(node, 'shop', 'dan', 'Welcome');
  const tab = await site.open(t, browser, { html: site.element('dan', 'person="shop"') });
  const parts = () => tab.urls.filter((x) => x.includes('/jindou-chat/')).map((x) => x.split('/').pop());
  await tab.endsWith('Welcome');
  await settleChats(node, [tab]);
  assert.deepEqual(parts(), []);
  await sendMarkdown('dan');
  await tab.shows('.message strong', 'Paid');
  await tab.click('Emoji');
  await tab.shows('.emoji-grid button', '😀');
  assert.deepEqual([parts(), tab.problems], [['markdown.js', 'emojis.js'], []]);
});

test('parts and a language come without an action of the user, after a failed download', async (t) => {
  await sendAs(node, 'shop', 'gil', JSON.stringify({ type: 1200, content: '**Refund?**', format: 'markdown',
    buttons: [{ id: 'yes', label: 'Refund' }, { label: 'Order', url: 'https://shop.example/42' }] }));
  const tab = await site.open(t, browser, { html: site.element('gil', 'id="a"') });
  await tab.shows('.row', 'Refund?');
  const failed = new Set();
  await tab.page.route(/jindou-chat\/(cards|links|emojis|texts-fr)\.js$/, (x) => {
    failed.add(x.request().url());
    return x.abort();
  });
  await tab.openChat('shop');
  await becomes(() => tab.page.locator('.card-buttons > *').count(), 2);
  await tab.click('Emoji');
  await tab.shows('.emoji-grid button', '😀');
  await tab.page.evaluate("a.lang = 'fr'");
  await tab.page.getByPlaceholder('Écrire un message').waitFor();
  assert.equal(failed.size, 4);
});

/** Opens a page that serves its own copy of the script. `sources` are its `script-src`. */
async function openWithCopy(t, file, sources) {
  const text = readFileSync(join(binFolder, '../share/jindou/demo', file));
  site.routes.set('/jindou-chat.js', (x) => x.writeHead(200, { 'Content-Type': 'text/javascript' }).end(text));
  await sendMarkdown('eva');
  return site.open(t, browser, { html: site.element('eva', 'person="shop"'), script: '/jindou-chat.js', sources });
}

test('a copy of the installed script needs no other script', async (t) => {
  const tab = await openWithCopy(t, 'jindou-chat.js', "'self'");
  await tab.shows('.message strong', 'Paid');
  await tab.click('Emoji');
  await tab.shows('.emoji-grid button', '😀');
  assert.deepEqual([...tab.problems, ...tab.urls.filter((x) => x.includes('/jindou-chat/'))], []);
});

test('a part that a bundler has split off comes from the node if its own address keeps failing', async (t) => {
  const { outputFiles } = await build({ entryPoints: [fileURLToPath(new URL('../../../sdk/element/src/main.ts', import.meta.url))],
    bundle: true, splitting: true, format: 'esm', write: false, outdir: '/split', loader: { '.css': 'text' },
    alias: { 'jindou-styles': fileURLToPath(new URL('../../../sdk/element/styles/frame.css', import.meta.url)) } });
  for (const { path, text } of outputFiles.filter((x) => !x.path.startsWith('/split/markdown')))
    site.routes.set(path, (x) => x.writeHead(200, { 'Content-Type': 'text/javascript' }).end(text));
  await sendMarkdown('hal');
  const tab = await site.open(t, browser, { html: site.element('hal', 'person="shop"'), script: '/split/main.js' });
  await tab.shows('.message strong', 'Paid');
});

test('a copy of the served script gets its parts from the node, or shows plain text', async (t) => {
  const allowed = await openWithCopy(t, 'client/jindou-chat.js', `'self' ${site.api}`);
  await allowed.shows('.message strong', 'Paid');
  const tab = await openWithCopy(t, 'client/jindou-chat.js', "'self'");
  await becomes(() => tab.printed.map((x) => x.includes('cannot load markdown.js')), [true]);
  await tab.say('Thanks');
  await tab.endsWith('**Paid**', 'Thanks');
});

test('the page for WebViews has a strict policy, and no other origin can read it', async () => {
  const { status, headers } = await fetch(`${site.api}/embed?x=1`);
  assert.deepEqual([status, ...['Content-Type', 'Cache-Control', 'Access-Control-Allow-Origin']
    .map((x) => headers.get(x))], [200, 'text/html; charset=utf-8', 'no-cache', null]);
  const policy = headers.get('Content-Security-Policy').split('; ');
  for (const x of ["default-src 'none'", "script-src 'self'", "frame-ancestors 'none'",
    `connect-src 'self' ws://${node.ws}`])
    assert.ok(policy.includes(x), `${x} in ${policy}`);
});
