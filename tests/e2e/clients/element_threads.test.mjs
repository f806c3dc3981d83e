// The number of replies and the panel of a thread, in <jindou-chat> and /embed.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';

import { becomes } from '../support/chat_page.mjs';
import { NodeProcess } from '../support/node_process.mjs';
import { settleChats } from '../support/settle_chats.mjs';
import { checkView, ShopSite } from '../support/shop_site.mjs';
import { verb } from '../support/verbs.mjs';

let shop;
let node;

before(async () => {
  ({ node } = shop = await ShopSite.start('--client-api.history=since-join', '--files.dir=files'));
});

after(() => shop?.close());

const say = (chat, content, reply) => shop.post('ben', chat, { type: 1, content, reply });
const recall = (chat, { message_id }) => node.must('/message/delete', { ...chat, message_ids: [message_id] });
const threadIs = (tab, ...expected) => becomes(() => tab.page.locator('.thread .text').allTextContents(), expected);

async function answer({ page }, text) {
  await page.fill('.thread textarea', text);
  await page.click('.thread .send');
}

test('a thread works with the keyboard, has its own draft and files, and follows recalls', async (t) => {
  const chat = await shop.group('team', 'ann', 'ben');
  const root = await say(chat, 'Lunch?');
  const first = await say(chat, 'At noon', root);
  await say(chat, 'Another subject');
  const tab = await shop.open(t, 'ann', 'group="team" back-button');
  const { page } = tab;
  await page.fill('textarea', 'For all');
  await page.getByRole('button', { name: '1 reply' }).press('Enter');
  await threadIs(tab, 'Lunch?', 'At noon');
  await page.keyboard.type('Yes\nDraft');
  await tab.shows('.thread [data-state=sent]', 'Yes');
  await tab.shows('.reply-count', '2 replies');
  await say(chat, 'Or later', first);
  await threadIs(tab, 'Lunch?', 'At noon', 'Yes', 'Or later');
  await page.click('.thread .quote');
  await tab.shows('.thread .message:focus', 'At noon');
  await page.keyboard.press('r');
  await tab.shows('.thread .target', 'At noon');
  await checkView(tab, 'thread');
  await page.keyboard.press('Escape');
  await tab.lacks('.target');
  await page.keyboard.press('Escape');
  await tab.shows('.reply-count:focus', '3 replies');
  assert.deepEqual(await tab.texts(), ['Lunch?', 'At noon', 'Another subject', 'Yes', 'Or later']);

  await tab.message('Or later').press('t');
  await becomes(() => page.locator('textarea').evaluateAll((all) => all.map((x) => x.value)), ['For all', 'Draft']);
  await recall(chat, root);
  await recall(chat, first);
  await threadIs(tab, 'Message recalled', 'Yes', 'Or later');
  await tab.shows('.recalled .reply-count', '2 replies');
  await page.fill('.thread textarea', 'The menu');
  await page.locator('.thread textarea').evaluate((x) => {
    const clipboardData = new DataTransfer();
    clipboardData.items.add(new File(['soup'], 'menu.txt'));
    x.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, composed: true }));
  });
  await page.click('.thread .send');
  await tab.shows('.thread [data-state=sent]', 'menu.txt');
  assert.equal(await page.locator('.uploads li').count(), 0);
  await node.must('/channel/settings', { ...chat, frozen: 1 });
  await tab.shows('.thread .barrier', 'closed');
  await page.goBack();
  await tab.lacks('.thread');
  await page.evaluate('a.without = "threads"');
  await tab.lacks('.reply-count');
  assert.deepEqual([...tab.problems, ...tab.printed], []);
});

test('on a phone, the panel marks nothing as read beyond a message that it leaves out', async (t) => {
  const chat = await shop.group('club', 'cem', 'ben');
  const root = await say(chat, 'Root');
  await say(chat, 'One', root);
  const view = await shop.embed(t, { uid: 'cem', group: 'club', lang: 'ar' });
  const { tab, page } = view;
  const readTo = () => page.locator('jindou-chat').evaluate((x) => x.chat.chats()[0]?.readTo);
  await page.tap('.reply-count');
  await threadIs(tab, 'Root', 'One');
  await say(chat, 'Two', root);
  await becomes(readTo, 3);
  await say(chat, 'Unseen');
  await say(chat, 'Three', root);
  await answer(tab, 'Four');
  await threadIs(tab, 'Root', 'One', 'Two', 'Three', 'Four');
  await checkView(tab, 'thread-phone');
  await settleChats(node, [tab]);
  assert.equal(await readTo(), 3);
  await view.send({ type: 'back' });
  await tab.lacks('.thread');
  await becomes(readTo, 6);
  assert.deepEqual(tab.problems, []);
});

