// The HTTP API as a back end uses it.
// Part of `make test`.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { Client } from '../support/client5.mjs';
import { NodeProcess, eventually } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';

let node;
const base64 = (text) => Buffer.from(text).toString('base64');

async function login(uid) {
  await node.must('/user/token', { uid, token: `${uid}-token` });
  return node.login(uid, { deviceFlag: 0 });
}

const send = (changes) => node.post('/message/send', {
  from_uid: 'sys', channel_id: 'g', channel_type: 2, payload: base64('hi'),
  ...changes,
});

before(async () => {
  node = await NodeProcess.start('--auth.visitors-on');
});

after(async () => {
  await node.discard();
});

test('no token, no answer but 401', async () => {
  const res = await fetch(`http://${node.http}/user/token`,
    { method: 'POST', body: '{"uid":"x","token":"y"}' });
  assert.equal(res.status, 401);
  assert.match(await res.text(), /'token' is missing/);
});

test('health, readiness, metrics and route are open', async () => {
  assert.deepEqual(await (await fetch(`http://${node.http}/health`)).json(),
    { status: 'ok' });
  for (const path of ['healthz', 'readyz', 'metrics'])
    assert.equal((await fetch(`http://${node.monitor}/${path}`)).status, 200);
  const text = await node.metrics();
  assert.match(text, /^jindou_logins_total \d+$/m);
  assert.match(text, /jindou_handler_duration_seconds_bucket\{.*Distribute/);
  for (const known of ['conn', 'online_user', 'online_device']) // v2's panels
    assert.match(text, new RegExp(`^app_${known}_count \\d+$`, 'm'));
  const route = await (await fetch(`http://${node.http}/route?uid=x`)).json();
  assert.equal(route.tcp_addr, node.tcp);
  assert.equal(route.ws_addr, `ws://${node.ws}`);
});

test('who is on line has an element per connection, and gauges', async () => {
  const status = async () => (await node.post('/user/onlinestatus',
    ['o1', 'o2', 'o1'])).body;
  const gauge = async (name) => {
    const text = await node.metrics();
    return Number(text.match(new RegExp(`^app_${name}_count (\\d+)$`, 'm'))[1]);
  };
  assert.deepEqual(await status(), []);
  const [users, devices] = [await gauge('online_user'),
    await gauge('online_device')];
  const phone = await login('o1');
  const web = new Client('o1', 'o1-token');
  node.clients.push(web);
  assert.equal((await web.login(node.tcp)).reason, 1);
  const one = { uid: 'o1', device_flag: 0, online: 1 };
  assert.deepEqual((await status()).map((x) => ({ ...x, session_id: typeof x.session_id })),
    [phone, web].map((x) => ({ ...one, device_id: x.deviceId, session_id: 'number' })));
  assert.equal(await gauge('online_user'), users + 1);
  assert.equal(await gauge('online_device'), devices + 2);
  web.close();
  await eventually(async () => (await status()).length === 1, 'one less');
  phone.close();
  await eventually(async () => (await status()).length === 0, 'none');
  assert.equal(await gauge('online_user'), users);
  assert.equal(await gauge('online_device'), devices);
  assert.deepEqual((await node.post('/user/onlinestatus', [])).body,
    { status: 200 });
});

test('bad requests are 400 with a message and the status', async () => {
  const bodies = [
    ['/user/token', '{'], ['/user/token', '[]'],
    ['/user/token', '{"uid":"","token":"t"}'],
    ['/user/token', '{"uid":"a@b","token":"t"}'],
    ['/user/token', '{"uid":"a","token":""}'],
    ['/user/token', '{"uid":7,"token":"t"}'],
    ['/channel', '{"channel_id":" ","channel_type":2}'],
    ['/channel', '{"channel_id":"g","channel_type":0}'],
    ['/channel', '{"channel_id":"g","channel_type":1,"subscribers":["x"]}'],
    ['/channel/delete', '{"channel_id":"g","channel_type":1}'],
    ['/channel/subscriber_add', '{"channel_id":"g","subscribers":[]}'],
    ['/message/send', '{"channel_id":"g","channel_type":2,"payload":""}'],
    ['/message/send', '{"channel_id":"g#","channel_type":2,"payload":"eA=="}'],
    ['/channel/messagesync', '{"channel_id":"g","channel_type":2}'],
  ];
  for (const [path, body] of bodies) {
    const res = await fetch(`http://${node.http}${path}`,
      { method: 'POST', body, headers: { token: node.token } });
    const answer = await res.json();
    assert.equal(res.status, 400, `${path} ${body}`);
    assert.equal(answer.status, 400);
    assert.ok(answer.msg);
  }
  assert.equal((await node.post('/nowhere', {})).status, 404);
});

test('a message over HTTP is stored and pushed', async () => {
  const a = await login('h1');
  await node.must('/channel',
    { channel_id: 'g', channel_type: 2, subscribers: ['h1'] });
  const res = await send({ client_msg_no: 'n1' });
  assert.equal(res.body.status, 200);
  assert.equal(res.body.data.client_msg_no, 'n1');
  await eventually(() => a.recvs.length === 1, 'the RECV');
  assert.equal(a.recvs[0].text, 'hi');
  const [m] = await node.history('h1', 'g', 2);
  assert.equal(m.message_idstr, String(a.recvs[0].id));
  assert.equal(m.from_uid, 'sys');
  assert.equal(m.payload, base64('hi'));
  assert.deepEqual(m.header, { no_persist: 0, red_dot: 0, sync_once: 0 });
});

test('commands go to a channel of their own', async () => {
  const a = await login('h2');
  await node.must('/channel',
    { channel_id: 'g2', channel_type: 2, subscribers: ['h2'] });
  await send({ channel_id: 'g2', header: { sync_once: 1 } });
  await eventually(() => a.recvs.length === 1, 'the command');
  assert.equal(a.recvs[0].channelId, 'g2');
  assert.deepEqual(await node.history('h2', 'g2', 2), []);
  assert.equal((await node.history('h2', 'g2____cmd', 2)).length, 1);
});

test('sendbatch writes to every person of the list', async () => {
  const [a, b] = [await login('h3'), await login('h4')];
  const res = await node.post('/message/sendbatch',
    { from_uid: 'h9', subscribers: ['h3', 'h4', 'bad@'], payload: base64('x') });
  assert.deepEqual(res.body.fail_uids, ['bad@']);
  await eventually(() => a.recvs.length === 1 && b.recvs.length === 1, 'both');
  assert.equal(a.recvs[0].fromUid, 'h9');
});

test('subscribers come, go and are reset', async () => {
  const channel = { channel_id: 'g5', channel_type: 2 };
  const members = async (probe) => (await probe.send('x', 'g5', 2)).reason;
  const [a, b] = [await login('h5'), await login('h6')];
  await node.must('/channel/subscriber_add', { ...channel, subscribers: ['h5'] });
  assert.equal(await members(a), 1);
  await node.must('/channel/subscriber_add',
    { ...channel, reset: 1, subscribers: ['h6'] });
  assert.equal(await members(a), 3);
  assert.equal(await members(b), 1);
  await node.must('/channel/subscriber_remove',
    { ...channel, subscribers: ['h6'] });
  assert.equal(await members(b), 3);
});

test('messagesync answers every range as v2 does', async () => {
  await node.must('/channel',
    { channel_id: 'g7', channel_type: 2, subscribers: ['h7'] });
  for (let i = 1; i <= 10; ++i)
    await send({ channel_id: 'g7', payload: base64(String(i)) });
  const seqs = async (start, end, mode, limit) => {
    const res = await node.must('/channel/messagesync', {
      login_uid: 'h7', channel_id: 'g7', channel_type: 2,
      start_message_seq: start, end_message_seq: end, pull_mode: mode, limit,
    });
    return [res.messages.map((m) => m.message_seq), res.more];
  };
  assert.deepEqual(await seqs(0, 0, 0, 3), [[8, 9, 10], 1]);
  assert.deepEqual(await seqs(0, 0, 1, 3), [[8, 9, 10], 1]);
  assert.deepEqual(await seqs(5, 0, 0, 3), [[3, 4, 5], 1]);
  assert.deepEqual(await seqs(2, 0, 0, 5), [[1, 2], 0]);
  assert.deepEqual(await seqs(8, 4, 0, 10), [[5, 6, 7, 8], 0]);
  assert.deepEqual(await seqs(4, 8, 0, 10), [[], 0]);
  assert.deepEqual(await seqs(7, 0, 1, 2), [[7, 8], 1]);
  assert.deepEqual(await seqs(7, 9, 1, 10), [[7, 8], 0]);
  const empty = (channel_id) => node.must('/channel/messagesync', {
    login_uid: '____system', channel_id, channel_type: 2, limit: 10,
    start_message_seq: 4, end_message_seq: 8,
  });
  assert.deepEqual(await empty('g7'), { start_message_seq: 4,
    end_message_seq: 8, more: 0, messages: [] });
  assert.deepEqual(await empty('never'), { start_message_seq: 0,
    end_message_seq: 0, more: 0, messages: [] });
});

test('a master device ends the older session with a reason', async () => {
  const uid = 'h8';
  await node.must('/user/token', { uid, token: 't', device_level: 1 });
  const first = new Client(uid, 't');
  node.clients.push(first);
  await first.login(node.tcp);
  await node.must('/user/token', { uid, token: 't2', device_level: 1 });
  await eventually(() => first.disconnect, 'DISCONNECT');
  assert.equal(first.disconnect.reason, 12);
  const banned = { channel_id: uid, channel_type: 1, ban: 1 };
  await node.must('/channel/info', banned);
  assert.deepEqual((await node.post('/user/token', { uid, token: 't3' })).body,
    { status: 19 });
});

test('a device that quits is logged out and cannot come back', async () => {
  const login = async (deviceFlag) => {
    const c = new Client('quitter', 'secret', { deviceFlag });
    return [c, (await c.login(node.tcp)).reason];
  };
  for (const device_flag of [0, 1])
    await node.must('/user/token',
      { uid: 'quitter', token: 'secret', device_flag });
  const [app, web] = [(await login(0))[0], (await login(1))[0]];
  await node.must('/user/device_quit', { uid: 'quitter', device_flag: 0 });
  await eventually(() => app.disconnect, 'DISCONNECT');
  assert.deepEqual(app.disconnect, { reason: 12, text: '' });
  await eventually(() => app.closed, 'the end');
  assert.equal((await login(0))[1], 2);
  await settle(node);
  assert.equal(web.disconnect, undefined);
  await node.must('/user/device_quit', { uid: 'quitter', device_flag: -1 });
  await eventually(() => web.disconnect, 'DISCONNECT');
  await node.must('/user/device_quit', { uid: 'nobody', device_flag: -1 });
});

test('a ban, and the log-out of a visitor, end who is there', async () => {
  const login = async (uid) => {
    const c = new Client(uid, '', { deviceFlag: 7 });
    assert.equal((await c.login(node.tcp)).reason, 1);
    return c;
  };
  const banned = await login('banned___vstr');
  const quits = await login('quits___vstr');
  await node.must('/channel/info',
    { channel_id: 'banned___vstr', channel_type: 1, ban: 1 });
  await eventually(() => banned.closed, 'the end');
  assert.equal(banned.disconnect.reason, 19);
  await node.must('/user/device_quit', { uid: 'quits___vstr', device_flag: 1 });
  quits.socket.write(quits.sendFrame('too late', 'staff', 1));
  await eventually(() => quits.closed, 'the end');
  assert.deepEqual(await node.history('staff', 'quits___vstr', 1), []);
  assert.equal(quits.disconnect.reason, 12);
});
