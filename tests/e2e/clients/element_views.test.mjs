// <jindou-chat> at 400 % zoom, with forced colours, in another time zone, and on paper.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { after, before, test } from 'node:test';

import { becomes } from '../support/chat_page.mjs';
import { putFile } from '../support/file_store.mjs';
import { settleChats } from '../support/settle_chats.mjs';
import { ShopSite } from '../support/shop_site.mjs';
import { wave } from '../support/sounds.mjs';

const css = 'body { margin: 0; } #a { height: 100vh; }';
const tabs = JSON.stringify([{ title: 'Waiting', labels: ['waiting'] }, { title: 'Mine' }, { title: 'All' }]);

let shop;
let node;

before(async () => {
  ({ node } = shop = await ShopSite.start('--files.dir=files', '--storage.reserve-bytes=0',
    '--client-api.calls-per-second=0'));
  shop.site.images = [shop.site.api];
});

after(() => shop?.close());

const say = (from, chat, content, more) => shop.post(from, chat, { type: 1, content, ...more });

async function ticket(id, agent) {
  const chat = await shop.group(id, 'rita', agent, 'max');
  await node.must('/channel/profile', { ...chat, name: id });
  await node.must('/channel/settings', { ...chat, labels: ['waiting'] });
  await node.must('/channel/notes_set', { ...chat, uids: [agent, 'max'] });
  const { channels: [row] } = await node.must('/channel/get', { channels: [chat] });
  await say('rita', chat, `${id} is broken`);
  await say('max', { ...chat, channel_id: row.notes_group }, 'A secret note');
  return chat;
}

async function open(t, uid, options, attributes = '') {
  const html = shop.site.element(uid, `id="a" tabs='${tabs}' ${attributes}`);
  const tab = await shop.site.open(t, shop.browser, { html, css }, options);
  t.after(() => assert.deepEqual(tab.problems, []));
  return tab;
}

/** Scrolls like a user, who cannot move a box that hides its overflow. Returns the visible share. */
const reach = (tab, selector) => tab.page.locator(selector).last().evaluate(async (x) => {
  x.scrollIntoView({ block: 'nearest' });
  for (let y = x; y; y = y.parentElement)
    if (getComputedStyle(y).overflowY === 'hidden') y.scrollTop = 0;
  const [entry] = await new Promise((done) => new IntersectionObserver(done).observe(x));
  return Math.round(entry.intersectionRatio * 10) / 10;
});

test('at 400 % zoom, each part of the inbox can be reached', async (t) => {
  await ticket('Door', 'ann');
  const chat = await ticket('Lift', 'ann');
  await node.must('/message/pin', { ...chat, ...await say('rita', chat, 'It is stuck on floor 3') });
  // A window of 1280 by 800 pixels.
  const tab = await open(t, 'ann', { viewport: { width: 320, height: 200 }, deviceScaleFactor: 4 });
  const { page } = tab;
  async function reaches(name, ...selectors) {
    for (const x of selectors)
      await becomes(async () => [x, await reach(tab, x)], [x, 1]);
    await tab.view(`zoom-${name}`);
  }
  await reaches('list', '#search', '[role=tab]', '.filters', '.self', '.row');
  await page.locator('.row').last().click({ button: 'right' });
  await reaches('row-menu', '.menu .item:first-child', '.menu .item');
  await page.keyboard.press('Escape');
  await tab.openChat('Lift');
  await reaches('chat', '.conversation h2', '.pin-bar', '.send, .record', '.bubble');
  await tab.click('Chat actions', '.conversation');
  await reaches('chat-menu', '.menu .item:first-child', '.menu .item');
  await page.getByRole('menuitem', { name: 'Delete chat' }).click();
  await reaches('dialog', 'dialog h2', 'dialog footer button');
  await page.keyboard.press('Escape');
  await tab.act('floor 3', 'More');
  await reaches('message-menu', '.menu .item:first-child', '.menu .item');
  await page.keyboard.press('Escape');
  await tab.act('floor 3', 'Reply');
  await page.keyboard.type('@');
  await reaches('mention', '.suggestions li:first-child', '.suggestions li');
  const isScrolled = () => page.locator('.suggestions').evaluate((x) => x.scrollTop > 10);
  for (const [key, expected] of [['ArrowUp', true], ['ArrowDown', false]]) {
    await page.keyboard.press(key);
    await becomes(isScrolled, expected);
  }
  await page.fill('textarea', 'One\nTwo\nThree\nFour');
  await reaches('reply', '.bubble', '.target', '.send');
  await tab.click('Emoji');
  await reaches('emojis', '.emoji-grid .caption', '.emoji-grid > div:first-child button:first-of-type');
  await page.keyboard.press('Escape');
  await page.click('.notes-button');
  await reaches('notes', '.notes h2', '.note-label', '.notes textarea', '.notes .bubble');
});

