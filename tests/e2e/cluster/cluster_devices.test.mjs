// Tests logins and logouts of one user's devices on three different nodes.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { Client } from '../support/client5.mjs';
import { Cluster } from '../support/cluster.mjs';
import { eventually, retryIfLate } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';
import { makeLeader } from '../support/shell.mjs';

let cluster;
const clients = [];

before(async () => { cluster = await Cluster.start('--cluster.groups=2'); });

after(async () => {
  clients.forEach((x) => x.close());
  await cluster?.discard();
});

const giveToken = (at, uid, token, flag = 0) => cluster.node(at).must(
  '/user/token', { uid, token, device_flag: flag, device_level: 1 });

async function logIn(at, uid, token, changes = {}) {
  const client = new Client(uid, token, changes);
  clients.push(client);
  await client.login(cluster.node(at).tcp);
  return client;
}

async function seeOnLine(at, uid, flags) {
  await eventually(async () => {
    const rows = await cluster.node(at).must('/user/onlinestatus', [uid]);
    return `${rows.map((x) => x.device_flag).sort()}` === `${flags}`;
  }, `flags [${flags}] of ${uid} at node ${at}`);
}

const lastWords = (client) => eventually(() => client.disconnect, 'DISCONNECT');

test('the login of a phone disconnects the phone on another node', async () => {
  await giveToken(3, 'ann', 't');
  await giveToken(3, 'ann', 't', 2);
  const desktop = await logIn(1, 'ann', 't', { deviceFlag: 2 });
  const old = await logIn(1, 'ann', 't');
  const fresh = await logIn(2, 'ann', 't');
  assert.deepEqual(await lastWords(old),
    { reason: 12, text: 'login in other device' });
  const same = await logIn(3, 'ann', 't', { deviceId: fresh.deviceId });
  await eventually(() => fresh.closed, 'the end of the former connection');
  for (const at of [1, 2, 3])
    await seeOnLine(at, 'ann', [0, 2]);
  await settle(cluster);
  assert.ok([desktop, fresh, same].every((x) => !x.disconnect));
});

test('a new token, a log-out and a ban reach other nodes', async () => {
  await giveToken(1, 'bob', 'first');
  const first = await logIn(2, 'bob', 'first');
  await giveToken(3, 'bob', 'second');
  assert.equal((await logIn(1, 'bob', 'first')).connack.reason, 2);
  assert.equal((await lastWords(first)).text, '账号在其他设备上登录');
  const second = await logIn(1, 'bob', 'second');
  await cluster.node(2).must('/user/device_quit',
    { uid: 'bob', device_flag: -1 });
  assert.deepEqual(await lastWords(second), { reason: 12, text: '' });
  await giveToken(1, 'bob', 'third');
  const third = await logIn(3, 'bob', 'third');
  await cluster.node(1).must('/channel/info',
    { channel_id: 'bob', channel_type: 1, ban: 1 });
  assert.equal((await lastWords(third)).reason, 19);
});

test('a log-out reaches a session that has no device record', async () => {
  const client = await logIn(3, '____manager', cluster.node(3).token);
  await cluster.node(1).must('/user/device_quit',
    { uid: client.uid, device_flag: 0 });
  assert.equal((await lastWords(client)).reason, 12);
});

test('SENDs succeed after a node dies, and its users are offline', async () => {
  await giveToken(1, 'cat', 't');
  await giveToken(1, 'dan', 't');
  const dan = await logIn(2, 'dan', 't');
  // A SEND waits for the election, and fails only at its deadline of 5 s.
  await retryIfLate(4_000, async () => {
    await cluster.run();
    await logIn(1, 'cat', 't');
    await seeOnLine(2, 'cat', [0]);
    await makeLeader(cluster.node(1), 1);
    await cluster.kill(1);
    const acks = await Promise.all([...'abcdefgh'].map((x) => dan.send('hi', x)));
    assert.deepEqual(acks.map((x) => x.reason), Array(8).fill(1));
  });
  await seeOnLine(2, 'cat', []);
});

test('a node without a majority closes connections without a frame', async () => {
  const dan = await logIn(2, 'dan', 't');
  await cluster.kill(3);
  await eventually(() => dan.closed, 'the close', 30_000);
  assert.equal(dan.disconnect, undefined);
  const late = new Client('dan', 't');
  await late.open(cluster.node(2).tcp);
  late.socket.write(late.connectFrame());
  await eventually(() => late.closed, 'the refusal');
  assert.deepEqual(late.frames, []);
  await cluster.restart(1);
  assert.equal((await logIn(2, 'dan', 't')).connack.reason, 1);
  await seeOnLine(1, 'dan', [0]);
});
