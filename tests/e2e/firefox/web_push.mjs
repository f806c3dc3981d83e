// A real Firefox subscribes on the chat page and on a product's site, gets messages, and clicks
// their notifications. scripts/checks/push-test.sh runs this in a network namespace.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, it } from 'node:test';

import { becomes, sendText, signerOptions } from '../support/chat_page.mjs';
import { freeAddresses } from '../support/cluster.mjs';
import { secretOf } from '../support/console.mjs';
import { eventually } from '../support/eventually.mjs';
import { HostSite } from '../support/host_page.mjs';
import { NodeProcess } from '../support/node_process.mjs';
import { PushProviders } from '../support/push_providers.mjs';
import { Firefox } from './browser.mjs';
import { PushService } from './push_service.mjs';

let providers, service, node, firefox, page, site;

before(async () => {
  providers = await PushProviders.start();
  service = await PushService.start(providers.webpush);
  // Both must stay the same when a test restarts the node.
  const [http, clientApi] = await freeAddresses(2);
  page = `http://${http}/demo/`;
  node = await NodeProcess.start(...signerOptions, `--http.addr=${http}`, `--client-api.addr=${clientApi}`,
    '--push.preview-on', '--push.delay=0s', '--push.interval=0s', ...providers.options(['webpush']));
  site = await startSite();
  firefox = await Firefox.start(service.preferences);
});

after(async () => {
  await firefox?.close();
  await site?.close();
  await node?.discard();
  service.close();
  providers.close();
});

/** A product on another origin. Each of its pages has the pop-up of the user dan. */
async function startSite() {
  const shop = await HostSite.start(node);
  const serve = (path, type, body) => shop.routes.set(path, (response) =>
    response.writeHead(200, { 'Content-Type': type }).end(body));
  serve('/jindou-push.js', 'text/javascript',
    readFileSync(new URL('../../../sdk/client/jindou-push.js', import.meta.url)));
  serve('/plain', 'text/html', '<!doctype html>');
  for (const path of ['/shop', '/cart'])
    serve(path, 'text/html', `<!doctype html><script type="module" src="${shop.api}/jindou-chat.js"></script>
      ${shop.element('dan', 'popup push-worker="/jindou-push.js"')}`);
  return shop;
}

const switchOf = (tab, click = false) => tab.run((clicks) => {
  const button = document.querySelector('jindou-chat')?.shadowRoot.querySelector('[role=switch]');
  if (clicks)
    button.click();
  return button?.ariaChecked;
}, click);

const switchIs = (tab, on) => eventually(async () => await switchOf(tab) === `${on}`, `switch ${on}`);

/** An empty user in the address asks for the form, also while others are logged in. */
async function logIn(uid) {
  const tab = await firefox.open(`${page}#user=`);
  await eventually(() => tab.run((fields) => {
    const inputs = Object.entries(fields).map(([name, value]) => {
      const input = document.querySelector(`[name=${name}]`);
      return input && Object.assign(input, { value }).dispatchEvent(new Event('input', { bubbles: true }));
    });
    return inputs.every(Boolean);
  }, { uid, password: secretOf(node, 'demo') }), 'the login form');
  await tab.run(() => document.querySelector('form').requestSubmit());
  return tab;
}

const notificationsIn = (tab) => tab.run(async () => {
  const [registration] = await navigator.serviceWorker.getRegistrations();
  return (await registration.getNotifications()).map(({ title, body, data }) => ({ title, body, data }));
});

/** Sends a text, and returns what Firefox then shows. `plain` is a page that runs no script. */
async function notificationsAfter(from, to, text, plain = `${page}icon.svg`) {
  const { delivered } = service;
  await sendText(node, from, to, text);
  await eventually(() => service.delivered > delivered, 'the push');
  const tab = await firefox.open(plain);
  const shown = await eventually(async () => (await notificationsIn(tab)).find(({ body }) => body === text),
    'the notification');
  await tab.close();
  return shown;
}

const shows = (tab, text) => eventually(() => tab.run((wanted) =>
  [...document.querySelector('jindou-chat')?.shadowRoot?.querySelectorAll('.message .text') ?? []]
    .some((x) => x.textContent === wanted && x.checkVisibility()), text), `the chat with "${text}"`);

it('shows a message while the page is closed, and a click opens the chat as its receiver', async () => {
  const tab = await logIn('bob');
  await switchIs(tab, false);
  await switchOf(tab, true);
  await switchIs(tab, true);
  await tab.close();

  const { title, data } = await notificationsAfter('alice', 'bob', 'Grüße, 你好 <b>');
  assert.deepEqual([title, data.uid], ['alice', 'bob']);
  const other = await logIn('ann');
  await switchIs(other, false);
  await firefox.clickNotification('Grüße, 你好 <b>');
  const opened = await eventually(async () =>
    (await firefox.tabs()).find(({ url }) => url === `${page}#user=bob&to=alice`), 'the tab of bob');
  await shows(opened, 'Grüße, 你好 <b>');
  await Promise.all([opened.close(), other.close()]);
});

