// The demo page in a real browser.
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { chromium } from 'playwright-core';

import { Api, group, moved } from '../support/api.mjs';
import { JsonClient } from '../support/json_client.mjs';
import { NodeProcess, binFolder, eventually } from '../support/node_process.mjs';

let node;
let browser;

before(async () => {
  assert.ok(existsSync(join(binFolder, '../share/jindou/demo/app.js')),
    'run scripts/build-demo.sh first');
  node = await NodeProcess.start('--demo.on=true', '--search.on=true');
  await node.addUsers('alice', 'bob');
  browser = await chromium.launch({
    executablePath: process.env.JINDOU_CHROMIUM ?? '/usr/bin/chromium',
    args: ['--no-sandbox', '--disable-gpu', '--disable-quic',
      '--no-first-run', '--disable-background-networking',
      '--disable-component-update', '--disable-sync'],
  });
});

after(async () => {
  await browser?.close();
  await node.discard();
});

async function fillIn(page, uid, peer, token = `${uid}-token`) {
  await page.fill('#uid', uid);
  await page.fill('#token', token);
  await page.fill('#peer', peer);
  await page.click('#connect');
}

const isOn = (page) => page.waitForSelector('#send:not([disabled])',
  { timeout: 15_000 });

async function tab(uid, peer, token) {
  const page = await browser.newPage();
  await page.goto(`http://${node.http}/demo/`);
  await fillIn(page, uid, peer, token);
  await isOn(page);
  return page;
}

async function say(page, text) {
  await page.fill('#text', text);
  await page.click('#send');
}

const sees = (page, text) =>
  page.waitForSelector(`#messages >> text=${text}`, { timeout: 10_000 });

/** Sends bytes in the name of a user. */
const sendAs = (from, to, payload, type = 1) => node.must('/message/send', {
  from_uid: from, channel_id: to, channel_type: type, header: { red_dot: 1 },
  payload: Buffer.from(payload).toString('base64'),
});

const sendText = (from, to, content) =>
  sendAs(from, to, JSON.stringify({ type: 1, content }));

/** What the page says when it gives up. */
async function failure(page) {
  await page.waitForSelector('#status[data-state=failed]', { timeout: 15_000 });
  return page.textContent('#status');
}

test('two tabs talk to each other', async () => {
  const alice = await tab('alice', 'bob');
  const bob = await tab('bob', 'alice');
  await say(alice, 'hello bob');
  await sees(bob, 'hello bob');
  await say(bob, 'hello alice');
  await sees(alice, 'hello alice');
  if (process.env.JINDOU_SCREENSHOT)
    await alice.screenshot({ path: process.env.JINDOU_SCREENSHOT });
  const stored = await node.history('alice', 'bob', 1);
  assert.deepEqual(stored.map((m) => m.from_uid), ['alice', 'bob']);
});

test('a text is shown, never run', async () => {
  const page = await tab('alice', 'bob');
  await say(page, '<img src=x onerror="window.run=1">');
  await sees(page, 'onerror');
  assert.equal(await page.evaluate(() => window.run), undefined);
});

test('users of the commands in the README log in', async () => {
  await node.must('/user/token', { uid: 'readme', token: 'a secret: 密+&' });
  await tab('readme', 'bob', 'a secret: 密+&');
});

test('after log-in one types a message, and Enter sends it', async () => {
  const page = await tab('alice', 'bob');
  await page.keyboard.type('by keyboard');
  await page.keyboard.press('Shift+Enter');
  await page.keyboard.type('second line');
  await page.keyboard.press('Enter');
  await page.waitForSelector('#messages small:text-matches("^sent, number")');
  assert.equal(await page.inputValue('#peer'), 'bob');
  const stored = await node.history('alice', 'bob', 1);
  assert.equal(JSON.parse(Buffer.from(stored.at(-1).payload, 'base64')).content,
    'by keyboard\nsecond line');
  const line = await sees(page, 'by keyboard');
  assert.match(await line.innerText(), /by keyboard\nsecond line/);
});

