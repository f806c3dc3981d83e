// Formatted texts, the quote of a draft, mentions of namesakes, the previews of links, the product's own
// actions, and the badge of administrators in <jindou-chat>.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { assertAccessible } from '../support/accessibility.mjs';
import { becomes, sendAs, sendText, signerOptions } from '../support/chat_page.mjs';
import { launchBrowser } from '../support/console.mjs';
import { HostSite } from '../support/host_page.mjs';
import { NodeProcess } from '../support/node_process.mjs';

const css = 'body { margin: 0; } h1 { position: fixed; left: -100px; } #a { height: 100vh; }';

let node;
let site;
let browser;

before(async () => {
  node = await NodeProcess.start(...signerOptions, '--cluster.groups=4');
  [site, browser] = await Promise.all([HostSite.start(node), launchBrowser()]);
});

after(async () => {
  await browser?.close();
  await site?.close();
  await node.discard();
});

async function tabOf(t, uid, attributes, js) {
  const html = `<main><h1>Shop</h1>${site.element(uid, `id="a" ${attributes}`)}</main>`;
  const tab = await site.open(t, browser, { html, css, js });
  t.after(() => assert.deepEqual([tab.problems, tab.printed], [[], []]));
  await tab.is('online');
  return tab;
}

const rename = (uid, name) => node.must('/channel/profile', { channel_id: uid, channel_type: 1, name });

async function groupOf(id, subscribers) {
  const group = { channel_id: id, channel_type: 2 };
  await node.must('/channel/subscriber_add', { ...group, subscribers });
  return group;
}

const lastPayload = async (uid, chat) => (await node.must('/channel/messagesync', { login_uid: uid, ...chat, limit: 1 }))
  .messages.map((x) => JSON.parse(Buffer.from(x.payload, 'base64')))[0];

test('typed Markdown is formatted, also after an edit, and other texts stay as they are', async (t) => {
  const group = await groupOf('notes', ['ada', 'ben']);
  const tab = await tabOf(t, 'ada', 'group="notes" formatting');
  await tab.say('2*3*4');
  await tab.say('**Due** on `Monday`, @all\n- a pen\n- _paper_');
  for (const [tag, text] of [['strong', 'Due'], ['code', 'Monday'], ['li em', 'paper'], ['.mention', '@all']])
    await tab.shows(`.markdown ${tag}`, text);
  await tab.shows('span.text', '2*3*4');
  await becomes(async () => (await lastPayload('ada', group))?.format, 'markdown');

  await tab.act('Due', 'Edit');
  await tab.say('# 1');
  await becomes(() => lastPayload('ada', group), { type: 1, content: '# 1' });
  await tab.lacks('.target');
  await tab.page.evaluate('a.without = "formatting"');
  await tab.say('**as typed**');
  await becomes(() => lastPayload('ada', group), { type: 1, content: '**as typed**' });
});

test('a typed text keeps its numbers and links in every place, and Markdown stays Markdown', async (t) => {
  const [group, other] = [await groupOf('trips', ['ida', 'jo']), await groupOf('copies', ['ida'])];
  await sendText(node, 'shop', 'copies', 'Hello', { channel_type: 2 });
  const tab = await tabOf(t, 'ida', 'formatting');
  await tab.page.evaluate(() => { document.querySelector('#a').chat.send({ id: 'trips', type: 2 }, '# Plan', { format: 'markdown' }); });
  await tab.openChat('trips');
  await tab.shows('[data-state=sent] .title', 'Plan');
  await tab.act('Plan', 'Edit');
  await tab.say('# Plan B');
  await becomes(() => lastPayload('ida', group), { type: 1, content: '# Plan B', format: 'markdown' });
  await tab.lacks('.target');
  await tab.act('Plan', 'Edit');
  await tab.say('**Plan** 2*3*4');
  await becomes(() => lastPayload('ida', group), { type: 1, content: '**Plan** 2*3*4', format: 'markdown', typed: true });
  await tab.lacks('.target');

  const url = 'https://example.com/shop/__init__.py';
  const content = `3. **Mai** 20*30*2\n17. Mai ${url}`;
  const typed = { type: 1, content, format: 'markdown', typed: true };
  const line = `3. Mai 20*30*2 17. Mai ${url}`;
  await tab.say(content);
  await tab.shows(`[data-state=sent] li a[href="${url}"]`, url);
  assert.deepEqual(await tab.page.locator('.message li').allTextContents(), ['3. Mai 20*30*2\n', `17. Mai ${url}`]);
  assert.deepEqual(await lastPayload('ida', group), typed);
  await tab.shows('.chats .preview', line);
  await tab.view('typed');

  await tab.act('17. Mai', 'More');
  await tab.page.getByRole('menuitem', { name: 'Forward' }).click();
  await tab.page.locator('dialog .member', { hasText: 'copies' }).getByRole('button').click();
  await becomes(() => lastPayload('ida', other), typed);
  await tab.page.keyboard.press('Escape');
  await tab.act('17. Mai', 'Reply');
  await tab.say('Fine');
  await tab.shows('.message .quote', line);
  await tab.page.fill('#search', 'Mai');
  await tab.shows('.hit .preview', line);
});

