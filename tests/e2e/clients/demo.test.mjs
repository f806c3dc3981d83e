// The chat page in a real browser, on one node. demo_cluster.test.mjs has the other features.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync, statSync } from 'node:fs';
import { createServer, request } from 'node:http';
import { join } from 'node:path';
import { after, before, test } from 'node:test';

import { Api, group, moved } from '../support/api.mjs';
import { becomes, ChatTab, phone, sendAs, sendText, signerOptions } from '../support/chat_page.mjs';
import { launchBrowser } from '../support/console.mjs';
import { JsonClient } from '../support/json_client.mjs';
import { NodeProcess } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';

let node;
let browser;
let secret;

const secretOf = (x) => readFileSync(join(x.dataFolder, 'demo.secret'), 'utf8').trim();

before(async () => {
  node = await NodeProcess.start(...signerOptions, '--cluster.groups=4', '--jwt.issuer=i',
    '--jwt.audience=a', '--jwt.uid-claim=user');
  secret = secretOf(node);
  browser = await launchBrowser();
});

after(async () => {
  await browser?.close();
  await node.discard();
});

const linkOf = (fields, to = node) => `http://${to.http}/demo/#${new URLSearchParams(fields)}`;

const tabOf = async (t, fields, options) =>
  (await ChatTab.open(t, browser, options)).logIn(linkOf(fields), secret);

