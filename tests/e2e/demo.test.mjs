// The demo page in a real browser.
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { chromium } from 'playwright-core';

import { JsonClient } from './support/json_client.mjs';
import { NodeProcess, binFolder, eventually } from './support/node_process.mjs';

let node;
let browser;

before(async () => {
  assert.ok(existsSync(join(binFolder, '../share/jindou/demo/app.js')),
    'run scripts/build-demo.sh first');
  node = await NodeProcess.start('--demo.on=true');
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

test('one can log in where JSON-RPC is off for all others', async () => {
  const strict = await NodeProcess.start('--demo.on',
    '--gateway.disable-json-rpc');
  try {
    await strict.addUsers('alice');
    const page = await browser.newPage();
    await page.goto(`http://${strict.http}/demo/`);
    await fillIn(page, 'alice', 'bob');
    await isOn(page);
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
