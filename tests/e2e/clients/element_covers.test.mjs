// <jindou-chat> reads only what its user can see, and is silent only for that.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { becomes, ChatTab, sendText } from '../support/chat_page.mjs';
import { settleChats } from '../support/settle_chats.mjs';
import { countTones, tonesOf } from '../support/sounds.mjs';
import { ShopSite } from '../support/shop_site.mjs';

let shop;
let node;

before(async () => {
  ({ node } = shop = await ShopSite.start('--moderation.on', '--client-api.calls-per-second=0'));
});

after(() => shop?.close());

const unreadIn = (tab) => tab.page.locator('jindou-chat').first().evaluate((x) => x.unread);

/** Waits until a tap on the message with `text` would reach it. */
const isOnTop = (tab, text) => becomes(() => tab.page.locator('.conversation .bubble', { hasText: text })
  .evaluateAll((all) => all.map((bubble) => {
    const { x, y, width, height } = bubble.getBoundingClientRect();
    return bubble.contains(bubble.getRootNode().elementFromPoint(x + width / 2, y + height / 2));
  })), [true]);

test('a covered message stays unread, until a notification opens its chat', async (t) => {
  const chat = await shop.group('team', 'ann', 'ben');
  const root = await shop.post('ben', chat, { type: 1, content: 'Which day?' });
  await shop.post('ben', chat, { type: 1, content: 'Monday?', reply: root });
  const view = await shop.embed(t, { uid: 'ann' });
  const { tab, page } = view;
  await view.send({ type: 'active', active: true }, { type: 'open', ...chat });
  const covers = {
    'dialog[open]': async () => {
      await tab.click('Chat actions', '.conversation');
      await page.getByRole('menuitem', { name: 'Delete chat' }).click();
    },
    '.thread .message': () => page.tap('.reply-count'),
    '.details': () => tab.click('Details'),
    '.searching': () => page.tap('.search-chat'),
    '.emoji-grid': () => tab.click('Emoji'),
  };
  await isOnTop(tab, 'Monday?');
  for (const [cover, open] of Object.entries(covers)) {
    await open();
    await page.waitForSelector(cover);
    await shop.post('ben', chat, { type: 1, content: `A long text that lies behind ${cover}` });
    await settleChats(node, [tab]);
    assert.equal(await unreadIn(tab), 1, cover);
    await view.send({ type: 'open', ...chat });
    await isOnTop(tab, cover);
    await becomes(() => unreadIn(tab), 0);
  }

  await covers['dialog[open]']();
  await sendText(node, 'cem', 'ann', 'In another chat');
  await view.send({ type: 'open', channel_id: 'cem', channel_type: 1 });
  await isOnTop(tab, 'In another chat');
  assert.deepEqual(tab.problems, []);
});

test('a dialog of the page keeps a message unread until it closes, and an unclickable chat does not', async (t) => {
  await sendText(node, 'ben', 'dan', 'Hello');
  const tab = await shop.open(t, 'dan', 'person="ben"');
  const { page } = tab;
  await tab.endsWith('Hello');
  await becomes(() => unreadIn(tab), 0);
  await page.evaluate("window.box = document.body.appendChild(document.createElement('dialog')); box.showModal()");
  await sendText(node, 'ben', 'dan', 'Behind');
  await tab.endsWith('Behind');
  await settleChats(node, [tab]);
  assert.equal(await unreadIn(tab), 1);
  await page.evaluate('box.remove()');
  await becomes(() => unreadIn(tab), 0);

  await page.evaluate("a.style.pointerEvents = 'none'");
  await sendText(node, 'ben', 'dan', 'In view');
  await tab.endsWith('In view');
  await becomes(() => unreadIn(tab), 0);
});

test('open() shows the new message, and not the place at which the user has left', async (t) => {
  for (const text of ['First', 'Second'])
    await sendText(node, 'ben', 'eva', text + '\nline'.repeat(40));
  const tab = await shop.open(t, 'eva');
  await tab.openChat('ben');
  await tab.endsWith(`Second${'\nline'.repeat(40)}`);
  for (const top of [9999, 0]) {
    await tab.page.locator('.timeline').evaluate((x, y) => { x.scrollTop = y; }, top);
    await settleChats(node, [tab]);
  }
  await tab.page.evaluate('a.open()');
  await sendText(node, 'ben', 'eva', 'Urgent');
  await tab.shows('.row', 'Urgent');
  await tab.page.evaluate("a.open({ id: 'ben', type: 1 })");
  await isOnTop(tab, 'Urgent');
});

test('no tab plays a sound for the chat that the user is reading', async (t) => {
  await sendText(node, 'ben', 'fay', 'Hello');
  const other = await shop.open(t, 'fay', 'sound', countTones);
  await other.page.click('#search');
  const reader = await ChatTab.inContext(other.page.context());
  await reader.page.goto(other.page.url());
  await reader.openChat('ben');
  await reader.page.evaluate('a.sound = false');
  const readers = () => other.page.evaluate(async () =>
    (await navigator.locks.query()).held.filter((x) => x.name.includes('reading')).length);
  await becomes(readers, 1);
  await sendText(node, 'ben', 'fay', 'Seen');
  await settleChats(node, [reader, other]);
  assert.equal(await tonesOf(other), 0);

  await reader.click('New chat');
  await becomes(readers, 0);
  await sendText(node, 'ben', 'fay', 'Covered');
  await becomes(() => tonesOf(other), 1);
});

test('a press in a large group plays no sound', async (t) => {
  const chat = await shop.group('vote', ...[...'abcdefghijk'].map((x) => `voter-${x}`));
  const card = await shop.post('voter-a', chat, { type: 1200, content: 'Lunch?', buttons: [{ id: 'y', label: 'Yes' }] });
  const tab = await shop.open(t, 'voter-b', 'sound', countTones);
  await tab.page.click('#search');
  await settleChats(node, [tab]);
  await shop.post('voter-c', chat, { type: 1, content: 'Yes', choice: 'y', reply: card });
  await settleChats(node, [tab]);
  assert.deepEqual([await tonesOf(tab), await unreadIn(tab)], [0, 1]);
  await shop.post('voter-c', chat, { type: 1, content: 'Never', choice: 'y', reply: card });
  await becomes(async () => [await tonesOf(tab), await unreadIn(tab)], [1, 2]);
});
