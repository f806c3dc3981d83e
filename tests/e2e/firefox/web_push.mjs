// A real Firefox subscribes with the switch of the chat page, and gets messages while the page is
// closed. scripts/push-test.sh runs this in a network namespace.
import assert from 'node:assert/strict';
import { after, before, it } from 'node:test';

import { sendText, signerOptions } from '../support/chat_page.mjs';
import { freeAddresses } from '../support/cluster.mjs';
import { secretOf } from '../support/console.mjs';
import { eventually } from '../support/eventually.mjs';
import { NodeProcess } from '../support/node_process.mjs';
import { PushProviders } from '../support/push_providers.mjs';
import { Firefox } from './browser.mjs';
import { PushService } from './push_service.mjs';

let providers, service, node, firefox, page;

before(async () => {
  providers = await PushProviders.start();
  service = await PushService.start(providers.webpush);
  const [http] = await freeAddresses(1);
  page = `http://${http}/demo/`;
  node = await NodeProcess.start(...signerOptions, `--http.addr=${http}`, '--push.preview-on',
    '--push.delay=0s', '--push.interval=0s', ...providers.options(['webpush'], { 'web-url': page }));
  firefox = await Firefox.start(service.preferences);
});

after(async () => {
  await firefox?.close();
  await node?.discard();
  service.close();
  providers.close();
});

const switchOf = (tab, click = false) => tab.run((clicks) => {
  const button = document.querySelector('jindou-chat')?.shadowRoot.querySelector('[role=switch]');
  if (clicks)
    button.click();
  return button?.ariaChecked;
}, click);

const switchIs = (tab, on) => eventually(async () => await switchOf(tab) === `${on}`, `switch ${on}`);

async function logIn(uid, url = page) {
  const tab = await firefox.open(url);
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

/** Sends a text while no page is open, and returns what Firefox then shows. */
async function notificationsAfter(from, to, text) {
  const { delivered } = service;
  await sendText(node, from, to, text);
  await eventually(() => service.delivered > delivered, 'the push');
  // The icon is a page of the same origin that runs no script.
  const tab = await firefox.open(`${page}icon.svg`);
  const shown = await eventually(async () => {
    const all = await tab.run(async () => {
      const [registration] = await navigator.serviceWorker.getRegistrations();
      return (await registration.getNotifications()).map(({ title, body, data }) => ({ title, body, data }));
    });
    return all.find(({ body }) => body === text);
  }, 'the notification');
  await tab.close();
  return shown;
}

it('shows a message while the page is closed, and its link opens the chat', async () => {
  const tab = await logIn('bob');
  await switchIs(tab, false);
  await switchOf(tab, true);
  await switchIs(tab, true);
  await tab.close();

  const { title, data } = await notificationsAfter('alice', 'bob', 'Grüße, 你好 <b>');
  assert.deepEqual([title, data.uid], ['alice', 'bob']);
  const opened = await logIn('bob', data.navigate);
  await eventually(() => opened.run(() => document.querySelector('jindou-chat')?.shadowRoot
    .querySelector('.message .text')?.textContent === 'Grüße, 你好 <b>'), 'the chat');
  await opened.close();
});

it('gives the subscription to the next user of the browser', async () => {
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
