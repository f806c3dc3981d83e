// <jindou-chat live>, and slow mode in the element. The first test runs examples/live-class.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { after, before, test } from 'node:test';

import { assertAccessible } from '../support/accessibility.mjs';
import { becomes, ChatTab, phone, sendAs, sendText, signerOptions } from '../support/chat_page.mjs';
import { launchBrowser } from '../support/console.mjs';
import { startAsOn, startProgram } from '../support/documented_node.mjs';
import { HostSite } from '../support/host_page.mjs';
import { python, pythonEnv, repository } from '../support/libraries.mjs';
import { NodeProcess } from '../support/node_process.mjs';
import { settleChats } from '../support/settle_chats.mjs';

let node;
let site;
let browser;

before(async () => {
  node = await NodeProcess.start(...signerOptions, '--moderation.on', '--cluster.groups=4');
  [site, browser] = await Promise.all([HostSite.start(node), launchBrowser()]);
});

after(async () => {
  await browser?.close();
  await site?.close();
  await node.discard();
});

const inGroup = { channel_type: 2 };
const css = 'body, h1 { margin: 0 } jindou-chat { height: 90vh }';

async function say(tab, text) {
  await tab.page.fill('[part=field]', text);
  await tab.page.press('[part=field]', 'Enter');
}

async function choose(tab, text, item) {
  await tab.act(text, 'More');
  await tab.page.getByRole('menuitem', { name: item }).click();
}

test('a guest watches the example, and the coach deals with a rude viewer', async (t) => {
  const { node: own, site: address } = await startAsOn(t, 'examples/live-class/README.md');
  const [host, port] = address.split(':');
  const app = startProgram(t, python,
    ['-m', 'flask', '--app', join(repository, 'examples/live-class/spin.py'), 'run', '--host', host, '--port', port],
    { env: { ...pythonEnv, JINDOU_DATA: own.dataFolder, JINDOU_API: `http://${own.http}`,
      JINDOU_CLIENT_API: `http://${own.clientApi}` } });
  await app.until(() => app.err.includes('Running on'), 'Flask');
  const [guest, ben, coach] = await Promise.all([['', phone], ['login/ben'], ['login/coach']].map(async ([path, device]) => {
    const tab = await ChatTab.open(t, browser, device);
    await tab.page.goto(`http://${address}/${path}`);
    await tab.shows('.watchers', '3 watching');
    return tab;
  }));
  await guest.shows('.barrier', 'Log in to write');
  await settleChats(own, [guest]);
  const requests = guest.urls.length;

  await say(coach, 'Welcome');
  await say(coach, 'Warm up now');
  await choose(coach, 'Warm up now', 'Pin the message');
  await guest.shows('.pin-bar', 'Warm up now');
  await coach.click('Go to the newest message');
  await coach.click('Slow mode');
  await coach.page.getByRole('combobox').selectOption('3600');
  await coach.click('Close');
  await say(ben, '<b>Boo</b>');
  await ben.shows('[role=timer]', /write again in (60|59) min/);
  await ben.page.fill('[part=field]', 'Again');
  assert.ok(await ben.page.isDisabled('.send'));
  await guest.shows('.message', 'Ben Wu<b>Boo</b>');
  await guest.shows('.message', 'AdminCoach MayaWelcome');
  await guest.view('live-guest');
  await ben.view('live-slow');
  await assertAccessible(guest.page);

  await choose(coach, 'Boo', 'Silence Ben Wu');
  await coach.shows('.toast', 'Silenced');
  await choose(coach, 'Boo', 'Bar from the group');
  await coach.click('Bar from the group', 'dialog');
  await ben.shows('[role=status]', 'not open to viewers');
  assert.deepEqual(await ben.texts(), []);
  const bars = () => own.must('/channel/bars', { channel_id: 'spin', ...inGroup });
  assert.deepEqual((await bars()).barred, ['ben']);
  await guest.act('Boo', 'React');
  await guest.shows('.toast', 'Log in to do this.');
  await coach.act('Boo', 'Recall');
  await coach.click('Recall', 'dialog');
  await guest.lacks('.message', 'Boo');
  await coach.click('Barred and silenced users');
  await coach.shows('dialog .member', /Ben Wu.*Barred · Silenced/);
  await coach.view('live-sanctions');
  await coach.click('Undo');
  await coach.shows('dialog', 'Nobody is barred or silenced.');
  assert.deepEqual(Object.values(await bars()).flat(), []);
  await settleChats(own, [guest]);
  assert.deepEqual(guest.urls.slice(requests), []);
  assert.deepEqual([guest, ben, coach].flatMap((x) => [...x.problems, ...x.printed]), []);
});