test('a refused log-in says why', async () => {
  const page = await browser.newPage();
  await page.goto(`http://${node.http}/demo/`);
  await fillIn(page, 'alice', 'bob', 'wrong');
  assert.match(await failure(page), /refused: the token is wrong/);
  await fillIn(page, 'al@ice', 'bob');
  assert.match(await failure(page), /refused: .*@/);
  await fillIn(page, 'alice', 'bob');
  await isOn(page);
});

test('a node that cannot be reached is named', async () => {
  const apart = await NodeProcess.start('--demo.on',
    '--gateway.external-ws-addr=ws://127.0.0.1:9');
  try {
    await apart.addUsers('alice');
    const page = await browser.newPage();
    await page.goto(`http://${apart.http}/demo/`);
    await fillIn(page, 'alice', 'bob');
    assert.match(await failure(page), /cannot reach ws:\/\/127\.0\.0\.1:9/);
  } finally {
    await apart.discard();
  }
});

test('what came while one was away is there after a reload', async () => {
  await node.addUsers('dora', 'emil');
  const page = await tab('dora', 'emil');
  await say(page, 'see you');
  await page.waitForSelector('#messages small:text-matches("^sent, number")');
  await page.goto('about:blank');
  await sendText('emil', 'dora', 'first while away');
  await sendText('alice', 'dora', 'then from alice');
  await page.goBack();
  await sees(page, 'then from alice');
  const lines = await page.locator('#messages li span').allInnerTexts();
  assert.deepEqual(lines, ['see you', 'first while away', 'then from alice']);
});

test('payloads of any kind are shown in English', async () => {
  const page = await tab('bob', 'alice');
  await sendAs('alice', 'bob', 'no JSON');
  await sees(page, 'no JSON');
  await sendAs('alice', 'bob', '{"type":4711}');
  await sees(page, 'message of type 4711');
  await sendAs('alice', 'bob', Buffer.from([0xff, 0xfe, 0xfd]));
  await sees(page, '3 bytes that are no text');
});

test('a new message leaves those alone who read older ones', async () => {
  await node.addUsers('fay', 'gus');
  const page = await tab('fay', 'gus');
  for (let i = 0; i < 40; ++i)
    await sendText('gus', 'fay', `number ${i}`);
  await sees(page, 'number 39');
  const place = () => page.evaluate(() => {
    const { scrollTop, clientHeight, scrollHeight }
      = document.getElementById('messages');
    return { scrollTop, atEnd: scrollTop + clientHeight > scrollHeight - 5 };
  });
  await eventually(async () => (await place()).atEnd, 'the end');
  await page.evaluate(() => {
    document.getElementById('messages').scrollTop = 100;
  });
  await page.waitForTimeout(100); // the browser tells of it in its next frame
  await sendText('gus', 'fay', 'the newest');
  await page.waitForSelector('#newest:not([hidden])');
  assert.equal((await place()).scrollTop, 100);
  await page.click('#newest');
  assert.ok((await place()).atEnd);
});

test('on a phone the keyboard leaves room for the chat', async () => {
  const page = await tab('alice', 'bob');
  await page.setViewportSize({ width: 390, height: 400 });
  await eventually(async () => {
    const chat = await page.locator('#messages').boundingBox();
    const field = await page.locator('#text').boundingBox();
    return chat.height > 200 && field.y + field.height <= 400;
  }, 'room for the chat');
});

const lineWith = (page, text) => page.locator('#messages li', { hasText: text });
const press = (page, text, name) =>
  lineWith(page, text).getByRole('button', { name }).click();
const shows = (page, selector, pattern) =>
  page.locator(selector).filter({ hasText: pattern }).waitFor({ timeout: 10_000 });
const textsOn = (page) => page.locator('#messages li span').allInnerTexts();

async function find(page, keyword) {
  await page.fill('#keyword', keyword);
  await page.press('#keyword', 'Enter');
}

