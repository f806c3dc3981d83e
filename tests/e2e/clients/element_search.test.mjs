// <jindou-chat> with an account of 300 chats: finding old chats and messages, and the cost of typing.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { assertAccessible } from '../support/accessibility.mjs';
import { becomes, phone, sendAs, sendText, signerOptions } from '../support/chat_page.mjs';
import { launchBrowser } from '../support/console.mjs';
import { HostSite } from '../support/host_page.mjs';
import { NodeProcess } from '../support/node_process.mjs';
import { settleChats } from '../support/settle_chats.mjs';

const count = 300;
// The chat with Xena is archived.
const oldest = { zora: 'Zora Müller', yves: 'Yves Noël', xena: 'Xena Łoś', will: 'Will Old' };
let node, site, browser;

before(async () => {
  node = await NodeProcess.start(...signerOptions, '--cluster.groups=2', '--client-api.calls-per-second=0');
  [site, browser] = await Promise.all([HostSite.start(node), launchBrowser()]);
  const url = ['a', 'b', 'c'].map((x) => x.repeat(32)).join('/');
  await sendAs(node, 'u-zora', 'ann', JSON.stringify({ type: 8, url, name: 'Résumé 2031.pdf', size: 9 }));
  for (const [id, name] of Object.entries(oldest)) {
    await node.must('/channel/profile', { channel_id: `u-${id}`, channel_type: 1, name });
    await sendText(node, `u-${id}`, 'ann', 'Please resume');
  }
  await becomes(async () => (await node.must('/conversation/unread', { uid: 'ann' })).chats, 4);
  await node.must('/conversation/settings', { uid: 'ann', channel_id: 'u-xena', channel_type: 1, archived: 1 });
  for (let i = 4; i < count; i += 37)
    await Promise.all(Array.from({ length: 37 }, (_, n) => sendText(node, `c${i + n}`, 'ann', 'Hello')));
  await becomes(async () => (await node.must('/conversation/channels', { uid: 'ann' })).length, count);
});

after(async () => {
  await browser?.close();
  await site?.close();
  await node.discard();
});

const open = (t, attributes = '', options = {}) =>
  site.open(t, browser, { html: `<main><h1>Desk</h1>${site.element('ann', `id="a" ${attributes}`)}</main>`,
    css: 'jindou-chat { width: 100%; }' }, options);
const loaded = (tab) => tab.page.evaluate('a.chat.chats().length');

test('Forward, New chat and the search find an old chat without loading the list', async (t) => {
  const tab = await open(t);
  const { page } = tab;
  await page.locator('.row').first().click();
  await page.locator('.message').press('f');
  await page.fill('dialog input', 'muller');
  await tab.shows('dialog li', oldest.zora);
  await page.keyboard.press('Escape');

  await tab.click('New chat');
  await page.fill('dialog .field input', 'noel');
  await tab.shows('dialog li', oldest.yves);
  await assertAccessible(page);
  await page.fill('dialog .field input', oldest.will);
  await page.keyboard.press('Enter');
  await tab.shows('.conversation .subtitle', '@u-will');

  await page.fill('#search', 'los xena');
  await tab.shows('.chats .row', /Xena Łoś.*Archived.*Please resume/);
  await settleChats(node, [tab]);
  assert.equal(await loaded(tab), 54);
  assert.deepEqual(tab.problems, []);
});

test('the search finds a deleted group, also if all chats are loaded', async (t) => {
  const group = { channel_id: 'choir', channel_type: 2 };
  await node.must('/channel/set', { channel_id: 'choir', name: 'Choir', members: ['bea', 'cem'] });
  await sendText(node, 'cem', 'choir', 'Hello', { channel_type: 2 });
  await becomes(async () => (await node.must('/conversation/channels', { uid: 'bea' })).length, 1);
  await node.must('/conversations/delete', { uid: 'bea', ...group });
  const tab = await site.open(t, browser, { html: site.element('bea') });
  await tab.is('online');
  await tab.page.fill('#search', 'choir');
  await tab.page.locator('.chats .row', { hasText: 'Choir' }).click();
  await tab.say('Back');
  await tab.page.fill('#search', '');
  await tab.shows('.chats .row', /Choir.*Back/);
});

