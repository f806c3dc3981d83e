// The packed @jindou/react-native shows the page /embed of a real node. Chromium is its WebView.
// Part of `make test`.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { createElement, createRef } from 'react';

import { becomes, phone, sendText } from '../support/chat_page.mjs';
import { freeAddresses } from '../support/cluster.mjs';
import { launchBrowser } from '../support/console.mjs';
import { nowInSeconds, secretFile, signJwt } from '../support/jwt.mjs';
import { NodeProcess } from '../support/node_process.mjs';
import { PushProviders } from '../support/push_providers.mjs';
import { registrationsOf } from '../support/push_registrations.mjs';
import { settleChats } from '../support/settle_chats.mjs';
import { storedEntries } from '../support/web_view.mjs';
import { PhoneApp } from './phone_app.mjs';

const folder = mkdtempSync(join(tmpdir(), 'jindou-react-native-'));
const { secret, option: secretOption } = secretFile(folder);
const getToken = ({ uid }) => signJwt(secret, { sub: uid, exp: nowInSeconds() + 3600 });

let providers;
let node;
let browser;
let server;

before(async () => {
  const [api] = await freeAddresses(1);
  server = `http://${api}`;
  providers = await PushProviders.start();
  [node, browser] = await Promise.all([NodeProcess.start('--cluster.groups=4', secretOption,
    `--client-api.addr=${api}`, '--push.delay=0s', ...providers.options(['fcm'])), launchBrowser()]);
});

after(async () => {
  await browser?.close();
  await node?.discard();
  providers?.close();
  rmSync(folder, { recursive: true });
});

/** An app with one chat. It keeps the last value of each callback. */
class ChatApp extends PhoneApp {
  errors = [];
  props = { server, getToken, ref: createRef(),
    onStatus: (x) => { this.status = x; },
    onUnread: (x) => { this.unread = x; },
    onOpen: (x) => { this.openChat = x?.id; },
    onError: (x) => this.errors.push(x) };

  static async start(t, system, context) {
    const app = new ChatApp(context ?? await browser.newContext({ ...phone, reducedMotion: 'reduce' }), system);
    t.after(async () => {
      await app.end();
      assert.deepEqual(app.webViews.flatMap((x) => x.tab.problems), []);
    });
    return app;
  }

  get chat() { return this.props.ref.current; }
  get isCovered() { return !!this.find('View', (x) => x.testID === 'jindou-cover'); }

  show(changes) {
    this.render(createElement(this.jindou.JindouChat, Object.assign(this.props, changes)));
  }

  async logIn(changes) {
    this.status = undefined;
    this.show(changes);
    await this.has({ status: 'online', isCovered: false });
  }

  has(expected) {
    return becomes(() => Object.keys(expected).map((x) => this[x]), Object.values(expected));
  }

  /** Waits until the WebView's storage has `text`, or until it lacks it. */
  stores(text, expected = true) {
    return becomes(async () => JSON.stringify(await storedEntries(this.page)).includes(text), expected);
  }

  async settle() {
    await this.webView.flush();
    await settleChats(node, [this]);
  }
}

const person = (id) => ({ id, type: 1 });
const devicesOf = async (uid) => (await registrationsOf(node, uid)).length;

test('properties, callbacks, the ref and the back button work without a reload', async (t) => {
  await sendText(node, 'ben', 'ann', `See ${server}/menu`);
  const app = await ChatApp.start(t, 'android');
  await app.logIn({ uid: 'ann', server: `${server.toUpperCase()}/`,
    getToken: (x) => x.rejected ? getToken(x) : signJwt('outdated', { sub: 'ann' }) });
  await app.has({ unread: 1 });
  assert.deepEqual([app.pressBack(), app.chat.back()], [false, false]);
  app.chat.open(person('ben'));
  await app.has({ openChat: 'ben', unread: 0 });

  const links = [];
  await app.page.tap('.message a');
  await app.has({ openedLinks: [`${server}/menu`] });
  const details = '"</script>\'`${x}\\';
  app.show({ onLink: (x) => links.push(x), theme: 'dark', texts: { details }, colours: { surface: '#001122' } });
  await app.page.tap('.message a');
  await becomes(() => [links, app.openedLinks.length], [[`${server}/menu`], 1]);
  await app.tab.click(details);
  await app.page.waitForSelector('.details');
  assert.equal(await app.page.evaluate(() => getComputedStyle(document.body).backgroundColor), 'rgb(0, 17, 34)');

  app.show({ active: false });
  assert.equal(app.pressBack(), false);
  app.show({ active: true });
  assert.equal(app.pressBack(), true);
  await app.page.waitForSelector('.details', { state: 'detached' });
  assert.deepEqual([app.openChat, app.pressBack()], ['ben', true]);
  await app.has({ openChat: undefined });
  assert.equal(app.pressBack(), false);

  app.show({ person: 'cem', without: ['details', 'threads'], lang: 'de', formatting: true });
  await app.has({ openChat: 'cem' });
  assert.deepEqual(await app.page.locator('jindou-chat').evaluate((x) => [x.without, x.lang, x.formatting]),
    ['details threads', 'de', true]);
  app.show({ labels: ['two words'] });
  await becomes(() => app.errors.at(-1)?.code, 'invalid_message');
  assert.deepEqual([app.webViews.length, app.webView.posted.filter((x) => x.type === 'ready').length], [1, 1]);
});

