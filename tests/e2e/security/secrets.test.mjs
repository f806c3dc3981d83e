// What clients and back ends give a node in confidence never enters its log,
// not even at the finest level and not when it is refused.
// Part of `make test`.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { Client } from '../support/client5.mjs';
import { JsonClient } from '../support/json_client.mjs';
import { NodeProcess, eventually } from '../support/node_process.mjs';
import { RawSocket, statuses } from '../support/raw_socket.mjs';
import { ask } from '../support/shell.mjs';

const clients = [];
const secrets = [];
let node;

/** A text that occurs nowhere else. */
function secret(what) {
  const text = `hush-${what}-${Math.random().toString(36).slice(2)}`;
  secrets.push(text);
  return text;
}

/** POSTs text as it is; returns the status. */
async function post(target, body, token = node.token) {
  const res = await fetch(`http://${node.http}${target}`,
    { method: 'POST', headers: { token }, body });
  await res.text();
  return res.status;
}

async function login(uid, token, url = undefined) {
  const c = url ? new JsonClient(url, uid, token)
    : new Client(uid, token, { deviceFlag: 1 });
  clients.push(c);
  const ack = await (url ? c.connect().catch((e) => ({ error: e }))
    : c.login(node.tcp));
  return [c, ack.reason ?? ack.reasonCode ?? ack.error.message];
}

before(async () => {
  node = await NodeProcess.start('--log.level=trace');
  secrets.push(node.token);
});

after(async () => {
  for (const c of clients)
    c.close();
  await node.discard();
});

test('tokens, payloads and messages of clients are given', async () => {
  for (const uid of ['a', 'b']) {
    const token = secret('token');
    await node.must('/user/token',
      { uid, token, device_flag: 1, device_level: 0 });
    const [framed, reason] = await login(uid, token);
    assert.equal(reason, 1);
    assert.equal((await framed.send(JSON.stringify(secret('payload')),
      'b')).reason, 1);
    assert.equal((await framed.send(secret('stranger'), 'g', 2)).reason, 3);
    const [texts, code] = await login(uid, token, `tcp://${node.tcp}`);
    assert.equal(code, 1);
    assert.equal((await texts.send('b', 1, secret('json'))).reasonCode, 1);
    texts.link.write(`{"method":"send","id":"1","params":"${secret('odd')}"}`);
    texts.link.write(`{"method":"${secret('method')}","id":"2"}`);
    await eventually(() => texts.errors.length === 2, 'both errors');
    const bad = Buffer.concat([Buffer.from([0xf0]),
      Buffer.from(secret('frame'))]);
    framed.socket.write(bad);
    await eventually(() => framed.closed, 'the close');
  }
});

test('logins are refused', async () => {
  assert.equal((await login('a', secret('wrong')))[1], 2);
  assert.match((await login('a', secret('wrong'), `ws://${node.ws}/`))[1],
    /reasonCode 2/);
  for (const [address, bytes] of [
    [node.tcp, secret('noise')],
    [node.tcp, `{"method":"connect","params":{"token":"${secret('cut')}"}}`],
    [node.ws, `GET /${secret('path')} HTTP/1.1\r\nX: ${secret('field')}\r\n\r\n`],
  ]) {
    const raw = await RawSocket.open(address);
    raw.write(bytes);
    await raw.end();
  }
});

test('bodies and queries are taken and refused', async () => {
  const payload = Buffer.from(JSON.stringify(secret('posted')))
    .toString('base64');
  const message = { from_uid: 'a', channel_id: 'b', channel_type: 1, payload };
  await node.must('/message/send', { ...message, more: secret('field') });
  const body = JSON.stringify(message);
  assert.equal(await post(`/message/send?x=${secret('query')}`, body), 200);
  assert.equal(await post(`/nowhere?x=${secret('query')}`, body), 404);
  assert.equal(await post('/message/send', body, secret('manager')), 401);
  for (const path of ['/message/send', '/user/token', '/channel',
    '/channel/messagesync'])
    for (const text of [`{"uid":"${secret('cut')}`,
      `{"channel_id":["${secret('kind')}"],"token":["${secret('kind')}"]}`,
      `{"payload":"${secret('none')}!","uid":"@","token":"${secret('uid')}"}`])
      assert.equal(await post(path, text), 400);
  assert.deepEqual(await statuses(node.http, `GET /a?${secret('line')}\x01 `
    + `HTTP/1.1\r\nHost: x\r\nX ${secret('head')}: y\r\n\r\n`), [400]);
});

test('none of it is in the log, or shown by the shell', async () => {
  const { rows } = await ask(node, 'ps --limit 100');
  assert.ok(rows.some((x) => x.actor.startsWith('user:')));
  let shown = '';
  for (const line of ['config --limit 500', 'node', 'slow 100', 'ps session',
    ...rows.map((x) => `show ${x.actor}`)])
    shown += JSON.stringify(await ask(node, line));
  assert.ok(!shown.includes(node.token));
  await node.stop();
  assert.match(node.output, /\b(debug|trace)\b/, 'it speaks of little things');
  assert.match(node.output, /-refused\]/);
  for (const text of secrets) {
    const bytes = Buffer.from(text);
    // Of base64 what does not depend on the bytes in front of it.
    for (const form of [text, bytes.toString('hex'),
      ...[0, 1, 2].map((n) => bytes.subarray(n).toString('base64').slice(0, 16))])
      assert.ok(!(node.output + shown).includes(form), `${text} as ${form}`);
  }
});
