// What a conversation does in Chromium: reading, long histories, rich text, pictures and the focus.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import axe from 'axe-core';

import { Api, group, moved } from '../support/api.mjs';
import { Bucket } from '../support/bucket.mjs';
import { becomes, ChatTab, phone, sendAs, sendText, signerOptions } from '../support/chat_page.mjs';
import { launchBrowser } from '../support/console.mjs';
import { NodeProcess } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';
import { settleChats } from '../support/settle_chats.mjs';

let bucket;
let node;
let browser;

before(async () => {
  bucket = await Bucket.start();
  node = await NodeProcess.start(...signerOptions, '--cluster.groups=4', ...bucket.options);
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
  return tab.logIn(`http://${node.http}/demo/#${new URLSearchParams(fields)}`,
    readFileSync(join(node.dataFolder, 'demo.secret'), 'utf8').trim());
}

/** The messages whose end is on the screen, as pairs of the sequence number and the position. */
const screenOf = (tab) => tab.page.locator('.timeline').evaluate((list) => {
  const { top, bottom } = list.getBoundingClientRect();
  return [...list.querySelectorAll('.marks')]
    .map((x) => [Number(x.closest('.message').dataset.seq), x.getBoundingClientRect()])
    .filter(([, x]) => x.bottom >= top && x.top <= bottom).map(([seq, x]) => [seq, x.top]);
});

const lastOnScreen = async (tab) => (await screenOf(tab)).at(-1)?.[0];

const readPositionOf = async (uid) =>
  (await node.must('/conversation/sync', { uid, msg_count: 1 }))[0].readed_to_msg_seq;

/** Makes a group with `count` messages, of which `uid` has read the first `read`. */
async function history(id, uid, count, read) {
  await node.must('/channel', { ...group(id), subscribers: [uid, 'ann'] });
  const old = moved(group(id), 1, count - 1);
  old.messages.forEach((x, i) => {
    x.payload = btoa(JSON.stringify({ type: 1, content: `line ${i + 1}${i % 7 ? '' : '\nmore'}.` }));
  });
  await (await Api.of(node)).ok('/import/messages', { channels: [old] });
  await sendText(node, 'ann', id, 'the newest', { channel_type: 2 });
  await node.must('/import/conversations', { conversations: [{ uid, ...group(id), readed_to_msg_seq: read }] });
  assert.equal(await readPositionOf(uid), read);
  await settle(node, { timersOf: ['notices'] });
}

/** Asserts that axe-core finds nothing in either theme, and saves a picture of each. */
async function check(tab, name) {
  await tab.page.evaluate(axe.source);
  for (const theme of ['dark', 'light']) {
    await tab.page.locator('jindou-chat').evaluate((x, y) => x.setAttribute('theme', y), theme);
    await tab.page.waitForSelector(`.frame[data-theme=${theme}]`);
    await tab.view(`${name}-${theme}`);
    // A theme changes only colours, so the other rules run once.
    const { violations } = await tab.page.evaluate((only) =>
      globalThis.axe.run({ ...only, resultTypes: ['violations'], preload: false }),
    theme === 'dark' ? { runOnly: ['color-contrast', 'link-in-text-block'] } : {});
    assert.deepEqual(violations.flatMap(({ id, nodes }) =>
      nodes.map((x) => `${name} ${theme} ${id} ${x.target}: ${x.failureSummary}`)), []);
  }
}

test('a chat opens at the first unread message, and marks only what was seen', async (t) => {
  await history('long', 'bea', 500, 100);
  const tab = await tabOf(t, { user: 'bea', group: 'long' });
  await tab.shows('.unread-line + .message', 'line 101.');
  await tab.page.waitForSelector('.to-newest .badge');
  const seen = await lastOnScreen(tab);
  assert.ok((await screenOf(tab))[0][0] >= 99 && seen > 105 && seen < 125, `${seen}`);
  await becomes(() => readPositionOf('bea'), seen);
  await tab.shows('.to-newest .badge', `${500 - seen}`);
  await tab.view('first-unread');

  // Each step moves a message by exactly that step, also when rows come and go.
  const list = tab.page.locator('.timeline');
  for (const [step, isDone] of [[450, (x) => x > 220], [-450, (x) => x < 90]]) {
    while (!isDone(await lastOnScreen(tab))) {
      const [seq, top] = (await screenOf(tab)).at(step > 0 ? -1 : 0);
      const moves = await list.evaluate(async (x, [by, key]) => {
        const marks = x.querySelector(`[data-seq="${key}"] .marks`);
        const from = marks.getBoundingClientRect().top;
        x.scrollTop += by;
        const to = marks.getBoundingClientRect().top;
        await new Promise((done) => globalThis.requestAnimationFrame(() => setTimeout(done)));
        return { wanted: to - from, after: marks.getBoundingClientRect().top - from, from };
      }, [step, seq]);
      assert.ok(Math.abs(moves.after - moves.wanted) <= 1 && Math.abs(moves.from - top) <= 1,
        JSON.stringify({ seq, top, ...moves }));
      assert.ok(await tab.page.locator('.message').count() <= 100);
    }
  }

  // A jump to a search result does not mark the messages that it skips.
  const unread = await tab.page.textContent('.to-newest .badge');
  assert.ok(Number(unread) > 260, unread);
  await tab.page.fill('#search', 'line 402');
  await tab.page.locator('.hit', { hasText: 'line 402' }).click();
  await tab.shows('.marked:focus', 'line 402');
  await settleChats(node, [tab]);
  assert.equal(await tab.page.textContent('.to-newest .badge'), unread);
  await tab.say('an answer');
  await tab.endsWith('the newest', 'an answer');
  await becomes(() => lastOnScreen(tab), 501);
  await tab.lacks('.badge');
});

test('what arrives in a hidden page stays unread, and does not scroll away', async (t) => {
  await sendText(node, 'ann', 'cem', 'seen');
  const tab = await tabOf(t, { user: 'cem', to: 'ann' });
  await tab.endsWith('seen');
  await tab.lacks('.badge');
  const hide = (hidden) => tab.page.evaluate(`
    Object.defineProperty(document, 'hidden', { value: ${hidden}, configurable: true });
    document.dispatchEvent(new Event('visibilitychange'));`);
  await hide(true);
  for (let i = 2; i <= 11; i++)
    await sendText(node, 'ann', 'cem', `note ${i}.${'\nmore'.repeat(5)}`);
  await tab.shows('.to-newest .badge', '10');
  await tab.shows('.unread-line + .message', 'note 2.');
  const moveElement = (top) => tab.page.locator('jindou-chat').evaluate((x, y) => {
    x.style.translate = `0 ${y}`;
    return new Promise((done) => new globalThis.IntersectionObserver(() => setTimeout(done)).observe(x));
  }, top);
  // The tab is visible again, but the element is below the screen.
  await moveElement('200vh');
  await hide(false);
  await settleChats(node, [tab]);
  assert.equal(await tab.page.textContent('.to-newest .badge'), '10');
  await moveElement('0');
  await tab.shows('.to-newest .badge', `${11 - await lastOnScreen(tab)}`);
  await tab.page.locator('.to-newest button').press('Enter');
  await tab.lacks('.badge');
  await tab.shows('.message:focus', 'note 11.');
});

const answer = ['## Three flats\nThe **second** is closest. See [the map](https://maps.example/a).\n\n'
  + '| Flat | District | Available from | Rent |\n|---|---|---|--:|\n| Loft | Schwabing | January | 1,450 |\n',
'| Studio | Maxvorstadt | March | 980 |\n\n1. Book a visit\n   - bring an `ID`\n2. Sign\n\n'
  + '> Prices can change.\n\n```sh\nflats list --near ',
'university\n```\n![plan](https://pictures.example/p.png) [run](javascript:run()) <b>x</b>'];

test('links, Markdown and right-to-left text, on a desktop and a phone', async (t) => {
  const tab = await tabOf(t, { user: 'dua', to: 'bot' });
  await sendText(node, 'bot', 'dua', 'مرحبا! هل الشقة ما زالت متاحة؟\nشكرا.');
  await sendAs(node, 'dua', 'bot', JSON.stringify(
    { type: 1, format: 'markdown', content: '**Yes**: `3 rooms`, [plan](https://a.example)' }));
  await sendText(node, 'bot', 'dua', '请看https://de.wikipedia.org/wiki/München。谢谢');
  await sendText(node, 'bot', 'dua', '', { client_msg_no: 'answer', is_stream: 1 });
  const event = (id, type, delta) => node.must('/message/event', { from_uid: 'bot',
    channel_id: 'dua', channel_type: 1, client_msg_no: 'answer', event_id: id,
    event_type: `stream.${type}`, payload: delta && { kind: 'text', delta } });
  await event('1', 'delta', answer[0]);
  await tab.shows('[data-stream=open] td', '1,450');
  await event('2', 'delta', answer[1]);
  await tab.shows('[data-stream=open] ol ul code', 'ID');
  await tab.shows('[data-stream=open] pre', 'flats list');
  await event('3', 'delta', answer[2]);
  // A mark before the end would cause a push, although the user has watched the answer.
  const unread = () => tab.page.locator('jindou-chat').evaluate((x) => x.unread);
  await becomes(unread, 1);
  await event('4', 'close');
  await becomes(unread, 0);
  await tab.shows('[data-stream=closed]', '[run](javascript:run()) <b>x</b>');
  await becomes(() => lastOnScreen(tab), 4);
  assert.deepEqual(await tab.page.locator('.text a').evaluateAll((all) =>
    all.map((x) => `${x.textContent} ${x.href}`)), [
    'plan (a.example) https://a.example/',
    'https://de.wikipedia.org/wiki/München https://de.wikipedia.org/wiki/M%C3%BCnchen',
    'the map (maps.example) https://maps.example/a',
    'plan (pictures.example) https://pictures.example/p.png']);
  assert.deepEqual(tab.urls.filter((x) => x.includes('.example')), []);

  const rightEdges = await tab.message('مرحبا').locator('.text').evaluate((x) => {
    const range = x.ownerDocument.createRange();
    range.selectNodeContents(x);
    return [...range.getClientRects()].filter((y) => y.width > 0).map((y) => Math.round(y.right));
  });
  assert.ok(rightEdges.length > 1 && new Set(rightEdges).size === 1, `${rightEdges}`);
  await tab.page.setViewportSize({ width: 1180, height: 900 });
  await check(tab, 'markdown');
  await tab.page.setViewportSize({ width: 390, height: 960 });
  await tab.view('phone-markdown');

  await sendText(node, 'bot', 'dua', `${'word '.repeat(700)}the end`);
  await tab.click('Show the rest');
  await tab.shows('.message:focus', 'the end');
});

test('a picture has a preview and a caption, and its message shows the thumbnail', async (t) => {
  const tab = await tabOf(t, { user: 'eli', to: 'ann' }, phone);
  const url = await tab.page.evaluate(`{
    const canvas = Object.assign(document.createElement('canvas'), { width: 1600, height: 1000 });
    const pen = canvas.getContext('2d');
    for (const [colour, path] of [['#ffd8a8', 'M0 0H1600V1000H0z'], ['#4458c9', 'M0 1000L700 300L1400 1000z']]) {
      pen.fillStyle = colour;
      pen.fill(new Path2D(path));
    }
    // Only a large file gets a thumbnail.
    const noise = pen.createImageData(128, 128);
    pen.putImageData(new ImageData(crypto.getRandomValues(noise.data), 128), 1472, 872);
    canvas.toDataURL();
  }`);
  await tab.page.waitForSelector('.attach');
  await tab.page.setInputFiles('[type=file]',
    { name: 'view.png', mimeType: 'image/png', buffer: Buffer.from(url.split(',')[1], 'base64') });
  await becomes(() => tab.page.locator('.picture-preview').evaluate((x) =>
    [...x.getContext('2d').getImageData(5, 5, 1, 1).data]), [0xff, 0xd8, 0xa8, 0xff]);
  await tab.page.getByPlaceholder('Add a caption').fill('The view from the balcony, early in the morning');
  await check(tab, 'phone-preview');
  await tab.page.click('.send');
  await tab.shows('[data-state=sent]:has(.photo)', 'The view from the balcony');
  await becomes(() => tab.page.locator('.photo img').evaluate((x) => x.naturalWidth), 640);
  assert.equal(await tab.page.locator('.message').count(), 1);
  await tab.view('phone-caption');
  await tab.page.click('.photo');
  await becomes(() => tab.page.locator('.viewed').evaluate((x) => x.naturalWidth), 1600);
});

test('emojis by keyboard, a draft after a reload, and the focus after a recall', async (t) => {
  await sendText(node, 'ann', 'fin', 'see https://example.com');
  const tab = await tabOf(t, { user: 'fin', to: 'ann' });
  const press = async (...keys) => {
    for (const key of keys)
      await tab.page.keyboard.press(key);
  };
  await tab.page.fill('textarea', 'ab');
  await press('ArrowLeft', 'Tab', 'Enter');
  await tab.shows('.emoji-grid :focus', '😀');
  await press('ArrowDown', 'ArrowRight');
  await check(tab, 'emojis');
  await press('Enter');
  await becomes(() => tab.page.inputValue('textarea:focus'), 'a🙂b');
  await press('Tab', 'Enter');
  await tab.shows('.emoji-grid :focus', '😀');
  await press('Escape');
  await tab.page.waitForSelector('textarea:focus');
  await tab.lacks('.emoji-grid');
  await tab.page.reload();
  await becomes(() => tab.page.inputValue('textarea'), 'a🙂b');

  await tab.message('see').press('+');
  await tab.click('More emojis');
  await tab.shows('dialog .emoji-grid :focus', '😀');
  await tab.view('more-emojis');
  await press('End', 'Enter');
  await tab.shows('.message:focus .reaction', '🚩');

  await tab.say('a mistake');
  await tab.act('a mistake', 'Recall');
  await tab.click('Recall', 'dialog');
  await tab.shows('.mine:focus', 'Message recalled');
  await tab.page.locator('.text a').focus();
  await node.must('/message/delete',
    { login_uid: 'ann', channel_id: 'fin', channel_type: 1, message_seqs: [1] });
  await tab.shows('[data-seq="1"]:focus', 'Message recalled');
  assert.deepEqual(tab.urls.filter((x) => !/^(\w+:\/\/127\.0\.0\.1|data):/.test(x)), []);
});

test('axe-core finds nothing in a group with all colours, a search and a failure', async (t) => {
  const senders = ['ua', 'ub', 'uc', 'ud', 'ue', 'uf']; // Each gets another colour.
  await node.must('/channel', { ...group('six'), subscribers: ['gil', ...senders] });
  for (const [i, uid] of senders.entries()) {
    await sendAs(node, uid, 'six', JSON.stringify({ type: 1, content: 'hello @gil',
      mention: { uids: ['gil'] }, reply: { message_seq: i, from_uid: 'uf', payload: { content: 'hi' } } }),
    { channel_type: 2 });
  }
  const tab = await tabOf(t, { user: 'gil', group: 'six' }, { viewport: { width: 1180, height: 1100 } });
  await tab.page.locator('[data-seq="6"]').press('+');
  await tab.click('👍');
  await tab.shows('.reaction', '1');
  await tab.say(`too long${'\u200b'.repeat(30_000)}`);
  await tab.page.waitForSelector('[data-state=failed]');
  await tab.page.fill('#search', 'hello');
  await tab.shows('.hit', 'hello');
  await check(tab, 'group');
});
