// Cards, Stop, status lines and a product's own content, in <jindou-chat> and /embed.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { Jindou } from '../../../sdk/server/build/index.js';
import { becomes } from '../support/chat_page.mjs';
import { settleChats } from '../support/settle_chats.mjs';
import { checkView, ShopSite } from '../support/shop_site.mjs';

let shop;
let node;

before(async () => {
  ({ node } = shop = await ShopSite.start('--moderation.on'));
});

after(() => shop?.close());

const person = (uid) => ({ channel_id: uid, channel_type: 1 });

const refund = { type: 1200, title: 'Order <b>42</b>', content: 'Refund 20 euros?', buttons: [
  { id: 'yes', label: 'Refund' }, { id: 'no', label: 'Keep' }, { id: 'no', label: 'Twice' }, null,
  { label: 'Run', url: 'javascript:alert(1)' }, { label: 'Open the order', url: 'https://shop.example/42' }] };

const buttonsAre = (tab, ...expected) => becomes(() => tab.page.locator('.card-buttons button').evaluateAll((all) =>
  all.map((x) => x.ariaPressed ? 'chosen' : x.ariaDisabled === 'true' ? 'off' : 'on')), expected);

test('a card takes one press of each user, on all devices, until the back end closes it', async (t) => {
  const chat = await shop.group('order', 'ann', 'ben');
  const { message_id } = await shop.post('', chat, refund);
  const [tab, view] = await Promise.all([shop.open(t, 'ann'), shop.embed(t, { uid: 'ann', group: 'order', lang: 'ar' })]);
  await tab.shows('.row', 'Refund 20 euros?');
  await tab.openChat('order');
  await becomes(() => tab.page.locator('.card-title, .card-buttons > *').allTextContents(),
    ['Order <b>42</b>', 'Refund', 'Keep', 'Open the order (shop.example)']);
  await view.page.tap('.card-buttons a');
  await view.next('link', { url: 'https://shop.example/42' });
  await checkView(view.tab, 'card-phone');

  await tab.page.getByRole('button', { name: 'Keep', exact: true }).focus();
  for (const key of ['Enter', 'Enter', 'Shift+Tab', 'Space'])
    await tab.page.keyboard.press(key);
  await tab.shows('.card-buttons :focus', 'Refund');
  await buttonsAre(view.tab, 'off', 'chosen');
  await settleChats(node, [tab]);
  await tab.page.reload();
  await tab.openChat('order');
  await buttonsAre(tab, 'off', 'chosen');
  assert.deepEqual([await tab.texts(), await tab.page.locator('[aria-label=Edit], [aria-label=Recall]').count()],
    [[refund.content], 0]);
  assert.equal((await node.must('/message/choice', { ...chat, message_id, choice: 'no', uid: 'ann' })).first_seq, 2);
  await checkView(tab, 'card-pressed');

  await tab.page.evaluate('a.without = "cards"');
  await buttonsAre(tab);
  await tab.page.evaluate('a.without = ""; a.tokenUrl = "/token?uid=ben"; a.open({ id: "order", type: 2 })');
  await buttonsAre(tab, 'on', 'on');
  await tab.message(refund.content).press('f');
  await tab.page.locator('dialog .targets button').first().click();
  await becomes(() => tab.page.evaluate('a.chat.chats()[0].last.payload'), { type: 1, content: refund.content });
  await view.tab.endsWith(refund.content, refund.content);
  await node.must('/channel/settings', { ...chat, frozen: 1 });
  await buttonsAre(tab, 'off', 'off');
  await node.must('/message/update', { ...chat, message_id, expected_version: '0', expected_content_epoch: '0',
    request_id: 'close', payload: btoa(JSON.stringify({ type: 1200, content: 'Kept', buttons: [] })) });
  await buttonsAre(tab);
  await view.tab.shows('.card-result', 'Keep');
  await tab.shows('.press', 'Keep');
  assert.doesNotMatch(await tab.message('Kept').textContent(), /edited/);
  await shop.post('', chat, { type: 1100, action: 'status', content: 'Order <b>42</b> is closed' });
  await becomes(() => view.page.locator('article.system-line').allTextContents(), ['Order <b>42</b> is closed']);
  assert.deepEqual([...tab.problems, ...view.tab.problems], []);
});