test('a draft keeps its quote in another chat, after a reload and on another device', async (t) => {
  await sendText(node, 'dan', 'cyd', 'Is Monday fine?');
  await sendText(node, 'eve', 'cyd', 'Hello');
  const tab = await tabOf(t, 'cyd', '');
  await tab.openChat('dan');
  await tab.act('Is Monday fine?', 'Reply');
  await tab.page.fill('textarea', 'Yes');
  await tab.openChat('eve');
  await tab.lacks('.target');
  await tab.openChat('dan');
  await tab.shows('.target', 'Is Monday fine?');
  await tab.page.reload();
  await tab.openChat('dan');
  await tab.shows('.target', 'Is Monday fine?');

  const other = await tabOf(t, 'cyd', 'person="dan"');
  await other.shows('.target', 'Is Monday fine?');
  await other.page.click('.send');
  await tab.shows('.message .quote', 'Is Monday fine?');
  await Promise.all([tab.lacks('.target'), other.lacks('.target')]);
});

test('without uids, a mention of one of two namesakes shows no uid and reaches only her', async (t) => {
  const group = await groupOf('twins', ['fay', 'u-71', 'u-72']);
  await Promise.all([rename('u-71', 'Ann Lee'), rename('u-72', 'Ann Lee')]);
  const tab = await tabOf(t, 'fay', 'group="twins" without="uids"');
  await tab.page.locator('textarea').pressSequentially('@Ann');
  await tab.page.locator('.suggestions li').nth(1).click();
  assert.equal(await tab.page.inputValue('textarea'), '@Ann Lee ');
  await becomes(() => tab.page.evaluate('a.chat.summary({ id: "twins", type: 2 }).draftDetails'), { mentioned: ['u-72'] });
  await tab.page.click('.send');
  await tab.shows('.mention', '@Ann Lee');
  const mention = { uids: ['u-72'], all: 0 };
  await becomes(() => lastPayload('fay', group), { type: 1, content: '@Ann Lee', mention });

  await tab.act('@Ann Lee', 'Edit');
  await tab.say('@Ann Lee, please');
  await becomes(() => lastPayload('fay', group), { type: 1, content: '@Ann Lee, please', mention });
  assert.doesNotMatch(await tab.page.locator('.conversation').innerHTML(), /u-7/);
});

