// What <jindou-chat> says about news: to a screen reader, from the archive, and with `chatFilter`.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { assertAccessible } from '../support/accessibility.mjs';
import { becomes, phone, sendAs, sendText, signerOptions } from '../support/chat_page.mjs';
import { launchBrowser } from '../support/console.mjs';
import { HostSite } from '../support/host_page.mjs';
import { NodeProcess } from '../support/node_process.mjs';
import { settleChats } from '../support/settle_chats.mjs';

let node, site, browser;

before(async () => {
  node = await NodeProcess.start(...signerOptions, '--cluster.groups=2', '--client-api.calls-per-second=0');
  [site, browser] = await Promise.all([HostSite.start(node), launchBrowser()]);
});

after(async () => {
  await browser?.close();
  await site?.close();
  await node.discard();
});

const open = (t, uid, js = '', options = {}) =>
  site.open(t, browser, { html: `<main><h1>Desk</h1>${site.element(uid, 'id="a"')}</main>`, js }, options);
const times = (count, work) => Promise.all(Array.from({ length: count }, (_, i) => work(i)));

/** From now on, `said` has each new text of the live region. */
const listen = (tab) => tab.page.locator('.unseen[aria-live]').evaluate((region) => {
  const known = new WeakMap();
  globalThis.said = [];
  new globalThis.MutationObserver(() => {
    for (const x of region.childNodes) {
      if (x.textContent && known.get(x) !== x.textContent)
        globalThis.said.push(x.textContent);
      known.set(x, x.textContent);
    }
  }).observe(region, { subtree: true, childList: true, characterData: true });
});
const hasSaid = (tab, ...texts) => becomes(() => tab.page.evaluate('said'), texts);

test('the screen reader says a streamed answer once, when it is complete', async (t) => {
  await node.must('/channel/profile', { channel_id: 'bot', channel_type: 1, name: 'Assistant' });
  await sendText(node, 'bot', 'ann', 'Ask me');
  const tab = await open(t, 'ann');
  await tab.shows('.row', 'Assistant');
  await listen(tab);
  let events = 0;
  const event = (id, type, delta) => node.must('/message/event', { from_uid: 'bot', channel_id: 'ann',
    channel_type: 1, client_msg_no: id, event_id: `${events += 1}`, event_type: `stream.${type}`,
    payload: delta && { kind: 'text', delta } });
  async function answer(id, start, rest, end) {
    await sendText(node, 'bot', 'ann', '', { client_msg_no: id, is_stream: 1 });
    await event(id, 'delta', `**${start}**`);
    await tab.shows('.row', start);
    await event(id, 'delta', rest);
    await event(id, end);
  }
  const rest = `${' and so on'.repeat(40)} to the end`;
  const first = `Assistant: Open${rest}`;
  await answer('one', 'Open', rest, 'close');
  await hasSaid(tab, first);

  await tab.openChat('Assistant');
  const second = 'Assistant: Half of it (The answer was stopped)';
  await answer('two', 'Half', ' of it', 'cancel');
  await hasSaid(tab, first, second);
  await sendText(node, 'bot', 'ann', 'Done');
  await hasSaid(tab, first, second, 'Assistant: Done');
  await sendText(node, 'bot', 'ann', 'Done');
  await hasSaid(tab, first, second, 'Assistant: Done', 'Assistant: Done');
});

test('the screen reader says answers that began before the page and end together, but no old one', async (t) => {
  const event = (id, type, delta) => node.must('/message/event', { from_uid: 'bot', channel_id: 'eva',
    channel_type: 1, client_msg_no: id, event_id: id + type, event_type: `stream.${type}`,
    payload: delta && { kind: 'text', delta } });
  await node.must('/channel/profile', { channel_id: 'bot', channel_type: 1, name: 'Assistant' });
  for (const id of ['Old', 'Left', 'Right']) {
    await sendText(node, 'bot', 'eva', '', { client_msg_no: id, is_stream: 1 });
    await event(id, 'delta', id);
  }
  await event('Old', 'close');
  const tab = await open(t, 'eva');
  await tab.shows('.row', 'Assistant');
  await listen(tab);
  await tab.openChat('Assistant');
  await tab.shows('.message', 'Left');
  await Promise.all(['Left', 'Right'].map((id) => event(id, 'close')));
  await becomes(async () => (await tab.page.locator('.unseen[aria-live] > span').allTextContents()).sort(),
    ['Assistant: Left', 'Assistant: Right']);
  await settleChats(node, [tab]);
  assert.equal(await tab.page.evaluate('said.length'), 2);
});

