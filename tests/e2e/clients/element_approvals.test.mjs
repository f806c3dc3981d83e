// How <jindou-chat> shows who may answer a card, the verdict on each press, and final messages.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { becomes } from '../support/chat_page.mjs';
import { checkView, ShopSite } from '../support/shop_site.mjs';

let shop;
let node;

before(async () => {
  ({ node } = shop = await ShopSite.start('--moderation.on'));
  for (const name of ['Rita', 'Mara', 'Dan', 'Omar'])
    await node.must('/channel/profile', { channel_id: name.toLowerCase(), channel_type: 1, name });
});

after(() => shop?.close());

const offer = { type: 1200, title: 'Heating', content: 'Repair for 200 euros?', price: 200,
  pressable_by: ['rita', 'omar', 'gone'], buttons: [{ id: 'yes', label: 'Accept' }, { id: 'no', label: 'Decline' }] };

const textsOf = (tab, selector) => () => tab.page.locator(selector).allTextContents();

/** Returns the sender, the verdict and the text of each line. */
const linesOf = (tab) => () => tab.page.locator('.press').evaluateAll((all) =>
  all.map((x) => [...x.querySelectorAll('.sender, .text, .verdict')].map((y) => y.textContent.trim()).join(' ')));

test('everybody sees who may answer, and which presses count', async (t) => {
  const chat = await shop.group('repair', 'rita', 'mara', 'dan');
  await node.must('/channel/observer_add', { ...chat, observers: ['omar'] });
  const reply = await shop.post('', chat, offer);
  let version = 0;
  const edit = (more) => node.must('/message/update', { ...chat, message_id: reply.message_id, expected_version: `${version}`,
    expected_content_epoch: '0', request_id: `r${++version}`, payload: btoa(JSON.stringify({ ...offer, ...more })) });
  const post = (from, card_version, { id, label }) => shop.post(from, chat, { type: 1, content: label, choice: id, card_version, reply });
  const [agent, { tab: phone }] = await Promise.all([shop.open(t, 'mara', 'group="repair" without="uids"'),
    shop.embed(t, { uid: 'rita', group: 'repair', theme: 'dark' })]);
  await becomes(async () => (await agent.page.textContent('.card-hint')).replace(/\p{Cf}/gu, ''), 'Only Rita can answer.');
  assert.equal(await agent.page.locator('.card-buttons [aria-disabled=true]').count(), 2);
  await agent.page.locator('.timeline').evaluate((list) => new MutationObserver(() => {
    window.sawUnnamed ||= list.textContent.includes('Unnamed');
  }).observe(list, { characterData: true, childList: true, subtree: true }));

  await post('dan', 0, offer.buttons[0]);
  await phone.click('Accept');
  await becomes(linesOf(agent), ['Dan Not counted: Accept', 'Rita Accept']);
  await checkView(agent, 'approval-open');
  await edit({ content: 'Repair for 2,000 euros?', price: 2000 });
  await phone.shows('.card-notice', 'Please choose again');
  await phone.click('Decline');
  await phone.shows('[aria-pressed=true]', 'Decline');
  await becomes(linesOf(agent), ['Dan Not counted: Accept', 'Rita No longer counts: Accept', 'Rita Decline']);
  await checkView(phone, 'approval-pressed-dark');
  await edit({ content: 'Repair for 2,000 euros?', price: 2000, buttons: [] });
  await post('rita', 1, offer.buttons[1]);

  for (const isLive of [true, false]) {
    if (!isLive)
      await agent.page.reload();
    await becomes(linesOf(agent),
      ['Dan Not counted: Accept', 'Rita No longer counts: Accept', 'Rita Decline', 'Rita Not counted: Decline']);
    await agent.shows('.card-result', 'Closed');
    assert.ok(!await agent.page.evaluate('window.sawUnnamed'));
  }
  await becomes(linesOf(phone), ['Dan Not counted: Accept', 'You No longer counts: Accept', 'You Not counted: Decline']);
  await becomes(textsOf(phone, '.card-result'), ['ClosedYou: Decline']);
  await checkView(agent, 'approval-closed');
  await checkView(phone, 'approval-closed-dark');
  assert.deepEqual([...agent.problems, ...phone.problems], []);
});

test('a card says why it is inactive in a read-only group, and a record offers no change', async (t) => {
  const chat = await shop.group('shipment', 'dan', 'mara');
  await node.must('/channel/role', { ...chat, member_uid: 'dan', role: 2 });
  await shop.post('dan', chat, { type: 1, content: 'One pallet was damaged' });
  await shop.post('', chat, { ...offer, pressable_by: undefined });
  await node.must('/channel/settings', { ...chat, read_only: 1 });
  const [admin, member] = await Promise.all(['dan', 'mara'].map((x) => shop.open(t, x, 'group="shipment"')));
  await member.shows('.card-hint', 'This group is read-only');
  await checkView(member, 'card-read-only');

  const actions = () => admin.page.locator('[aria-label=Edit], [aria-label=Recall]').count();
  await becomes(actions, 3);
  await node.must('/channel/settings', { ...chat, final_messages: 1 });
  await becomes(actions, 0);
  await admin.click('Details');
  await admin.shows('.details .hint', 'Messages in this chat are final');
  await checkView(admin, 'final-messages');
});