/** Calls an endpoint of the page as `uid`, and returns { status, body }. */
async function demoCall(name, uid, body, token = `${uid}-token`) {
  const res = await fetch(`http://${node.http}/demo/${name}?uid=${uid}`,
    { method: 'POST', headers: { token }, body: JSON.stringify(body) });
  return { status: res.status, body: await res.json() };
}

const editOf = (message, content) => ({ message_id: message.message_idstr,
  expected_version: '0', expected_content_epoch: '0', request_id: content,
  payload: btoa(JSON.stringify({ type: 1, content })) });

test('edits and recalls show on both sides, and after a reload', async () => {
  await node.addUsers('hana', 'ivo');
  const [hana, ivo] = [await tab('hana', 'ivo'), await tab('ivo', 'hana')];
  for (const text of ['a mistake', 'at one'])
    await say(hana, text);
  await sees(ivo, 'at one');
  await lineWith(hana, 'at one').getByRole('button', { name: 'Edit' }).waitFor();
  assert.equal(await ivo.locator('#messages button').count(), 0);

  await hana.press('#text', 'ArrowUp');
  assert.equal(await hana.inputValue('#text'), 'at one');
  await hana.keyboard.type(' <b>sharp</b>');
  await hana.keyboard.press('Enter');
  await shows(ivo, '#messages li', /at one <b>sharp<\/b>.*edited/);
  await shows(ivo, '#chats button', /hana.*edited: at one <b>/);
  await hana.waitForSelector('#editing', { state: 'hidden' });

  await hana.fill('#text', 'a draft');
  await press(hana, 'a mistake', 'Edit');
  await hana.keyboard.press('Escape');
  assert.equal(await hana.inputValue('#text'), 'a draft');
  hana.on('dialog', (x) => x.accept());
  await press(hana, 'a mistake', 'Recall');
  for (const reload of [false, true]) {
    if (reload)
      await ivo.reload();
    await sees(ivo, 'Message recalled');
    assert.deepEqual(await textsOn(ivo), ['Message recalled', 'at one <b>sharp</b>']);
    await shows(ivo, '#messages small', /edited/);
  }
  await press(hana, 'at one', 'Recall');
  for (const page of [hana, ivo])
    await shows(page, '#chats button', /Message recalled/);
  await Promise.all([hana.close(), ivo.close()]);
});

test('a page that reconnects learns of changes to old messages', async () => {
  await node.addUsers('jan');
  const chat = { login_uid: 'kim', channel_id: 'jan', channel_type: 1 };
  for (const text of ['old one', 'old two'])
    await sendText('kim', 'jan', text);
  const page = await browser.newPage();
  let link;
  let away = false;
  await page.routeWebSocket(/./, (socket) => {
    link = socket;
    if (away)
      socket.close();
    else
      socket.connectToServer();
  });
  await page.goto(`http://${node.http}/demo/`);
  const followed = page.waitForResponse(/demo\/history/);
  await fillIn(page, 'jan', 'kim');
  await followed;
  away = true;
  await link.close();
  const [one, two] = await node.history('jan', 'kim', 1);
  // These leave the feed as the only source of the two changes.
  await Promise.all(Array.from({ length: 50 }, () => sendText('kim', 'jan', 'later')));
  await node.must('/message/update', { ...chat, ...editOf(one, 'new one') });
  await node.must('/message/delete', { ...chat, message_seqs: [two.message_seq] });
  assert.deepEqual(await textsOn(page), ['old one', 'old two']);
  away = false;
  await sees(page, 'Message recalled');
  assert.deepEqual((await textsOn(page)).slice(0, 3),
    ['new one', 'Message recalled', 'later']);
  await page.close();
});