test('the list follows the newest message, pauses, and lets a viewer report and block', async (t) => {
  await node.must('/channel/set', { channel_id: 'show', name: 'Show', admins: ['host'], public_read: 1 });
  const tab = await site.open(t, browser,
    { html: `<main><h1>Show</h1>${site.element('ann', 'live="show"')}</main>`, css }, phone);
  await tab.shows('.barrier', 'You can only watch this chat.');
  await settleChats(node, [tab]);
  const requests = tab.urls.length;
  for (let i = 1; i <= 110; i += 1)
    await sendText(node, `u${i}`, 'show', `Text ${i}.`, inGroup);
  const rude = { type: 1, content: `@u1 ${'Long\n'.repeat(50)}`, mention: { uids: ['u1'] }, reply: { message_seq: 1 } };
  await sendAs(node, 'eve', 'show', JSON.stringify(rude), inGroup);
  await sendText(node, 'eve', 'show', 'Last', inGroup);
  await tab.endsWith('Last');
  const isInView = (text) => tab.message(text).evaluate((x) => x.getBoundingClientRect().bottom <= globalThis.innerHeight
    && x.getBoundingClientRect().top >= 0);
  assert.deepEqual([(await tab.texts()).length, await isInView('Last'), await isInView('Text 110.')], [100, true, true]);
  await settleChats(node, [tab]);
  assert.deepEqual(tab.urls.slice(requests), []);

  await tab.page.locator('.timeline').evaluate((x) => x.scrollBy(0, -1e6));
  await tab.shows('.message', 'Text 1.');
  await sendText(node, 'eve', 'show', 'Rude', inGroup);
  await tab.shows('.follow', 'New messages (1)');
  await tab.endsWith('Last');
  await tab.view('live-paused');
  await tab.page.click('.follow');
  await tab.endsWith('Rude');
  await becomes(() => isInView('Rude'), true);

  await tab.message('Rude').tap();
  await tab.view('live-actions');
  await assertAccessible(tab.page);
  await tab.act('Rude', 'Report');
  await tab.page.getByLabel('Spam or fraud').check();
  await tab.page.getByRole('switch').click();
  await tab.click('Send report');
  await tab.shows('.toast', 'Thank you');
  await tab.lacks('.message', 'Rude');

  await tab.page.click('.follow');
  await node.must('/channel/set', { channel_id: 'show', public_write: 1 });
  await sendAs(node, 'host', 'show', JSON.stringify({ type: 1, content: 'Faster?', poll: { options: ['Yes', 'No'] } }), inGroup);
  await tab.page.locator('.poll-option', { hasText: 'Yes' }).tap();
  await tab.shows('.poll-footer', '1');
  // The option with the focus leaves the list.
  for (let i = 1; i <= 101; i += 1)
    await sendText(node, 'host', 'show', `More ${i}.`, inGroup);
  await tab.endsWith('More 101.');
  await tab.lacks('.follow');
  await tab.view('live-poll');

  const poll = { type: 1, content: 'Louder?', poll: { options: ['Much', 'A bit'] } };
  const { message_idstr: message_id } = (await node.must('/message/send',
    { channel_id: 'show', ...inGroup, from_uid: 'u1', payload: poll })).data;
  await tab.shows('.message', 'Louder? (Options)');
  await tab.lacks('.poll-option', 'Much');
  await tab.page.getByText('(Options)').tap();
  await tab.shows('.poll-option', 'Much');
  await tab.page.click('.follow');
  await tab.lacks('.poll-option', 'Much');
  await node.must('/message/pin', { channel_id: 'show', ...inGroup, login_uid: 'host', message_id, pinned: 1 });
  await tab.shows('.pin-bar .poll-option', 'Much');

  const silence = (silenced) => node.must('/channel/silence', { channel_id: 'show', ...inGroup, member_uid: 'ann', silenced });
  await silence(1);
  await tab.shows('.barrier', 'You have been silenced');
  await silence(0);
  await tab.lacks('.barrier');

  await node.must('/channel/set', { channel_id: 'show', public_read: 0 });
  await tab.shows('[role=status]', 'not open to viewers');
  assert.deepEqual([await tab.texts(), tab.problems], [[], []]);
});

