// <jindou-chat> shows what the node has confirmed: forwarded messages, new groups, search results and times.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { becomes, sendAs, sendText, signerOptions } from '../support/chat_page.mjs';
import { launchBrowser } from '../support/console.mjs';
import { HostSite } from '../support/host_page.mjs';
import { NodeProcess } from '../support/node_process.mjs';

const css = 'body { margin: 0; } #a { height: 100vh; }';
const inGroup = { channel_type: 2 };

let node, site, browser;

before(async () => {
  node = await NodeProcess.start(...signerOptions, '--cluster.groups=2', '--moderation.on');
  [site, browser] = await Promise.all([HostSite.start(node), launchBrowser()]);
});

after(async () => {
  await browser?.close();
  await site?.close();
  await node.discard();
});

async function tabOf(t, uid, attributes = '', { js, ...options } = {}) {
  const tab = await site.open(t, browser, { html: site.element(uid, `id="a" ${attributes}`), css, js }, options);
  t.after(() => assert.deepEqual([tab.problems, tab.printed], [[], []]));
  await tab.is('online');
  return tab;
}

test('Forward says "Sent" only for a copy that the node has stored', async (t) => {
  await sendText(node, 'ben', 'ann', 'The plan');
  await sendText(node, 'cem', 'ann', 'Hello');
  const denial = { channel_id: 'cem', channel_type: 1, uids: ['ann'] };
  const tab = await tabOf(t, 'ann', '', { js: `const { send } = WebSocket.prototype;
    window.held = [];
    WebSocket.prototype.send = function (text) {
      if (held && text.includes('"send"')) held.push(() => send.call(this, text));
      else send.call(this, text);
    };` });
  await tab.openChat('ben');
  await tab.message('The plan').press('f');
  const button = tab.page.locator('dialog .member', { hasText: 'cem' }).getByRole('button');
  await button.click();
  await tab.page.waitForFunction('held.length > 0');
  assert.equal(await button.textContent(), 'Sending');

  await node.must('/channel/blacklist_add', denial);
  await tab.page.evaluate('held.forEach((x) => x()); held = undefined');
  await tab.shows('dialog .problem', 'cem: Not sent. You cannot write in this chat.');
  assert.equal(await button.textContent(), 'Try again');
  await tab.view('forward-rejected');
  await node.must('/channel/blacklist_remove', denial);
  await button.click();
  await becomes(() => button.textContent(), 'Sent');
  assert.equal((await node.history('cem', 'ann', 1)).length, 2);
  await tab.lacks('dialog .problem');
});

test('a group needs a name, and a second try after a lost response makes no second group', async (t) => {
  await sendText(node, 'eli', 'dan', 'Hello');
  const tab = await tabOf(t, 'dan');
  const { page } = tab;
  await tab.click('New chat');
  await page.getByRole('radio', { name: 'Group' }).check();
  await page.getByRole('checkbox', { name: 'eli' }).check();
  await page.getByLabel('Group name').fill('  ');
  await tab.click('Create group');
  await tab.shows('.problem', 'Enter a name.');

  await page.route('**/channel/create', async (x) => x.fulfill({ response: await x.fetch(), status: 400 }), { times: 1 });
  await page.getByLabel('Group name').fill('Trip');
  await tab.click('Create group');
  await tab.shows('.problem', 'That did not work');
  await tab.click('Create group');
  await tab.shows('.conversation h2', 'Trip');
  const chats = await node.must('/conversation/channels', { uid: 'dan' });
  assert.equal(chats.filter((x) => x.channel_type === 2).length, 1);
});

test('search results follow new, recalled and deleted messages, and a press has its verdict', async (t) => {
  const group = { channel_id: 'board', ...inGroup };
  await node.must('/channel/subscriber_add', { ...group, subscribers: ['fay', 'gus', 'hal'] });
  const card = { type: 1200, content: 'Budget?', buttons: [{ id: 'yes', label: 'Approve' }] };
  const { data } = await sendAs(node, '', 'board', JSON.stringify(card), inGroup);
  for (const [uid, choice] of [['gus', 'yes'], ['hal', 'yes'], ['hal', 'other']])
    await sendAs(node, uid, 'board', JSON.stringify({ type: 1, content: 'Approve', choice, card_version: 0,
      reply: { message_id: data.message_idstr, message_seq: 1 } }), inGroup);
  const tab = await tabOf(t, 'fay');
  const hitsAre = (...expected) => becomes(() => tab.page.locator('.hit .preview').allTextContents(), expected);
  const presses = ['hal: Not counted: Approve', 'hal: Later answer: Approve', 'gus: Approve'];
  await tab.page.fill('#search', 'approve');
  await hitsAre(...presses);

  const { data: first } = await sendText(node, 'gus', 'fay', 'I approve');
  await tab.shows('.hit', 'I approve');
  await node.must('/message/delete', { channel_id: 'gus', channel_type: 1, login_uid: 'fay', message_ids: [first.message_idstr] });
  await hitsAre(...presses);
  await tab.page.locator('.hit').first().click();
  await becomes(() => tab.page.locator('.press .verdict').allTextContents(), ['Later answer: ', 'Not counted: ']);
  await tab.view('late-press');
  await node.must('/conversations/delete', { ...group, uid: 'fay' });
  await tab.shows('.empty', 'No messages found');
});

test('with a wrong clock on the device, a new answer is being written, today', async (t) => {
  await sendText(node, 'bot', 'ida', '', { is_stream: 1, client_msg_no: 'answer' });
  const tab = await tabOf(t, 'ida', 'person="bot"', { js: 'const { now } = Date; Date.now = () => now() + 3 * 86_400_000;' });
  await tab.page.waitForSelector('[data-stream]');
  assert.equal(await tab.page.locator('.message').getAttribute('data-stream'), 'open');
  await tab.shows('.day', /Today|Yesterday/); // The test can run at midnight.
});

test('at a zoom of 400 %, Reply keeps the field in sight, and a recall keeps the focus', async (t) => {
  await sendText(node, 'jo', 'kai', 'Lunch?');
  const tab = await tabOf(t, 'kai', '', { viewport: { width: 320, height: 180 } });
  const { page } = tab;
  await tab.openChat('jo');
  await tab.message('Lunch?').press('r');
  await tab.shows('.target', 'Lunch?');
  await tab.view('zoomed-reply');
  const { y, height } = await page.locator('textarea').boundingBox();
  assert.ok(y >= 0 && y + height <= 180, `the field is at ${y}`);

  await tab.say('https://example.com/menu');
  await page.locator('[data-state=sent] a').press('Delete');
  // The dialog returns the focus to the element that had it, which must outlast the recall.
  await tab.shows('dialog button:focus', 'Recall');
  await page.keyboard.press('Enter');
  await tab.lacks('dialog');
  await page.waitForSelector('.message.recalled:focus');
});