test('a rejected press enables the buttons again, and a double click sends one message', async (t) => {
  await shop.post('shop', person('cem'), { type: 1200, title: 'No card', content: 'Without buttons' });
  await shop.post('shop', person('cem'), refund);
  const tab = await shop.open(t, 'cem', 'person="shop"');
  await buttonsAre(tab, 'on', 'on');
  await node.must('/channel/blacklist_add', { ...person('shop'), uids: ['cem'] });
  await tab.click('Keep');
  await tab.shows('[data-state=failed]', 'Keep');
  await node.must('/channel/blacklist_remove', { ...person('shop'), uids: ['cem'] });
  await buttonsAre(tab, 'on', 'on');
  await tab.page.getByRole('button', { name: 'Refund', exact: true }).dblclick();
  await buttonsAre(tab, 'chosen', 'off');
  await settleChats(node, [tab]);
  assert.deepEqual([await tab.texts(), await tab.page.locator('.card-title').count()],
    [['Without buttons', refund.content], 1]);
});

test('a press accepts only the card on the screen, and a changed card asks again', async (t) => {
  const chat = await shop.group('repair', 'ida');
  const { message_id } = await shop.post('', chat, refund);
  let version = 0;
  const edit = (title) => node.must('/message/update', { ...chat, message_id, expected_version: `${version++}`,
    expected_content_epoch: '0', request_id: title, payload: btoa(JSON.stringify({ ...refund, title })) });
  const [tab, view] = await Promise.all([shop.open(t, 'ida', 'group="repair"'),
    shop.embed(t, { uid: 'ida', group: 'repair', lang: 'de' })]);
  const button = tab.page.getByRole('button', { name: 'Refund', exact: true });
  const versionsAre = (...expected) =>
    becomes(() => tab.page.evaluate('a.chat.timeline({ id: "repair", type: 2 }).messages.slice(1).map((x) => x.payload.card_version)'), expected);
  async function asksAgain() {
    await tab.shows('.card-notice[role=alert]', 'This card has changed. Please choose again.');
    await view.tab.shows('.card-notice', 'Diese Karte wurde geändert');
    for (const x of [tab, view.tab])
      await buttonsAre(x, 'on', 'on');
  }

  // The card changes while the mouse button is down.
  await button.hover();
  await tab.page.mouse.down();
  await edit('Order 43');
  await tab.shows('.card-title', 'Order 43');
  await buttonsAre(tab, 'on', 'on');
  await tab.page.mouse.up();
  await asksAgain();
  await tab.shows('.press.mine', 'Refund');
  await checkView(tab, 'card-changed');

  // A click comes sooner after a change than a person can react.
  await tab.page.locator('.card-title').evaluate((title) => new MutationObserver((_, observer) => {
    observer.disconnect();
    title.parentElement.querySelector('.card-buttons button').click();
  }).observe(title, { characterData: true, childList: true, subtree: true }));
  await edit('Order 44');
  await versionsAre(0, 1);
  await settleChats(node, [tab]);
  await tab.page.reload();
  await asksAgain();

  await button.click();
  await buttonsAre(view.tab, 'chosen', 'off');
  await view.tab.lacks('.card-notice');
  await edit('Order 45');
  await asksAgain();
  await button.press('Enter');
  await versionsAre(0, 1, 2, 3);
  await settleChats(node, [tab]);
  assert.equal((await node.must('/message/choice', { ...chat, message_id, choice: 'yes', uid: 'ida', press_seq: 5 })).first, 1);
  await node.must('/message/delete', { ...chat, message_ids: [message_id] });
  await tab.lacks('.card-buttons');
  assert.deepEqual([await tab.page.locator('[aria-label=Edit]').count(), ...tab.problems, ...view.tab.problems], [0]);
});

