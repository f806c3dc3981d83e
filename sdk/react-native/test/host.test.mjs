// Tests the orders of events and the timeouts that tests/e2e/phones cannot cause in a real page.
import assert from 'node:assert/strict';
import { it } from 'node:test';
import { runInNewContext } from 'node:vm';

import { load } from './load.mjs';

const { ChatHost } = await load('host.ts');
const settle = () => new Promise(setImmediate);
let servers = 0;

/** `page` stands for the WebView. `take` returns the messages that have arrived since its last call. */
function mount(t, given) {
  const server = given?.server ?? `https://chat${servers += 1}.example`;
  const options = { server, uid: 'ann', getToken: ({ uid }) => `token of ${uid}`, onError() {}, ...given };
  const arrived = [];
  const page = { location: { origin: server }, window: { jindou: { receive: (x) => arrived.push(JSON.parse(x)) },
    ReactNativeWebView: { postMessage: (x) => host.receive(server, x) } } };
  const screen = {};
  const host = new ChatHost(options, { inject: (x) => runInNewContext(x, page), render: (x) => Object.assign(screen, x) });
  t.after(host.mount());
  host.onAppState(true);
  const post = (message, url = server) => {
    host.receive(url, JSON.stringify(message));
    return settle();
  };
  const take = () => arrived.splice(0).filter((x) => x.type !== 'active');
  return { host, options, page, screen, post, take };
}

async function logIn(t, given) {
  const app = mount(t, given);
  await app.post({ type: 'ready' });
  assert.equal(app.take()[0].type, 'start');
  return app;
}

const request = { type: 'token', id: 1, uid: 'ann', rejected: false };
const loggedOut = { type: 'logout', cleared: true, unregistered: false };

it('takes no message from another origin, and no invalid one', async (t) => {
  const onLink = t.mock.fn();
  const { options: { server }, post, take } = await logIn(t, { onLink });
  for (const url of [`${server}.other.example`, `${server}:8443`, `${server}@other.example`, 'null', '',
    server.replace('https', 'http')])
    await post(request, url);
  for (const x of [null, 7, [], undefined, { type: 'future' }, { type: 'link', url: 'intent://x' }])
    await post(x);
  assert.deepEqual([take(), onLink.mock.callCount()], [[], 0]);
  await post(request, `${server}/embed`);
  assert.deepEqual(take(), [{ type: 'token', id: 1, token: 'token of ann' }]);
});

for (const [what, change] of Object.entries({
  origin: ({ page }) => { page.location.origin = 'https://other.example'; },
  page: ({ post }) => post({ type: 'ready' }),
  user: ({ host, options }) => host.update({ ...options, uid: 'ben' }),
})) {
  it(`gives no late token after a change of the ${what}`, async (t) => {
    let give;
    const app = await logIn(t, { getToken: () => new Promise((done) => { give = done; }) });
    await app.post(request);
    await change(app);
    give('late');
    await settle();
    assert.deepEqual(app.take().filter((x) => x.token), []);
  });
}

it('sends nothing for a render with equal properties', async (t) => {
  const objects = () => ({ texts: { send: 'Go' }, labels: ['a'], push: { provider: 'fcm', token: 't' } });
  const { host, options, take } = await logIn(t, objects());
  host.update({ ...options, ...objects() });
  assert.deepEqual(take(), []);
  host.update({ ...options, deviceFlag: 2, group: 'team' });
  const [start, push] = take();
  assert.deepEqual([start.deviceFlag, start.group, push.body.device_flag], [2, 'team', 2]);
});

it('starts only the last of several users, after the logout of the first', async (t) => {
  const { host, options, post, take, screen } = await logIn(t);
  for (const uid of ['ben', 'cem']) {
    host.update({ ...options, uid });
    await post({ type: 'opened', channel_id: 'friend of ann', channel_type: 1, canGoBack: true });
  }
  assert.deepEqual([take(), screen.uid, host.back()], [[{ type: 'logout' }], undefined, false]);
  await post(loggedOut);
  assert.deepEqual([take().map((x) => x.uid), screen.uid], [['cem'], 'cem']);
});

