// <jindou-chat> offers only what the node allows, and finds people in a closed service.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { becomes, sendText, signerOptions } from '../support/chat_page.mjs';
import { launchBrowser } from '../support/console.mjs';
import { HostSite } from '../support/host_page.mjs';
import { NodeProcess } from '../support/node_process.mjs';
import { peer } from '../support/pushes.mjs';
import { settleChats } from '../support/settle_chats.mjs';

let browser;
before(async () => { browser = await launchBrowser(); });
after(() => browser?.close());

async function start(t, ...options) {
  const node = await NodeProcess.startFor(t, ...signerOptions.filter((x) => !x.includes('groups-on')),
    '--cluster.groups=2', ...options);
  const site = await HostSite.start(node);
  t.after(() => site.close());
  async function tabOf(uid, js) {
    const tab = await site.open(t, browser, { html: site.element(uid, 'id="a"'), js });
    t.after(() => assert.deepEqual(tab.problems, []));
    await tab.is('online');
    return tab;
  }
  return { node, tabOf };
}

const actionsOf = (tab, text) => tab.message(text).locator('.actions > button')
  .evaluateAll((all) => all.map((x) => x.ariaLabel).filter((x) => /^(React|Reply|Edit|Recall)/.test(x)).join());

test('the text field and the actions follow the rights in a class of 600', async (t) => {
  const { node, tabOf } = await start(t, '--client-api.edit-age=1h');
  const g = { channel_id: 'class', channel_type: 2 };
  await node.must('/channel', { ...g, subscribers: ['ann', 'ben', ...Array.from({ length: 598 }, (_, i) => `s${i}`)] });
  for (const uid of ['ann', 'ben'])
    await sendText(node, uid, 'class', `By ${uid}`, { channel_type: 2 });
  // The page's clock can then be moved past the time limit.
  const tab = await tabOf('ann', 'const { now } = Date; window.aheadMs = 0; Date.now = () => now() + aheadMs;');
  await tab.openChat('class');
  const offers = (own, other) =>
    becomes(async () => [await actionsOf(tab, 'By ann'), await actionsOf(tab, 'By ben')], [own, other]);
  await offers('React,Reply,Edit,Recall', 'React,Reply');

  await node.must('/channel/whitelist_set', { ...g, uids: ['ben'] });
  await tab.shows('.barrier', 'You cannot write in this chat.');
  await node.must('/channel/whitelist_remove_all', g);
  await node.must('/channel/settings', { ...g, read_only: 1 });
  await tab.shows('.barrier', 'This group is read-only.');
  await offers('Recall', '');

  await node.must('/channel/role', { ...g, member_uid: 'ann', role: 1 });
  await offers('React,Reply,Edit,Recall', 'React,Reply,Recall');
  await tab.say('Still here');
  await tab.shows('[data-state=sent]', 'Still here');
  await settleChats(node, [tab]);
  assert.ok(!tab.urls.some((x) => x.endsWith('/channel/members')));
  await tab.click('Details');
  await tab.page.getByRole('switch', { name: /admins/i, checked: true }).waitFor();
  await tab.page.getByRole('button', { name: 'Silence ben' }).waitFor();
  assert.equal(await tab.page.locator('.details').getByRole('button', { name: /Add|Leave|Disband|Remove|Edit/ }).count(), 0);

  await tab.page.evaluate('aheadMs = 3_601_000');
  await node.must('/channel/role', { ...g, member_uid: 'ann', role: 0 });
  await node.must('/channel/settings', { ...g, read_only: 0 });
  await offers('React,Reply', 'React,Reply');
  await node.must('/channel/info', { ...peer('ann'), send_ban: 1 });
  await tab.shows('.barrier', 'You cannot send messages at the moment.');
});

test('an administrator silences and mentions all, although the members are hidden', async (t) => {
  const { node, tabOf } = await start(t, '--client-api.member-lists-on=false');
  const g = { channel_id: 'class', channel_type: 2 };
  await node.must('/channel', { ...g, subscribers: ['ann', 'ben', 'tea'] });
  for (const uid of ['ann', 'tea'])
    await node.must('/channel/role', { ...g, member_uid: uid, role: 2 });
  for (const uid of ['tea', 'ben'])
    await sendText(node, uid, 'class', `By ${uid}`, { channel_type: 2 });
  const tab = await tabOf('ann');
  await tab.openChat('class');
  async function openMenu(text) {
    await tab.message(text).hover();
    await tab.message(text).getByRole('button', { name: 'More' }).click();
  }
  const isSilenced = async () => (await node.must('/channel/get', { login_uid: 'ben', channels: [g] })).channels[0].silenced;
  for (const [name, silenced] of [[/^Silence/, 1], [/write again/, 0]]) {
    await openMenu('By ben');
    await tab.page.getByRole('menuitem', { name }).click();
    await becomes(isSilenced, silenced);
  }
  await openMenu('By tea');
  await tab.page.getByRole('menu').waitFor();
  assert.equal(await tab.page.getByRole('menuitem', { name: /^Silence/ }).count(), 0);
  await tab.page.locator('textarea').pressSequentially('@al');
  await tab.page.getByRole('option', { name: /@all/ }).waitFor();
});

test('Edit disappears at its time limit', async (t) => {
  const { node, tabOf } = await start(t, '--client-api.edit-age=4s');
  await sendText(node, 'bob', 'ann', 'Hello');
  const tab = await tabOf('ann');
  await tab.openChat('bob');
  await tab.say('Soon too old');
  await becomes(() => actionsOf(tab, 'Soon too old'), 'React,Reply');
});

test('New chat works in a closed service that has findPeople', async (t) => {
  const { node, tabOf } = await start(t, '--client-api.closed-on');
  const tab = await tabOf('ann', "a.findPeople = () => [{ uid: 'u-7', name: 'Doctor Lee' }];");
  await tab.click('New chat');
  assert.equal(await tab.page.getByRole('radio').count(), 0);
  await tab.page.getByLabel('Name or user ID').fill('doc');
  await tab.page.getByRole('button', { name: /Doctor Lee/ }).click();
  await tab.shows('.barrier', 'You cannot write in this chat.');
  await node.must('/channel/whitelist_add', { ...peer('u-7'), uids: ['ann'] });
  await tab.say('Hello');
  await tab.shows('[data-state=sent]', 'Hello');
  await tab.shows('.conversation h2', 'Doctor Lee');
});
