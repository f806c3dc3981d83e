// Announcements and polls, in <jindou-chat> and at a phone's width.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { becomes } from '../support/chat_page.mjs';
import { checkView, ShopSite } from '../support/shop_site.mjs';

let shop;

before(async () => { shop = await ShopSite.start(); });

after(() => shop?.close());

const optionsAre = (tab, ...expected) => becomes(() => tab.page.locator('.poll-option').evaluateAll((all) =>
  all.map((x) => `${x.textContent} ${x.ariaPressed === 'true' ? 'chosen' : x.ariaDisabled === 'true' ? 'off' : 'on'}`)), expected);

test('a coach asks the readers of a club, who vote on a phone', async (t) => {
  await shop.node.must('/channel/set', { channel_id: 'club', members: ['ann'], admins: ['coach'], read_only: 1, readers_react: 1 });
  const [coach, { tab: phone }] = await Promise.all([shop.open(t, 'coach', 'group="club"'),
    shop.embed(t, { uid: 'ann', group: 'club', lang: 'de' })]);
  await coach.click('New poll');
  await coach.page.getByLabel('Question').fill('When do we train?');
  await coach.page.getByLabel('Options 1').fill('<b>Monday</b>');
  await coach.click('Send', 'dialog');
  await coach.shows('dialog .problem', 'two options');
  await coach.page.getByLabel('Options 2').fill('Friday');
  await coach.page.getByRole('switch', { name: 'Several answers' }).click();
  await checkView(coach, 'new-poll');
  await coach.click('Send', 'dialog');

  await optionsAre(phone, '<b>Monday</b>0 on', 'Friday0 on');
  await phone.shows('.barrier', 'Gruppe');
  for (const name of ['Friday', 'Monday'])
    await phone.page.locator('.poll-option', { hasText: name }).tap();
  await optionsAre(coach, '<b>Monday</b>1 on', 'Friday1 on');
  await phone.page.locator('.poll-option', { hasText: 'Monday' }).tap();
  await optionsAre(phone, '<b>Monday</b>0 on', 'Friday1 chosen');
  await optionsAre(coach, '<b>Monday</b>0 on', 'Friday1 on');
  await checkView(phone, 'poll-phone');

  await coach.click('1 vote');
  await coach.shows('dialog .member', 'Friday');
  await coach.click('Close', 'dialog');
  assert.equal(await coach.page.locator('[aria-label=Edit]').count(), 0);
  await coach.click('End the poll');
  await coach.click('End the poll', 'dialog');
  await optionsAre(phone, '<b>Monday</b>0 off', 'Friday1 chosen');
  await phone.shows('.poll-footer', 'beendet');
  await checkView(coach, 'poll-closed');

  const club = { channel_id: 'club', channel_type: 2 };
  const { data } = await shop.node.must('/message/send', { ...club, from_uid: 'coach',
    payload: { type: 1, content: 'Happy?', poll: { options: ['Yes', 'No'], anonymous: true } } });
  const first = ['<b>Monday</b>0 off', 'Friday1 chosen'];
  await phone.page.locator('.poll-option', { hasText: 'Yes' }).tap();
  await phone.shows('.poll:has-text("Ergebnis") .poll-footer', '1');
  await optionsAre(phone, ...first, 'Yes chosen', 'No on');
  await checkView(phone, 'poll-anonymous');
  await shop.node.must('/poll/close', { ...club, message_id: data.message_idstr });
  await optionsAre(phone, ...first, 'Yes1 chosen', 'No0 off');
});
