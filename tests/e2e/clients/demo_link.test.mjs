// Login links of the shell, and the logins of the chat page that outlive their tab.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { becomes, ChatTab, phone, sendText } from '../support/chat_page.mjs';
import { freeAddresses } from '../support/cluster.mjs';
import { launchBrowser } from '../support/console.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { PushProviders } from '../support/push_providers.mjs';
import { ask, run, toNode } from '../support/shell.mjs';

let providers, node, browser, page;

before(async () => {
  providers = await PushProviders.start();
  const [address] = await freeAddresses(1);
  page = `http://${address}/chat/demo/`;
  [node, browser] = await Promise.all([
    NodeProcess.start(`--node.public-url=http://${address}/chat`, `--client-api.addr=${address}`,
      '--cluster.groups=4', '--jwt.issuer=i', '--jwt.audience=a', '--jwt.uid-claim=user', '--log.level=debug',
      '--push.delay=0s', '--push.interval=0s', ...providers.options(['webpush'])),
    launchBrowser()]);
});

after(async () => {
  await browser?.close();
  await node?.discard();
  providers.close();
});

const linkOf = async (uid) => (await ask(node, `login-link '${uid}'`)).rows[0].link;

async function besides(tab, url) {
  const next = await ChatTab.inContext(tab.page.context());
  await next.page.goto(url);
  return next;
}

const isUser = (tab, uid) => becomes(() => tab.page.evaluate(() => {
  const { chat } = document.querySelector('jindou-chat') ?? {};
  return chat?.status === 'online' && chat.uid;
}), uid);

test('a link logs in until the logout, and its token is in no address and no log', async (t) => {
  const uid = '张 a+b';
  const { out } = await run([...toNode(node), '-e', `login-link "${uid}"`]);
  const [link, token] = /^http\S+&token=(\S+)$/m.exec(out);
  const tab = await ChatTab.open(t, browser);
  await tab.page.goto(link);
  await isUser(tab, uid);
  const second = await besides(tab, page);
  await isUser(second, uid);

  // In a tab that shows the page, a link only changes the fragment.
  await second.page.goto(`${page}#user=eve&token=${token}`);
  await second.shows('[role=alert]', 'This link has expired or is not valid');
  await second.click(`Stay logged in as ${uid}`);
  await isUser(second, uid);
  for (const x of [tab, second]) {
    const session = await x.page.context().newCDPSession(x.page);
    const { entries } = await session.send('Page.getNavigationHistory');
    assert.doesNotMatch([...entries.map(({ url }) => url), ...x.urls].join(), /token=/);
  }

  await second.page.goto(await linkOf('eve'));
  await second.shows('[role=status]', `logs ${uid} out`);
  await second.click(`Stay logged in as ${uid}`);
  await isUser(second, uid);

  await tab.click('Log out');
  for (const x of [second, await besides(tab, page)])
    await x.page.waitForSelector('[name=password]');
  assert.equal(await second.page.evaluate('JSON.stringify([sessionStorage, localStorage])'), '[{},{}]');
  await tab.page.waitForSelector('[name=password]');
  await second.page.goto(link);
  await second.shows('[role=alert]', 'This link has expired or is not valid');
  const actions = JSON.stringify(await ask(node, 'recent actions', 'look'));
  assert.match(actions, /login-link/);
  assert.ok(!(actions + node.output).includes(token.split('.')[2]));
  assert.deepEqual([...tab.problems, ...second.problems], []);
});

test('New chat finds a user who has only logged in by link', async (t) => {
  const [fay, gus] = await Promise.all([ChatTab.open(t, browser), ChatTab.open(t, browser)]);
  for (const [tab, uid] of [[gus, 'gus'], [fay, 'fay']]) {
    await tab.page.goto(await linkOf(uid));
    await isUser(tab, uid);
  }
  await fay.click('New chat');
  await fay.page.keyboard.type('guss\n');
  await fay.shows('.warning', 'Not found: guss.');
  await fay.page.keyboard.press('Backspace');
  await fay.page.keyboard.press('Enter');
  await fay.shows('.conversation h2', 'gus');
});