for (const system of ['android', 'ios']) {
  test(`${system}: a hidden chat reads nothing, and a new WebView continues after the end of its process`, async (t) => {
    const uid = `user-of-${system}`;
    await sendText(node, 'dan', uid, 'First');
    const app = await ChatApp.start(t, system);
    app.show({ uid, active: false });
    app.chat.open(person('dan'));
    await app.has({ status: 'online' });
    await app.tab.endsWith('First');
    app.enter(system === 'ios' ? 'inactive' : 'background');
    app.show({ active: true });
    await sendText(node, 'dan', uid, 'Second');
    await app.tab.endsWith('Second');
    await app.settle();
    assert.equal(app.unread, 2);
    app.enter('active');
    await app.has({ unread: 0 });

    // Without a token, the next page cannot send.
    app.show({ getToken: () => Promise.reject(new Error('no session')) });
    await app.webView.endProcess();
    await becomes(() => [app.webViews.length, app.isCovered], [2, false]);
    await app.tab.say('Not sent yet');
    await app.page.fill('textarea', 'A draft');
    await app.stores('A draft');
    assert.equal((await node.history(uid, 'dan', 1)).length, 2);

    app.enter('background');
    await app.webView.endProcess();
    await becomes(() => app.find('RNCWebView'), undefined);
    app.enter('active');
    await app.logIn({ getToken });
    await app.tab.endsWith('Second', 'Not sent yet');
    await becomes(() => app.page.inputValue('textarea'), 'A draft');
    await app.settle();
    assert.equal((await node.history(uid, 'dan', 1)).length, 3);
  });

  test(`${system}: a failed load can be repeated, and no other address loads`, async (t) => {
    const app = await ChatApp.start(t, system);
    await app.setOffline(true);
    app.show({ uid: 'eve', texts: { retry: 'Noch einmal' } });
    await becomes(() => app.find('Button')?.title, 'Noch einmal');
    await app.setOffline(false);
    await app.context.route('**/embed', (x) => x.fulfill({ status: 502, body: 'Bad Gateway' }), { times: 1 });
    app.find('Button').onPress();
    await becomes(() => [app.errors.map((x) => x.code), !!app.find('Button')], [['load_failed', 'load_failed'], true]);
    assert.match(app.errors[1].message, /status 502/);
    app.enter('background');
    app.enter('active');
    await app.has({ status: 'online', isCovered: false });

    const other = `${server.replace(/\/\/[^:]+/, '//localhost')}/embed`;
    await app.context.route(other, (x) => x.fulfill({ contentType: 'text/html', body: 'Another page' }));
    const leave = () => app.page.evaluate((url) => void setTimeout(() => location.assign(url)), other);
    // Chromium drops a second navigation to an address while the first is under way.
    await Promise.all([app.page.waitForEvent('requestfailed', (x) => x.url() === other), leave()]);
    await becomes(() => app.decisions.at(-1), false);
    assert.deepEqual([app.page.url(), app.openedLinks, app.isCovered], [`${server}/embed`, [], false]);
    if (system === 'android') {
      app.isBusy = true;
      await leave();
      await becomes(() => [!!app.find('RNCWebView'), !!app.find('Button')], [false, true]);
    }
  });
}

test('a real push opens its chat once, also if it starts the app', async (t) => {
  const first = await ChatApp.start(t, 'ios');
  await first.logIn({ uid: 'fay' });
  const device = providers.device('fcm');
  first.show({ push: device.registration });
  await becomes(() => devicesOf('fay'), 1);
  await first.end();
  await sendText(node, 'gus', 'fay', 'Are you there?');
  const { data: notification } = await device.next();

  const app = await ChatApp.start(t, 'ios', first.context);
  await app.logIn({ uid: 'fay', notification });
  await app.has({ openChat: 'gus' });
  app.render();
  app.openChat = undefined;
  await app.logIn({ notification: { ...notification } });
  app.show({ notification: { ...notification, uid: 'another user', channel_id: 'hal' } });
  app.show({ notification: { uid: 'fay', channel_id: 'offers', channel_type: '2' } });
  await app.settle();
  assert.equal(app.openChat, undefined);
  app.show({ notification: { ...notification, message_seq: '2' } });
  await app.has({ openChat: 'gus' });
});

