// The cases of Web Push that `make push-test` cannot cause in Firefox.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { it } from 'node:test';
import { runInNewContext } from 'node:vm';

import { ChatError } from '../build/api.js';
import { WebPush } from '../build/web_push.js';

const settled = () => new Promise(setImmediate);

/** Returns a started `WebPush` in a fake browser. `answers` replaces responses of the node. */
async function started(answers = {}) {
  const browser = { calls: [], subscribes: 0, subscription: null };
  const pushManager = {
    getSubscription: async () => browser.subscription,
    async subscribe(options) {
      browser.subscribes += 1;
      await browser.question;
      browser.subscription = { options, endpoint: 'https://push.example/1', toJSON: () => ({}),
        unsubscribe: async () => { browser.subscription = null; } };
      return browser.subscription;
    },
  };
  const own = { active: {}, scope: 'https://app.example/jindou-push/', pushManager,
    getNotifications: async () => [] };
  const serviceWorker = { register: async () => own, getRegistration: async () => own };
  const globals = { PushManager: {}, Notification: browser, navigator: { serviceWorker },
    location: { href: 'https://app.example/inbox' } };
  for (const [name, value] of Object.entries(globals))
    Object.defineProperty(globalThis, name, { value, configurable: true });
  const listeners = {};
  browser.logOut = () => new Promise((resolve) => listeners.logout(resolve));
  const on = (name, listener) => { listeners[name] = listener; };
  const chat = { status: 'online', on, async call(path) {
    browser.calls.push(path);
    return answers[path] ? answers[path]() : { web_key: 'BA-_' };
  } };
  const push = new WebPush(chat, { worker: '/w.js' });
  await settled();
  return { push, browser };
}

it('subscribes before the click handler returns', async () => {
  const { push, browser } = await started();
  const enabling = push.enablePush();
  assert.equal(browser.subscribes, 1);
  await enabling;
  assert.equal(push.state, 'on');
});

it('is unavailable on a node without the call', async () => {
  const { push } = await started(
    { '/push/info': () => Promise.reject(new ChatError(404, 'not_found', '')) });
  assert.equal(push.state, 'unavailable');
  await assert.rejects(push.enablePush(), /no Web Push/);
});

it('keeps no subscription that the node has rejected', async () => {
  const { push, browser } = await started(
    { '/push/register': () => Promise.reject(new ChatError(400, 'invalid_request', '')) });
  await assert.rejects(push.enablePush(), { code: 'invalid_request' });
  assert.deepEqual([push.state, browser.subscription], ['off', null]);
});

it('reports that the user has forbidden notifications', async () => {
  const { push, browser } = await started();
  Object.assign(browser, { permission: 'denied', question: Promise.reject(new Error('no')) });
  await assert.rejects(push.enablePush());
  assert.equal(push.state, 'denied');
});

it('registers nothing if the user logs out while the browser asks', async () => {
  const { push, browser } = await started();
  let allow;
  browser.question = new Promise((resolve) => { allow = resolve; });
  const enabling = push.enablePush();
  await browser.logOut();
  allow();
  await enabling;
  assert.deepEqual([browser.calls, browser.subscription], [['/push/info'], null]);
});

/** Runs the worker, and returns what it does for one event. */
async function effectsOf(name, event, tabs = []) {
  const [handlers, effects] = [{}, []];
  const note = (what) => (...args) => effects.push([what, ...args]);
  const self = {
    addEventListener: (type, handler) => { handlers[type] = handler; },
    registration: { showNotification: note('show') },
    clients: { openWindow: note('open'),
      matchAll: () => tabs.map((url) => ({ url, focus: note('focus'), postMessage: note(url) })) },
  };
  runInNewContext(readFileSync(new URL('../jindou-push.js', import.meta.url), 'utf8'), { self });
  await new Promise((waitUntil) => handlers[name]({ ...event, waitUntil }));
  return JSON.parse(JSON.stringify(effects));
}

it('shows a push that it cannot read', async () => {
  const [[what, title]] = await effectsOf('push', { data: null });
  assert.deepEqual([what, title], ['show', 'New message']);
});

it('opens the chat in the tab that has the page, or in a new one', async () => {
  const navigate = 'https://app.example/inbox#channel_id=ann&channel_type=1';
  const notification =
    { close() {}, data: { navigate, uid: 'bob', channel_id: 'ann', channel_type: '1' } };
  assert.deepEqual(await effectsOf('notificationclick', { notification }, ['https://app.example/']),
    [['open', navigate]]);
  const open = 'https://app.example/inbox#x';
  assert.deepEqual(await effectsOf('notificationclick', { notification }, [open]),
    [[open, { jindouOpen: { uid: 'bob', chat: { id: 'ann', type: 1 } } }], ['focus']]);
});