test('a mention in a muted, archived group marks the archive, also from a later page', async (t) => {
  const club = { channel_id: 'club', channel_type: 2 };
  await node.must('/channel', { ...club, subscribers: ['bea', 'ben'] });
  await sendText(node, 'ben', 'club', 'Hi', club);
  const tab = await open(t, 'bea', '', phone);
  await tab.shows('.row', 'Hi');
  await node.must('/conversation/settings', { uid: 'bea', ...club, mute: 1, archived: 1 });
  await tab.shows('.empty', 'All your chats are archived');
  const sign = tab.page.locator('.filters label', { hasText: 'Archived' }).getByLabel('You are mentioned');
  await settleChats(node, [tab]);
  assert.equal(await sign.count(), 0);
  await sendAs(node, 'ben', 'club', JSON.stringify({ type: 1, content: '@bea look', mention: { uids: ['bea'] } }), club);
  await sign.waitFor();
  await tab.shows('.unseen[aria-live]', '@bea look');
  await assertAccessible(tab.page);
  await tab.view('archived-mention');

  await times(60, (i) => sendText(node, `c${i}`, 'bea', 'Hello'));
  await becomes(async () => (await node.must('/conversation/channels', { uid: 'bea' })).length, 61);
  const later = await open(t, 'bea');
  await later.page.locator('.filters').getByLabel('You are mentioned').waitFor();
  await later.page.getByRole('radio', { name: 'Archived' }).check();
  await later.openChat('club');
  await sign.waitFor({ state: 'detached' });
});

test('with chatFilter, a search finds and counts only the hits that it shows', async (t) => {
  await times(25, (i) => sendText(node, 'order-1', 'cem', `parcel ${i}`));
  await times(80, (i) => sendText(node, 'noise', 'cem', `parcel letter ${i}`));
  const tab = await open(t, 'cem', "a.chatFilter = (x) => x.chat.id.startsWith('order-');");
  const { page } = tab;
  const shown = async () => [await page.locator('.rows .caption, .rows .empty, .rows .link').allTextContents(),
    await page.locator('.hit').count(), await page.locator('.rows .spinner').count()];
  await page.fill('#search', 'parcel');
  await becomes(shown, [['Messages · 20+', 'More results'], 20, 0]);
  await tab.click('More results');
  await becomes(shown, [['Messages · 25'], 25, 0]);
  await page.fill('#search', 'letter');
  await becomes(shown, [['No messages found'], 0, 0]);
});

test('a chatFilter that needs the profiles gets them before the element says that nothing is there', async (t) => {
  const ticket = async (id) => {
    await node.must('/channel/profile', { channel_id: id, channel_type: 1, name: `Ticket ${id}` });
    await sendText(node, id, 'dan', 'parcel');
  };
  await ticket('t1');
  const tab = await open(t, 'dan', `a.chatFilter = (x) => x.name.startsWith('Ticket');
    const [real, allowed] = [fetch, new Promise((x) => { window.allow = x; })];
    fetch = async (url, ...rest) => (String(url).endsWith('/channel/get') && await allowed, real(url, ...rest));`);
  const { page } = tab;
  const shown = () => Promise.all(['.rows .spinner', '.rows .empty'].map((x) => page.locator(x).count()));
  await tab.is('online');
  assert.deepEqual(await shown(), [1, 0]);
  await page.evaluate('allow()');
  await tab.shows('.row', 'Ticket t1');
  await ticket('t2');
  await tab.shows('.unseen[aria-live]', 'Ticket t2: parcel');
  await page.evaluate('a.chatFilter = () => false');
  await tab.shows('.empty', 'No matching chats');
});
