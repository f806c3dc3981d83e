// <jindou-chat> as a guest: in a dialog of the page, in several tabs, and with the page's own content.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { assertAccessible } from '../support/accessibility.mjs';
import { becomes, ChatTab, phone, sendAs, sendText, signerOptions } from '../support/chat_page.mjs';
import { launchBrowser } from '../support/console.mjs';
import { HostSite } from '../support/host_page.mjs';
import { NodeProcess } from '../support/node_process.mjs';
import { checkEscape, checkScrolling, checkTabs, fillChat } from '../support/page_dialog.mjs';
import { reopenDialog } from '../support/reopen_dialog.mjs';
import { settleChats } from '../support/settle_chats.mjs';
import { countTones, tonesOf } from '../support/sounds.mjs';

let node, site, browser;

before(async () => {
  node = await NodeProcess.start(...signerOptions, '--cluster.groups=2', '--client-api.calls-per-second=0');
  [site, browser] = await Promise.all([HostSite.start(node), launchBrowser()]);
  await fillChat(node, 'ann');
});

after(async () => {
  await browser?.close();
  await site?.close();
  await node.discard();
});

const element = (uid, attributes = '', children = '') =>
  site.element(uid, `id="a" ${attributes}`).replace('></', `>${children}</`);

/** Like the libraries, it sees no shadow root. `make frameworks-test` has the real dialogs. */
const modal = `const box = document.querySelector('.host-dialog');
  for (const name of ['wheel', 'touchmove'])
    document.addEventListener(name, (e) => e.cancelable && e.preventDefault(), { passive: false });
  document.addEventListener('keydown', (e) => {
    box.hidden ||= e.key === 'Escape' && !e.defaultPrevented;
  }, true);
  document.addEventListener('keydown', (e) => {
    const stops = [...box.querySelectorAll('*')].filter((x) => x.tabIndex >= 0);
    if (e.shiftKey) stops.reverse();
    if (e.key !== 'Tab' || document.activeElement !== stops.at(-1)) return;
    e.preventDefault();
    stops[0].focus();
  });`;

async function openInDialog(t, content, options) {
  const tab = await site.open(t, browser, { js: modal,
    html: `<div class="host-dialog">${content}</div><button id="behind">Shop</button>` }, options);
  await tab.endsWith('my text');
  return tab;
}

const close = '<button id="close">Close</button>';
const withBen = (children) => element('ann', 'person="ben"', children);

test('the wheel and a finger scroll the messages in a dialog that locks the page', async (t) => {
  await checkScrolling(await openInDialog(t, withBen(), { hasTouch: true }));
});

test('Tab leads through the element at each end of a dialog that traps the focus', async (t) => {
  await checkTabs(await openInDialog(t, close + withBen()));
  await checkTabs(await openInDialog(t, withBen() + close));
  const tab = await openInDialog(t, close + withBen('<button slot="chat-bar" id="solve">Solve</button>'));
  await checkTabs(tab, ['solve']);
  await becomes(() => tab.page.evaluate('a.children.length'), 1);
});

test('Escape closes a view of the element before a dialog that listens first', async (t) => {
  await checkEscape(await openInDialog(t, withBen()));
});

test('four tabs play one sound for a message', async (t) => {
  const first = await site.open(t, browser, { html: element('bea', 'sound'), js: countTones });
  const tabs = [first];
  while (tabs.length < 4) {
    tabs.push(await ChatTab.inContext(first.page.context()));
    await tabs.at(-1).page.goto(first.page.url());
  }
  for (const tab of tabs) {
    await tab.is('online');
    await tab.page.click('#search');
  }
  await sendText(node, 'ben', 'bea', 'Hi');
  await settleChats(node, tabs);
  assert.deepEqual((await Promise.all(tabs.map(tonesOf))).sort(), [0, 0, 0, 1]);
});

for (const [name, options] of [['desktop', {}], ['phone', phone]]) {
  test(`the slots chat-bar and list-bar have rows of their own, on a ${name}`, async (t) => {
    const tab = await site.open(t, browser, { css: '[slot] { margin: 0; padding: 8px 16px; color: black; background: #fef3c7; }',
      html: `<main><h1>Desk</h1>${element('ann', '', `<p slot="list-bar">3 tickets wait for an answer</p>
        <p slot="chat-bar">Ticket 4711: The parcel has not arrived <button>Solve</button></p>`)}</main>` }, options);
    async function checkRow(slot, above, below) {
      const [header, row, next] = await Promise.all([above, `[slot=${slot}]`, below].map((x) =>
        tab.page.locator(x).boundingBox()));
      assert.deepEqual([row.y, row.width], [header.y + header.height, header.width]);
      assert.equal(next.y, row.y + row.height);
      await tab.view(`${slot}-${name}`);
    }
    await tab.shows('.row', 'ben');
    await checkRow('list-bar', '.sidebar > header', '.search');
    await tab.openChat('ben');
    await tab.endsWith('my text');
    await checkRow('chat-bar', '.conversation > header', '.timeline');
    await assertAccessible(tab.page);
  });
}

