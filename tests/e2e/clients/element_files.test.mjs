// <jindou-chat> loses no file at a route change, offline or at a reload, and says when it must.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { Bucket } from '../support/bucket.mjs';
import { becomes, signerOptions } from '../support/chat_page.mjs';
import { launchBrowser } from '../support/console.mjs';
import { HostSite } from '../support/host_page.mjs';
import { NodeProcess } from '../support/node_process.mjs';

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
  await single.must('/file/delete', { key: JSON.parse(atob(payload)).url });
  await tab.page.reload();
  await tab.shows('.file', 'This file is not available');
  assert.deepEqual(tab.problems, []);
});
