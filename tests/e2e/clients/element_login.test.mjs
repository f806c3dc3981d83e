// The element's tokens, visitors and logout, and the messages that wait for a connection.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';

import { becomes, ChatTab, sendText } from '../support/chat_page.mjs';
import { clientApiOn } from '../support/client_api.mjs';
import { launchBrowser } from '../support/console.mjs';
import { HostSite } from '../support/host_page.mjs';
import { secretFile, signJwt } from '../support/jwt.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { settleChats } from '../support/settle_chats.mjs';

const folder = mkdtempSync(join(tmpdir(), 'jindou-e2e-'));
const { secret, option } = secretFile(folder);

let node;
let site;
let other;
let browser;

before(async () => {
  node = await NodeProcess.start(clientApiOn, option, '--client-api.origins=*', '--demo.on',
    '--jwt.uid-claim=user_id', '--cluster.groups=4');
  [site, other, browser] = await Promise.all([HostSite.start(node), HostSite.start(node), launchBrowser()]);
  site.connects.push(other.origin);
});

after(async () => {
  await browser?.close();
  await Promise.all([site?.close(), other?.close()]);
  await node.discard();
  rmSync(folder, { recursive: true });
});

/** Its `sub` is not the uid. */
const tokenOf = (uid) => signJwt(secret, { sub: 7, user_id: uid });

/** Returns the markup of an element whose `token-url` has the function `respond`. */
function elementWith(respond, attributes = '', server = site.api) {
  const path = `/route${site.routes.size}`;
  site.routes.set(path, respond);
  return `<jindou-chat server="${server}" token-url="${path}" ${attributes}></jindou-chat>`;
}

const elementOf = (uid, attributes) => elementWith((x) => x.end(tokenOf(uid)), attributes);

/** On a slow machine, a request can also time out. */
const mistakesOf = (tab) => tab.printed.filter((x) => !x.includes('in time'));

const hasStored = (tab, text) => tab.page.evaluate(async (wanted) => {
  const done = (x) => new Promise((resolve) => { x.onsuccess = () => resolve(x.result); });
  const [first] = await indexedDB.databases();
  if (!first)
    return false;
  const database = await done(indexedDB.open(first.name));
  const all = await done(database.transaction('entries').objectStore('entries').getAll());
  database.close();
  return all.join().includes(wanted);
}, text);

test('a bare JWT with another claim for the uid logs in, also on the chat page', async (t) => {
  await sendText(node, 'bob', 'ann', 'for ann');
  const tab = await site.open(t, browser, { html: elementOf('ann', 'id="a" person="bob"') });
  await tab.say('from ann');
  await tab.shows('.mine[data-state=sent]', 'from ann');
  assert.equal(await tab.page.evaluate('a.chat.uid'), 'ann');
  assert.deepEqual([tab.problems, mistakesOf(tab)], [[], []]);

  const demo = await ChatTab.open(t, browser);
  await demo.logIn(`http://${node.http}/demo/#user=ann&to=bob`, tokenOf('ann'));
  await demo.endsWith('for ann', 'from ann');
});

test('each mistake of a set-up is named once in the console', async (t) => {
  const redirect = (to) => (x) => x.writeHead(302, { Location: to }).end();
  const good = (x) => x.end(tokenOf('ann'));
  site.routes.set('/login', (x) => x.end('<html>Log in'));
  other.routes.set('/open', good);
  const closed = await NodeProcess.startFor(t, clientApiOn, option, '--cluster.groups=4');
  site.connects.push(`http://${closed.clientApi}`);
  const mistakes = [
    [/token-url has status 404/, elementWith((x) => x.writeHead(404).end(), 'id="a"')],
    [/responded with HTML/, elementWith((x) => x.end('<html>'))],
    [/its fields: jwt/, elementWith((x) => x.end(JSON.stringify({ jwt: tokenOf('ann') })))],
    [/redirects to http:\S+\/login,/, elementWith(redirect('/login?state=hidden'))],
    [/redirects to another origin/, elementWith(redirect(`${other.origin}/open`))],
    [/token-url .*CORS/, `<jindou-chat server="${site.api}" token-url="${other.origin}/open"></jindou-chat>`],
    [/"server" is missing/, '<jindou-chat token-url="/token"></jindou-chat>'],
    [/"token-url" is missing/, `<jindou-chat server="${site.api}"></jindou-chat>`],
    [/\/nowhere/, elementWith(good, '', '/nowhere')],
    [/client-api\.origins/, elementWith(good, '', `http://${closed.clientApi}`)],
    [/signature/, elementWith((x) => x.end(signJwt('wrong', { user_id: 'ann' })))],
  ];
  const tab = await site.open(t, browser, { html: mistakes.map(([, html]) => html).join(''),
    js: `window.failures = new Map();
      addEventListener('jindou-error', (e) => failures.set(e.target, (failures.get(e.target) ?? 0) + 1));` });
  await becomes(() => mistakes.map(([x]) => x).filter((x) => !tab.printed.some((y) => x.test(y))).map(String), []);
  await eventually(() => tab.page.evaluate('[...failures.values()].every((x) => x > 1)'), 'retries');
  assert.equal(mistakesOf(tab).length, mistakes.length, tab.printed.join('\n'));
  assert.doesNotMatch(tab.printed.join(), /eyJ|hidden/);
  await tab.shows('#a .connection', 'The chat is not available');
});