test('a tap on a control of a message does not open its actions, and a tap on its text does', async (t) => {
  await sendAs(node, 'cem', 'ben', JSON.stringify({ type: 2001, content: 'Order' }));
  const tab = await site.open(t, browser, { html: element('cem', 'person="ben"'),
    css: '#tile { cursor: pointer; } #card > * { display: block; padding: 8px; }',
    js: `const make = (tag, id) => Object.assign(document.createElement(tag), { id, textContent: id });
      const inShadow = (mode) => {
        const x = make('div', mode);
        const button = x.attachShadow({ mode }).appendChild(make('button', 'inner'));
        button.style.width = '100%';
        return x;
      };
      a.renderMessage = () => {
        const card = Object.assign(make('div', 'card'), { textContent: '' });
        card.append(make('p', 'words'), make('button', 'pay'), make('div', 'tile'), make('input', 'note'),
          inShadow('open'), inShadow('closed'), make('button', 'once'));
        return card;
      };
      addEventListener('click', (e) => e.target.id === 'once' && e.target.remove());` }, phone);
  const { page } = tab;
  const hasBar = () => page.getByRole('button', { name: 'Recall' }).isVisible();
  for (const id of ['pay', 'tile', 'note', 'open', 'closed', 'once']) {
    await page.tap(`#${id}`);
    assert.equal(await hasBar(), false, id);
    await page.tap('#words');
    assert.equal(await hasBar(), true, id);
  }
  await page.tap('#pay');
  await page.keyboard.press('Tab');
  assert.equal(await hasBar(), true);
  await page.tap('#words');
  await page.getByRole('button', { name: 'Recall' }).tap();
  await tab.shows('dialog h2', 'Recall');
});

test('without="delete-chat" hides it in the menus and in the details', async (t) => {
  const tab = await site.open(t, browser, { html: element('ann') });
  const { page } = tab;
  await tab.openChat('ben');
  await tab.click('Details');
  await page.click('.row', { button: 'right' });
  const count = () => page.getByText('Delete chat').count();
  await becomes(count, 2);
  await page.evaluate("a.without = 'delete-chat'");
  await becomes(count, 0);
  await tab.shows('.menu', 'Mute');
});

test('a view has the focus in the task that opens it', async (t) => {
  const tab = await site.open(t, browser, { html: element('ann') });
  const { page } = tab;
  await page.click('#search');
  await tab.shows('.row', 'ben');
  // No timer can run in between, so no key of the user can either.
  const focusAfter = (selector) => page.evaluate(`(async () => {
    a.shadowRoot.querySelector('${selector}').click();
    for (let i = 0; i < 20; ++i) await null;
    return a.shadowRoot.activeElement?.ariaLabel;
  })()`);
  assert.equal(await focusAfter('.row'), 'Write a message');
  assert.equal(await focusAfter('[aria-label=Details]'), 'Details');
  assert.equal(await focusAfter('.details header button'), 'Details');

  await page.evaluate('a.open()');
  await tab.click('New chat');
  await page.fill('dialog .field input', 'ben');
  await page.keyboard.press('Enter');
  await page.waitForSelector('textarea:focus');
});

test('the late close event of a dialog does not close the next one', async (t) => {
  const tab = await site.open(t, browser, { html: element('ann') });
  const { page } = tab;
  await tab.click('New chat');
  for (const [opener, title] of [['[aria-label="New chat"]', 'New chat'], ['.self', 'Your profile']]) {
    await page.locator(opener).evaluate(reopenDialog, await page.locator('dialog[open]').elementHandle());
    assert.deepEqual(await page.locator('dialog[open] h2').allTextContents(), [title]);
  }
  await page.keyboard.press('Escape');
  await tab.lacks('dialog');
});

test('a text field that appears later leaves the focus where the user writes', async (t) => {
  const hall = { channel_id: 'hall', channel_type: 2 };
  await node.must('/channel', { ...hall, subscribers: ['ben'] });
  const tab = await site.open(t, browser, { html: element('dan') });
  await tab.is('online');
  await tab.page.evaluate("a.open({ id: 'hall', type: 2 })");
  await tab.page.waitForSelector('.barrier');
  await tab.page.click('#search');
  await node.must('/channel/subscriber_add', { ...hall, subscribers: ['dan'] });
  await sendText(node, 'ben', 'hall', 'Welcome', hall);
  await tab.page.waitForSelector('textarea');
  await tab.endsWith('Welcome');
  assert.equal(await tab.page.locator('#search:focus').count(), 1);
});

test('a rejected chat is opened again after growing waits, and at once for a new member', async (t) => {
  const club = { channel_id: 'club', channel_type: 2 };
  await node.must('/channel', { ...club, subscribers: ['ben'] });
  // The test ends each of these waits itself.
  const expected = [3000, 6000, 12_000, 24_000, 48_000];
  const tab = await site.open(t, browser, { html: element('eva', 'group="club"'),
    js: `const [later, cancel] = [setTimeout, clearTimeout];
      window.waits = new Map();
      setTimeout = (run, ms) => {
        const isHeld = ${JSON.stringify(expected)}.includes(ms);
        const id = later(run, isHeld ? 1e9 : ms);
        if (isHeld) waits.set(id, { run, ms });
        return id;
      };
      clearTimeout = (id) => (waits.delete(id), cancel(id));` });
  for (const ms of expected) {
    await becomes(() => tab.page.evaluate('[...waits.values()].map((x) => x.ms)'), [ms]);
    if (ms !== expected.at(-1))
      await tab.page.evaluate('[...waits.values()][0].run()');
  }
  await node.must('/channel/subscriber_add', { ...club, subscribers: ['eva'] });
  await sendText(node, 'ben', 'club', 'Welcome', club);
  await tab.endsWith('Welcome');
});
