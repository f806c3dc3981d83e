// <jindou-chat> loses no file at a route change, offline or at a reload, and says when it must.
import assert from 'node:assert/strict';
import { renameSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';

import { assertAccessible } from '../support/accessibility.mjs';
import { Bucket } from '../support/bucket.mjs';
import { becomes, phone, sendAs, signerOptions } from '../support/chat_page.mjs';
import { launchBrowser } from '../support/console.mjs';
import { HostSite } from '../support/host_page.mjs';
import { NodeProcess } from '../support/node_process.mjs';
import { settleChats } from '../support/settle_chats.mjs';

const picture = { name: 'lamp.gif', mimeType: 'image/gif', buffer: Buffer.from(
  '47494638396101000100800000008080ffffff2c00000000010001000002024401003b', 'hex') };

let bucket;
let node;
let site;
let browser;

/** Maps a method to the status that the bucket gives once, or to a promise that delays it. */
const obstacles = new Map();

before(async () => {
  bucket = await Bucket.start();
  const serve = bucket.serve.bind(bucket);
  bucket.serve = async (request, response) => {
    const obstacle = obstacles.get(request.method);
    obstacles.delete(request.method);
    const status = await obstacle;
    return status ? response.writeHead(status, { 'access-control-allow-origin': '*' }).end()
      : serve(request, response);
  };
  node = await NodeProcess.start(...signerOptions, ...bucket.options, '--cluster.groups=4');
  [site, browser] = await Promise.all([HostSite.start(node), launchBrowser()]);
  site.connects = site.images = [new URL(bucket.url).origin];
});

after(async () => {
  await browser?.close();
  await Promise.all([site?.close(), bucket.stop(), node.discard()]);
});

async function tabOf(t, uid, attributes = '', js = '') {
  const html = `<main>${site.element(uid, `person="ben" ${attributes}`)}</main>`;
  const tab = await site.open(t, browser, { html, js });
  await tab.page.waitForSelector('.attach');
  return tab;
}

async function sendPicture(tab, caption) {
  await tab.page.setInputFiles('[type=file]', picture);
  await tab.say(caption);
}

/** The texts that the node has, each with a plus if the bucket has its picture. */
const stored = async (uid) => (await node.history(uid, 'ben', 1)).map((row) => {
  const { content, url } = JSON.parse(atob(row.payload));
  return content + (bucket.objects.get(url)?.body.equals(picture.buffer) ? '+' : '');
});

const storedKeys = (tab) => tab.page.evaluate(async () => {
  const { indexedDB } = globalThis;
  const resultOf = (x) => new Promise((done) => { x.onsuccess = () => done(x.result); });
  const database = await resultOf(indexedDB.open((await indexedDB.databases())[0].name));
  const keys = await resultOf(database.transaction('entries').objectStore('entries').getAllKeys());
  database.close();
  return keys.filter((x) => x.includes('outbox')).length;
});

/** Reloads the page, which then cannot reach the client API. The result ends that. */
async function reloadOffline(tab) {
  const { page } = tab;
  await storedKeys(tab); // A read waits for the earlier writes.
  const isCall = (url) => url.origin === site.api && !url.pathname.endsWith('.js');
  await page.route(isCall, (x) => x.abort());
  await page.context().setOffline(false);
  await page.reload();
  return () => page.unroute(isCall);
}

test('a route change during an upload loses neither the picture nor its caption', async (t) => {
  const tab = await tabOf(t, 'ann');
  let release;
  obstacles.set('PUT', new Promise((x) => { release = x; })).set('GET', 503);
  await sendPicture(tab, 'the scratch');
  await becomes(() => obstacles.has('PUT'), false);
  await tab.page.evaluate(`{
    const old = document.querySelector('jindou-chat');
    old.remove();
    setTimeout(() => document.querySelector('main').append(old.cloneNode()));
  }`);
  await tab.shows('[data-state=sending]:has(.upload canvas)', 'the scratch');
  await tab.say('do you see it?');
  await tab.view('upload');
  release();
  await becomes(() => stored('ann'), ['the scratch+', 'do you see it?']);
  // The first download has got status 503.
  await becomes(() => tab.page.locator('.photo img').evaluate((x) => x.naturalWidth), 1);
  await becomes(() => storedKeys(tab), 0);
  assert.deepEqual([await tab.texts(), obstacles.size, tab.problems],
    [['the scratch', 'do you see it?'], 0, []]);
});

test('a quote shows its picture until that is recalled', async (t) => {
  const tab = await tabOf(t, 'quentin');
  await sendPicture(tab, 'the lamp');
  await tab.page.waitForSelector('[data-state=sent] .photo');
  await tab.act('the lamp', 'Reply');
  await tab.say('this one');
  await becomes(() => tab.page.locator('.quote img').evaluate((x) => x.naturalWidth), 1);
  await tab.page.evaluate(`{
    const { chat } = document.querySelector('jindou-chat');
    chat.recall(chat.message({ id: 'ben', type: 1 }, 1));
  }`);
  await tab.shows('.quote:not(:has(img))', 'Message recalled');
});

test('pictures from offline wait through a reload, and keep their order', async (t) => {
  const tab = await tabOf(t, 'cem');
  await tab.page.context().setOffline(true);
  await tab.say('one');
  for (const caption of ['two', 'discarded'])
    await sendPicture(tab, caption);
  await tab.say('three');
  await tab.endsWith('two', 'discarded', 'three');
  const restore = await reloadOffline(tab);
  await tab.shows('[data-state=sending]:has(.upload canvas)', 'two');
  await tab.act('discarded', 'Discard');
  await restore();
  await tab.page.evaluate("document.querySelector('jindou-chat').chat.reconnect()");
  await becomes(() => stored('cem'), ['one', 'two+', 'three']);
  await becomes(() => storedKeys(tab), 0);
});

test('without the code for uploads a picture fails and a video needs consent, until it loads', async (t) => {
  const tab = await tabOf(t, 'ivy');
  await becomes(() => tab.urls.some((x) => x.endsWith('/jindou-chat/uploads.js')), true);
  const isPart = (url) => url.pathname.endsWith('/uploads.js');
  await tab.page.route(isPart, (x) => x.abort());
  await tab.page.reload();
  await tab.page.waitForSelector('.attach');
  await sendPicture(tab, 'late');
  await tab.shows('[data-state=failed]', 'late');
  await tab.page.setInputFiles('[type=file]', { name: 'a.mp4', mimeType: 'video/mp4', buffer: Buffer.from('video') });
  await tab.page.getByText('May contain a location').waitFor();
  await tab.page.unroute(isPart);
  await tab.click('Try again');
  await becomes(() => stored('ivy'), ['late+']);
});

test('a full disk has its text, and logOut removes the file', async (t) => {
  const tab = await tabOf(t, 'dan', 'lang="zh"');
  obstacles.set('PUT', 507);
  await sendPicture(tab, 'again');
  await tab.shows('.failure', '服务器的文件存储空间已满');
  await tab.view('upload-failed');
  await tab.click('重试');
  await becomes(() => stored('dan'), ['again+']);
  obstacles.set('PUT', 507);
  await sendPicture(tab, 'private');
  await tab.shows('.failure', '已满');
  await becomes(() => storedKeys(tab), 2);
  await tab.page.evaluate("document.querySelector('jindou-chat').logOut()");
  assert.equal(await storedKeys(tab), 0);
});

test('the user learns of a file that the browser cannot keep', async (t) => {
  const tab = await tabOf(t, 'eve', '', `const { put } = IDBObjectStore.prototype;
    IDBObjectStore.prototype.put = function (value, key) {
      if (value instanceof Blob)
        throw new DOMException('full', 'QuotaExceededError');
      return put.call(this, value, key);
    };`);
  await tab.page.context().setOffline(true);
  await sendPicture(tab, 'the caption stays');
  await tab.shows('.waiting', 'Stay on this page until the file is sent.');
  await (await reloadOffline(tab))();
  await tab.shows('[data-state=failed]', /lamp\.gif.*the caption stays.*could not keep the file/);
  await settleChats(node, [tab]);
  assert.deepEqual(await stored('eve'), []);
});

test('a picture goes to the disk of the node, and its reader learns when it is gone', async (t) => {
  const single = await NodeProcess.start(...signerOptions, '--files.dir=files', '--cluster.groups=4');
  const shop = await HostSite.start(single);
  t.after(() => Promise.all([shop.close(), single.discard()]));
  shop.images = [shop.api];
  const tab = await shop.open(t, browser, { html: shop.element('fay', 'person="ben"') });
  await tab.page.waitForSelector('.attach');
  await sendPicture(tab, 'on the disk');
  await tab.shows('[data-state=sent]', 'on the disk');
  await becomes(() => tab.page.locator('.photo img').evaluate((x) => x.naturalWidth), 1);
  const [{ payload }] = await single.history('fay', 'ben', 1);
  const key = JSON.parse(atob(payload)).url;
  const path = join(single.dataFolder, 'files', key);
  await tab.page.route(/files/, (x) => x.continue()); // This turns the browser's cache off.
  renameSync(path, `${path}.away`);
  await tab.page.reload();
  await tab.shows('.file', 'This file is not available');
  renameSync(`${path}.away`, path);
  await single.must('/file/delete', { key });
  await tab.page.reload();
  await tab.shows('.file', 'This file is not available');
  assert.deepEqual(tab.problems, []);
});

const located = (name, start) =>
  ({ name, mimeType: 'application/octet-stream', buffer: Buffer.from(`${start}location`, 'latin1') });

/** Returns the caption of each message, and whether the bucket has the location of its file. */
const arrived = async (uid) => (await node.history(uid, 'ben', 1)).map((row) => {
  const { content = '', url } = JSON.parse(Buffer.from(row.payload, 'base64'));
  return [content, bucket.objects.get(url).body.includes('location')];
});

for (const [lang, options, send, cancel] of [['en', {}, 'Send the original', 'Cancel'],
  ['zh', phone, '发送原始文件', '取消']]) {
  test(`the sender decides on a picture that keeps its location, in ${lang}`, async (t) => {
    const uid = `gil-${lang}`;
    const html = `<main><h1>Shop</h1>${site.element(uid, `person="ben" lang="${lang}"`)}</main>`;
    const tab = await site.open(t, browser, { html }, options);
    const { page } = tab;
    await page.waitForSelector('.attach');
    await page.setInputFiles('[type=file]', [located('IMG_0001.HEIC', '\0\0\0\x18ftypheic'),
      located('scan.tif', 'II*\0'), located('lamp', picture.buffer.toString('latin1'))]);
    await tab.say('the house');
    await page.waitForSelector('dialog .first-choice:focus');
    assert.deepEqual(await page.locator('.originals li').allTextContents(), ['IMG_0001.HEIC', 'scan.tif']);
    await assertAccessible(page);
    await tab.view(`original-${lang}`);
    await tab.click(cancel, 'dialog');
    await tab.lacks('dialog');
    assert.deepEqual([await page.inputValue('textarea'), await page.locator('.uploads li').count(),
      tab.urls.filter((x) => x.includes('/file/upload'))], ['the house', 3, []]);
    await assertAccessible(page);
    await tab.view(`original-kept-${lang}`);
    await page.click('.send');
    await tab.click(send, 'dialog');
    await becomes(() => arrived(uid), [['the house', true], ['', true], ['', false]]);
    await becomes(() => page.locator('.photo img').evaluate((x) => x.naturalWidth), 1);
    assert.deepEqual([await page.inputValue('textarea'), tab.problems], ['', []]);
  });
}

test('a dropped or pasted picture is checked too, and so is a profile picture', async (t) => {
  const tab = await site.open(t, browser, { html: site.element('hal') });
  await sendAs(node, 'ben', 'hal', 'Hi');
  await tab.openChat('ben');
  await tab.page.waitForSelector('.attach');
  await tab.page.locator('textarea').evaluate((field) => {
    const { DataTransfer, DragEvent, ClipboardEvent } = globalThis;
    const data = new DataTransfer();
    data.items.add(new File(['II*\0location'], 'RAW.NEF'));
    const common = { bubbles: true, composed: true, dataTransfer: data, clipboardData: data };
    field.dispatchEvent(new DragEvent('drop', common));
    field.dispatchEvent(new ClipboardEvent('paste', common));
  });
  await becomes(() => tab.page.locator('.uploads li', { hasText: 'May contain a location' }).count(), 2);
  await tab.page.getByTitle('Your profile').click();
  await tab.page.setInputFiles('dialog [type=file]', located('ME.HEIC', '\0\0\0\x18ftypheic'));
  await tab.shows('dialog .problem', 'The location cannot be removed');
});

test('a file that is attached while a sent picture is being cleaned waits for its own message', async (t) => {
  await sendAs(node, 'ben', 'ida', 'Hi');
  await sendAs(node, 'cem', 'ida', 'Hi');
  const tab = await site.open(t, browser, { html: site.element('ida'),
    js: `const [read, allowed] = [Blob.prototype.arrayBuffer, new Promise((x) => { window.allow = x; })];
      Blob.prototype.arrayBuffer = function () { return allowed.then(() => read.call(this)); };` });
  const { page } = tab;
  await tab.openChat('ben');
  await sendPicture(tab, 'first');
  await page.setInputFiles('[type=file]', { ...picture, name: 'private.gif' });
  // After a visit to another chat, the message cannot be sent twice.
  await tab.openChat('cem');
  await tab.openChat('ben');
  const isWaiting = await page.isDisabled('.send');
  await page.evaluate('allow()');
  await tab.endsWith('first');
  assert.deepEqual([await page.locator('.uploads .name').allTextContents(), isWaiting], [['private.gif'], true]);
  await tab.say('second');
  await becomes(async () => (await node.history('ida', 'ben', 1)).slice(1)
    .map((x) => JSON.parse(atob(x.payload)).content), ['first', 'second']);
});

test('a chat takes a dropped file in the task that opens it', async (t) => {
  await sendAs(node, 'ben', 'jon', 'Hi');
  const tab = await site.open(t, browser, { html: site.element('jon', 'id="a"') });
  await tab.shows('.row', 'ben');
  await becomes(() => tab.page.evaluate('a.chat.fileBytesMax() > 0'), true);
  await tab.page.evaluate(`(async () => {
    a.open({ id: 'ben', type: 1 });
    for (let i = 0; i < 20; ++i) await null;
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File(['x'], 'notes.txt'));
    a.dispatchEvent(new DragEvent('drop', { dataTransfer }));
  })()`);
  await tab.shows('.uploads li', 'notes.txt');
});

/** Uploads a file as `ben`, and returns its key. */
async function upload(to, type, body = picture.buffer) {
  const { key, url, headers } = await node.must('/file/upload',
    { login_uid: 'ben', channel_id: to, channel_type: 1, size: body.length, content_type: type });
  assert.equal((await fetch(url, { method: 'PUT', headers, body })).status, 200);
  return key;
}

test('the reader learns of each file that the store has lost, and not of a network failure', async (t) => {
  const lost = async (type) => {
    const key = await upload('ida', type);
    bucket.objects.delete(key);
    return key;
  };
  const kept = () => upload('ida', 'image/gif');
  const cutOff = await upload('ida', 'audio/wav');
  for (const payload of [
    { content: 'picture', type: 2, url: await lost('image/gif'), thumbnail: await lost('image/gif') },
    { content: 'thumbnail', type: 2, url: await kept(), thumbnail: await lost('image/gif') },
    { content: 'original', type: 2, url: await lost('image/gif'), thumbnail: await kept() },
    { content: 'video', type: 5, url: await lost('video/mp4'), cover: await kept() },
    { content: 'voice', type: 4, url: await lost('audio/wav') },
    { content: 'download', type: 8, url: await lost('text/plain') },
    { content: 'network', type: 4, url: cutOff },
  ])
    await sendAs(node, 'ben', 'ida', JSON.stringify(payload));
  const tab = await tabOf(t, 'ida');
  const gone = 'This file is not available any more';
  const part = (text, selector) => tab.page.locator(`.message:has(.text:text-is("${text}")) ${selector}`);
  await tab.page.route((url) => url.pathname.endsWith(cutOff), (x) => x.abort());
  await part('network', '.play').click();
  await part('network', '.unplayable').waitFor();
  for (const [text, control] of [['download', 'a[href]'], ['voice', '.play'], ['video', '.play']]) {
    await part(text, control).click();
    await part(text, '.subtitle').getByText(gone).waitFor();
  }
  await part('original', '.photo').click();
  await tab.shows('dialog', gone);
  await tab.page.keyboard.press('Escape');
  await part('thumbnail', '.photo').scrollIntoViewIfNeeded();
  await becomes(() => part('thumbnail', 'img').evaluate((x) => x.naturalWidth), 1);
  await part('picture', '.text').scrollIntoViewIfNeeded();
  await part('picture', '.subtitle').getByText(gone).waitFor();
  assert.equal(await tab.page.getByText(gone).count(), 4);
  await tab.view('gone');
});

test('a large picture, thumbnail or profile picture does not load without a click', async (t) => {
  const large = Buffer.concat([picture.buffer, Buffer.alloc(11 * 2 ** 20)]);
  const [key, logo] = [await upload('jon', 'image/gif', large), await upload('ben', 'image/gif', large)];
  await node.must('/channel/profile', { channel_id: 'ben', channel_type: 1, name: 'Ben', logo });
  await sendAs(node, 'ben', 'jon', JSON.stringify({ type: 2, url: key, thumbnail: key, name: 'big.gif', size: 9 }));
  const tab = await tabOf(t, 'jon');
  await tab.shows('.conversation h2', 'Ben');
  await tab.shows('button.file', 'Show the picture (12 MB)');
  await settleChats(node, [tab]);
  assert.deepEqual([await tab.page.locator('img').count(), tab.urls.filter((x) => x.startsWith(bucket.url))], [0, []]);
  await tab.view('large');
  await tab.page.click('button.file');
  await becomes(() => tab.page.locator('.viewed').evaluate((x) => x.naturalWidth), 1);
});