it('gives the subscription to the next user of the browser, after the first login has ended', async () => {
  const plain = await firefox.open(`${page}icon.svg`);
  await plain.run(() => localStorage.removeItem('jindou.logins /demo/'));
  await plain.close();
  const tab = await logIn('carol');
  await switchIs(tab, true);
  await tab.close();
  const before = providers.webpush.requests.length;
  await sendText(node, 'alice', 'bob', 'for the previous user');
  assert.equal((await notificationsAfter('alice', 'carol', 'for carol')).data.uid, 'carol');
  assert.equal(providers.webpush.requests.length, before + 1);
});

it('subscribes again after the key has changed', async () => {
  const [old] = service.subscriptions.values();
  await node.stop();
  providers.writeKey('web.key');
  await node.run();
  const tab = await logIn('carol');
  await switchIs(tab, true);
  await tab.close();
  assert.notEqual([...service.subscriptions.values()].at(-1), old);
  await notificationsAfter('alice', 'carol', 'with the new key');
});

const notifyDan = (from, text) => notificationsAfter(from, 'dan', text, `${site.origin}/plain`);
const siteTabs = async () => (await firefox.tabs()).filter(({ url }) => url.startsWith(site.origin));
const pushIs = (tab, state) => becomes(() => tab.run(() => document.querySelector('jindou-chat').push?.state), state);

/** Opens a page of the site, and waits until its Web Push has `state`. */
async function visit(path, state) {
  const tab = await firefox.open(site.origin + path);
  await pushIs(tab, state);
  return tab;
}

it('opens the page that has subscribed, without its secrets, and the chat in its pop-up', async () => {
  const first = await visit('/shop?code=secret#token=secret', 'off');
  await first.run(() => document.querySelector('jindou-chat').push.enablePush());
  await first.close();
  const { data } = await notifyDan('alice', 'in a new tab');
  assert.equal(data.navigate, `${site.origin}/shop#channel_id=alice&channel_type=1`);
  await firefox.clickNotification('in a new tab');
  const tab = await eventually(async () => (await siteTabs())[0], 'the new tab');
  await shows(tab, 'in a new tab');
  await tab.close();
});

it('opens the chat in a tab that shows another page of the site', async () => {
  const tab = await visit('/cart?item=1', 'on');
  await notifyDan('bob', 'in the open tab');
  await firefox.clickNotification('in the open tab');
  await shows(tab, 'in the open tab');
  assert.deepEqual((await siteTabs()).map(({ url }) => url), [`${site.origin}/cart?item=1`]);
  await tab.close();
});

it('follows a changed fragment, and closes the notification of that chat only', async () => {
  await notifyDan('erin', 'stays unread');
  const { data } = await notifyDan('frank', 'is read');
  const tab = await visit('/shop', 'on');
  await tab.run((url) => location.assign(url), data.navigate);
  await shows(tab, 'is read');
  await becomes(async () => (await notificationsIn(tab)).map(({ body }) => body), ['stays unread']);
  await tab.run(() => document.querySelector('jindou-chat').chat.markRead({ id: 'erin', type: 1 }));
  await becomes(() => notificationsIn(tab), []);
  await tab.close();
});

async function loseSubscriptions() {
  service.forgetBrowser();
  const tab = await firefox.open(`${site.origin}/plain`);
  await eventually(() => tab.run(async () =>
    !await (await navigator.serviceWorker.getRegistrations())[0].pushManager.getSubscription()), 'the loss');
  await tab.close();
}

it('replaces a lost subscription at the next visit', async () => {
  await loseSubscriptions();
  await (await visit('/cart', 'on')).close();
  const { data } = await notifyDan('alice', 'after the loss');
  assert.equal(data.navigate, `${site.origin}/shop#channel_id=alice&channel_type=1`);
  const tab = await visit('/cart', 'on');
  await tab.run(() => document.querySelector('jindou-chat').logOut());
  await tab.close();
});

it('unsubscribes with the switch, and at a logout without the node', async () => {
  const tab = await logIn('carol');
  await switchIs(tab, true);
  await switchOf(tab, true);
  await switchIs(tab, false);
  await eventually(() => service.subscriptions.size === 0, 'the end of the subscription');
  await switchOf(tab, true);
  await switchIs(tab, true);
  await node.stop();
  await tab.run(() => document.querySelector('[aria-label="Log out"]').click());
  await eventually(() => service.subscriptions.size === 0, 'the end of the subscription');
});