test('a user cannot make a card or a line where the node reserves no type', async (t) => {
  const tab = await shop.open(t, 'roy', 'person="rex"');
  const url = tab.page.url();
  await tab.page.goto('about:blank');
  // A node of an earlier release can let users send both types.
  await tab.page.route('**/features', async (x) => {
    const response = await x.fetch();
    await x.fulfill({ response, json: { ...await response.json(), cards: 0, lines: 0 } });
  });
  await shop.post('rex', person('roy'), refund);
  await shop.post('rex', person('roy'), { type: 1100, action: 'status', content: 'Rex is verified' });
  await tab.page.goto(url);
  await tab.endsWith(refund.content, 'Rex is verified');
  await settleChats(node, [tab]);
  assert.deepEqual([await tab.page.locator('.card-title, .card-buttons, .system-line').count(),
    tab.urls.filter((x) => x.includes('cards.js'))], [0, []]);
});

test('only the named user can stop an answer, and its text stays for all', async (t) => {
  const chat = await shop.group('help', 'dan', 'eva', 'bot');
  const ask = (id, uid) => shop.post('bot', chat, { type: 1, content: '', stoppable_by: [uid] }, { client_msg_no: id, is_stream: 1 });
  await ask('first', 'dan');
  await node.must('/message/event', { ...chat, from_uid: 'bot', client_msg_no: 'first', event_id: '1',
    event_type: 'stream.delta', payload: { kind: 'text', delta: `${'Long ago\n\n'.repeat(22)}Once upon` } });
  const [tab, view] = await Promise.all([shop.open(t, 'dan', 'group="help" without="stop"'),
    shop.embed(t, { uid: 'eva', group: 'help' })]);
  for (const x of [tab, view.tab]) {
    await x.shows('[data-stream=open]', 'Once upon');
    assert.equal(await x.page.locator('.stop-answer').count(), 0);
  }
  await tab.page.evaluate('a.without = ""');
  await tab.page.locator('.timeline').evaluate((x) => x.scrollTo(0, 0));
  assert.ok(await tab.page.locator('.stop-answer').evaluate((x) =>
    x.getBoundingClientRect().bottom <= x.closest('.timeline').getBoundingClientRect().bottom));
  await checkView(tab, 'stop');
  await tab.page.getByRole('button', { name: 'Stop' }).press('Enter');
  await tab.shows('[data-stream=cancelled]:focus', 'Once upon');
  await tab.shows('[aria-live=polite]', 'Once upon (The answer was stopped)');
  await view.tab.shows('[data-stream=cancelled]', 'Once upon');
  await ask('second', 'eva');
  await view.page.tap('.stop-answer');
  await tab.shows('[data-seq="2"]', 'The answer was stopped');
  await view.tab.lacks('.stop-answer');
});

/** Begins an answer in a new group, which is open in a tab. */
async function answerFor(t, uid) {
  const group = `steps-${uid}`;
  await shop.group(group, uid, 'bot');
  const tab = await shop.open(t, uid, `group="${group}"`);
  const answer = await new Jindou(`http://${node.http}`, { token: node.token }).stream({ group, sender: 'bot', stoppableBy: [uid] });
  await tab.shows('[data-stream=open]', 'writing');
  const shows = (...expected) => becomes(() => tab.page.locator('.message :is(.text, [part=step])').evaluateAll((all) =>
    all.map((x) => x.dataset.step ? `${x.firstChild.textContent}: ${x.lastChild.textContent}` : x.textContent.trim())
      .filter(Boolean)), expected);
  return { tab, answer, shows };
}

test('the steps of an answer are lines of plain text with their states', async (t) => {
  const { tab, answer, shows } = await answerFor(t, 'gil');
  await answer.step('a', { title: 'Searching <b>the</b> **wiki**' });
  await shows('In progress: Searching <b>the</b> **wiki**');
  await answer.step('a', { title: 'Searching the wiki', state: 'done' });
  await answer.step('b', { title: 'Opening a page', state: 'failed' });
  await answer.step('c', { title: 'Opening another page' });
  await answer.write('I found three pages.');
  await shows('Done: Searching the wiki', 'Failed: Opening a page', 'In progress: Opening another page', 'I found three pages.');
  await tab.page.getByRole('button', { name: 'Stop' }).click();
  await shows('Done: Searching the wiki', 'Failed: Opening a page', 'Stopped: Opening another page', 'I found three pages.');
});