test('a search shows its hits as text, and leads to their chat', async () => {
  await node.addUsers('lea');
  const text = `<img src=x onerror="window.run=1"> <mark>it's</mark> &lt; Lunch 在北京`;
  const payload = (content) =>
    Buffer.from(JSON.stringify({ type: 1, content })).toString('base64');
  const old = moved(group('canteen'), 1, 100, { payload: payload('filler') });
  old.messages[7].payload = payload(text);
  await (await Api.of(node)).ok('/import/messages', { channels: [old] });
  await node.must('/channel', { ...group('canteen'), subscribers: ['lea'] });
  await sendText('max', 'lea', 'Is lunch at one?');
  await sendText('max', 'alice', 'lunch without lea');
  const page = await tab('lea', 'max');
  await sees(page, 'Is lunch');

  await find(page, 'fill');
  await shows(page, '#found', /^99 messages found\.$/);
  await page.click('#more');
  await eventually(async () => await page.locator('#hits li').count() === 40,
    'the second page');
  await find(page, 'lun');
  await shows(page, '#found', /^2 messages found\.$/);
  assert.deepEqual(await page.locator('#hits span').allTextContents(),
    ['Is lunch at one?', text]);
  assert.deepEqual(await page.locator('#hits mark').allTextContents(), ['lun', 'Lun']);
  assert.equal(await page.evaluate(() => window.run), undefined);

  await page.setViewportSize({ width: 360, height: 740 });
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= 360));
  assert.equal(await lineWith(page, 'onerror').count(), 0);
  await page.locator('#hits button').last().press('Enter');
  await shows(page, '#messages li:focus', /onerror/);
  assert.deepEqual([await page.inputValue('#peer'), await page.inputValue('#kind')],
    ['canteen', '2']);
  const { y } = await lineWith(page, 'onerror').boundingBox();
  assert.ok(y > 0 && y < 740);

  await page.route('**/demo/search*', async (route) => route.fulfill({
    json: { ...await (await route.fetch()).json(), incomplete: true } }));
  await find(page, '北京');
  await shows(page, '#found', /1 message found.*index is incomplete/);
  await node.must('/message/delete', { ...group('canteen'), message_seqs: [8] });
  await shows(page, '#found', /No messages found/);
  await page.close();
});

test('the endpoints of the page act only for the user of the token', async () => {
  await node.addUsers('ned', 'ola', 'pia');
  await node.must('/channel', { ...group('pair'), subscribers: ['ned', 'ola'] });
  await sendAs('ned', 'pair', '{"type":1,"content":"private words"}', 2);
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

  await sendText('ned', 'ola', 'between two');
  for (const channel_id of ['ola', 'ned@ola', 'ola@ned'])
    for (const name of ['history', 'updates'])
      assert.equal((await demoCall(name, 'pia',
        { login_uid: 'ned', channel_id, channel_type: 1 })).status, 403);
});

test('a token goes to no address that a link names', async () => {
  let asked = 0;
  const stranger = createServer((_, answer) => {
    ++asked;
    answer.end();
  });
  stranger.on('upgrade', (_, socket) => {
    ++asked;
    socket.destroy();
  });
  await new Promise((done) => stranger.listen(0, '127.0.0.1', done));
  const there = `127.0.0.1:${stranger.address().port}`;
  try {
    const page = await browser.newPage();
    await page.goto(`http://${node.http}/demo/?ws=ws://${there}&addr=${there}`);
    await fillIn(page, 'alice', 'bob');
    await isOn(page);
    assert.equal(asked, 0);
  } finally {
    stranger.close();
  }
});

test('one can log in where JSON-RPC and search are off', async () => {
  const strict = await NodeProcess.start('--demo.on',
    '--gateway.disable-json-rpc');
  try {
    await strict.addUsers('alice');
    const page = await browser.newPage();
    await page.goto(`http://${strict.http}/demo/`);
    await fillIn(page, 'alice', 'bob');
    await isOn(page);
    await find(page, 'anything');
    await shows(page, '#found', /search is off on this node/);
    const other = new JsonClient(`ws://${strict.ws}`, 'alice', 'alice-token');
    await assert.rejects(other.connect());
  } finally {
    await strict.discard();
  }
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
