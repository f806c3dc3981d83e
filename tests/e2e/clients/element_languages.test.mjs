// How the element and the chat page load a language, and how Arabic turns the layout.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';

import { assertAccessible } from '../support/accessibility.mjs';
import { becomes, ChatTab, sendText, signerOptions } from '../support/chat_page.mjs';
import { launchBrowser } from '../support/console.mjs';
import { HostSite } from '../support/host_page.mjs';
import { binFolder, NodeProcess } from '../support/node_process.mjs';

let node;
let site;
let browser;

before(async () => {
  node = await NodeProcess.start(...signerOptions, '--cluster.groups=4');
  [site, browser] = await Promise.all([HostSite.start(node), launchBrowser()]);
  await node.must('/channel', { channel_id: 'class', channel_type: 2, subscribers: ['ann', 'ben'] });
  await sendText(node, 'ben', 'class', 'Hello!', { channel_type: 2 });
});

after(async () => {
  await browser?.close();
  await site?.close();
  await node.discard();
});

const filesOf = (tab) => tab.urls.flatMap((x) => /texts-\w+/.exec(x) ?? []);
const prompts = (tab, text) => tab.page.waitForSelector(`textarea[placeholder="${text}"]`);
const choose = (tab, lang) => tab.page.evaluate((x) => { document.querySelector('jindou-chat').lang = x; }, lang);

/** Notes each language in which the element has shown a text. */
const noteLanguages = `window.seen = new Set();
  customElements.whenDefined('jindou-chat').then(() => {
    const root = document.querySelector('jindou-chat').shadowRoot;
    const note = () => root.querySelector('.frame *') && seen.add(root.querySelector('.frame').lang);
    new MutationObserver(note).observe(root, { subtree: true, childList: true, attributes: true });
    note();
  });`;

test('only the chosen language loads, no English comes first, and its word mentions all', async (t) => {
  const tab = await site.open(t, browser, { html: site.element('ann', 'group="class" lang="de-AT"'), js: noteLanguages });
  await prompts(tab, 'Nachricht schreiben');
  await tab.page.locator('textarea').pressSequentially('@al');
  await tab.page.getByRole('option').filter({ hasText: 'Alle' }).click();
  await tab.page.keyboard.press('Enter');
  await becomes(async () => (await node.must('/conversation/sync', { uid: 'ben', msg_count: 1 }))[0]?.mentions?.length, 1);
  await choose(tab, 'zh-HK');
  await prompts(tab, '輸入訊息');
  await tab.shows('.mention', '@alle');
  assert.deepEqual([await tab.page.evaluate('[...seen]'), filesOf(tab), tab.problems],
    [['de-AT', 'zh-HK'], ['texts-de', 'texts-zh_hant'], []]);
});

test('Arabic runs from right to left', async (t) => {
  const tab = await site.open(t, browser, { html: `<main><h1>Shop</h1>${site.element('ann', 'lang="ar"')}</main>` });
  await tab.openChat('class');
  await tab.say('مرحبا');
  await tab.endsWith('مرحبا');
  const starts = [];
  for (const x of ['.mine .bubble', '.message:not(.mine) .bubble', '.sidebar'])
    starts.push((await tab.page.locator(x).last().boundingBox()).x);
  assert.deepEqual(starts, starts.toSorted((a, b) => a - b));
  await assertAccessible(tab.page);
});

test('a copy of the script gets a language from the node or from its folder, or shows English', async (t) => {
  for (const file of ['jindou-chat.js', 'texts-fr.js'])
    site.routes.set(`/${file}`, (x) => x.writeHead(200, { 'Content-Type': 'text/javascript' })
      .end(readFileSync(join(binFolder, '../share/jindou/demo', file))));
  const open = (lang, sources) => site.open(t, browser,
    { html: site.element('ann', `group="class" lang="${lang}"`), script: '/jindou-chat.js', sources });
  await prompts(await open('ru', `'self' ${site.api}`), 'Сообщение');
  const tab = await open('ar', "'self'");
  await prompts(tab, 'Write a message');
  await becomes(() => tab.printed.map((x) => x.includes('cannot load texts-ar.js')), [true]);
  assert.equal(await tab.page.getAttribute('.frame', 'dir'), 'ltr');
  await choose(tab, 'fr');
  await prompts(tab, 'Écrire un message');
});

test('the chat page follows the browser, and remembers another choice', async (t) => {
  const tab = await ChatTab.open(t, browser, { locale: 'ja-JP' });
  await tab.page.goto(`http://${node.http}/demo/`);
  await tab.page.getByLabel('言語').selectOption('ar');
  await tab.shows('html[lang=ar][dir=rtl] button', 'تسجيل الدخول');
  await tab.page.reload();
  await becomes(() => tab.page.title(), 'دردشة jindou');
  await assertAccessible(tab.page);
});
