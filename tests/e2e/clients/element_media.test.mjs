// Videos, voice messages and unreadable files in <jindou-chat>, and its pop-up among a site's pages.
import assert from 'node:assert/strict';
import { appendFileSync, mkdirSync, readFileSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';

import { assertAccessible } from '../support/accessibility.mjs';
import { becomes, phone, sendAs, sendText, signerOptions } from '../support/chat_page.mjs';
import { launchBrowser } from '../support/console.mjs';
import { putFile } from '../support/file_store.mjs';
import { HostSite } from '../support/host_page.mjs';
import { NodeProcess } from '../support/node_process.mjs';
import { wave } from '../support/sounds.mjs';

const css = 'body { margin: 0; } h1 { position: fixed; left: -100px; } #a { height: 100vh; }';
const person = (channel_id) => ({ channel_id, channel_type: 1 });

let node;
let site;
let browser;

before(async () => {
  node = await NodeProcess.start(...signerOptions, '--cluster.groups=4', '--files.dir=files',
    '--storage.reserve-bytes=0');
  [site, browser] = await Promise.all([HostSite.start(node), launchBrowser()]);
  site.images = [site.api];
});

after(async () => {
  await browser?.close();
  await site?.close();
  await node.discard();
});

async function tabOf(t, uid, attributes = '', { around = (x) => x, style = '', ...options } = {}) {
  const html = `<main><h1>Shop</h1>${around(site.element(uid, `id="a" ${attributes}`))}</main>`;
  const tab = await site.open(t, browser, { html, css: css + style }, options);
  t.after(() => assert.deepEqual([tab.problems, tab.printed], [[], []]));
  await isOnline(tab);
  return tab;
}

const has = (tab, code, value) => becomes(() => tab.page.evaluate(code), value);

const isOnline = (tab) => has(tab, 'a.chat?.status', 'online');

/** Runs axe-core. For screenshots, it also shows a phone, and languages with other layouts. */
async function check(tab, name) {
  const { page } = tab;
  await assertAccessible(page);
  if (!process.env.JINDOU_SCREENSHOTS)
    return;
  const own = page.viewportSize();
  for (const [lang, theme] of [['de', 'light'], ['ar', 'dark'], ['en', 'light']]) {
    await page.evaluate(`a.lang = '${lang}'; a.theme = '${theme}'`);
    for (const viewport of [phone.viewport, own]) {
      await page.setViewportSize(viewport);
      await assertAccessible(page);
      await tab.view(`${name}-${lang}-${viewport.width}`);
    }
  }
}

async function upload(from, to, content_type, body) {
  const asked = await node.must('/file/upload', { login_uid: from, ...person(to), size: body.length, content_type });
  await putFile(asked, body);
  return asked.key;
}

const payloadsOf = async (uid, peer) =>
  (await node.history(uid, peer, 1)).map((x) => JSON.parse(Buffer.from(x.payload, 'base64')));

/** Returns an MP4 file as a phone writes it: stored on its side, with its red end shown at the top. */
async function turnedVideo(tab) {
  const file = Buffer.from(await tab.page.evaluate(`(async () => {
    const canvas = Object.assign(document.createElement('canvas'), { width: 320, height: 180 });
    const pen = canvas.getContext('2d');
    const timer = setInterval(() => ['#00f', '#f00'].forEach((colour, i) => {
      pen.fillStyle = colour;
      pen.fillRect(0, 0, 320 - 220 * i, 180);
    }), 50);
    const recorder = new MediaRecorder(canvas.captureStream(), { mimeType: 'video/mp4;codecs=vp9' });
    recorder.onstart = () => setTimeout(() => recorder.stop(), 500);
    recorder.start();
    const { data } = await new Promise((done) => { recorder.ondataavailable = done; });
    clearInterval(timer);
    return [...new Uint8Array(await data.arrayBuffer())];
  })()`));
  const header = file.indexOf('tkhd') - 4;
  const matrix = header + file.readUInt32BE(header) - 44;
  [0, 1, 0, -1, 0].forEach((x, i) => file.writeInt32BE(x << 16, matrix + 4 * i));
  return file;
}

test('a video has its cover and its shape, and one without a picture says so and is saved', async (t) => {
  const tab = await tabOf(t, 'ann', 'person="ben"');
  const { page } = tab;
  const video = { name: 'upright.mp4', mimeType: 'video/mp4', buffer: await turnedVideo(tab) };
  // To a player, this looks like a video of which it knows only the codec of the sound.
  const sound = { name: 'other codec.mp4', mimeType: 'video/mp4', buffer: wave() };
  await page.waitForSelector('.attach');
  await page.setInputFiles('[type=file]', [video, sound]);
  await page.waitForSelector('.uploads canvas');
  await tab.shows('.uploads li', /other codec.*1:00.*cannot show it/);
  await check(tab, 'attached-videos');
  await page.click('.send');
  await becomes(async () => (await payloadsOf('ann', 'ben')).map((x) => [x.width, x.height, x.second > 0, !!x.cover]),
    [[180, 320, true, true], [0, 0, true, false]]);
  const { width, height } = await page.locator('.screen').first().boundingBox();
  assert.deepEqual([width, height], [180, 320]);
  const cover = await page.locator('.play img').getAttribute('src');
  assert.deepEqual(await page.evaluate(async (url) => {
    const picture = await globalThis.createImageBitmap(await (await fetch(url, { cache: 'no-store' })).blob());
    const pen = new globalThis.OffscreenCanvas(180, 320).getContext('2d');
    pen.drawImage(picture, 0, 0);
    return [10, 310].map((y) => pen.getImageData(90, y, 1, 1).data[0] > 200);
  }, cover), [true, false]);

  await page.getByRole('button', { name: 'Play other codec' }).click();
  await tab.shows('.unplayable', 'plays only the sound');
  await check(tab, 'videos');
  const [download] = await Promise.all([page.waitForEvent('download'), page.click('.unplayable a')]);
  assert.equal(download.suggestedFilename(), sound.name);
  assert.ok(readFileSync(await download.path()).equals(sound.buffer));

  await t.test('the cover follows a forward, and leaves with a recall', async () => {
    const [{ cover: key }] = await payloadsOf('ann', 'ben');
    const links = () => Promise.all(['ben', 'cem'].map(async (x) =>
      (await node.must('/file/link', { login_uid: 'ann', ...person(x), keys: [key] })).files.length));
    const first = "a.chat.message({ id: 'ben', type: 1 }, 1)";
    assert.deepEqual(await links(), [1, 0]);
    await page.evaluate(`a.chat.forward(${first}, { id: 'cem', type: 1 })`);
    await page.evaluate(`a.chat.recall(${first})`);
    await becomes(links, [0, 1]);
  });

  await t.test('`without` makes no cover', async () => {
    await page.evaluate("a.without = 'covers'");
    await page.setInputFiles('[type=file]', video);
    await page.click('.send');
    const sent = async () => (await node.history('ann', 'ben', 1)).find((x) => x.message_seq === 3);
    await becomes(async () => !!await sent(), true);
    const payload = JSON.parse(atob((await sent()).payload));
    assert.deepEqual([payload.height, payload.cover], [320, undefined]);
  });
});

test('a tap on Play does not open the actions, but one on the time or a long press does', async (t) => {
  const url = await upload('ida', 'jon', 'audio/wav', wave(300));
  await sendAs(node, 'ida', 'jon', JSON.stringify({ type: 8, url, duration: 300 }));
  const { page } = await tabOf(t, 'ida', 'person="jon"', phone);
  await page.tap('.play:enabled');
  await becomes(() => page.locator('audio').evaluate((x) => x.paused), false);
  assert.equal(await page.isVisible('.actions'), false);
  for (const open of [() => page.tap('.message time'), () => page.dispatchEvent('.play', 'contextmenu')]) {
    await open();
    await page.getByRole('button', { name: 'Recall' }).waitFor();
    await page.tap('.speed');
    assert.equal(await page.isVisible('.actions'), false);
  }
});

test('a voice message goes on during an answer, keeps its place, and ends with its message', async (t) => {
  const url = await upload('eva', 'dan', 'audio/wav', wave(300));
  await sendText(node, 'fay', 'dan', 'Hi');
  // The sender lies about the length.
  await sendAs(node, 'eva', 'dan', JSON.stringify({ type: 8, url, duration: 1e300 }));
  for (let i = 0; i < 12; i += 1)
    await Promise.all(Array.from({ length: 10 }, () => sendText(node, 'eva', 'dan', 'more')));
  const tab = await tabOf(t, 'dan');
  const { page } = tab;
  const audio = page.locator('audio');
  const slider = page.getByRole('slider', { name: 'Position' });
  const seconds = () => audio.evaluate((x) => x.currentTime);
  const openAtVoice = () => page.evaluate("a.open({ id: 'eva', type: 1 })").then(() => becomes(() =>
    page.locator('.timeline').evaluate((x) => { x.scrollTop = 0; return !!x.querySelector('.voice'); }), true));
  await openAtVoice();
  await page.locator('.play:enabled').press('Enter');
  await becomes(() => slider.getAttribute('max'), '300');
  await page.keyboard.press('Space');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  for (const key of ['Tab', 'Home', 'ArrowRight', 'ArrowUp', 'ArrowRight', 'ArrowLeft'])
    await page.keyboard.press(key);
  await becomes(() => slider.getAttribute('aria-valuetext').then((x) => x.replace(/[^ -~]/g, '')), '0:10 of 5:00');
  await becomes(() => audio.evaluate((x) => [x.paused, x.seeking, Math.round(x.currentTime), x.playbackRate]),
    [true, false, 10, 1.5]);
  await check(tab, 'voice');

  await tab.click('Play Voice message');
  await tab.say('I am listening');
  await tab.endsWith('I am listening');
  await tab.lacks('.voice');
  const reached = await seconds();
  await becomes(async () => await seconds() > reached, true);
  await tab.click('Pause Voice message', '.now-playing');
  await check(tab, 'now-playing');
  await tab.click('Play Voice message', '.now-playing');

  const former = await audio.elementHandle();
  await tab.openChat('fay');
  assert.equal(await former.evaluate((x) => x.paused), true);
  await openAtVoice();
  assert.ok(Number(await slider.inputValue()) > reached);
  await tab.click('Play Voice message');
  assert.deepEqual(await audio.evaluate((x, from) => [x.paused, x.currentTime > from, x.playbackRate], reached),
    [false, true, 1.5]);

  await tab.say('Still listening');
  await tab.lacks('.voice');
  await node.must('/message/delete', { login_uid: 'eva', ...person('dan'), message_seqs: [1] });
  await becomes(() => audio.evaluate((x) => [x.paused, x.src]), [true, '']);
  await tab.lacks('.now-playing');
});

test('a logout ends the sound, and `without` gives the controls of the browser', async (t) => {
  const url = await upload('hal', 'gil', 'audio/wav', wave(300));
  await sendAs(node, 'hal', 'gil', JSON.stringify({ type: 4, url, timeTrad: 300 }));
  const tab = await tabOf(t, 'gil', 'person="hal" without="voice-player"');
  await tab.page.click('.play:enabled');
  await tab.page.waitForSelector('audio[controls]');
  await tab.page.evaluate("a.without = ''");
  await tab.page.click('.voice .play');
  const audio = await tab.page.waitForSelector('audio[src]', { state: 'attached' });
  await tab.page.evaluate('a.logOut()');
  await becomes(() => audio.evaluate((x) => [x.paused, x.src]), [true, '']);
});

test('a dropped folder and a file that has changed get their own reasons', async (t) => {
  const [folder, file] = ['Holiday', 'notes.txt'].map((x) => join(node.dataFolder, x));
  mkdirSync(folder);
  writeFileSync(file, 'first');
  const tab = await tabOf(t, 'ida', 'person="ben"');
  await tab.page.waitForSelector('.attach');
  const session = await tab.page.context().newCDPSession(tab.page);
  const data = { items: [], files: [folder, file], dragOperationsMask: 1 };
  // The element listens a moment after it has rendered.
  await becomes(async () => {
    for (const type of ['dragEnter', 'dragOver'])
      await session.send('Input.dispatchDragEvent', { type, x: 500, y: 400, data });
    return tab.page.locator('.drop-sign').count();
  }, 1);
  // The pointer enters another part with the drop, as if a message had just appeared below it.
  const { x, y } = await tab.page.locator('.attach').boundingBox();
  await session.send('Input.dispatchDragEvent', { type: 'drop', x: x + 5, y: y + 5, data });
  await tab.shows('.toast', /Holiday.? is a folder/);
  await has(tab, "[...a.shadowRoot.querySelectorAll('.uploads .name')].map((x) => x.textContent)", ['notes.txt']);
  await tab.page.waitForSelector('.uploads li[aria-busy=false]');
  appendFileSync(file, ' and second');
  utimesSync(file, 1, 1);
  await tab.page.click('.send');
  await tab.shows('.failure', 'changed, moved or deleted after you attached it');
  assert.deepEqual(await tab.page.locator('.failure button').allTextContents(), ['Discard']);
  assert.ok(!tab.urls.some((x) => x.endsWith('/file/upload')));
  await check(tab, 'changed-file');
});

test('on a phone, no header covers the pop-up, and the next page starts without it', async (t) => {
  const tab = await tabOf(t, 'jon', 'popup person="shop"', { ...phone,
    around: (x) => `<nav>Menu</nav><div id="card">${x}</div>`,
    style: `nav { position: fixed; inset: 0 0 auto; z-index: 2147483647; height: 56px; background: #ddd; }
      #card { height: 500px; overflow: hidden; transform: scale(1); }` });
  const { page } = tab;
  for (const move of ['', 'card.append(a)']) {
    await page.tap('.launcher');
    await page.evaluate(move);
    await becomes(() => page.locator('.frame').boundingBox(), { x: 0, y: 44, width: 390, height: 716 });
    await tab.view('popup-phone');
    await assertAccessible(page);
    await page.touchscreen.tap(365, 22);
    await has(tab, 'a.expanded', false);
  }
  await page.tap('.launcher');
  await page.reload();
  await isOnline(tab);
  assert.equal(await page.evaluate('a.expanded'), false);
});

test('on a computer, the pop-up stays open from page to page, for its user only', async (t) => {
  await sendText(node, 'shop', 'kim', 'Welcome');
  const tab = await tabOf(t, 'kim', 'popup autofocus back-button');
  const { page } = tab;
  async function nextPageIsOpen() {
    await page.goto(`${page.url()}?`);
    await isOnline(tab);
    return page.evaluate('a.expanded');
  }
  await page.click('.launcher');
  await tab.openChat('shop');
  assert.equal(await nextPageIsOpen(), true);
  await tab.endsWith('Welcome');
  await page.waitForSelector('textarea:enabled');
  await assertAccessible(page);
  assert.deepEqual(await page.evaluate('[document.activeElement.tagName, history.state]'), ['BODY', null]);

  site.aliases.set('kim', 'lea');
  assert.equal(await nextPageIsOpen(), false);
  site.aliases.delete('kim');
  assert.equal(await nextPageIsOpen(), true);
  await page.evaluate('a.expanded = false');
  assert.equal(await nextPageIsOpen(), false);

  await page.evaluate("a.backButton = false; a.without = 'stay-open'; a.expanded = true");
  assert.equal(await nextPageIsOpen(), false);
  await page.evaluate('a.backButton = false; a.expanded = true');
  await has(tab, 'sessionStorage.length', 1);
  await page.evaluate('a.logOut()');
  assert.equal(await page.evaluate('sessionStorage.length'), 0);
});
