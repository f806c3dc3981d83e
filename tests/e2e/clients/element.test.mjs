// <jindou-chat> on pages of another origin, which have a strict Content-Security-Policy.
// Part of `make test`.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';

import { becomes, sendAs, sendText, signerOptions } from '../support/chat_page.mjs';
import { clientApiOn } from '../support/client_api.mjs';
import { launchBrowser } from '../support/console.mjs';
import { HostSite } from '../support/host_page.mjs';
import { NodeProcess } from '../support/node_process.mjs';
import { settleChats } from '../support/settle_chats.mjs';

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
});

/** Keeps the last detail of each event in `window.last`, by the id of its element. */
const recording = `window.last = {};
  for (const name of ['unread', 'status', 'open', 'error'])
    addEventListener('jindou-' + name, (e) => { last[e.target.id + ' ' + name] = e.detail; });`;

const reports = (tab, key, detail) => becomes(() => tab.page.evaluate(`last['${key}']`), detail);

const styleOf = (tab, selector, ...names) => tab.page.locator(selector).first()
  .evaluate((x, all) => all.map((name) => globalThis.getComputedStyle(x)[name]), names);

async function say(tab, within, text) {
  await tab.page.fill(`${within} textarea`, text);
  await tab.page.press(`${within} textarea`, 'Enter');
}

test('a node without demo.on serves the script, compressed and cacheable', async (t) => {
  const plain = await NodeProcess.startFor(t, clientApiOn, '--cluster.groups=4');
  const url = `http://${plain.clientApi}/jindou-chat.js`;
  const packed = await fetch(url, { headers: { 'Accept-Encoding': 'gzip', 'Origin': site.origin } });
  assert.deepEqual(['Content-Type', 'Content-Encoding', 'Cache-Control', 'Vary',
    'Access-Control-Allow-Origin'].map((x) => packed.headers.get(x)),
  ['text/javascript; charset=utf-8', 'gzip', 'public, max-age=600', 'Accept-Encoding', '*']);
  const whole = await fetch(`${url}?v=1`, { headers: { 'Accept-Encoding': 'identity' } });
  assert.equal(whole.headers.get('Content-Encoding'), null);
  const text = await whole.text();
  assert.equal(await packed.text(), text);
  assert.ok(text.includes('customElements.define') && !text.includes('WKSDK'));
  const again = await fetch(url, { headers: { 'If-None-Match': packed.headers.get('ETag') } });
  assert.equal(again.status, 304);
  for (const path of ['/app.js', '/index.html', '/jindou-chat.js.gz'])
    assert.equal((await fetch(`http://${plain.clientApi}${path}`)).status, 404, path);
  assert.equal((await fetch(url, { method: 'POST', body: '{}' })).status, 404);
});

