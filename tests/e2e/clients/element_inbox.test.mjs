// <jindou-chat>: the menu of a chat, the filters of the list, and pinned messages.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { assertAccessible } from '../support/accessibility.mjs';
import { becomes, phone, sendText, signerOptions } from '../support/chat_page.mjs';
import { launchBrowser } from '../support/console.mjs';
import { HostSite } from '../support/host_page.mjs';
import { NodeProcess } from '../support/node_process.mjs';

let node, site, browser;

before(async () => {
  node = await NodeProcess.start(...signerOptions, '--cluster.groups=2', '--moderation.on',
    '--client-api.calls-per-second=0');
  [site, browser] = await Promise.all([HostSite.start(node), launchBrowser()]);
});

after(async () => {
  await browser?.close();
  await site?.close();
  await node.discard();
});

const open = (t, uid, attributes = '', options = {}) =>
  site.open(t, browser, { html: `<main><h1>Desk</h1>${site.element(uid, `id="a" ${attributes}`)}</main>`,
    css: 'jindou-chat { width: 100%; }' }, options);
const lists = (tab, ...names) => becomes(() => tab.page.locator('.row .name').allTextContents(), names);
const choose = (tab, name) => tab.page.getByRole('menuitem', { name, exact: true }).click();
const show = (tab, name) => tab.page.getByRole('radio', { name, exact: true }).check();
const rowOf = (tab, name) => tab.page.locator('.chats li', { hasText: name });

async function look(tab, name) {
  await assertAccessible(tab.page);
  await tab.view(name);
}

test('a user marks chats as unread, archives them and filters the list', async (t) => {
  for (const from of ['dora', 'carl', 'bea'])
    await sendText(node, from, 'ann', `A question of ${from}`);
  const [desk, mobile] = [await open(t, 'ann'), await open(t, 'ann', '', phone)];
  const { page } = desk;
  await show(desk, 'Unread');
  await desk.openChat('bea');
  await becomes(() => page.evaluate('a.unread'), 2);
  await lists(desk, 'bea', 'carl', 'dora');
  await desk.click('Chat actions', '.conversation > header');
  await look(desk, 'inbox-header-menu');
  await choose(desk, 'Mark as unread');
  for (const tab of [desk, mobile])
    await rowOf(tab, 'bea').getByLabel('Marked as unread').waitFor();
  assert.equal((await page.getByLabel('Marked as unread').boundingBox()).width, 12);
  assert.deepEqual([await page.evaluate('a.unread'), await page.locator('.timeline').count()], [3, 0]);

  // The keyboard reaches the menu, and keeps its place when the row has gone.
  await rowOf(desk, 'carl').locator('.row').focus();
  for (const key of ['Tab', 'Enter', 'ArrowDown'])
    await page.keyboard.press(key);
  await look(desk, 'inbox-row-menu');
  await page.keyboard.press('Enter');
  await lists(mobile, 'bea', 'dora');
  await desk.shows('.row:focus', 'dora');
  await rowOf(mobile, 'dora').getByLabel('Chat actions').tap();
  await look(mobile, 'inbox-phone-menu');
  await choose(mobile, 'Delete chat');
  await mobile.shows('dialog', /You lose all messages.*cannot get them back.*archive the chat instead/);
  await look(mobile, 'inbox-phone-delete');
  await mobile.click('Delete chat', 'dialog');
  await show(mobile, 'Archived');
  await lists(mobile, 'carl');

  await page.evaluate("a.without = 'archive unread-filter mark-unread details'");
  await lists(desk, 'bea', 'carl');
  assert.equal(await page.locator('.filters, .chat-menu button').count(), 0);
  await page.evaluate("a.without = ''");
  await desk.openChat('bea');
  await becomes(() => mobile.page.evaluate('a.unread'), 0);
  await sendText(node, 'carl', 'ann', 'One more thing');
  await mobile.shows('.empty', 'No archived chats');
  await lists(desk, 'carl', 'bea');
  assert.deepEqual([desk.problems, mobile.problems], [[], []]);
});