test('with forced colours, borders show the messages and the choices', async (t) => {
  await ticket('Roof', 'ben');
  const chat = await ticket('Gate', 'ben');
  await say('ben', chat, 'We are on our way');
  await say('rita', chat, '@ben thank you', { mention: { uids: ['ben'] } });
  const tab = await open(t, 'ben', { viewport: { width: 1280, height: 720 } });
  const { page } = tab;
  await tab.openChat('Gate');
  await page.click('.notes-button');
  await tab.shows('.notes .bubble', 'secret');
  assert.ok(!tab.urls.some((x) => x.includes('contrast')));
  const hasLine = (selector) => page.locator(selector).first().evaluate((x) =>
    [getComputedStyle(x).borderTopStyle, getComputedStyle(x).outlineStyle].some((y) => y !== 'none'));
  for (const colorScheme of ['dark', 'light']) {
    await page.emulateMedia({ forcedColors: 'active', colorScheme });
    for (const x of ['.bubble', '.mine .bubble', '.row[aria-current=true]', '.filters label:has(:checked)', '.search',
      '.notes', '.notes-button'])
      await becomes(async () => [x, await hasLine(x)], [x, true]);
    await tab.view(`forced-${colorScheme}`);
  }
  assert.deepEqual([await hasLine('.row[aria-current=false]'), await hasLine('.filters label:not(:has(:checked))')], [false, false]);
  await tab.click('Details');
  await page.getByRole('switch', { name: 'Mute' }).click();
  await page.waitForSelector('[aria-checked=true]');
  assert.ok(await hasLine('.toggle'));
  await tab.view('forced-details');
});

test('the times on the screen follow a change of the time zone', async (t) => {
  await ticket('Pipe', 'cem');
  const tab = await open(t, 'cem');
  await tab.openChat('Pipe');
  await tab.endsWith('Pipe is broken');
  const time = await tab.page.evaluate("a.chat.summary({ id: 'Pipe', type: 2 }).last.time");
  const browser = await tab.page.context().newCDPSession(tab.page);
  for (const timeZone of ['Asia/Kathmandu', 'America/Lima']) {
    await browser.send('Emulation.setTimezoneOverride', { timezoneId: timeZone });
    const clock = new Date(time).toLocaleTimeString('en-GB', { timeZone, timeStyle: 'short' });
    await becomes(() => tab.page.locator('.message time').textContent(), clock);
  }
});

/** Returns the visible texts of the element, and the colours that they and their boxes have. */
const printout = (page) => page.locator('.frame').evaluate((frame) => {
  const shown = [frame, ...frame.querySelectorAll('*')].filter((x) => x.checkVisibility()).map((x) => getComputedStyle(x));
  return { lines: frame.innerText.split('\n'), colours: [...new Set(shown.flatMap((x) => [x.color, x.backgroundColor]))] };
});