test('on a phone, Back closes one view at a time, also after a link to a chat and a reload', async (t) => {
  await sendText(node, 'ida', 'hal', 'Hello');
  const tab = await ChatTab.open(t, browser, phone);
  const isAt = (fragment, ...views) => becomes(async () => [tab.page.url(), ...await tab.page.locator(
    ':is(.sidebar, .conversation, .details):visible').evaluateAll((all) => all.map((x) => x.classList[0]))],
  [`${page}#user=hal${fragment}`, ...views]);
  const back = () => tab.page.evaluate('history.back()');
  await tab.page.goto(`${await linkOf('hal')}&to=ida`);
  await tab.click('Details');
  await isAt('&to=ida', 'details');
  await back();
  await isAt('&to=ida', 'conversation');
  await tab.page.reload();
  await tab.endsWith('Hello');
  await becomes(() => tab.page.evaluate('history.state.jindouRun.loadedAt === performance.timeOrigin && history.length'), 3);
  await back();
  await isAt('', 'sidebar');
  await tab.view('back-to-list');

  await tab.page.goto(`${page}#user=hal&to=jo`);
  await tab.shows('.conversation h2', 'jo');
  await back();
  await isAt('', 'sidebar');
  assert.deepEqual(tab.problems, []);
});

/** Chromium has no push service here. So it gets a subscription at the stand-in. */
function fakeSubscription({ token: endpoint, p256dh, auth }) {
  const subscription = { endpoint, options: {}, toJSON: () => ({ keys: { p256dh, auth } }),
    unsubscribe: async () => delete localStorage.subscribed };
  Object.defineProperty(Notification, 'permission', { value: 'granted' });
  Object.assign(globalThis.PushManager.prototype, {
    async subscribe() {
      localStorage.subscribed = 'yes';
      return subscription;
    },
    getSubscription: async () => localStorage.subscribed ? subscription : null,
  });
}

test('a second user needs a click, and a notification opens as its receiver', async (t) => {
  const device = providers.device('webpush');
  const ann = await ChatTab.open(t, browser);
  await ann.page.context().addInitScript(fakeSubscription, device.registration);
  await ann.page.goto(await linkOf('ann'));
  await ann.page.click('[role=switch]');
  await ann.page.waitForSelector('[role=switch][aria-checked=true]');

  const bob = await besides(ann, await linkOf('bob'));
  await bob.shows('[role=status]', 'This browser is logged in as ann');
  await bob.view('other-login');
  assert.doesNotMatch(await bob.page.evaluate('JSON.stringify([sessionStorage, localStorage])'), /bob/);
  await bob.click('Log in as bob');
  await bob.page.waitForSelector('[role=switch][aria-checked=false]');
  await ann.page.reload();
  await isUser(ann, 'ann');
  await ann.page.close();

  await eventually(async () => (await node.must('/user/onlinestatus', ['ann']))?.length !== 1, 'ann offline');
  await sendText(node, 'cem', 'ann', 'for ann');
  const { navigate } = await device.next();
  assert.equal(new URL(navigate).search, '?user=ann');
  // The second address is that of push.web-url, which a very long uid gets.
  for (const url of [navigate, navigate.replace('?user=ann', '')]) {
    await bob.page.reload(); // This makes bob's the latest login.
    await isUser(bob, 'bob');
    const clicked = await besides(bob, url);
    await clicked.endsWith('for ann');
    assert.equal(clicked.page.url(), `${page}#user=ann&to=cem`);
    await clicked.page.close();
  }

  // The node ends ann's login. The form says so, and a new link leads on to the chat.
  const second = Math.floor(Date.now() / 1000);
  await eventually(() => Date.now() >= (second + 1) * 1000, 'the next second');
  await node.must('/user/device_quit', { uid: 'ann', device_flag: -1 });
  const late = await besides(bob, navigate);
  await late.shows('[role=alert]', 'Your login has expired');
  await late.view('login-expired');
  await late.page.goto(await linkOf('ann'));
  await late.click('Log in as ann');
  await late.endsWith('for ann');
});