test('a bar leads to the pinned messages, which only administrators change', async (t) => {
  const team = { channel_id: 'team', channel_type: 2 };
  await node.must('/channel', { ...team, subscribers: ['eva', 'finn', 'rude'] });
  await node.must('/channel/role', { ...team, member_uid: 'eva', role: 2 });
  const pin = async (from, text) => node.must('/message/pin',
    { ...team, message_id: (await sendText(node, from, 'team', text, team)).data.message_idstr });
  await pin('eva', 'The exam is on Friday at nine. Bring a pencil, a ruler and your student card.');
  for (let i = 1; i <= 60; ++i)
    await sendText(node, 'finn', 'team', `Note ${i}.`, team);
  for (const uid of ['eva', 'finn'])
    await node.must('/conversations/clearUnread', { ...team, uid });
  const [admin, member] = [await open(t, 'eva'), await open(t, 'finn', 'group="team"', phone)];
  await admin.openChat('team');
  await admin.act('Note 60.', 'More');
  await choose(admin, 'Pin the message');
  await member.shows('.pin-bar', /1 of 2.*Note 60/);
  await member.message('Note 60.').getByRole('img', { name: 'Pinned message' }).waitFor();
  await look(admin, 'pins-bar');
  await member.act('Note 60.', 'More');
  assert.equal(await member.page.getByRole('menuitem', { name: /pin/i }).count(), 0);
  await member.page.keyboard.press('Escape');
  await member.page.tap('.pin-bar .pin');
  await member.shows('.pin-bar', /2 of 2.*The exam/);
  await member.page.tap('.pin-bar .pin');
  await member.shows('.message.marked', 'The exam');
  await look(member, 'pins-phone-bar');

  await member.page.evaluate("a.chat.block('rude')");
  await pin('rude', 'An insult');
  await admin.shows('.pin-bar', 'An insult');
  await member.click('Pinned messages');
  await becomes(() => member.page.evaluate("a.chat.pins({ id: 'team', type: 2 }).length"), 3);
  assert.equal(await member.page.locator('.pin-list li').count(), 2);
  assert.doesNotMatch(await member.page.textContent('.frame'), /insult/);
  await look(member, 'pins-phone-list');
  await admin.click('Pinned messages');
  await look(admin, 'pins-list');
  await admin.click('Unpin the message', 'dialog');
  await admin.page.locator('.pin-list .pin', { hasText: 'The exam' }).click();
  await admin.shows('.message.marked', 'The exam');
  await becomes(() => member.page.evaluate("a.chat.pins({ id: 'team', type: 2 }).length"), 2);
  await admin.page.evaluate("a.without = 'pins'");
  await admin.lacks('.pin-bar');
  assert.deepEqual([admin.problems, member.problems], [[], []]);
});

test("a one-to-one chat offers no way to remove the back end's pin", async (t) => {
  const { data } = await sendText(node, 'gina', 'hugo', 'Pay only in the app.');
  await node.must('/message/pin',
    { login_uid: 'gina', channel_id: 'hugo', channel_type: 1, message_id: data.message_idstr });
  const seller = await open(t, 'gina', 'person="hugo"');
  await seller.shows('.pin-bar', 'Pay only');
  await seller.act('Pay only in the app.', 'More');
  await seller.page.getByRole('menuitem').first().waitFor();
  assert.equal(await seller.page.locator('.message').getByRole('button', { name: /edit|recall/i })
    .or(seller.page.getByRole('menuitem', { name: /pin|edit|recall/i })).count(), 0);
  await seller.page.keyboard.press('Escape');
  await seller.click('Pinned messages');
  await seller.shows('.pin-list', 'Pay only');
  assert.equal(await seller.page.getByRole('button', { name: 'Unpin the message' }).count(), 0);
});
