// The cases of Web Push that `make push-test` cannot cause in Firefox.
import assert from 'node:assert/strict';
import { EventEmitter } from 'node:events';
import { beforeEach, it } from 'node:test';

import { ChatError } from '../build/api.js';
import { endPush, WebPush } from '../build/web_push.js';

const settled = () => new Promise(setImmediate);

/** Returns a browser that keeps its subscription and its storage between visits. */
function fakeBrowser() {
  const browser = { permission: 'granted', subscribes: 0, subscription: null, lists: 0,
    stored: new Map(), shown: new Set(), locks: new Set() };
  const pushManager = {
    getSubscription: async () => browser.subscription,
    async subscribe(options) {
      const endpoint = `https://push.example/${browser.subscribes += 1}`;
      await browser.question;
      browser.subscription = { options, endpoint, toJSON: () => ({}),
        unsubscribe: async () => { browser.subscription = null; } };
      return browser.subscription;
    },
  };
  browser.registration = { active: {}, scope: 'https://app.example/jindou-push/', pushManager,
    async getNotifications() {
      browser.lists += 1;
      return [...browser.shown].map((data) => ({ data, close: () => browser.shown.delete(data) }));
    } };
  return browser;
}

/** Replaces the globals with those of a new tab, and returns it. */
function openTab(browser, url) {
  const tab = Object.assign(new EventTarget(), { location: new URL(url) });
  tab.serviceWorker = Object.assign(new EventTarget(),
    { register: async () => browser.registration, getRegistration: async () => browser.registration });
  const locks = { async request(name, options, holder) {
    browser.locks.add(name);
    await holder();
    browser.locks.delete(name);
  } };
  const { stored } = browser;
  const globals = {
    PushManager: {}, Notification: browser, location: tab.location,
    navigator: { serviceWorker: tab.serviceWorker, locks },
    addEventListener: tab.addEventListener.bind(tab),
    history: { replaceState(state, title, href) { tab.location.href = href; } },
    localStorage: stored && { getItem: (x) => stored.get(x) ?? null,
      setItem: stored.set.bind(stored), removeItem: stored.delete.bind(stored) },
  };
  for (const [name, value] of Object.entries(globals))
    Object.defineProperty(globalThis, name, { value, configurable: true });
  return tab;
}

/** Visits a page with a `WebPush`. `answers` replaces responses of the node. */
async function started({ browser = fakeBrowser(), url = 'https://app.example/inbox', uid = 'bob',
  status = 'online', answers = {}, ...options } = {}) {
  const tab = openTab(browser, url);
  const events = new EventEmitter();
  const [calls, registered, readTo] = [[], [], {}];
  const chat = { uid, status, on: events.on.bind(events), subscribe: (x) => events.on('change', x),
    summary: ({ id, type }) => ({ readTo: readTo[`${type}:${id}`] ?? 0 }),
    async call(path, body) {
      calls.push(path);
      const answer = await answers[path]?.(body);
      if (path === '/push/register')
        registered.push(body);
      return answer ?? { web_key: 'BA-_' };
    } };
  const push = new WebPush(chat, { worker: '/w.js', ...options });
  await settled();
  const emit = (name) => events.emit(name) && settled();
  return { push, browser, tab, calls, registered,
    logOut: () => new Promise((resolve) => events.emit('logout', resolve)),
    enter: (next) => Object.assign(chat, { status: next }) && emit('status'),
    read: (key, seq) => Object.assign(readTo, { [key]: seq }) && emit('change') };
}

/** Like `started`, and the user then turns notifications on. */
async function enabled(options) {
  const visit = await started(options);
  await visit.push.enablePush();
  await settled();
  return visit;
}

const rejection = (status, code) => Promise.reject(new ChatError(status, code, ''));

beforeEach((t) => t.mock.timers.enable({ apis: ['setTimeout'] }));

it('subscribes before the click handler returns', async () => {
  const { push, browser } = await started();
  const enabling = push.enablePush();
  assert.equal(browser.subscribes, 1);
  await enabling;
  assert.equal(push.state, 'on');
});

it('is unavailable on a node without the call', async () => {
  const { push } = await started({ answers: { '/push/info': () => rejection(404, 'not_found') } });
  assert.equal(push.state, 'unavailable');
  await assert.rejects(push.enablePush(), /no Web Push/);
});

it('keeps no subscription that the node has rejected', async () => {
  const { push, browser } = await started(
    { answers: { '/push/register': () => rejection(400, 'invalid_request') } });
  await assert.rejects(push.enablePush(), { code: 'invalid_request' });
  assert.deepEqual([push.state, browser.subscription, browser.stored.size], ['off', null, 0]);
});

it('reports that the user has forbidden notifications', async () => {
  const { push, browser } = await started();
  Object.assign(browser, { permission: 'denied', question: Promise.reject(new Error('no')) });
  await assert.rejects(push.enablePush());
  assert.equal(push.state, 'denied');
});