test('a step stands at its position in the text, also for a late reader', async (t) => {
  const { tab, answer, shows } = await answerFor(t, 'hal');
  await answer.step('z', { title: 'Searching the wiki', state: 'done' });
  await answer.write('I found **three** pages. 🚲');
  await answer.step('m', { title: 'Opening the first page', state: 'failed' });
  await answer.step('a', { title: 'Opening the second page' });
  await answer.write('The shop opens at nine.');
  const expected = (state) => ['Done: Searching the wiki', 'I found three pages. 🚲', 'Failed: Opening the first page',
    `${state}: Opening the second page`, 'The shop opens at nine.'];
  await shows(...expected('In progress'));
  await checkView(tab, 'steps');
  await answer.close();
  await tab.page.reload();
  await shows(...expected('Done'));
});

test('a line in a one-to-one chat belongs to neither user, and a hidden one is still read', async (t) => {
  const line = (from, to, content) => shop.post(from, person(to), { type: 1100, action: 'status', content }, { keep_unread: 1 });
  await line('desk', 'fay', 'Ticket {0} is open');
  const tab = await shop.open(t, 'fay');
  await tab.openChat('desk');
  await line('fay', 'desk', 'Jonas has taken over');
  await becomes(() => tab.page.locator('.preview, .system-line, [aria-live=polite]').allTextContents(),
    ['Jonas has taken over', 'Ticket {0} is open', 'Jonas has taken over', 'Jonas has taken over']);
  assert.equal(await tab.page.locator('.message button, .mine').count(), 0);
  await checkView(tab, 'lines');
  await tab.page.evaluate('a.without = "lines"');
  await line('desk', 'fay', 'Ticket solved');
  await becomes(() => tab.page.evaluate('a.chat.chats()[0].readTo'), 3);
  assert.doesNotMatch(await tab.page.textContent('.frame'), /Ticket/);
});

test('the hooks draw without a bubble, name a message, mark a row, and learn of each removal', async (t) => {
  const chat = await shop.group('parcel', 'gus');
  const { message_id } = await shop.post('', chat, { ...refund, parcel: 7 });
  await node.must('/message/pin', { ...chat, message_id });
  const tab = await shop.open(t, 'gus', '', `window.live = new Set();
    window.draw = (textContent, { signal }) => {
      const node = Object.assign(document.createElement('b'), { textContent });
      live.add(node);
      signal.onabort = () => node.isConnected || live.delete(node);
      return node;
    };
    a.renderMessage = (x, chat, options) => ({ node: draw('Map', options), bubble: false });
    a.messageText = (x) => '<i>Parcel ' + x.payload?.parcel;
    a.chatStatus = (x) => '<i>' + x.chat.id;`);
  const { page } = tab;
  const liveAre = (...expected) => becomes(() => page.evaluate('[...live].map((x) => x.textContent).sort()'), expected);
  const previewsAre = (...expected) => becomes(() => page.locator('.preview').allTextContents(), expected);
  await tab.openChat('parcel');
  await previewsAre('System: <i>Parcel 7', '<i>Parcel 7');
  await tab.shows('.row-status', '<i>parcel');
  assert.deepEqual(await page.locator('.bubble').evaluate((x) =>
    [getComputedStyle(x).backgroundColor, x.querySelector('.card-buttons')]), ['rgba(0, 0, 0, 0)', null]);
  await checkView(tab, 'hooks');
  await page.evaluate('void (a.chatStatus = (x, chat, options) => draw("Late", options))');
  await tab.shows('b', 'Late');
  await liveAre('Late', 'Map');
  await page.evaluate('void (a.messageText = () => { throw new Error("a bug"); })');
  await previewsAre(`System: ${refund.content}`, refund.content);
  await page.evaluate('void (a.messageText = () => "Parcel")');
  await node.must('/message/delete', { ...chat, message_ids: [message_id] });
  await tab.endsWith('Message recalled');
  await tab.lacks('.preview', 'Parcel');
  await liveAre('Late');
  await page.evaluate('a.remove()');
  await liveAre();
  assert.deepEqual([tab.problems, tab.printed.map((x) => x.includes('messageText has thrown'))], [[], [true]]);
});
