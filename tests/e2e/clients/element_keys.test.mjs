// Where keys, pasted files and rejected messages go in <jindou-chat>.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { becomes } from '../support/chat_page.mjs';
import { checkView, ShopSite } from '../support/shop_site.mjs';

const [customer, note] = ['.conversation textarea', '.notes textarea'];

let shop;
let node;

before(async () => {
  ({ node } = shop = await ShopSite.start('--files.dir=files', '--storage.reserve-bytes=0',
    '--client-api.calls-per-second=0', '--moderation.on', '--moderation.payload-bytes-max=300'));
});

after(() => shop?.close());

const settings = (chat, fields) => node.must('/channel/settings', { ...chat, ...fields });
const textsOf = (tab, selector) => () => tab.page.locator(selector).allTextContents();
const hasFocus = (tab, selector) => tab.page.waitForSelector(`${selector}:focus`);
const isOpen = (tab, name) => becomes(textsOf(tab, '.conversation h2'), [name]);

/** Opens the inbox of an agent with `count` tickets, which are named like `ann1`. */
async function desk(t, agent, count, js) {
  const chats = [];
  for (let i = count; i > 0; i -= 1) {
    const chat = await shop.group(`${agent}${i}`, 'rita', agent);
    await settings(chat, { labels: ['open'] });
    await node.must('/channel/notes_set', { ...chat, uids: [agent] });
    await shop.post('rita', chat, { type: 1, content: 'Please help' });
    chats.push(chat);
  }
  const tab = await shop.open(t, agent, 'labels="open"', js);
  t.after(() => assert.deepEqual(tab.problems, []));
  const rows = textsOf(tab, '.chats .name');
  await becomes(async () => (await rows()).length, count);
  const names = await rows();
  return { tab, page: tab.page, rows, names, chats: names.map((x) => chats.find((y) => y.channel_id === x)) };
}

async function beginNote(tab, name, text) {
  await tab.openChat(name);
  await tab.page.click('.notes-button');
  await hasFocus(tab, note);
  await tab.page.keyboard.type(text);
}

/** Returns true if the page has taken the event from the browser. */
const give = (tab, selector, type, text) => tab.page.locator(selector).evaluate((x, [kind, plain]) => {
  const data = new DataTransfer();
  data.items.add(new File(['text'], 'bill.txt'));
  if (plain) data.setData('text/plain', plain);
  const options = { bubbles: true, composed: true, cancelable: true, clipboardData: data, dataTransfer: data };
  return !x.dispatchEvent(kind === 'paste' ? new ClipboardEvent(kind, options) : new DragEvent(kind, options));
}, [type, text]);

/** Goes on typing and pastes a file. Asserts that no field gets them, and that nothing is sent. */
async function typesIntoNothing(tab) {
  const { page } = tab;
  await page.waitForSelector('.attach');
  assert.equal(await give(tab, '.conversation', 'paste'), false);
  await page.keyboard.type('rent\n');
  assert.deepEqual(await page.locator('textarea, .message').evaluateAll((all) =>
    all.map((x) => x.value ?? x.textContent).filter((x) => x.includes('nt'))), []);
}

test('the keys that edit a text on a Mac stay in the note', async (t) => {
  const { tab, page, names } = await desk(t, 'ann', 2,
    "Object.defineProperty(navigator, 'platform', { value: 'MacIntel' })");
  await beginNote(tab, names[0], 'She owes');
  for (const key of ['Alt+Shift+ArrowDown', 'Alt+ArrowDown', 'Control+k'])
    await page.keyboard.press(key);
  await isOpen(tab, names[0]);
  await hasFocus(tab, note);
  await page.fill(note, '');
  await page.keyboard.press('Alt+ArrowDown');
  await isOpen(tab, names[1]);
  await typesIntoNothing(tab);
  await page.keyboard.press('Tab');
  await hasFocus(tab, customer);
});

test('when the field in use goes away, no field with other readers gets the focus', async (t) => {
  const { tab, page, names: [first, second], chats } = await desk(t, 'ben', 2);
  const open = (id, more = '') => page.evaluate(`a.open({ id: '${id}', type: 2, ${more} })`);
  const ways = {
    async 'the shortcut, also twice'() {
      await page.keyboard.press('Alt+ArrowDown');
      await isOpen(tab, second);
      await page.keyboard.press('Alt+ArrowUp');
      await isOpen(tab, first);
    },
    'the page opens another ticket': () => open(second),
    'the page opens other notes': () => open(second, 'notes: true').then(() => page.waitForSelector(note)),
    'the page closes the notes and the ticket': () => page.evaluate('a.back(); a.back()').then(() => open(first)),
    'the page shows only one chat': () => page.evaluate(`a.group = '${second}'`),
    'the page connects again': () => page.evaluate('a.reconnect()').then(() => open(first)),
    async 'the node ends the session, and a login succeeds'() {
      await node.must('/user/device_quit', { uid: 'ben', device_flag: -1 });
      await page.waitForSelector('.ended');
      // The node rejects a token of the same second.
      await becomes(() => page.evaluate(`/kicked|rejected/.test(a.chat.status) && a.chat.reconnect();
        a.chat.status`), 'online');
    },
    'the user loses the ticket': () => node.must('/channel/subscriber_remove', { ...chats[0], subscribers: ['ben'] })
      .then(() => tab.lacks('.notes')).then(() => open(second)),
  };
  for (const [name, leave] of Object.entries(ways))
    await t.test(name, async () => {
      await page.evaluate("a.group = ''; a.open()");
      await beginNote(tab, first, 'x');
      await leave();
      await typesIntoNothing(tab);
    });
});