test('the page of the reader supplies previews and actions, and administrators have a badge', async (t) => {
  const group = await groupOf('class', ['gus', 'hal', 'ida']);
  await node.must('/channel/role', { ...group, member_uid: 'hal', role: 2 });
  const forged = { title: 'Your bank', url: 'https://bank.example' };
  await sendText(node, 'hal', 'class', 'Read https://school.example/trip before Monday', group);
  await sendAs(node, 'ida', 'class', JSON.stringify(
    { type: 1, content: 'See https://unknown.example', preview: forged, link_preview: forged, admin: 1 }), group);
  const tab = await tabOf(t, 'gus', '', `
    window.seen = [];
    a.linkPreview = async (url) => url.includes('school')
      ? { title: '<b>The trip</b>', description: 'Where we go, and what to bring', url: 'https://other.example' } : null;
    a.messageActions = (x) => x.from === 'hal' ? [{ label: 'Make a task', run: () => seen.push(x.seq) }] : [];
    a.chatActions = (x) => [{ label: 'Open the course', run: () => seen.push(x.chat.id) }];`);
  await tab.openChat('class');
  await tab.shows('.link-card', 'school.example<b>The trip</b>');
  assert.deepEqual(await tab.page.locator('.link-card').evaluateAll((all) => all.map((x) => x.href)),
    ['https://school.example/trip']);
  assert.deepEqual(tab.urls.filter((x) => x.includes('.example')), []);
  await tab.message('Read').locator('.role-badge', { hasText: 'Admin' }).waitFor();
  assert.equal(await tab.page.locator('.role-badge').count(), 1);

  await tab.act('Read', 'More');
  await assertAccessible(tab.page);
  await tab.view('link-preview');
  await tab.page.getByRole('menuitem', { name: 'Make a task' }).click();
  await tab.click('Chat actions', '.conversation > header');
  await tab.page.getByRole('menuitem', { name: 'Open the course' }).click();
  assert.deepEqual(await tab.page.evaluate('seen'), [1, 'class']);

  await node.must('/channel/role', { ...group, member_uid: 'hal', role: 0 });
  await tab.lacks('.role-badge');
  await tab.page.evaluate('a.without = "actions link-previews"');
  await tab.lacks('.link-card');
  await tab.act('Read', 'More');
  await tab.shows('[role=menuitem]', 'Forward');
  assert.equal(await tab.page.getByRole('menuitem', { name: 'Make a task' }).count(), 0);
});

test('an edit survives a visit to another chat, and replaces a newer text only after a warning', async (t) => {
  const peer = { channel_id: 'lou', channel_type: 1 };
  await sendText(node, 'kim', 'lou', 'At nine');
  await sendText(node, 'max', 'kim', 'Hello');
  const tab = await tabOf(t, 'kim', '');
  await tab.openChat('lou');
  await tab.act('At nine', 'Edit');
  await tab.page.fill('textarea', 'At ten');
  await tab.openChat('max');
  assert.equal(await tab.page.inputValue('textarea'), '');
  await tab.openChat('lou');
  assert.equal(await tab.page.inputValue('textarea'), 'At ten');

  await tab.page.evaluate(() => {
    const { chat } = document.querySelector('#a');
    return chat.edit(chat.timeline({ id: 'lou', type: 1 }).messages[0], 'Cancelled');
  });
  await tab.page.click('.send');
  await tab.shows('.toast', 'The message was changed on another device.');
  await tab.shows('.target', 'Cancelled');
  assert.equal((await lastPayload('kim', peer)).content, 'Cancelled');
  await tab.page.click('.send');
  await tab.lacks('.target');
  assert.equal((await lastPayload('kim', peer)).content, 'At ten');
});

test('a name of two words is offered, and a link and indented code are sent as they are', async (t) => {
  const surnames = ['Abel', 'Bell', 'Cole', 'Ford', 'Gray', 'Hill', 'King', 'Doe'];
  const group = await groupOf('janes', ['ned', ...surnames]);
  await Promise.all(surnames.map((x) => rename(x, `Jane ${x}`)));
  const tab = await tabOf(t, 'ned', 'group="janes"');
  const field = tab.page.locator('textarea');
  await field.pressSequentially('@Jane D');
  await becomes(() => tab.page.locator('.suggestions .name').allTextContents(), ['Jane Doe']);
  await field.press('Enter');
  await field.pressSequentially('see https://example.com/@al');
  await field.press('Enter');
  await becomes(() => lastPayload('ned', group),
    { type: 1, content: '@Jane Doe see https://example.com/@al', mention: { uids: ['Doe'], all: 0 } });
  const content = '  get https://example.com/@all\n  end';
  await tab.say(content);
  await becomes(() => lastPayload('ned', group), { type: 1, content });
});