test('a tall pinned poll leaves room for the chat, and every menu is in view', async (t) => {
  const group = { channel_id: 'tall', ...inGroup };
  await node.must('/channel/set', { channel_id: 'tall', admins: ['host'], public_read: 1, public_write: 1 });
  const payload = { type: 1, content: 'Which?', poll: { options: [...'abcdefghij'] } };
  const { message_idstr: message_id } = (await node.must('/message/send', { ...group, from_uid: 'u1', payload })).data;
  await node.must('/message/pin', { ...group, login_uid: 'host', message_id, pinned: 1 });
  await sendText(node, 'u2', 'tall', 'Newest', inGroup);
  const tab = await site.open(t, browser, { html: site.element('host', 'live="tall"'), css: `${css} jindou-chat { height: 100vh }` },
    { ...phone, viewport: { width: 390, height: 720 } });
  const isOnTop = (selector) => tab.page.locator(selector).evaluate((x) => {
    const { left, right, top, bottom } = x.getBoundingClientRect();
    return [[left + 12, top + 8], [right - 12, bottom - 8]].every((at) => x.contains(x.getRootNode().elementFromPoint(...at)));
  });

  await tab.page.locator('.pin-bar .text').tap();
  await tab.page.locator('.pin-bar').getByRole('button', { name: 'React', exact: true }).tap();
  await tab.view('live-pinned-emojis');
  assert.deepEqual([await isOnTop('.emojis'), await isOnTop('.timeline .message:has-text("Newest")')], [true, true]);
  await tab.act('Newest', 'More');
  await tab.view('live-menu');
  assert.ok(await isOnTop('.menu'));
});

test('an administrator sets slow mode in an ordinary group, and the field of a member shows the wait', async (t) => {
  await node.must('/channel/set', { channel_id: 'club', name: 'Club', admins: ['host'], members: ['ben'] });
  const [admin, ben] = await Promise.all(['host', 'ben'].map((uid) =>
    site.open(t, browser, { html: site.element(uid, 'group="club"'), css })));
  await admin.click('Details');
  await admin.page.getByLabel('Slow mode').selectOption('3600');
  await becomes(() => ben.page.locator('jindou-chat').evaluate((x) => x.chat.summary({ id: 'club', type: 2 }).slowSeconds), 3600);
  await admin.view('slow-setting');
  await say(ben, 'First');
  await ben.shows('[role=timer]', /write again in (60|59) min/);
  await say(ben, 'Second');
  await settleChats(node, [ben]);
  assert.deepEqual([await ben.page.inputValue('textarea'), (await ben.texts()).at(-1)], ['Second', 'First']);

  await ben.page.reload();
  await ben.shows('[role=timer]', /write again in (60|59) min/);
  await admin.page.getByLabel('Slow mode').selectOption('0');
  await ben.lacks('[role=timer]');
  await say(ben, 'Third');
  await admin.endsWith('Third');
});