test('two users chat on one page, whose styles, keys and address stay apart', async (t) => {
  await sendText(node, 'cem', 'ann', 'from before');
  const tab = await site.open(t, browser, {
    html: `<input id="own">${site.element('ann', 'id="a"')}`
      + site.element('ben', 'id="b" person="ann" lang="zh" theme="dark"'),
    css: `body * { all: unset; font: italic 40px/3 serif !important; color: red !important;
        letter-spacing: 9px; text-transform: uppercase; text-align: right; direction: rtl;
        white-space: nowrap; --text: red; --card: red; }
      button, textarea, .row, .message { display: none !important; }
      #b { display: block; width: 360px; height: 400px; --jindou-accent: rgb(0, 110, 80);
        --jindou-font: monospace; }`,
    js: `${recording} window.keys = []; addEventListener('keydown', (e) => keys.push(e.key));`,
  }, { viewport: { width: 1180, height: 1200 } });
  await reports(tab, 'a unread', { count: 1 });
  await reports(tab, 'b status', { status: 'online' });
  assert.equal(await tab.page.evaluate('document.activeElement.tagName'), 'BODY');

  await tab.page.locator('#b textarea').pressSequentially('a/b\n');
  await reports(tab, 'a unread', { count: 2 });
  assert.deepEqual(await tab.page.evaluate('keys'), ['Enter']);
  await tab.page.locator('#a .row', { hasText: 'ben' }).click();
  await reports(tab, 'a open', { chat: { id: 'ben', type: 1 } });
  await reports(tab, 'a unread', { count: 1 });
  await say(tab, '#a', 'hello');
  await tab.shows('#b .message:not(.mine)', 'hello');

  assert.equal(await tab.page.locator('#b :is(.sidebar, .back)').count(), 0);
  assert.deepEqual(await Promise.all(['#a', '#b'].map((x) =>
    tab.page.getAttribute(`${x} textarea`, 'placeholder'))), ['Write a message', '输入消息']);
  assert.deepEqual(await styleOf(tab, '#a .row .name', 'fontSize', 'fontStyle', 'color',
    'letterSpacing', 'textTransform', 'direction'),
  ['15px', 'normal', 'rgb(24, 32, 51)', 'normal', 'none', 'ltr']);
  assert.deepEqual(await styleOf(tab, '#b .mine .bubble', 'backgroundColor', 'fontFamily'),
    ['rgb(0, 110, 80)', 'monospace']);
  assert.deepEqual(await styleOf(tab, '#a .frame', 'height'), ['600px']);
  // Safari 16 lacks this property, so the height must not come from it.
  assert.deepEqual(await styleOf(tab, '#a .frame', 'containIntrinsicSize'), ['none']);
  assert.deepEqual(await styleOf(tab, '#b .frame', 'width', 'height'), ['360px', '400px']);

  await tab.page.focus('#own');
  await tab.page.keyboard.press('Control+k');
  assert.deepEqual(await tab.page.evaluate('[document.activeElement.id, location.hash, document.title]'),
    ['own', '', 'Shop']);
  await tab.page.evaluate("Object.assign(a.style, { display: 'block', width: '400px' })");
  await tab.page.waitForSelector('#a .sidebar', { state: 'hidden' });
  assert.deepEqual(tab.problems, []);
});

test('early properties replace the token, texts and custom messages', async (t) => {
  for (const order of [17, 0, 18])
    await sendAs(node, 'shop', 'dan', JSON.stringify({ type: 1001, content: `Order ${order}`, order }));
  const tab = await site.open(t, browser, {
    html: `<jindou-chat id="a" server="${site.api}"></jindou-chat>`,
    css: '.card { color: rgb(1, 2, 3); }',
    js: `a.getToken = async () => (await (await fetch('/token?uid=dan')).json()).token;
      a.person = 'shop';
      a.texts = { write: 'Ask <b>us</b>' };
      a.renderMessage = ({ payload }) => {
        if (payload.order === 0)
          throw new Error('a bug of the page');
        return payload.type === 1001 && Object.assign(document.createElement('input'),
          { className: 'card', value: payload.order });
      };`,
  });
  const cards = () => tab.page.locator('.card:visible').evaluateAll((all) => all.map((x) => x.value));
  await becomes(cards, ['17', '18']);
  assert.deepEqual(await styleOf(tab, '.card', 'color'), ['rgb(1, 2, 3)']);
  await tab.page.locator('.card').first().press('r'); // On a message, this key begins a reply.
  await becomes(async () => (await cards())[0].includes('r'), true);
  await tab.page.getByPlaceholder('Ask <b>us</b>').waitFor();
  await tab.say('thanks');
  await tab.endsWith('Order 0', 'thanks');

  await tab.page.evaluate('a.renderMessage = null');
  await tab.endsWith('Order 17', 'Order 0', 'Order 18', 'thanks');
  assert.equal(await tab.page.evaluate('a.children.length'), 0);
  assert.deepEqual(tab.problems.map((x) => x.includes('a bug of the page')), [true]);
});

