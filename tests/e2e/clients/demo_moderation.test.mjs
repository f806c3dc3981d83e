// A public chat in Chromium, with only a token signer: blocks, reports, a moderator, and an owner.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { Bucket } from '../support/bucket.mjs';
import { becomes, ChatTab, phone, signerOptions } from '../support/chat_page.mjs';
import { launchBrowser, pageOf, secretOf, submitLogin } from '../support/console.mjs';
import { NodeProcess } from '../support/node_process.mjs';

const insult = 'You fool <img src=x onerror=alert(1)>';

let bucket;
let node;
let browser;

before(async () => {
  bucket = await Bucket.start();
  node = await NodeProcess.start(...signerOptions, '--cluster.groups=4', '--moderation.on', ...bucket.options);
  browser = await launchBrowser();
});

after(async () => {
  await browser?.close();
  await node?.discard();
  await bucket.stop();
});

async function tabOf(t, fields, options) {
  const tab = await ChatTab.open(t, browser, options);
  t.after(() => assert.deepEqual(tab.problems, []));
  return tab.logIn(`http://${node.http}/demo/#${new URLSearchParams(fields)}`, secretOf(node, 'demo'));
}

const flip = (tab, name) => tab.page.getByRole('switch', { name }).click();

async function createGroup(tab, name, uids) {
  await tab.click('New chat');
  await tab.page.getByRole('radio', { name: 'Group' }).check();
  await tab.page.getByLabel('Group name').fill(name);
  await tab.page.getByLabel('User IDs').fill(uids);
  await tab.click('Create group');
  await tab.shows('.conversation h2', name);
}

test('a user reports and blocks, the sender recalls, and a moderator reads and bans', async (t) => {
  const [alice, bob] = await Promise.all([tabOf(t, { user: 'alice' }), tabOf(t, { user: 'bob' })]);
  // The page stores a profile beside the login. Until then, nobody finds the user or has the name.
  await Promise.all([alice.shows('.self .name', /Alice/), bob.shows('.self .name', /Bob/)]);
  await createGroup(bob, 'Club', 'alice');
  await bob.say('Listen');
  await bob.say(insult);
  await alice.openChat('Club');
  await alice.act('You fool', 'Report');
  await alice.page.getByRole('radio', { name: 'Harassment or hate' }).check();
  await alice.page.getByLabel('Note').fill('He does this every day');
  await flip(alice, 'Also block Bob');
  await alice.view('report');
  await alice.click('Send report');
  await alice.shows('.toast', 'A moderator will read your report.');
  await alice.endsWith('Message of a blocked user', 'Message of a blocked user');
  assert.doesNotMatch(await alice.page.textContent('.panes'), /fool|Bob/);
  await alice.click('Show');
  await alice.endsWith('Listen', 'Message of a blocked user');
  await alice.view('folded');

  await bob.act('You fool', 'Recall');
  await bob.click('Recall', 'dialog');
  await becomes(() => alice.page.locator('jindou-chat').evaluate(({ chat }) => chat.chats()[0].last.text), 'Listen');
  await bob.click('New chat');
  await bob.page.keyboard.type('alice\n');
  await bob.shows('.conversation h2', 'Alice');
  await bob.say('Why?');
  await bob.shows('.failure', 'You cannot write in this chat.');

  const moderator = await ChatTab.open(t, browser);
  await moderator.page.goto(pageOf(node));
  await submitLogin(moderator.page, secretOf(node, 'moderate'));
  const card = moderator.page.locator('[data-target="1/bob"]');
  await card.locator('button[data-show]').click();
  await moderator.shows('[data-report]', 'He does this every day');
  await moderator.shows('[data-evidence=message]', insult);
  await moderator.view('moderator');
  await card.locator('input[data-action=ban]').check();
  await card.locator('button[data-resolve]').click();
  await moderator.page.click('dialog[open] button[type=submit]');
  await card.waitFor({ state: 'detached' });
  await bob.is('banned');
  await bob.view('banned');
  await bob.page.locator('[slot=account] button').last().waitFor();
  assert.deepEqual(moderator.problems, []);

  await alice.click('Blocked users and groups');
  await alice.shows('.people', '@bob');
  await alice.view('block-list');
  await alice.click('Unblock');
  await alice.shows('dialog', 'You have blocked nobody.');
  await alice.endsWith('Listen', 'Message recalled');
});