test('a printout has all loaded messages in black on white, and no notes', async (t) => {
  const chat = await ticket('Heating', 'dan');
  for (let i = 1; i <= 130; i += 1)
    await say(i % 3 ? 'rita' : 'dan', chat, i === 128 ? `${'A long text. '.repeat(400)}The end.` : `Message ${i}`);
  await node.must('/conversations/clearUnread', { ...chat, uid: 'dan' });
  const tab = await open(t, 'dan', { viewport: { width: 1280, height: 720 } }, 'theme="dark"');
  const { page } = tab;
  await tab.openChat('Heating');
  await tab.endsWith('Message 130');
  await page.fill('textarea', 'A secret draft');
  await page.click('.notes-button');
  await tab.shows('.notes .message', 'A secret note');
  const id = "{ id: 'Heating', type: 2 }";
  async function check(name, isComplete) {
    await settleChats(node, [tab]);
    const loaded = await page.evaluate(`a.chat.timeline(${id}).messages.map((x) => x.text)`);
    await page.emulateMedia({ media: 'print' });
    await tab.shows('.message', 'The end.');
    const { lines, colours } = await printout(page);
    assert.deepEqual(lines.filter((x) => /^(Message|Heating is)/.test(x)), loaded.filter((x) => x.length < 99));
    assert.deepEqual([lines.includes('Earlier messages are missing from this printout.'), /secret|notes|Today/.test(lines)],
      [!isComplete, false]);
    assert.deepEqual(colours, ['rgb(0, 0, 0)', 'rgba(0, 0, 0, 0)']);
    await page.emulateMedia({ media: null });
    await tab.lacks('.message', 'The end.');

    const top = () => page.locator('.conversation .message').last().evaluate((x) => x.getBoundingClientRect().top);
    const before = await top();
    const folder = process.env.JINDOU_SCREENSHOTS;
    const pdf = await page.pdf({ path: folder && join(folder, `${name}.pdf`) });
    assert.ok(pdf.toString('latin1').match(/\/Type \/Page\b/g).length > loaded.length / 30);
    await becomes(top, before);
    return loaded.length;
  }
  await check('print-part', false);
  await page.evaluate(`(async () => { while (a.chat.timeline(${id}).hasOlder) await a.chat.loadOlder(${id}); })()`);
  await page.locator('.conversation .timeline').evaluate((x) => x.scrollBy(0, -300));
  const count = await check('print-all', true);
  // `print()` runs no microtask before it lays out the pages.
  const [onScreen, onPaper] = await page.evaluate(`['afterprint', 'beforeprint'].map((x) =>
    dispatchEvent(new Event(x)) && a.shadowRoot.querySelectorAll('.conversation .message').length)`);
  assert.deepEqual([onScreen < count, onPaper], [true, count]);
  await page.emulateMedia({ media: 'print' });
  await page.evaluate('a.style.display = "none"');
  assert.ok(!await page.locator('.frame').isVisible());
});

test('pictures and voice messages stay usable if their parts cannot be loaded', async (t) => {
  const chat = await ticket('Bell', 'eva');
  async function sendFile(bytes, content_type, payload) {
    const asked = await node.must('/file/upload', { ...chat, login_uid: 'rita', size: bytes.length, content_type });
    await putFile(asked, bytes);
    await shop.post('rita', chat, { url: asked.key, size: bytes.length, ...payload });
  }
  const tab = await open(t, 'eva');
  await tab.page.route(/\/(viewer|voice)\.js/, (x) => x.abort());
  await sendFile(await tab.page.screenshot(), 'image/png', { type: 2, width: 118, height: 72 });
  await sendFile(wave(1), 'audio/wav', { type: 4, timeTrad: 1 });
  await tab.openChat('Bell');
  await tab.page.waitForSelector('.audio .screen .play:enabled');
  await tab.page.click('.photo');
  await tab.shows('dialog', 'This could not be loaded');
  await tab.shows('dialog a[href]', 'Open the original');
});
