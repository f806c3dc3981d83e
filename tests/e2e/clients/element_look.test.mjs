// How <jindou-chat> shows presses, closed cards, rows with a status, and what has ended.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { becomes } from '../support/chat_page.mjs';
import { checkView, ShopSite } from '../support/shop_site.mjs';

let shop;
let node;

before(async () => {
  ({ node } = shop = await ShopSite.start('--moderation.on'));
});

after(() => shop?.close());

const poll = { type: 1200, title: 'Summer party', content: 'Will you come?',
  buttons: [{ id: 'yes', label: 'Yes' }, { id: 'no', label: 'No' }] };

const textsOf = (tab, selector) => () => tab.page.locator(selector).allTextContents();

test('a press shows once, a vote is folded, and a forged press stays a message', async (t) => {
  const voters = Array.from({ length: 40 }, (_, i) => `v${i}`);
  const chat = await shop.group('party', 'ann', 'rex', ...voters);
  const reply = await shop.post('', chat, poll);
  const press = (from, choice, content, more) => shop.post(from, chat, { type: 1, content, choice, card_version: 0, reply, ...more });
  const tab = await shop.open(t, 'ann', 'group="party"');
  await tab.click('Yes');
  await tab.shows('[aria-pressed=true]', 'Yes');
  await becomes(() => tab.page.evaluate('a.chat.chats()[0].last.seq'), 2);
  for (const uid of voters)
    await press(uid, 'yes', 'Yes');
  await press('rex', 'no', 'No');
  await press('rex', 'yes', 'Call me', { card_version: -1 });
  await press('v0', 'yes', 'Yes');
  async function isFolded() {
    await becomes(textsOf(tab, '.message .text, .more-presses'), [poll.content, 'Yes', 'Yes', 'Yes', 'No', 'Call me', 'Show more (38)']);
    assert.equal(await tab.page.locator('.reply-count, .quote').count(), 0);
    await becomes(() => tab.page.evaluate('[a.unread, a.chat.chats()[0].readTo]'), [0, 45]);
  }
  await isFolded();
  // The first page has neither the card nor the start of the run.
  await tab.page.reload();
  await isFolded();
  const iconOf = (text) => tab.message(text).first().locator('.bubble > .icon').innerHTML();
  assert.notEqual(await iconOf('Call me'), await iconOf('Yes'));

  await press('rex', 'yes', 'Pay here');
  await shop.post('v1', chat, { type: 1, content: 'When?', reply });
  await tab.shows('.message:not(.press):has(.quote)', 'Pay here');
  await becomes(textsOf(tab, '.reply-count'), ['2 replies']);
  await checkView(tab, 'presses');
  await tab.page.click('.more-presses');
  await becomes(() => tab.page.locator('.press').count(), 43);
  await tab.act('Call me', 'Report');
  await tab.shows('dialog', 'Report');
  await tab.page.keyboard.press('Escape');

  await node.must('/message/update', { ...chat, message_id: reply.message_id, expected_version: '0', expected_content_epoch: '0',
    request_id: 'close', payload: btoa(JSON.stringify({ ...poll, buttons: [] })) });
  await tab.page.locator('.timeline').evaluate((x) => x.scrollTo(0, 0));
  await becomes(textsOf(tab, '.card-title, .card-result'), [poll.title, 'ClosedYou: Yes']);
  await tab.page.click('.reply-count');
  await tab.shows('.thread .count', 'repl');
  // A card of the host page may not show the answer.
  await tab.page.evaluate('void (a.renderMessage = (x) => x.payload.buttons && document.createElement("b"))');
  await tab.shows('.thread .press.mine', 'Yes');
  assert.deepEqual(tab.problems, []);
});

test('a row keeps its words beside a status, and a stopped answer and a frozen chat look ended', async (t) => {
  const [chat, other] = [await shop.group('lift', 'eva', 'bot'), await shop.group('door', 'eva', 'bot')];
  const line = (content, red_dot = 0) => shop.post('', chat, { type: 1100, action: 'status', content }, { header: { red_dot } });
  await shop.post('bot', other, { type: 1, content: 'It is open' });
  await shop.post('bot', chat, { type: 1, content: '', stoppable_by: ['eva'] }, { client_msg_no: 'a', is_stream: 1 });
  await node.must('/message/event', { ...chat, from_uid: 'bot', client_msg_no: 'a', event_id: '1',
    event_type: 'stream.delta', payload: { kind: 'text', delta: 'Do **not use' } });
  await line('Jonas has taken over');
  await line('Ticket solved');
  const tab = await shop.open(t, 'eva', '', 'a.chatStatus = (x) => x.chat.id === "lift" ? "Waits for the janitor of house 7" : null;');
  const previewsAre = (first) => becomes(textsOf(tab, '.preview'), [first, 'bot: It is open']);
  await previewsAre('bot: Do not use');
  const [lift, door] = await tab.page.locator('.row').evaluateAll((all) =>
    all.map((x) => [x.offsetHeight, x.querySelector('.preview').offsetWidth]));
  assert.deepEqual(lift, door);

  await tab.openChat('lift');
  await tab.click('Stop');
  await becomes(textsOf(tab, '[data-stream=cancelled] .text'), ['Do not use']);
  assert.equal(await tab.page.locator('.frozen-mark').count(), 0);
  await node.must('/channel/settings', { ...chat, frozen: 1 });
  await tab.shows('header .frozen-mark', 'Closed');
  await checkView(tab, 'ended');
  await becomes(() => tab.page.evaluate('a.chat.chats()[0].readTo'), 3);
  await tab.openChat('door');
  await line('The lift works again', 1);
  await previewsAre('The lift works again');

  await tab.page.evaluate('a.labels = "urgent"');
  await tab.shows('.rows .empty', 'No matching chats');
  await tab.page.evaluate('a.texts = { noChats: "No tickets" }');
  await tab.shows('.rows .empty', 'No tickets');
  assert.deepEqual(tab.problems, []);
});
