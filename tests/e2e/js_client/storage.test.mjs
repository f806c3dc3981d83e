// Tests that no message vanishes: the stored outbox, drafts, stored chats, `close` and `logout`.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { after, before, describe, it } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';

import * as adapter from '../support/adapter.mjs';
import { launchBrowser } from '../support/console.mjs';
import { retryIfLate } from '../support/eventually.mjs';
import { jindou, online, script, start } from '../support/js_client.mjs';
import { settle } from '../support/settle.mjs';
import { settleChats } from '../support/settle_chats.mjs';
import { Browser, Tab } from '../support/tabs.mjs';

const { becomes, chatNode, numbered, person, say, sign, textsOf } = adapter;

const peer = person('peer');
const shown = (chat, id = peer) => chat.timeline(id).messages.map((x) => `${x.text} ${x.state}`);
const codesOf = (chat) => chat.errors.map((x) => x.code).filter((x) => x !== 'network');

describe('the storage of @jindou/client', { concurrency: true }, () => {
  let node;
  before(async () => {
    node = await chatNode('--storage.dedupe-age=1s', '--client-api.origins=*');
  });
  after(() => node.discard());

  const stored = async (uid, id = peer) => (await node.history(uid, id.id, id.type))
    .map((x) => JSON.parse(atob(x.payload)).content);

  /** Returns a function that opens a tab of a new browser. */
  function tabsOf(t, uid, common) {
    const browser = new Browser();
    const open = (options) => new Tab(t, browser, node.url, uid, { ...common, ...options });
    return Object.assign(open, { browser,
      online: (options) => Tab.online(t, browser, node.url, uid, { ...common, ...options }) });
  }

  /** Sends a message that the node stores, and reloads before the answer arrives. */
  async function loseAnswer(open, text) {
    const tab = await open.online();
    tab.losesReplies = true;
    const { clientMsgNo } = tab.chat.send(peer, text);
    await becomes(() => open.browser.acknowledged.has(clientMsgNo), true);
    await tab.crash();
  }

  it('sends the messages of an earlier page first, and only as their user', async (t) => {
    const open = tabsOf(t, 'ann');
    const first = open({ offline: true });
    numbered('old', 12).forEach((x) => first.chat.send(peer, x));
    first.chat.setDraft(peer, 'private');
    await becomes(() => open.browser.values.size, 13);
    await first.crash();

    const other = await Tab.online(t, open.browser, node.url, 'anna');
    assert.deepEqual([other.chat.chats(), await other.chat.logout(), other.sends], [[], [], []]);
    assert.equal(open.browser.values.size, 13);

    const second = open();
    second.chat.send(peer, 'new');
    await becomes(() => stored('ann'), [...numbered('old', 12), 'new']);
    await becomes(() => /outbox/.test(open.browser.text), false);
  });

  it('reads the outbox and the drafts in the format of 0.5.0', async (t) => {
    const open = tabsOf(t, 'old');
    const chat = '"chat":{"id":"peer","type":1}';
    const record = (name, more) => open.browser.values.set(`"old"outbox ${name}`,
      `{${chat},"clientMsgNo":"${name}","payload":"${btoa(`{"type":1,"content":"${name}"}`)}",${more}}`);
    record('a', '"time":4,"after":0');
    record('b', '"time":3,"after":0,"reason":4');
    record('c', '"time":2,"after":0,"epoch":"0","tried":2,"resent":true');
    record('d', '"time":1,"after":0,"epoch":"0","tried":1');
    open.browser.values.set('"old"draft 1:peer', `{${chat},"text":"draft","keeper":"device"}`);
    const tab = await open.online();
    await tab.chat.open(peer);
    await becomes(() => shown(tab.chat), ['c sent', 'a sent', 'd failed', 'b failed']);
    assert.equal(tab.chat.summary(peer).draft, 'draft');
  });

  it('finds a message in the history after the duplicate window has ended', async (t) => {
    const open = tabsOf(t, 'ben');
    await loseAnswer(open, 'once');
    const phone = await online(t, node.url, 'ben');
    await phone.edit(phone.summary(peer).last, 'edited');
    await sleep(2100);
    const { chat, sends } = await open.online();
    await chat.open(peer);
    await becomes(() => [shown(chat), open.browser.values.size], [['edited sent'], 0]);
    await settleChats(node, [chat]);
    assert.deepEqual([sends, await stored('ben')], [[], ['edited']]);
  });

  it('sends a message again that the history does not have', async (t) => {
    const open = tabsOf(t, 'cem');
    for (const text of ['first of the chat', 'second']) {
      const tab = await open.online();
      tab.losesSends = true;
      tab.chat.send(peer, text);
      await becomes(() => tab.sends.length, 1);
      await tab.crash();
      const next = open();
      await becomes(async () => [(await stored('cem')).at(-1), open.browser.values.size], [text, 0]);
      await next.crash();
    }
  });

  it('fails a message if the history cannot decide, and keeps it until the user acts', async (t) => {
    const open = tabsOf(t, 'dan');
    await loseAnswer(open, 'recalled');
    const phone = await online(t, node.url, 'dan');
    await phone.recall(phone.summary(peer).last);
    for (let reloads = 0; reloads < 2; reloads += 1) {
      const tab = await open.online();
      await becomes(() => tab.chat.timeline(peer).messages.map((x) => [x.state, x.reason]),
        [['failed', 0]]);
      await settleChats(node, [tab.chat]);
      assert.deepEqual(tab.sends, []);
      await tab.crash();
    }
    await sleep(2100);
    const { chat } = await open.online();
    chat.resend(chat.timeline(peer).messages[0]);
    await becomes(async () => [await stored('dan'), open.browser.values.size], [['recalled'], 0]);
  });

  it('keeps a message to a group that the user has lost meanwhile', async (t) => {
    const open = tabsOf(t, 'eva');
    const [owner, tab] = await Promise.all([online(t, node.url, 'owner'), open.online()]);
    const team = await owner.createGroup('Team', ['eva']);
    await becomes(() => tab.chat.chats().length, 1);
    tab.cut();
    await becomes(() => tab.chat.status, 'offline');
    tab.chat.send(team, 'too late');
    await owner.removeMembers(team, ['eva']);
    tab.restore();
    await becomes(() => [tab.chat.status, shown(tab.chat, team)], ['online', ['too late failed']]);
    tab.chat.discard(tab.chat.timeline(team).messages[0]);
    assert.deepEqual([tab.chat.chats(), open.browser.values.size], [[], 0]);
  });

  it('works without the storage if that is full, hangs or has other content', async (t) => {
    const open = tabsOf(t, 'fay', { keepChats: true });
    open.browser.failure = new Error('QuotaExceededError');
    for (const [i, text] of ['{', '[]', '{"chat":1}', '{"format":1}'].entries()) {
      for (const kind of ['outbox', 'draft'])
        open.browser.values.set(`"fay"${kind} ${i}`, text);
    }
    const tab = await open.online();
    await say(tab.chat, peer, 'one', 'two');
    tab.cut();
    await becomes(() => tab.chat.status, 'offline');
    tab.chat.send(peer, 'lost');
    assert.deepEqual(textsOf(await tab.chat.close()), ['lost']);
    assert.deepEqual(codesOf(tab.chat), ['storage', 'unsent']);

    const never = () => new Promise(() => {});
    const hanging = start(t, node.url, 'fay', { storage: { read: never, write: never } });
    await say(hanging, peer, 'three', 'four');
    assert.deepEqual(await stored('fay'), ['one', 'two', 'three', 'four']);
  });

  for (const [name, connect] of [['client', start], ['adapter', adapter.start]]) {
    let attempts = 0;
    // `close` waits for at most 10 seconds.
    it(`sends all messages before close ends, in the ${name}`, (t) => retryIfLate(10_000, async () => {
      const uid = name + ++attempts;
      const chat = connect(t, node.url, uid);
      ['one', 'two'].forEach((x) => chat.send(peer, x));
      const closing = chat.close();
      assert.equal(chat.status, 'closed');
      assert.deepEqual([await closing, await stored(uid), chat.errors], [[], ['one', 'two'], []]);
    }));
  }

  it('keeps the outbox of the adapter only with the option', async (t) => {
    const browser = new Browser();
    const storage = browser.storageOf({}, new Promise(() => {}));
    const fetch = () => Promise.reject(new Error('offline'));
    for (const options of [{}, { storage }]) {
      const chat = adapter.start(t, node.url, 'gil', { fetch, ...options });
      await becomes(() => chat.status, 'offline');
      chat.send(peer, options.storage ? 'kept' : 'lost');
      assert.equal((await chat.close()).length, 1);
      assert.deepEqual(codesOf(chat), options.storage ? [] : ['unsent']);
    }
    adapter.start(t, node.url, 'gil', { storage });
    await becomes(async () => [await stored('gil'), browser.values.size], [['kept'], 0]);
  });

  for (const [kind, write] of [['outbox', 'send'], ['draft', 'setDraft']]) {
    it(`stores the ${kind} if close comes before the first answer of the storage`, async (t) => {
      const browser = new Browser();
      const storage = browser.storageOf({}, new Promise(() => {}));
      let answer;
      const answered = new Promise((done) => { answer = done; });
      const chat = start(t, node.url, 'gus', { fetch: () => Promise.reject(new Error('offline')),
        storage: { ...storage, read: (prefix) => answered.then(() => storage.read(prefix)) } });
      await becomes(() => chat.status, 'offline');
      chat[write](peer, 'kept');
      const closing = chat.close();
      answer();
      await closing;
      assert.deepEqual(codesOf(chat), []);
      assert.deepEqual([...browser.values.keys()].map((x) => x.split(' ')[0]), [`"gus"${kind}`]);
    });
  }

  it('keeps drafts over a reload, and follows those of other devices', async (t) => {
    const open = tabsOf(t, 'hal');
    const [long, other] = ['ü'.repeat(3000), person('other')];
    const first = open({ offline: true });
    first.chat.setDraft(peer, 'typed offline');
    first.chat.setDraft(other, long);
    assert.equal(first.chat.summary(peer).draft, 'typed offline');
    await becomes(() => open.browser.values.size, 2);
    await first.crash();

    const [{ chat }, phone] = await Promise.all([open.online(), online(t, node.url, 'hal')]);
    const draftsOf = (x) => x.chats().map(({ draft }) => draft).sort();
    await becomes(() => [chat, phone].map(draftsOf), [['typed offline', long], ['typed offline']]);
    phone.setDraft(peer, 'from the phone');
    await phone.close();
    await becomes(() => draftsOf(chat), ['from the phone', long]);
    [peer, other].forEach((x) => chat.setDraft(x, ''));
    await becomes(() => [chat.chats(), open.browser.values.size], [[], 0]);
  });

  it('opens offline, goes on from its cursor, and drops recalled and erased text', async (t) => {
    const open = tabsOf(t, 'ida', { keepChats: true, uid: 'ida' });
    const [jon, kim, first] = await Promise.all(
      [online(t, node.url, 'jon'), online(t, node.url, 'kim'), open.online()]);
    const team = await jon.createGroup('Team', ['ida', 'kim']);
    await say(kim, person('ida'), 'secret in private');
    await say(kim, team, 'secret in the group');
    const doomed = await say(jon, team, 'secret to recall');
    await jon.react(await say(jon, team, 'stays'), '👍');
    await Promise.all([team, person('kim')].map((x) => first.chat.open(x)));
    const viewOf = (chat) => [chat.chats().map((x) => [x.name, x.unread, x.last.text]).sort(),
      chat.timeline(team).messages.map((x) => [x.text, chat.reactions(x).length])];
    const before = [[['KIM', 1, 'secret in private'], ['Team', 3, 'stays']],
      [['secret in the group', 0], ['secret to recall', 0], ['stays', 1]]];
    await becomes(() => viewOf(first.chat), before);
    const isCurrent = (text) => /stays/.test(text) && /KIM/.test(text) && /👍/.test(text);
    await becomes(() => isCurrent(open.browser.text), true);
    await first.chat.close();

    await jon.recall(doomed);
    await kim.close();
    await node.erase('kim');
    await say(jon, team, 'missed');
    await settle(node);
    let token = () => Promise.reject(new Error('offline'));
    const second = open({ offline: true, token: () => token() });
    await becomes(() => viewOf(second.chat), before);
    await second.chat.open(team);

    token = () => sign('ida');
    second.restore();
    await becomes(() => viewOf(second.chat)[1], [['', 0], ['', 0], ['stays', 1], ['missed', 0]]);
    await becomes(() => [/secret/.test(open.browser.text), /missed/.test(open.browser.text)],
      [false, true]);
    await settleChats(node, [second.chat]);
    assert.deepEqual(textsOf(second.chat.heard), ['missed']);
    assert.ok(second.calls.find(([path]) => path === '/conversation/sync')[1].cursor);
  });

  it('keeps the badge and the later pages of a stored list', async (t) => {
    const open = tabsOf(t, 'pia', { keepChats: true, uid: 'pia' });
    await Promise.all(numbered('pal', 55).map((uid) => node.must('/message/send',
      { from_uid: uid, channel_id: 'pia', channel_type: 1, header: { red_dot: 1 }, payload: 'e30=' })));
    await settle(node);
    await becomes(() => jindou.fetchUnread(node.url, () => sign('pia')), 55);
    const first = await open.online();
    await becomes(() => /pal/.test(open.browser.text), true);
    await first.crash();
    const second = open({ offline: true });
    const viewOf = (chat) => [chat.chats().length, chat.unread(), chat.hasMoreChats()];
    await becomes(() => viewOf(second.chat), [50, 55, true]);
    second.restore();
    await second.chat.loadMoreChats();
    assert.deepEqual(viewOf(second.chat), [55, 55, false]);
  });

  it('clears the storage at a logout, also while another tab is open', async (t) => {
    const open = tabsOf(t, 'lea', { keepChats: true });
    const [one, two] = await Promise.all([open.online(), open.online()]);
    await say(one.chat, peer, 'hello');
    await becomes(() => /hello/.test(open.browser.text), true);
    one.chat.setDraft(person('other'), 'draft');
    one.chat.send(peer, 'bye');
    assert.deepEqual(await one.chat.logout(), []);
    await becomes(() => textsOf(two.chat.heard), ['hello', 'bye']);
    await two.chat.close();
    assert.deepEqual([...open.browser.values.keys()], []);
  });

  it('removes the stored chats of a banned user', async (t) => {
    const open = tabsOf(t, 'max', { keepChats: true });
    const { chat } = await open.online();
    await say(chat, peer, 'hello');
    await becomes(() => /hello/.test(open.browser.text), true);
    await node.must('/channel/info', { channel_id: 'max', channel_type: 1, ban: 1 });
    await becomes(() => [chat.status, /hello/.test(open.browser.text)], ['banned', false]);
  });

  it('uses IndexedDB in Chromium, where two tabs send each message once', async (t) => {
    const site = createServer((_, response) => response.end('<!doctype html>'));
    await once(site.listen(0, '127.0.0.1'), 'listening');
    const browser = await launchBrowser();
    t.after(() => browser.close().then(() => site.close()));
    const context = await browser.newContext();
    const [sends, problems] = [[], []];
    const load = async (page) => {
      await page.goto(`http://127.0.0.1:${site.address().port}/`);
      await page.evaluate(`${script}; window.jindou = jindou`);
      await page.evaluate(([url, token]) => {
        globalThis.chat = globalThis.jindou.connectChat(url, () => token,
          { fetch: (...args) => globalThis.isOnline ? fetch(...args) : Promise.reject('offline') });
      }, [node.url, sign('ned')]);
    };
    const tabs = await Promise.all([context.newPage(), context.newPage()]);
    for (const page of tabs) {
      page.on('pageerror', (x) => problems.push(x));
      page.on('websocket', (x) => x.on('framesent', ({ payload }) =>
        /"method":"send".*"noPersist":false/.test(payload) && sends.push(payload)));
    }
    const inBoth = (work, value) => Promise.all(tabs.map((x) => x.evaluate(work, value)));
    const view = (id) => [globalThis.chat.summary(id).draft,
      globalThis.chat.timeline(id).messages.map((x) => `${x.text} ${x.state}`)];
    const texts = numbered('text', 5);

    await load(tabs[0]);
    await tabs[0].waitForFunction(() => globalThis.chat.status === 'offline');
    await tabs[0].evaluate((id) => globalThis.chat.setDraft(id, 'draft'), peer);
    await becomes(() => tabs[0].evaluate(async () => (await globalThis.jindou.indexedDbStorage(
      (await globalThis.indexedDB.databases())[0].name).read('')).length), 1);
    await Promise.all([tabs[0].waitForEvent('load'), tabs[0].evaluate(([id, all]) => {
      all.forEach((x) => globalThis.chat.send(id, x));
      globalThis.location.reload();
    }, [peer, texts])]);
    await Promise.all(tabs.map(load));
    const both = (state) => tabs.map(() => ['draft', texts.map((x) => `${x} ${state}`)]);
    await becomes(() => inBoth(view, peer), both('sending'));

    await inBoth((id) => {
      globalThis.isOnline = true;
      globalThis.chat.reconnect();
      return globalThis.chat.open(id);
    }, peer);
    await becomes(() => inBoth(view, peer), both('sent'));
    await tabs[0].evaluate(() => globalThis.chat.logout());
    assert.deepEqual([await stored('ned'), sends.length, problems], [texts, texts.length, []]);
    await load(tabs[0]);
    assert.deepEqual(await tabs[0].evaluate((url) =>
      globalThis.jindou.indexedDbStorage(`jindou ${url}`).read(''), node.url), []);
  });
});