test('a visitor cannot write until the login', async (t) => {
  const held = [];
  let respond = (x) => held.push(x);
  const tab = await site.open(t, browser, {
    html: elementWith((x) => respond(x), 'id="a" person="shop"')
      + `<jindou-chat id="b" server="${site.api}" person="shop"></jindou-chat>`,
    js: 'b.getToken = () => null;' });
  await tab.page.waitForSelector('#a textarea:disabled');
  respond = (x) => x.writeHead(401).end();
  held.forEach(respond);
  for (const id of ['#a', '#b'])
    await tab.shows(`${id} .barrier`, 'You are not logged in');
  assert.equal(await tab.page.locator('textarea').count(), 0);
  await tab.shows('#a .connection', 'You are logged out');
  await tab.view('visitor');
  assert.deepEqual(mistakesOf(tab), []);

  respond = (x) => x.end(tokenOf('cem'));
  await tab.page.evaluate('a.chat.reconnect()');
  await tab.page.fill('#a textarea', 'a question');
  await becomes(() => hasStored(tab, 'a question'), true);
});

test('logOut clears the storage of an element that is not in the page', async (t) => {
  const tab = await site.open(t, browser,
    { html: ['dan', 'eva'].map((x) => elementOf(x, `id="${x}" person="shop"`)).join('') });
  const stored = () => Promise.all(['dan', 'eva'].map((x) => hasStored(tab, `draft of ${x}`)));
  for (const uid of ['dan', 'eva'])
    await tab.page.fill(`#${uid} textarea`, `draft of ${uid}`);
  await becomes(stored, [true, true]);
  await tab.page.evaluate(async () => {
    const all = [window.dan, window.eva];
    const chats = all.map((x) => x.chat);
    all.forEach((x) => x.remove());
    await null;
    await Promise.all(chats.map((x) => x.close()));
    await all[0].logOut();
  });
  assert.deepEqual(await stored(), [false, true]);

  const ended = await tab.page.evaluate(async (server) => {
    const calls = [];
    navigator.serviceWorker.getRegistration = async (scope) => ({ scope, getNotifications: () => [],
      pushManager: { getSubscription: () => ({ unsubscribe: () => calls.push('unsubscribe') }) } });
    await Object.assign(document.createElement('jindou-chat'), { server, pushWorker: '/push.js' }).logOut();
    return calls;
  }, site.api);
  assert.deepEqual([await stored(), ended], [[false, false], ['unsubscribe']]);
});

test('a waiting message can be discarded, and an old one is sent only on request', async (t) => {
  const tab = await site.open(t, browser, { html: elementOf('fay', 'person="gus"'),
    js: `const { now } = Date;
      Date.now = () => now() - Number(sessionStorage.earlier ?? 0);` });
  await tab.is('online');
  await tab.page.evaluate('sessionStorage.earlier = 25 * 3600_000');
  let reachable = false;
  await tab.page.routeWebSocket(/./, (x) => reachable ? x.connectToServer() : x.close());
  await tab.page.reload();
  await tab.is('offline');
  for (const text of ['a mistake', 'still true', 'out of date'])
    await tab.say(text);
  await tab.view('waiting');
  await tab.act('a mistake', 'Discard');
  await becomes(() => tab.texts(), ['still true', 'out of date']);
  await becomes(() => hasStored(tab, btoa('{"type":1,"content":"out of date"}')), true);

  reachable = true;
  await tab.page.evaluate('delete sessionStorage.earlier');
  await tab.page.reload();
  await tab.is('online');
  await tab.say('new');
  await tab.shows('[data-state=sent]', 'new');
  await settleChats(node, [tab]);
  assert.equal(await tab.page.locator('.held', { hasText: 'Send it now?' }).count(), 2);
  await tab.view('old-waiting');
  await tab.act('out of date', 'Discard');
  await tab.act('still true', 'Send now');
  await tab.shows('[data-state=sent][data-seq="2"]', 'still true');
  assert.deepEqual(await tab.texts(), ['new', 'still true']);
});