test('a late joiner reads and answers a thread without its root', async (t) => {
  const chat = await shop.group('board', 'ben');
  const root = await say(chat, 'Secret plan');
  await say(chat, 'Secret answer', root);
  await node.must('/channel/subscriber_add', { ...chat, subscribers: ['dan'] });
  await say(chat, 'Agreed', { ...root, payload: { type: 1, content: 'Secret plan' } });
  const tab = await shop.open(t, 'dan', 'group="board"');
  await tab.act('Agreed', 'More');
  await tab.page.getByText('Open the thread').click();
  await tab.shows('.thread', 'The first message is not available');
  await answer(tab, 'To what?');
  await tab.shows('.thread', '2 replies');
  await threadIs(tab, 'Agreed', 'To what?');
  assert.doesNotMatch(await tab.page.textContent('.frame'), /Secret/);
  await checkView(tab, 'thread-without-root');
});

test('a long thread loads page by page, renders a part, and ends at an own reply', async (t) => {
  const chat = await shop.group('crowd', 'eva', 'ben');
  const root = await say(chat, 'Root');
  await Promise.all(Array.from({ length: 160 }, () => say(chat, 'Me too', root)));
  // The page keeps one node for the root, which the panel must leave in the timeline.
  const tab = await shop.open(t, 'eva', 'group="crowd"', `const kept = document.createElement('mark');
    kept.append('Kept'); a.renderMessage = (x) => x.seq === 1 ? kept : undefined;`);
  const { page } = tab;
  await tab.click('160 replies');
  await tab.shows('.thread .text', 'Root');
  await tab.shows('.thread .text', 'Me too');
  await settleChats(node, [tab]);
  assert.equal(tab.urls.filter((x) => x.endsWith('/message/thread')).length, 1);
  await tab.shows('[slot^=message] mark', 'Kept');
  await becomes(() => page.locator('.thread .timeline').evaluate((x) => {
    x.scrollTop += 500;
    return !!x.querySelector('[data-seq="60"]');
  }), true);
  await answer(tab, 'Enough');
  await tab.shows('.thread [data-seq="162"]', 'Enough');
  await tab.shows('.thread [data-seq="161"]', 'Me too');
  await becomes(() => page.locator('.thread .timeline').evaluate((x) => x.scrollHeight - x.scrollTop - x.clientHeight < 2), true);
  assert.ok(await page.locator('.thread .message').count() < 120);
  assert.deepEqual(tab.problems, []);
});

/** Is true if the whole bubble with this text is on the screen, in the panel. */
const isInSight = ({ page }, text) => page.locator('.thread .timeline').evaluate((list, wanted) => {
  const found = [...list.querySelectorAll('.text')].find((x) => x.textContent === wanted);
  const [own, all] = [found?.closest('.bubble'), list].map((x) => x?.getBoundingClientRect());
  return own?.top >= all.top && own.bottom <= all.bottom;
}, text);
const inSight = (tab, text) => becomes(() => isInSight(tab, text), true);

test('a long thread opens at the chosen reply, and leads to its root, its quotes and its end', async (t) => {
  const chat = await shop.group('heating', 'fay', 'ben');
  const root = await say(chat, 'Root');
  const crowd = () => Promise.all(Array.from({ length: 70 }, () => say(chat, 'Me too', root)));
  await crowd();
  const middle = await say(chat, 'Middle', root);
  await crowd();
  await say(chat, 'Chosen', middle);
  await shop.post('fay', chat, { type: 1, content: 'Newest', reply: root });
  const { tab, page } = await shop.embed(t, { uid: 'fay', group: 'heating' });
  await tab.message('Chosen').press('t');
  await tab.shows('.thread .marked', 'Chosen');
  await inSight(tab, 'Chosen');
  await checkView(tab, 'thread-long');
  await page.tap('.thread .quote');
  await inSight(tab, 'Middle');
  await page.locator('.thread .to-newest button').tap();
  await inSight(tab, 'Newest');
  await page.locator('.thread > header').getByRole('button', { name: 'Root' }).tap();
  await inSight(tab, 'Root');
  await page.locator('.thread .to-newest button').tap();
  await inSight(tab, 'Newest');
  await becomes(() => page.locator('.thread .timeline').evaluate((x) => {
    x.scrollTop -= 500;
    return !!x.querySelector('[data-seq="1"]');
  }), true);
  assert.deepEqual(tab.problems, []);
});

test('a thread opens at its first unread reply, and later where the user has left it', async (t) => {
  const chat = await shop.group('news', 'gil', 'ben');
  const root = await say(chat, 'Root');
  const crowd = (text) => Promise.all(Array.from({ length: 40 }, () => say(chat, text, root)));
  await crowd('Old');
  await shop.post('gil', chat, { type: 1, content: 'Read so far', reply: root });
  await say(chat, 'First new', root);
  await crowd('New');
  const tab = await shop.open(t, 'gil', 'group="news"', 'a.active = false');
  const { page } = tab;
  await tab.message('First new').locator('.quote').click();
  await tab.click('82 replies');
  await inSight(tab, 'First new');
  await tab.shows('.thread .unread-line:has(+ [data-seq="43"])', 'New messages');
  await checkView(tab, 'thread-unread');
  await becomes(() => page.locator('.thread .timeline').evaluate((x) => {
    x.scrollTop -= 500;
    return x.scrollTop === 0 && !!x.querySelector('[data-seq="1"]');
  }), true);
  await page.locator('.thread .to-newest').waitFor();
  await page.locator('.thread > header').getByRole('button', { name: 'Close' }).click();
  await tab.click('82 replies');
  await inSight(tab, 'Root');
});