it('registers nothing if the user logs out while the browser asks', async () => {
  const { push, browser, calls, logOut } = await started();
  let allow;
  browser.question = new Promise((resolve) => { allow = resolve; });
  const enabling = push.enablePush();
  await logOut();
  allow();
  await enabling;
  assert.deepEqual([calls, browser.subscription, browser.stored.size], [['/push/info'], null, 0]);
});

it('gives the address of its page without query and fragment', async () => {
  const { registered } = await enabled({ url: 'https://app.example/inbox?code=secret#token=secret' });
  assert.equal(registered[0].page, 'https://app.example/inbox');
});

it('gives the chosen address without password and fragment, or none', async () => {
  for (const [page, sent] of [
    ['/index.php?p=inbox#token=secret', 'https://app.example/index.php?p=inbox'],
    ['https://bob:secret@other.example/', 'https://other.example/'],
    ['/消息', 'https://app.example/%E6%B6%88%E6%81%AF'],
    ['', undefined],
  ])
    assert.equal((await enabled({ page })).registered[0].page, sent);
});

it('keeps the address on other pages, until the page or the user changes it', async () => {
  const { browser } = await enabled();
  const pageAfter = async (options) => (await started({ browser, ...options })).registered[0].page;
  assert.equal(await pageAfter({ url: 'https://app.example/reset/secret' }), 'https://app.example/inbox');
  assert.equal(await pageAfter({ page: '/chats' }), 'https://app.example/chats');
  assert.equal(await pageAfter({ uid: 'eve', url: 'https://app.example/eve' }), 'https://app.example/eve');
});

it('takes the address of an inbox for a subscription of release 0.5.0', async () => {
  const { browser } = await enabled();
  browser.stored.clear();
  const product = await started({ browser, url: 'https://app.example/product', oneChat: true });
  assert.equal(product.registered[0].page, undefined);
  assert.equal((await started({ browser })).registered[0].page, 'https://app.example/inbox');
});

it('registers without the address at a node that rejects it', async (t) => {
  const warn = t.mock.method(console, 'warn', () => undefined);
  const { push, registered } = await enabled(
    { answers: { '/push/register': (x) => 'page' in x ? rejection(400, 'invalid_request') : {} } });
  assert.deepEqual([push.state, registered.length, warn.mock.callCount()], ['on', 1, 1]);
});

it('does not give up the address because of another failure', async () => {
  const { push, calls } = await started(
    { answers: { '/push/register': () => rejection(429, 'resource_exhausted') } });
  await assert.rejects(push.enablePush(), { status: 429 });
  assert.deepEqual(calls, ['/push/info', '/push/register']);
});

it('replaces a lost subscription at the next visit of its user only', async () => {
  const { browser } = await enabled();
  browser.subscription = null;
  const other = await started({ browser, uid: 'eve' });
  assert.deepEqual([other.push.state, browser.subscribes], ['off', 1]);
  const { push, registered: [{ token, page }] } = await started({ browser, url: 'https://app.example/' });
  assert.deepEqual([push.state, token, page], ['on', 'https://push.example/2', 'https://app.example/inbox']);
});

it('tries again at the next login if the push service is down', async (t) => {
  t.mock.method(console, 'error', () => undefined);
  const { browser } = await enabled();
  Object.assign(browser, { subscription: null, question: { then: (_, fail) => fail(new Error('down')) } });
  const { push, enter } = await started({ browser });
  assert.equal(push.state, 'off');
  browser.question = undefined;
  await enter('online');
  assert.equal(push.state, 'on');
});

for (const [name, end] of Object.entries({
  'disablePush': ({ push }) => push.disablePush(),
  'a logout': ({ logOut }) => logOut(),
  'endPush': () => endPush('/w.js?v=2'),
  'a reset of the permission': async ({ browser }) => {
    browser.permission = 'default';
    await started({ browser });
    browser.permission = 'granted';
  },
})) {
  it(`replaces no lost subscription after ${name}`, async () => {
    const visit = await enabled();
    const { browser } = visit;
    browser.subscription = null;
    await end(visit);
    const { push } = await started({ browser });
    assert.deepEqual([push.state, browser.subscribes, browser.stored.size], ['off', 1, 0]);
  });
}

it('drops the replacement if another tab logs out meanwhile', async () => {
  const { browser, logOut } = await enabled();
  let answer;
  Object.assign(browser, { subscription: null, question: new Promise((resolve) => { answer = resolve; }) });
  const { registered } = await started({ browser });
  await logOut();
  answer();
  await settled();
  assert.deepEqual([browser.subscribes, browser.subscription, registered], [2, null, []]);
});

it('stays off if the user turns it off during a registration', async () => {
  const { browser } = await enabled();
  let answer;
  const { push } = await started(
    { browser, answers: { '/push/register': () => new Promise((resolve) => { answer = resolve; }) } });
  await push.disablePush();
  answer();
  await settled();
  assert.deepEqual([push.state, browser.stored.size], ['off', 0]);
});