test('useUnread counts without a chat, follows a mounted one, and shows no count of another user', async (t) => {
  const app = await ChatApp.start(t, 'ios');
  const Tab = ({ uid }) => createElement('Badge', app.jindou.useUnread(uid && { ...app.props, uid }));
  const shows = (count) => becomes(() => app.find('Badge').count, count);
  const write = () => sendText(node, 'jon', 'ida', 'Hello');
  await write();
  app.render(createElement(Tab, { uid: 'ida' }));
  await shows(1);
  app.enter('background');
  await write();
  app.enter('active');
  await shows(2);
  await write();
  app.find('Badge').refresh();
  await shows(3);
  assert.equal(app.webViews.length, 0);

  app.render(createElement(Tab, { uid: 'ida' }), createElement(app.jindou.JindouChat, { ...app.props, uid: 'ida' }));
  await write();
  await shows(4);
  for (const uid of [undefined, 'kim']) {
    app.render(createElement(Tab, { uid }));
    assert.equal(app.find('Badge').count, undefined);
  }
  await shows(0);
});

/** Leaves a draft in the WebView's storage, and a registration in the node. */
async function useAs(app, uid, more) {
  await app.logIn({ uid, person: 'max', push: { provider: 'fcm', token: `phone-of-${uid}` }, ...more });
  await app.page.fill('textarea', `Secret of ${uid}`);
  await app.stores(`Secret of ${uid}`);
  await becomes(() => devicesOf(uid), 1);
}

test('a logout and a change of the uid remove the chats and end the pushes', async (t) => {
  const app = await ChatApp.start(t, 'android');
  await useAs(app, 'lea');
  app.show({ uid: 'ned', push: undefined });
  assert.equal(app.isCovered, true);
  await app.has({ status: 'online', openChat: 'max' });
  await app.stores('Secret of lea', false);
  assert.deepEqual([await devicesOf('lea'), await devicesOf('ned')], [0, 0]);

  app.show({ push: { provider: 'fcm', token: 'phone-of-ned' } });
  await becomes(() => devicesOf('ned'), 1);
  assert.deepEqual(await app.chat.logOut(), { unregistered: true, cleared: true });
  app.show();
  await app.settle();
  assert.deepEqual([app.isCovered, app.status, app.webViews.length, await devicesOf('ned'), await storedEntries(app.page),
    await app.page.evaluate(() => localStorage.length)], [true, 'closed', 1, 0, [], 0]);

  await useAs(app, 'ola');
  app.render();
  assert.deepEqual(await app.jindou.logOut({ server, uid: 'ola', getToken }), { unregistered: true, cleared: false });
  assert.equal(await devicesOf('ola'), 0);
  await app.end();
  // This run of the app knows nothing of that logout.
  const next = await ChatApp.start(t, 'android', app.context);
  await next.logIn({ uid: 'pia' });
  await next.stores('Secret of ola', false);

  // The screen with the settings covers the chat.
  next.show({ active: false, push: { provider: 'fcm', token: 'phone-of-pia' } });
  await becomes(() => devicesOf('pia'), 1);
  next.webView.attached = new Promise(() => {});
  assert.deepEqual([await next.chat.logOut(), await devicesOf('pia')], [{ unregistered: true, cleared: false }, 0]);
});

test('the next run of the app finishes a logout without a network, before the login', async (t) => {
  const items = new Map();
  const storage = { getItem: async (key) => items.get(key) ?? null, setItem: async (key, x) => items.set(key, x) };
  const app = await ChatApp.start(t, 'ios');
  await useAs(app, 'rex', { storage });
  await app.setOffline(true);
  await app.webView.endProcess();
  await becomes(() => !!app.find('Button'), true);
  assert.deepEqual(await app.chat.logOut(), { unregistered: false, cleared: false });
  await app.end();

  const next = await ChatApp.start(t, 'ios', app.context);
  await next.setOffline(false);
  assert.equal(await devicesOf('rex'), 1);
  await next.logIn({ uid: 'sam', storage });
  await next.stores('Secret of rex', false);
  assert.deepEqual(next.webView.posted.slice(0, 2).map((x) => x.type), ['ready', 'logout']);
  assert.deepEqual([await devicesOf('rex'), await devicesOf('sam'), [...items.values()]], [0, 0, ['{}']]);
});

test('on Android, the chat avoids the safe area, and the keyboard unless the window has shrunk', async (t) => {
  const app = await ChatApp.start(t, 'android');
  const hasMargin = (x) => becomes(() => app.find('View', (y) => y.style.marginTop === 24).style.marginBottom, x);
  app.show({ uid: 'tom', insets: { top: 24, bottom: 16 } });
  await hasMargin(16);
  app.events.emit('keyboardDidShow', { endCoordinates: { screenY: 460 } });
  await hasMargin(300);
  app.frame.height -= 200;
  app.find('View').onLayout();
  await hasMargin(100);
  app.events.emit('keyboardDidHide');
  await hasMargin(16);
});