test('a draft survives a reload, and a recall or a line keeps no reply unread', async (t) => {
  const chat = await shop.group('notes', 'hal', 'ben');
  const root = await say(chat, 'Root');
  await say(chat, 'One', root);
  const view = await shop.embed(t, { uid: 'hal', group: 'notes' });
  const { tab, page } = view;
  await page.tap('.reply-count');
  await page.fill('.thread textarea', 'Half a thought');
  await page.locator('jindou-chat').evaluate((x) => { x.active = false; });
  await recall(chat, await say(chat, 'Oops', root));
  await shop.post('', chat, { type: 1100, action: 'status', content: 'Ben is here' }, { header: { red_dot: 0 } });
  await say(chat, 'Two', root);
  await threadIs(tab, 'Root', 'One', 'Two');
  await page.locator('jindou-chat').evaluate((x) => { x.active = true; });
  await becomes(() => page.locator('jindou-chat').evaluate((x) => x.chat.chats()[0]?.readTo), 5);

  const other = await shop.open(t, 'hal', 'group="notes"');
  await other.click('2 replies');
  await other.page.fill('.thread textarea', 'A whole thought');
  await settleChats(node, [other]);
  await other.page.reload();
  await other.click('2 replies');
  await becomes(() => other.page.locator('textarea').evaluateAll((all) => all.map((x) => x.value)),
    ['', 'A whole thought']);
});

test('Stop stays in its place while the answer grows', async (t) => {
  const chat = await shop.group('desk', 'ida', 'ben');
  const root = await say(chat, 'Root');
  await shop.post('ben', chat, { type: 1, content: '', reply: root, stoppable_by: ['ida'] },
    { client_msg_no: 'answer', is_stream: 1 });
  const tab = await shop.open(t, 'ida', 'group="desk"');
  await tab.click('1 reply');
  const stop = tab.page.locator('.thread .stop-answer');
  let pieces = 0;
  async function staysDuring(lines) {
    const before = await stop.boundingBox();
    pieces += 1;
    await node.must('/message/event', { ...chat, from_uid: 'ben', client_msg_no: 'answer', event_id: `${pieces}`,
      event_type: 'stream.delta', payload: { kind: 'text', delta: `${'Line\n\n'.repeat(lines)}Piece ${pieces}\n\n` } });
    await tab.shows('.thread [data-stream=open] p', `Piece ${pieces}`);
    const { x, y } = await stop.boundingBox();
    assert.ok(Math.abs(x - before.x) + Math.abs(y - before.y) < 2, `from ${before.y} to ${y}`);
  }
  await staysDuring(2);
  await staysDuring(16);
  // With messages below it, the button is no longer at the lower edge.
  await say(chat, 'Later', root);
  await say(chat, 'Still later', root);
  await tab.shows('.thread .text', 'Still later');
  await tab.page.locator('.thread .timeline').evaluate((x) => x.scrollTo(0, x.scrollHeight - x.clientHeight - 60));
  await stop.hover();
  await staysDuring(3);
  await tab.page.mouse.down();
  await staysDuring(3);
  await tab.page.mouse.up();
  await tab.shows('.thread [data-stream=cancelled]', 'Piece 4');
});

// This test replaces the node, so it comes last.
test('after a restore, a draft stays with its root, and does not go to another message', async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'jindou-backup-'));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  const backup = join(folder, 'backup');
  const run = async (...args) => assert.equal((await verb(`--node.data-dir=${node.dataFolder}`, ...args)).code, 0);
  const chat = await shop.group('past', 'joe', 'ben');
  await say(chat, 'Kept reply', await say(chat, 'Kept root'));
  await run(`--monitor.addr=${node.monitor}`, '--backup-to', backup);
  await say(chat, 'Lost reply', await say(chat, 'Lost root'));
  const tab = await shop.open(t, 'joe', 'group="past"');
  const { page } = tab;
  async function openRoot(seq, ...texts) {
    await page.click(`.conversation [data-seq="${seq}"] .reply-count`);
    await threadIs(tab, ...texts);
    return page.locator('.thread textarea');
  }
  await (await openRoot(1, 'Kept root', 'Kept reply')).fill('For the kept one');
  await (await openRoot(3, 'Lost root', 'Lost reply')).fill('For the lost one');

  await node.discard();
  const options = node.options.map((x) => x.replace(/^(--client-api.addr=).*/, `$1${node.clientApi}`));
  shop.site.node = shop.node = node = new NodeProcess([...options, `--gateway.ws-addr=${node.ws}`]);
  await run('--files.dir=files', '--restore-from', backup);
  await node.run();
  await say(chat, 'Other reply', await say(chat, 'Other root'));
  await page.evaluate('a.chat.reconnect()');
  await tab.lacks('.thread');
  assert.equal(await (await openRoot(3, 'Other root', 'Other reply')).inputValue(), '');
  assert.equal(await (await openRoot(1, 'Kept root', 'Kept reply')).inputValue(), 'For the kept one');
});