it('subscribes, and follows a new key, in a browser without storage', async () => {
  const { browser } = await enabled({ browser: Object.assign(fakeBrowser(), { stored: undefined }) });
  const { push } = await started({ browser, answers: { '/push/info': () => ({ web_key: 'BBBB' }) } });
  assert.deepEqual([push.state, browser.subscribes], ['on', 2]);
});

const fromAnn = { uid: 'bob', channel_id: 'ann', channel_type: '1', message_seq: '7' };

it('closes only the notifications of messages that this user has read', async (t) => {
  const { browser, read } = await enabled();
  const others = [{ ...fromAnn, message_seq: '10' }, { ...fromAnn, uid: 'eve' }, null, { uid: 'bob' },
    { ...fromAnn, channel_type: '2' }, { ...fromAnn, channel_id: 'cem' }, { ...fromAnn, reaction: '1' }];
  browser.shown = new Set([fromAnn, ...others]);
  await read('1:ann', 7);
  t.mock.timers.tick(500);
  await settled();
  assert.deepEqual([...browser.shown], others);
});

it('lists the notifications once for many changes', async (t) => {
  const { browser, read } = await enabled();
  const before = browser.lists;
  for (let seq = 1; seq <= 20; seq += 1)
    await read('1:ann', seq);
  for (let pauses = 0; pauses < 3; pauses += 1) {
    t.mock.timers.tick(500);
    await settled();
  }
  assert.equal(browser.lists, before + 1);
});

it('closes the notification of a reaction on request', async () => {
  const { push, browser } = await enabled();
  const other = { ...fromAnn, channel_type: '2' };
  browser.shown = new Set([{ ...fromAnn, reaction: '1' }, other]);
  await push.closeNotifications({ id: 'ann', type: 1 });
  assert.deepEqual([...browser.shown], [other]);
});

it('opens the chat of each fragment, and removes that after the login', async () => {
  const opened = [];
  const fragment = '#channel_id=a%26b&channel_type=2';
  const { tab, enter } = await started(
    { url: `https://app.example/?a=1${fragment}`, status: 'connecting', open: (x) => opened.push(x) });
  assert.deepEqual([opened, tab.location.hash], [[{ id: 'a&b', type: 2 }], fragment]);
  await enter('online');
  assert.equal(tab.location.href, 'https://app.example/?a=1');
  const follow = (hash) => Object.assign(tab.location, { hash }) && tab.dispatchEvent(new Event('hashchange'));
  follow(fragment);
  assert.deepEqual([opened.length, tab.location.hash], [2, '']);
  follow('#/orders');
  assert.deepEqual([opened.length, tab.location.hash], [2, '#/orders']);
  await enter('closed');
  follow(fragment);
  assert.equal(opened.length, 2);
});

it('takes the clicks of its own user from the worker, until the chat ends', async () => {
  const opened = [];
  const { tab, browser, enter } = await started({ open: (x) => opened.push(x.id) });
  const post = (data) => tab.serviceWorker.dispatchEvent(new MessageEvent('message', { data }));
  const click = (uid, id) => post({ jindouOpen: { uid, chat: { id, type: 1 } } });
  post(null);
  click('eve', 'for eve');
  click('bob', 'ann');
  assert.deepEqual([...browser.locks], ['jindou-inbox bob']);
  await enter('other_user');
  click('bob', 'too late');
  assert.deepEqual([opened, browser.locks.size], [['ann'], 0]);
});

it('attracts no clicks to a page that cannot open every chat', async () => {
  for (const options of [{}, { open() {}, oneChat: true }])
    assert.equal((await started(options)).browser.locks.size, 0);
});

it('leaves the subscription to another user until a click', async () => {
  const leavesTo = (uid) => uid === 'bob';
  const { browser } = await enabled({ leavesTo });
  const { subscription } = browser;
  const [ofBob, ofAnn] = ['bob', 'ann'].map((uid) => ({ uid, channel_id: 'g', channel_type: '2', message_seq: '9' }));
  browser.shown = new Set([ofBob, ofAnn]);
  const ann = await started({ browser, uid: 'ann', leavesTo });
  assert.deepEqual([ann.push.state, ann.registered], ['off', []]);
  await ann.push.disablePush();
  await ann.logOut();
  assert.deepEqual([browser.subscription, browser.stored.size, [...browser.shown]], [subscription, 1, [ofBob]]);

  const again = await enabled({ browser, uid: 'ann', leavesTo });
  assert.deepEqual([again.push.state, again.registered.length], ['on', 1]);
  const next = await started({ browser, uid: 'cem', leavesTo });
  assert.deepEqual([next.push.state, next.registered.length], ['on', 1]);
});

it('shows that a user in another tab has taken the subscription', async () => {
  const bob = await enabled({ leavesTo: () => true });
  await enabled({ browser: bob.browser, uid: 'ann', leavesTo: () => true });
  bob.tab.dispatchEvent(new Event('storage'));
  assert.equal(bob.push.state, 'off');
});