test('an answer does not go on in another ticket, and a click leads into the field', async (t) => {
  const { tab, page, names: [first, second] } = await desk(t, 'cem', 2);
  for (const leave of [() => page.keyboard.press('Alt+ArrowDown'),
    () => page.evaluate(`a.open({ id: '${second}', type: 2 })`)]) {
    await tab.openChat(first);
    await hasFocus(tab, customer);
    await page.keyboard.type('Your ');
    await leave();
    await isOpen(tab, second);
    await typesIntoNothing(tab);
  }
  await page.fill('#search', 'x');
  await page.evaluate(`a.open({ id: '${first}', type: 2 })`);
  await isOpen(tab, first);
  await hasFocus(tab, '#search');
});

test('"next chat" follows the order that the user saw, also from a frozen chat', async (t) => {
  const { tab, page, rows, names, chats } = await desk(t, 'dan', 5);
  async function next(name) {
    await page.keyboard.press('Alt+ArrowDown');
    await isOpen(tab, name);
  }
  await settings(chats[3], { frozen: 1 });
  await tab.openChat(names[1]);
  await hasFocus(tab, customer);
  await page.keyboard.type('We are on our way\n');
  await becomes(async () => (await rows())[0], names[1]);
  await next(names[2]);
  await hasFocus(tab, customer);
  await settings(chats[2], { frozen: 1, labels: [] });
  await tab.lacks('.chats .name', names[2]);
  await tab.lacks('textarea');
  await next(names[3]);
  await tab.lacks('textarea');
  await next(names[4]);
  await hasFocus(tab, customer);
  // A click takes the order of that moment.
  await tab.openChat(names[1]);
  await next(names[0]);
});

test('a rejected message can be copied, and goes back into its own field', async (t) => {
  const { tab, page, names, chats } = await desk(t, 'eva', 1);
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  const text = 'too long '.repeat(40).trim();
  async function reject(field) {
    await page.fill(field, text);
    await page.press(field, 'Enter');
    await tab.shows('.failure', 'Not sent');
  }
  await tab.openChat(names[0]);
  await tab.act('Please help', 'Reply');
  await reject(customer);
  await checkView(tab, 'rejected');
  await page.keyboard.type('A draft');
  await tab.click('Edit', '.failure');
  await tab.lacks('.failure');
  await hasFocus(tab, customer);
  await tab.shows('.target', 'Please help');
  assert.equal(await page.inputValue(customer), `${text}\nA draft`);

  await page.fill(customer, '');
  await page.click('.notes-button');
  await reject(note);
  await tab.click('Edit', '.failure');
  await hasFocus(tab, note);
  assert.deepEqual([await page.inputValue(note), await page.inputValue(customer)], [text, '']);

  await tab.click('Close', '.notes');
  await reject(customer);
  await settings(chats[0], { frozen: 1 });
  await becomes(textsOf(tab, '.failure button'), ['Copy the text', 'Discard']);
  await tab.click('Copy the text');
  await becomes(() => page.evaluate('navigator.clipboard.readText()'), text);
});

test('a pasted file wins over its name, and a dropped one never replaces the page', async (t) => {
  const { tab, page, names, chats } = await desk(t, 'fay', 1);
  async function keepsPage(selector) {
    assert.deepEqual([await give(tab, selector, 'dragover'), await give(tab, selector, 'drop')], [true, true], selector);
  }
  await keepsPage('.welcome');
  await tab.openChat(names[0]);
  await page.waitForSelector('.attach');
  assert.deepEqual([await give(tab, customer, 'paste', 'Dear Rita'), await give(tab, customer, 'paste', 'bill.txt')], [false, true]);
  await page.evaluate('a.without = "files"');
  await keepsPage(customer);
  assert.deepEqual(await textsOf(tab, '.uploads .name')(), ['bill.txt']);
  await settings(chats[0], { frozen: 1 });
  await keepsPage('.barrier');
  assert.equal(await give(tab, 'h1', 'drop'), false);
});