it('hides all chats of a server at once, and repeats a logout that no page has confirmed', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const first = await logIn(t);
  const second = await logIn(t, first.options);
  const result = first.host.logOut();
  assert.deepEqual([first.screen.uid, second.screen.uid], [undefined, undefined]);
  await settle();
  t.mock.timers.tick(15_000);
  assert.deepEqual(await result, { unregistered: false, cleared: false });

  const next = mount(t, first.options);
  await next.post({ type: 'ready' });
  assert.deepEqual(next.take(), [{ type: 'logout' }]);
  await next.post(loggedOut);
  assert.equal(next.take()[0].uid, 'ann');
});

it('keeps the stored chats and the badge while the app does not know the uid yet', async (t) => {
  const { host, options, post, take } = mount(t, { uid: '', onUnread: assert.fail });
  await post({ type: 'ready' });
  host.update({ ...options, uid: 'ann' });
  await settle();
  assert.deepEqual(take().map((x) => [x.type, x.uid]), [['start', 'ann']]);
});

it('logs in although the storage of the app is broken', async (t) => {
  t.mock.method(console, 'warn', () => {});
  for (const getItem of [() => '{', () => 'null', () => '{"push":7}', () => Promise.reject(new Error('full'))])
    await logIn(t, { storage: { getItem } });
});

it('leaves a notification to the component that has the list', async (t) => {
  const notification = { uid: 'ann', channel_id: 'ben', channel_type: '1', message_seq: '1' };
  const { options } = await logIn(t, { notification, group: 'team' });
  const { post, take } = mount(t, { ...options, group: undefined });
  await post({ type: 'ready' });
  assert.deepEqual(take().at(-1), { type: 'open', channel_id: 'ben', channel_type: 1 });
});

it('watches a live chat, and leaves a notification to the list', async (t) => {
  const notification = { uid: 'ann', channel_id: 'ben', channel_type: '1', message_seq: '1' };
  const { post, take } = mount(t, { notification, live: 'spin' });
  await post({ type: 'ready' });
  const sent = take();
  assert.deepEqual([sent.find((x) => x.type === 'start').live, sent.some((x) => x.type === 'open')], ['spin', false]);
});

it('keeps a notification that the app clears before the page has loaded', async (t) => {
  const { host, options, post, take } =
    mount(t, { notification: { uid: 'ann', channel_id: 'ben', channel_type: '1', message_seq: '1' } });
  host.update({ ...options, notification: null });
  await post({ type: 'ready' });
  assert.equal(take().at(-1).channel_id, 'ben');
});

it('waits only a second for the logout of a covered page', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const { host, screen } = await logIn(t, { active: false });
  const result = host.logOut();
  await settle();
  t.mock.timers.tick(1000);
  assert.deepEqual([(await result).cleared, screen.phase], [false, 'paused']);
});

it('gives up a page that does not start, but not in the background', (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const { host, screen } = mount(t);
  for (const [foreground, phase] of [[false, 'loading'], [true, 'failed']]) {
    host.onAppState(foreground);
    t.mock.timers.tick(30_000);
    assert.equal(screen.phase, phase);
  }
});

it('replaces a WebView that has died without an event', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const { host, page, screen } = await logIn(t);
  for (const phase of ['ready', 'loading']) {
    host.onAppState(false);
    host.onAppState(true);
    t.mock.timers.tick(10_000);
    assert.equal(screen.phase, phase);
    page.window = {};
  }
});

it('stops at the third end of the process, and then opens the list', async (t) => {
  t.mock.timers.enable({ apis: ['Date'] });
  const { host, post, take, screen } = await logIn(t);
  host.open({ id: 'heavy', type: 2 });
  for (const expected of [['loading', 'open'], ['loading', 'open'], ['failed', 'start']]) {
    host.loader.onProcessGone();
    const { phase } = screen;
    await post({ type: 'ready' });
    assert.deepEqual([phase, take().at(-1).type], expected);
  }
});
