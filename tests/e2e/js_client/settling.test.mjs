// Tests that the helper `settleChats` waits for each kind of work of a client.
import assert from 'node:assert/strict';
import { after, before, describe, it } from 'node:test';
import WebSocket from 'ws';

import * as adapter from '../support/adapter.mjs';
import { sendText, signerOptions } from '../support/chat_page.mjs';
import { launchBrowser } from '../support/console.mjs';
import { HostSite } from '../support/host_page.mjs';
import * as client from '../support/js_client.mjs';
import { NodeProcess } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';
import { inspectChats, settleChats } from '../support/settle_chats.mjs';
import { Browser } from '../support/tabs.mjs';

const { becomes, chatNode, person, textsOf } = adapter;

/** Asserts that `settleChats` waits for the work `kind` until `release` is called. */
async function waitsFor(node, one, kind, release) {
  let ended = false;
  const settling = settleChats(node, [one]).then(() => { ended = true; });
  await becomes(async () => (await inspectChats([one]))[0].unfinished.includes(kind), true);
  // Without a wait, the helper would end after one round in which the client does not act.
  for (let quietRounds = 0, last; quietRounds < 3;) {
    await settle(node);
    const [{ actions }] = await inspectChats([one]);
    quietRounds = actions === last ? quietRounds + 1 : 0;
    last = actions;
  }
  assert.equal(ended, false);
  await release();
  await settling;
}

/** `passed` is a promise that ends with `open`. */
function gate() {
  const result = {};
  result.passed = new Promise((done) => { result.open = done; });
  return result;
}

/** Returns a socket class that handles each RECV as late as possible: at the PONG after a `settle`. */
const lateSocket = (settles) => class extends WebSocket {
  held = [];
  seen = 0;

  emit(name, ...args) {
    const { id, method } = name === 'message' ? JSON.parse(args[0]) : {};
    if (method === 'recv')
      return this.held.push(args);
    if (id?.startsWith('settle') && this.seen < settles()) {
      this.seen = settles();
      this.held.splice(0).forEach((x) => super.emit(name, ...x));
    }
    return super.emit(name, ...args);
  }
};

describe('settleChats', { concurrency: true }, () => {
  let node;
  before(async () => { node = await chatNode(); });
  after(() => node.discard());

  for (const [name, { online }] of Object.entries({ client, adapter })) {
    it(`waits for a blocked sync of the ${name}`, async (t) => {
      let blocked;
      const chat = await online(t, node.url, `ann-${name}`,
        { fetch: async (...args) => (await blocked?.passed, fetch(...args)) });
      await settleChats(node, [chat]);
      blocked = gate();
      await node.must('/conversation/settings',
        { uid: chat.uid, channel_id: 'ben', channel_type: 1, draft: 'Hello' });
      await waitsFor(node, chat, 'jobs', blocked.open);
      assert.equal(chat.summary(person('ben')).draft, 'Hello');
    });
  }

  it('follows the reactions of clients through the node', async (t) => {
    let settles = 0;
    const cluster = { get nodes() { return settles += 1, [node]; } };
    const pair = await Promise.all(['cem', 'dan'].map((x) =>
      client.online(t, node.url, x, { WebSocket: lateSocket(() => settles) })));
    for (const chat of pair)
      chat.on('message', (x) => x.mine || x.text.length === 4 || chat.send(x.chat, `${x.text}+`));
    pair[0].send(person('dan'), '+');
    await settleChats(cluster, pair);
    assert.deepEqual(pair.map((x) => textsOf(x.heard)), pair.map(() => ['+', '++', '+++', '++++']));
  });

  it('waits for a call that no job has made', async (t) => {
    const blocked = gate();
    const eva = await client.online(t, node.url, 'eva',
      { fetch: async (url, request) => (url.endsWith('/get') && await blocked.passed, fetch(url, request)) });
    const loading = eva.call('/channel/get', { channels: [{ channel_id: 'ann', channel_type: 1 }] });
    await waitsFor(node, eva, 'calls', blocked.open);
    await loading;
  });

  it('waits for a write to the storage that began before it', async (t) => {
    const browser = new Browser();
    const storage = browser.storageOf({}, new Promise(() => {}));
    let last = Promise.resolve();
    const inOrder = (name) => (...args) => last = last.then(() => storage[name](...args));
    const fay = await client.online(t, node.url, 'fay',
      { storage: { read: inOrder('read'), write: inOrder('write') } });
    const blocked = gate();
    last = blocked.passed;
    fay.setDraft(person('gil'), 'kept');
    await waitsFor(node, fay, 'storage', blocked.open);
    assert.match(browser.text, /kept/);
  });

  it('waits for a blocked job of an element, and for its frame', async (t) => {
    const own = await NodeProcess.startFor(t, ...signerOptions, '--cluster.groups=2');
    const [site, browser] = await Promise.all([HostSite.start(own), launchBrowser()]);
    const tab = await site.open(t, browser, { html: site.element('hal'),
      js: `const [real, allowed] = [fetch, new Promise((x) => { window.allow = x; })];
        fetch = async (url, ...rest) => (String(url).endsWith('/channel/get') && await allowed, real(url, ...rest));` });
    t.after(() => Promise.all([browser.close(), site.close()]));
    await tab.is('online');
    await own.must('/channel/profile', { channel_id: 'ida', channel_type: 1, name: 'Ida Berg' });
    await sendText(own, 'ida', 'hal', 'Hello');
    await waitsFor(own, tab, 'jobs', () => tab.page.evaluate('allow()'));
    assert.deepEqual(await tab.page.locator('.row .name').allTextContents(), ['Ida Berg']);
  });
});
