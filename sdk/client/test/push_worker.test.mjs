// The service worker. No test can click a real notification.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { it } from 'node:test';
import { runInNewContext } from 'node:vm';

/**
 * Runs the worker, and returns what it does for one event. `tabs` are addresses, and `inboxes`
 * maps some of them to the user whose inbox they show. Without it, the browser has no locks.
 */
async function effectsOf(name, event, tabs = [], inboxes) {
  const [handlers, effects] = [{}, []];
  const note = (what) => (...args) => effects.push([what, ...args]);
  const held = Object.entries(inboxes ?? {}).map(([clientId, uid]) => ({ clientId, name: `jindou-inbox ${uid}` }));
  const self = {
    origin: 'https://app.example',
    addEventListener: (type, handler) => { handlers[type] = handler; },
    navigator: { locks: inboxes && { query: async () => ({ held }) } },
    registration: { showNotification: note('show') },
    clients: { openWindow: note('open'),
      matchAll: () => tabs.map((url) => ({ id: url, url, focus: note('focus'), postMessage: note(url) })) },
  };
  runInNewContext(readFileSync(new URL('../jindou-push.js', import.meta.url), 'utf8'), { self, URL });
  await new Promise((waitUntil) => handlers[name]({ ...event, waitUntil }));
  return JSON.parse(JSON.stringify(effects));
}

const at = (path) => `https://app.example${path}`;
const fragment = '#channel_id=ann&channel_type=1';

function click(page, tabs, inboxes) {
  const data = { navigate: at(page + fragment), uid: 'bob', channel_id: 'ann', channel_type: '1' };
  return effectsOf('notificationclick', { notification: { close() {}, data } }, tabs, inboxes);
}

const reuseOf = (url) => [[url, { jindouOpen: { uid: 'bob', chat: { id: 'ann', type: 1 } } }], ['focus']];

it('opens the ticket of a note, with its notes', async () => {
  const data = { navigate: at('/'), uid: 'bob', channel_id: 'n', channel_type: '2', notes_of: 't' };
  const [[, { jindouOpen }]] = await effectsOf('notificationclick', { notification: { close() {}, data } }, [at('/')]);
  assert.deepEqual(jindouOpen.chat, { id: 't', type: 2, notes: true });
});

it('shows a push that it cannot read', async () => {
  const [[what, title]] = await effectsOf('push', { data: null });
  assert.deepEqual([what, title], ['show', 'New message']);
});

it('rings for a message, but not for the replacement of a preview', async () => {
  const optionsFor = async (notification) =>
    (await effectsOf('push', { data: { json: () => ({ notification }) } }))[0][2];
  assert.deepEqual(await optionsFor({ tag: 't', navigate: at('/'), data: { uid: 'bob' } }),
    { tag: 't', renotify: true, data: { uid: 'bob', navigate: at('/') } });
  assert.deepEqual(await optionsFor({ tag: 't', silent: true }),
    { tag: 't', silent: true, renotify: false, data: {} });
});

it('reuses a tab that differs in its fragment, last slash or further query', async () => {
  for (const [page, tab] of [['/inbox', '/inbox#x'], ['/inbox', '/inbox/'], ['/inbox/', '/inbox'],
    ['/inbox', '/inbox?lang=de'], ['', '/?a'], ['/?p=inbox', '/?lang=de&p=inbox']])
    assert.deepEqual(await click(page, [at('/other'), at(tab)]), reuseOf(at(tab)));
});

it('opens a new tab if the others show other pages', async () => {
  for (const [page, tab] of [['/inbox', at('/')], ['/', at('/inbox')], ['/?p=inbox', at('/?p=cart')],
    ['/?p=inbox', at('/')], ['/inbox', 'https://other.example/inbox']])
    assert.deepEqual(await click(page, [tab], {}), [['open', at(page + fragment)]]);
});

it('prefers a tab with the inbox of the user, at any address', async () => {
  const [page, orders, ofEve] = [at('/inbox'), at('/orders'), at('/inbox#eve')];
  assert.deepEqual(await click('/inbox', [ofEve, page, orders], { [ofEve]: 'eve', [orders]: 'bob' }),
    reuseOf(orders));
  assert.deepEqual(await click('/inbox', [orders, page], { [orders]: 'bob', [page]: 'bob' }), reuseOf(page));
  assert.deepEqual(await click('/inbox', [orders], { [orders]: 'eve' }), [['open', page + fragment]]);
});

it('opens the site for a notification without data', async () => {
  assert.deepEqual(await effectsOf('notificationclick', { notification: { close() {} } }), [['open', at('')]]);
});