test('a node without the call is searched page by page', async (t) => {
  const tab = await open(t);
  await tab.page.route('**/conversation/search', (x) => x.continue({ url: `${site.api}/unknown` }));
  await tab.page.fill('#search', 'zora');
  await tab.shows('.chats .row', oldest.zora);
});

test('a key press does the same work with 300 loaded chats as with 50', async (t) => {
  const tab = await open(t);
  const { page } = tab;
  await page.locator('.row').first().click();
  await page.waitForSelector('.message');
  // No timer can run in between, so this counts only the summaries and the rows of one key.
  const workOfKey = () => page.evaluate(`(async () => {
    const work = { summaries: 0, rows: 0 };
    const { session } = a.chat;
    const counting = (of, name, kind) => {
      const real = of[name];
      of[name] = (...args) => (work[kind] += 1, real.apply(of, args));
      return () => delete of[name];
    };
    const ends = [counting(session, 'summary', 'summaries'), counting(a.chat, 'typing', 'rows')];
    const field = a.shadowRoot.querySelector('textarea');
    field.value += 'x';
    field.dispatchEvent(new Event('input'));
    for (let i = 0; i < 20; ++i) await null;
    ends.forEach((x) => x());
    return work;
  })()`);
  await settleChats(node, [tab]);
  await workOfKey();
  const few = await workOfKey();
  const scrollToEnd = () => page.locator('.rows').evaluate((x) => { x.scrollTop = x.scrollHeight; });
  await becomes(async () => (await scrollToEnd(), page.locator('.row .name').last().textContent()), oldest.zora);
  await workOfKey();
  const many = await workOfKey();
  assert.deepEqual([await loaded(tab), many.summaries], [count - 1, few.summaries]);
  assert.ok(few.summaries < 5 && few.rows >= 50 && many.rows < 1.3 * few.rows, JSON.stringify([few, many]));

  // The rows that are left out keep their room, and the row with the focus stays.
  const rows = page.locator('.row');
  const { height } = await rows.last().boundingBox();
  assert.ok(Math.abs((await page.locator('.chats').boundingBox()).height - (count - 1) * height) < 10);
  await rows.last().focus();
  await page.locator('.rows').evaluate((x, top) => { x.scrollTop = top; }, 150 * height);
  await page.waitForSelector('[aria-posinset="151"]');
  assert.deepEqual([await rows.count(), await page.locator('.row:focus .name').textContent()], [62, oldest.zora]);
  await assertAccessible(page);
});

test('an element with one chat finds a file by its name, and only in that chat', async (t) => {
  const tab = await open(t, 'person="u-zora"', phone);
  const { page } = tab;
  const marks = () => page.locator('.hit mark').allTextContents();
  await tab.click('Search in this chat');
  await page.keyboard.type('resume');
  await becomes(marks, ['resume', 'Résumé']);
  await tab.view('search-in-one-chat');
  await assertAccessible(page);
  await page.fill('#search', 'résumé');
  await becomes(marks, ['Résumé']);
  await page.click('.hit');
  await tab.shows('.message', 'Résumé 2031.pdf');
  assert.equal(await page.evaluate('a.canGoBack'), false);

  await tab.click('Search in this chat');
  await becomes(marks, ['Résumé']);
  await page.evaluate("a.person = 'u-yves'");
  await tab.lacks('#search');
  await tab.click('Search in this chat');
  await page.keyboard.press('Escape');
  await page.waitForSelector('.search-chat:focus');
  await page.evaluate("a.without = 'search'");
  await tab.lacks('.search-chat');
  assert.deepEqual(tab.problems, []);
});