test('an owner manages a group, and a member joins, reports, blocks and leaves', async (t) => {
  const [carol, dan] = await Promise.all([tabOf(t, { user: 'carol' }, { colorScheme: 'dark' }),
    tabOf(t, { user: 'dan', to: 'zoe' }, { ...phone, locale: 'zh-CN' })]);
  await dan.page.fill('textarea', 'Hello Zoe');
  await dan.click('返回聊天列表');
  await dan.shows('.row', 'Hello Zoe');
  await dan.page.reload();
  await dan.shows('.row', 'Hello Zoe');

  await node.must('/channel/profile', { channel_id: 'erin', channel_type: 1, name: 'Erin' });
  await createGroup(carol, 'Park', 'erin');
  await carol.click('Details');
  await flip(carol, 'Anybody can join');
  const id = await carol.page.textContent('.identity code');
  await dan.click('发起聊天');
  await dan.page.getByRole('radio', { name: '加入' }).check();
  await dan.page.getByLabel('群 ID').fill('unknown');
  await dan.click('加入群聊');
  await dan.shows('.problem', '没有使用此 ID 的开放群聊。');
  await dan.page.getByLabel('群 ID').fill(id);
  await dan.click('加入群聊');
  await dan.shows('.conversation h2', 'Park');
  await carol.say('Welcome');
  await dan.act('Welcome', '回应');
  await dan.click('😂');
  await carol.click('Remove a reaction');
  await carol.view('remove-reaction-dark');
  await carol.click('Remove', 'dialog');
  await carol.click('Close', 'dialog');
  await dan.lacks('.reaction');

  await carol.click('Silence Dan');
  await dan.shows('.barrier', '你在此群聊中已被禁言。');
  await carol.shows('.members', 'Silenced');
  await carol.view('owner-dark');
  await carol.click('Let Dan write again');
  await flip(carol, 'Only admins can write');
  await dan.shows('.barrier', '只有群主和管理员');
  await dan.view('phone-read-only');

  await dan.click('详情');
  await dan.click('举报群聊');
  await dan.page.getByRole('radio', { name: '其他' }).check();
  await dan.view('phone-report');
  await dan.click('提交举报');
  await dan.lacks('dialog');
  await dan.click('退出群聊');
  await flip(dan, '不允许再把我加入此群');
  await dan.click('退出群聊', 'dialog');
  await carol.lacks('.members li', 'Dan');
  await carol.click('Add members');
  await carol.page.keyboard.type('dan\n');
  await carol.shows('.problem', 'may not want to be added');
  await carol.click('Cancel');
  await carol.click('Disband group');
  await carol.click('Disband group', 'dialog');
  await carol.lacks('textarea');
  await carol.lacks('.details button', 'Disband group');
  await carol.view('disbanded-dark');

  await dan.openChat('zoe');
  await dan.click('详情');
  await dan.click('屏蔽');
  await dan.click('屏蔽', 'dialog');
  await dan.shows('.details', '解除屏蔽');
  await dan.click('关闭');
  await dan.shows('.barrier', '你已屏蔽此用户。');
  await dan.click('返回聊天列表');
  await dan.click('已屏蔽的用户和群聊');
  await dan.shows('.people', new RegExp(`@zoe.*${id}`));
  await dan.view('phone-block-list');
});

test('a user uploads a profile picture and hides read marks', async (t) => {
  const fay = await tabOf(t, { user: 'fay' });
  const choose = (buffer) => fay.page.setInputFiles('dialog [type=file]', { name: 'me.png', mimeType: 'image/png', buffer });
  await fay.shows('.self', 'Fay');
  await fay.page.click('.self');
  await choose(Buffer.from('text'));
  await fay.shows('.problem', 'This file is not a picture.');
  await choose(await fay.page.screenshot());
  await fay.page.getByRole('radio', { name: 'Picture 1', exact: true, checked: true }).waitFor();
  await flip(fay, 'Show when I have read a message');
  await fay.view('profile');
  await fay.click('Save');
  await becomes(() => fay.page.locator('.self img').evaluate((x) => [x.src.split(':')[0], x.naturalWidth]),
    ['http', 192]);
  assert.deepEqual(await node.must('/user/privacy', { uid: 'fay' }), { hide_read_marks: 1, only_contacts_add: 0 });

  // With fingerprint protection, a canvas returns other pixels than it has got.
  await fay.page.evaluate(() => {
    for (const { prototype } of [CanvasRenderingContext2D, OffscreenCanvasRenderingContext2D])
      prototype.getImageData = (x, y, width, height) => new ImageData(width, height);
  });
  await fay.page.click('.self');
  await choose(await fay.page.screenshot({ clip: { x: 0, y: 0, width: 300, height: 200 } }));
  await fay.page.waitForSelector('.pictures :checked + .avatar img[src^="data:image/png"]');
  await fay.click('Save');
  await becomes(() => fay.page.locator('.self img').evaluate((x) => x.naturalWidth), 300);
});