test('the connection follows mounting and attributes, and a logout ends it', async (t) => {
  await sendText(node, 'gus', 'eva', 'for eva');
  await sendText(node, 'hal', 'eva', 'also for eva');
  await sendText(node, 'gus', 'fay', 'for fay');
  const tab = await site.open(t, browser,
    { html: `${site.element('eva', 'id="a" person="gus"')}<div id="box"></div>`, js: recording });
  const run = (code) => tab.page.evaluate(`(async () => { ${code} })()`);
  await tab.endsWith('for eva');
  assert.ok(await run(`window.first = a.chat; const x = a; x.remove(); box.append(x);
    x.setAttribute('person', 'hal'); return x.chat === first;`));
  await tab.endsWith('also for eva');
  await run("a.removeAttribute('person')");
  await tab.shows('.welcome', 'Choose a chat');

  await run("a.setAttribute('token-url', '/token?uid=fay'); a.open({ id: 'gus', type: 1 })");
  await becomes(() => tab.texts(), ['for fay']);
  assert.deepEqual(await run(`const [x, second] = [a, a.chat]; x.remove(); await null;
    const states = [first.status, second.status, !x.chat]; box.append(x); return states;`),
  ['closed', 'closed', true]);
  await tab.shows('.row', 'for fay');

  // The page's session now belongs to another user. A logout revokes the tokens of earlier seconds.
  await sleep(1010 - Date.now() % 1000);
  site.aliases.set('fay', 'eva');
  await node.must('/user/device_quit', { uid: 'fay', device_flag: -1 });
  await tab.shows('.ended', 'You were logged out');
  await tab.click('Reconnect');
  await tab.shows('[data-status=other_user]', 'Another user');
  assert.equal(await tab.page.locator('.row').count(), 0);
  await tab.click('Reconnect');
  await tab.openChat('hal');

  await node.must('/channel/blacklist_add', { channel_id: 'hal', channel_type: 1, uids: ['eva'] });
  await tab.say('stays in the outbox');
  await tab.shows('[data-state=failed]', 'stays in the outbox');
  const number = await run("return a.chat.timeline({ id: 'hal', type: 1 }).messages.at(-1).clientMsgNo");
  const stored = () => run(`
    const done = (x) => new Promise((resolve) => { x.onsuccess = () => resolve(x.result); });
    const all = [];
    for (const { name } of await indexedDB.databases()) {
      const db = await done(indexedDB.open(name));
      for (const store of db.objectStoreNames)
        all.push(await done(db.transaction(store).objectStore(store).getAll()));
      db.close();
    }
    return JSON.stringify(all).includes('${number}');`);
  await becomes(stored, true);
  await run('await a.logOut()');
  await tab.shows('[data-status=closed]', 'You are logged out');
  assert.equal(await stored(), false);
  await reports(tab, 'a unread', { count: 0 });
  assert.deepEqual(tab.problems, []);
});

test('the list loads in pages, a hidden element reads nothing, and a guest gets a notice', async (t) => {
  await Promise.all(Array.from({ length: 60 }, (_, i) => sendText(node, `peer${i}`, 'ida', 'hi')));
  const tab = await site.open(t, browser, { js: recording, html: site.element('ida', 'id="a"')
    + site.element('ida', 'id="b" person="peer0" hidden') + site.element('', 'id="c"') });
  const rows = tab.page.locator('.row');
  await reports(tab, 'a unread', { count: 60 });
  await becomes(() => rows.count(), 50);
  await rows.last().scrollIntoViewIfNeeded();
  await becomes(() => rows.count(), 60);
  await tab.lacks('.rows .spinner');

  await tab.shows('#c .connection', 'You are logged out');
  assert.match(await tab.page.evaluate("last['c error'].error.message"), /token-url has status 401/);
  await tab.page.waitForSelector('#b .message', { state: 'attached' });
  await settleChats(node, [tab]);
  assert.deepEqual(await tab.page.evaluate("last['b unread']"), { count: 1 });
  await tab.page.evaluate('a.remove(); c.remove(); b.hidden = false');
  await reports(tab, 'b unread', { count: 0 });
});