test('the links of the banner open a chat, but only with the secret', async (t) => {
  const [first, second] = node.banner.match(/http:\S+#user=\S+/g);
  assert.match(node.banner, /the content of \S+\/demo\.secret/);
  assert.ok(!node.output.includes(secret));
  for (const name of ['demo.secret', 'jwt.secret'])
    assert.equal(statSync(join(node.dataFolder, name)).mode & 0o777, 0o600);

  const tab = await ChatTab.open(t, browser);
  await tab.page.goto(first);
  await tab.submitLogin(node.token);
  await tab.shows('[role=alert]', 'not the secret');
  await tab.view('login');
  await tab.submitLogin(secret, 'al@ice');
  await tab.shows('[role=alert]', 'must not be empty or contain @');
  await tab.submitLogin(secret, 'alice');
  await tab.page.waitForSelector('textarea:focus');
  await tab.page.keyboard.type('first');
  await tab.page.keyboard.press('Shift+Enter');
  await tab.page.keyboard.type('second\n');
  await tab.page.waitForSelector('[data-state=sent]');

  await tab.logIn(second, secret);
  await tab.endsWith('first\nsecond');
  assert.equal(await tab.page.locator('.mine').count(), 0);
  await tab.page.locator('jindou-chat').evaluate((x) => void x.chat.send({ id: 'no-such-group', type: 2 }, 'lost'));
  await tab.shows('.chats .row', 'lost');
  const questions = [];
  tab.page.on('dialog', (x) => questions.push(x.message()) === 1 ? x.dismiss() : x.accept());
  await tab.click('Log out');
  await tab.is('online');
  await tab.click('Log out');
  await tab.page.waitForSelector('.login');
  assert.deepEqual(questions.map((x) => /not sent yet/.test(x)), [true, true]);
  assert.equal(await tab.page.evaluate('JSON.stringify([sessionStorage, localStorage])'), '[{},{}]');
  assert.deepEqual(tab.problems, []);
});

test('the signer gives no token without the secret', async () => {
  const ask = (headers, uid = 'alice') => fetch(`http://${node.http}/demo/token`,
    { method: 'POST', headers, body: JSON.stringify({ uid }) });
  for (const headers of [{}, { token: node.token }, { token: secret.slice(1) }])
    assert.equal((await ask(headers)).status, 401);
  for (const uid of ['', 'a@b', 'a\n', 7])
    assert.equal((await ask({ token: secret }, uid)).status, 400, uid);
});

test('text and names stay text, and any payload is shown', async (t) => {
  const markup = '<img src=x onerror="window.run=1">';
  await node.must('/channel/profile',
    { channel_id: 'eve', channel_type: 1, name: markup, logo: 'javascript:window.run=1' });
  await sendText(node, 'eve', 'dan', `${markup} javascript:run() https://example.com/a.`);
  for (const payload of ['no JSON', '{"type":4711}', Buffer.from([0xff, 0xfe])])
    await sendAs(node, 'eve', 'dan', payload);
  const tab = await tabOf(t, { user: 'dan', to: 'eve' });
  const other = 'This message cannot be shown here';
  await tab.endsWith(`${markup} javascript:run() https://example.com/a.`, 'no JSON', other, other);
  await tab.shows('.conversation h2', markup);
  assert.deepEqual(await tab.page.locator('a').evaluateAll((all) => all.map((x) => x.href)),
    ['https://example.com/a']);
  await tab.page.fill('#search', 'onerror');
  await tab.shows('.hit', markup);
  assert.equal(await tab.page.locator('.rows img, .conversation img').count(), 0);
  assert.deepEqual(tab.problems, []);
});

test('history loads while scrolling, and the reader keeps the place', async (t) => {
  const old = moved(group('canteen'), 1, 150);
  old.messages.forEach((x, i) => { x.payload = btoa(`{"type":1,"content":"line n${i + 1}x"}`); });
  await (await Api.of(node)).ok('/import/messages', { channels: [old] });
  await node.must('/channel', { ...group('canteen'), subscribers: ['fay', 'gus'] });
  const tab = await tabOf(t, { user: 'fay', group: 'canteen' });
  await tab.endsWith('line n150x');
  const [first] = await tab.texts();
  const placeOf = async (text) => Math.round((await tab.message(text).locator('.bubble')
    .boundingBox()).y);
  const place = await tab.message(first).locator('.bubble').evaluate((x) => {
    x.closest('.timeline').scrollTop = 0;
    return Math.round(x.getBoundingClientRect().y);
  });
  await becomes(async () => (await tab.texts()).length > 30, true);
  await sendText(node, 'gus', 'canteen', 'the newest', { channel_type: 2 });
  await tab.shows('.to-newest .badge', '1');
  assert.ok(Math.abs(await placeOf(first) - place) <= 1);
  await tab.view('history');

  await tab.click('Search in this chat');
  await tab.page.keyboard.type('line');
  await tab.click('More results');
  await becomes(() => tab.page.locator('.hit').count(), 40);
  await tab.page.fill('#search', 'n7x');
  await tab.page.locator('.hit', { hasText: 'n7x' }).click();
  await tab.shows('.marked', 'line n7x');
  assert.ok(await placeOf('line n7x') > 0 && await placeOf('line n7x') < 720);
  await tab.click('Go to the newest message');
  await tab.endsWith('line n150x', 'the newest');
  await tab.lacks('.to-newest');
  await tab.lacks('.badge');
});

test('a message shows that it waits or has failed', async (t) => {
  const tab = await ChatTab.open(t, browser, phone);
  let [link, away] = [undefined, false];
  await tab.page.routeWebSocket(/./, (socket) => {
    link = socket;
    return away ? socket.close() : socket.connectToServer();
  });
  await sendText(node, 'ida', 'hana', 'Are you on the train?');
  await tab.logIn(linkOf({ user: 'hana', to: 'ida' }), secret);
  const denied = { channel_id: 'ida', channel_type: 1, uids: ['hana'] };
  await node.must('/channel/blacklist_add', denied);
  await tab.say('let me in');
  await tab.shows('[data-state=failed]', 'You cannot write in this chat');
  away = true;
  await link.close();
  await tab.shows('.connection', 'its WebSocket is refused');
  await tab.page.route('**/*', (x) => away ? x.abort() : x.continue());
  await tab.shows('.connection', 'You are offline');
  await tab.say('from the tunnel');
  await tab.shows('[data-state=sending]', 'from the tunnel');
  await tab.view('phone-offline');
  await node.must('/channel/blacklist_remove', denied);
  away = false;
  await tab.shows('[data-state=sent]', 'from the tunnel');
  await tab.click('Try again');
  await tab.shows('[data-state=sent]', 'let me in');
  await tab.endsWith('from the tunnel', 'let me in');

  await tab.say('long '.repeat(14_000));
  await tab.shows('[data-state=failed]', 'The message is too long');
  await tab.click('Discard');

  await tab.page.setViewportSize({ width: 390, height: 360 }); // The keyboard is open.
  await becomes(async () => (await tab.message('let me in').boundingBox()).y < 300, true);
  await tab.click('Back to the chats');
  await tab.click('中文');
  await tab.click('深色主题');
  await tab.page.reload();
  await tab.shows('.frame[lang=zh-CN][data-theme=dark] h2', '聊天');
});

test('the page works below a prefix of a proxy, and without the last slash', async (t) => {
  const inner = await NodeProcess.startFor(t, ...signerOptions, '--cluster.groups=4',
    '--client-api.origins=', '--demo.client-api-urls=../client');
  const places = [['/a/chat/', `${inner.http}/demo/`], ['/a/client/', `${inner.clientApi}/`]];
  const proxy = createServer((from, to) => {
    const [prefix, target] = places.find(([x]) => from.url.startsWith(x)) ?? [];
    if (!prefix)
      return to.writeHead(404).end();
    const { method, headers } = from;
    return from.pipe(request(`http://${target}${from.url.slice(prefix.length)}`, { method, headers },
      (x) => x.pipe(to.writeHead(x.statusCode, x.headers))).on('error', () => to.destroy()));
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  t.after(() => proxy.close().closeAllConnections());
  const tab = await ChatTab.open(t, browser);
  const origin = `http://127.0.0.1:${proxy.address().port}`;
  await tab.logIn(`${origin}/a/chat/#user=ivo&to=jan`, secretOf(inner));
  await tab.say('through the proxy');
  await tab.page.waitForSelector('[data-state=sent]');
  assert.deepEqual(tab.urls.filter((x) => /^http/.test(x) && !x.startsWith(`${origin}/a/`)), []);

  await tab.logIn(`http://${node.http}/demo#user=ivo`, secret);
  assert.deepEqual(tab.problems, []);
  const policy = (await fetch(linkOf({}, inner))).headers.get('Content-Security-Policy');
  assert.match(policy, /^default-src 'none'; script-src 'self'; style-src 'self';/);
  assert.ok(policy.endsWith(`connect-src 'self' ws://${inner.ws}`), policy);
});

test('a pasted JWT gives the features of the client API, but only to its user', async (t) => {
  const { token } = await (await fetch(`http://${node.http}/demo/token`,
    { method: 'POST', headers: { token: secret }, body: '{"uid":"pat"}' })).json();
  const tab = await ChatTab.open(t, browser);
  await tab.page.goto(linkOf({ user: 'quinn' }));
  await tab.click('Use a stored token instead');
  await tab.submitLogin(token);
  await tab.shows('[role=alert]', 'The token is wrong');
  await tab.submitLogin(token, 'pat');
  await tab.is('online');
  assert.ok(tab.urls.some((x) => x.endsWith('/route') && !x.includes(node.http)));
});

test('with demo.on alone, users chat with their stored tokens', async (t) => {
  const plain = await NodeProcess.startFor(t, '--demo.on', '--search.on', '--cluster.groups=4',
    '--gateway.disable-json-rpc');
  await plain.must('/user/token', { uid: 'kim', token: 'a secret: 密+&' }); // device flag 0
  await plain.addUsers('lea');
  await sendText(plain, 'lea', 'kim', 'from before');
  await settle(plain);
  const [kim, lea] = [await ChatTab.open(t, browser), await ChatTab.open(t, browser)];
  await kim.page.goto(linkOf({ user: 'kim', to: 'lea' }, plain));
  await kim.submitLogin('wrong');
  await kim.shows('[role=alert]', 'The token is wrong');
  await kim.view('login-token');
  await kim.submitLogin('a secret: 密+&');
  await lea.logIn(linkOf({ user: 'lea', to: 'kim' }, plain), 'lea-token');
  for (const text of ['a mistake', 'at one'])
    await kim.say(text);
  await lea.endsWith('from before', 'a mistake', 'at one');
  await kim.act('at one', 'Edit');
  // The end of a slow edit leaves the focus where the user has put it.
  await kim.page.route('**/demo/edit?*', async (route) => {
    await kim.message('a mistake').focus();
    await route.continue();
  });
  await kim.say('at two');
  await kim.lacks('.target');
  await lea.endsWith('at two');
  await kim.shows('.message:focus', 'a mistake');
  await kim.page.keyboard.press('Delete');
  await kim.click('Recall', 'dialog');
  for (const tab of [kim, lea])
    await tab.endsWith('from before', 'Message recalled', 'at two');
  await lea.page.fill('#search', 'before');
  await lea.shows('.hit', 'from before');
  await lea.view('stored-token');
  assert.deepEqual([...kim.problems, ...lea.problems], []);

  assert.equal((await fetch(`http://${plain.http}/demo/token`, { method: 'POST' })).status, 404);
  await assert.rejects(new JsonClient(`ws://${plain.ws}`, 'lea', 'lea-token').connect());
});

test('without demo.data-on, the page still sends and receives', async (t) => {
  const plain = await NodeProcess.startFor(t, '--demo.on', '--demo.data-on=false',
    '--cluster.groups=4');
  await plain.addUsers('max');
  await sendText(plain, 'nia', 'max', 'not readable');
  await settle(plain);
  const tab = await (await ChatTab.open(t, browser))
    .logIn(linkOf({ user: 'max', to: 'nia' }, plain), 'max-token');
  await sendText(plain, 'nia', 'max', 'live');
  await tab.endsWith('live');
  await tab.say('answer');
  await tab.page.waitForSelector('.mine[data-state=sent]');
  assert.deepEqual(await tab.texts(), ['live', 'answer']);
});

/** Calls an endpoint of the page as `uid`, and returns { status, body }. */
async function demoCall(name, uid, body, token = `${uid}-token`) {
  const res = await fetch(`http://${node.http}/demo/${name}?uid=${uid}`,
    { method: 'POST', headers: { token }, body: JSON.stringify(body) });
  return { status: res.status, body: await res.json() };
}

const editOf = (message, content) => ({ message_id: message.message_idstr,
  expected_version: '0', expected_content_epoch: '0', request_id: content,
  payload: btoa(JSON.stringify({ type: 1, content })) });

test('the endpoints of the page act only for the user of the token', async () => {
  await node.addUsers('ned', 'ola', 'pia');
  await node.must('/channel', { ...group('pair'), subscribers: ['ned', 'ola'] });
  await sendText(node, 'ned', 'pair', 'private words', { channel_type: 2 });
  const [message] = await node.history('ned', 'pair', 2);
  const asNed = { ...group('pair'), uid: 'ned', login_uid: 'ned', from_uid: 'ned' };
  const bodies = { edit: { ...asNed, ...editOf(message, 'changed') },
    recall: { ...asNed, message_seqs: [1] }, history: asNed, updates: asNed,
    search: { ...asNed, payload: { content: 'private' } } };
  const as = (uid, name, token) => demoCall(name, uid, bodies[name], token);
  for (const name of Object.keys(bodies))
    assert.equal((await as('ned', name, 'ola-token')).status, 401, name);
  for (const name of ['edit', 'history', 'updates'])
    assert.equal((await as('pia', name)).status, 403, name);
  assert.equal((await as('pia', 'search')).body.total, 0);
  assert.equal((await as('ola', 'search')).body.total, 1);
  assert.equal((await as('ola', 'edit')).status, 404);
  assert.deepEqual((await as('ola', 'recall')).body.data.deleted, []);
  assert.equal((await demoCall('recall', 'pia',
    { ...group('pair'), client_msg_nos: ['any'] })).status, 400);
  await node.must('/channel/subscriber_remove',
    { ...group('pair'), subscribers: ['ned'] });
  assert.equal((await as('ned', 'edit')).status, 403);
  assert.equal((await as('ned', 'recall')).status, 403);
  assert.deepEqual(await node.history('ned', 'pair', 2), [message]);
  await node.must('/channel/subscriber_add',
    { ...group('pair'), subscribers: ['ned'] });
  assert.equal((await as('ned', 'recall')).body.data.deleted.length, 1);

  await sendText(node, 'ned', 'ola', 'between two');
  for (const channel_id of ['ola', 'ned@ola', 'ola@ned'])
    for (const name of ['history', 'updates'])
      assert.equal((await demoCall(name, 'pia',
        { login_uid: 'ned', channel_id, channel_type: 1 })).status, 403);
});

test('there is no demo page unless it is switched on', async () => {
  const plain = await NodeProcess.start();
  try {
    const res = await fetch(`http://${plain.http}/demo/`);
    assert.notEqual(res.status, 200);
  } finally {
    await plain.discard();
  }
});
