// Tests the shell commands for stored users and channels on three nodes.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { Client } from '../support/client5.mjs';
import { Cluster } from '../support/cluster.mjs';
import { eventually } from '../support/node_process.mjs';
import { ask, askFresh } from '../support/shell.mjs';

const odd = '--a "b\' \\c/张';
const uids = [odd, 'ann', 'bob', 'u1', 'u2', 'u3', 'u4'];
const quoted = (x) => `"${x.replaceAll('"', '"\'"\'"')}"`;
const client = (uid) => new Client(uid, `${uid}-token`, { deviceFlag: 1 });
const pick = (x, ...names) => names.map((name) => x[name]);

let c;
const look = (line) => askFresh(c.node(2), line);

/** Follows the cursor, and asks another node for each page. */
async function allPages(line, column) {
  const res = [];
  for (let next = '', i = 0; next || i === 0; ++i) {
    const page = await askFresh(c.node(1 + (i % 3)),
      `${line} --limit 3 ${next ? `--after ${next}` : ''}`);
    res.push(...page.rows.map((x) => x[column]));
    ({ next } = page);
  }
  return res;
}

before(async () => {
  c = await Cluster.start('--cluster.groups=3');
  await c.node(1).addUsers(...uids);
  await c.node(1).must('/channel',
    { channel_id: odd, channel_type: 2, subscribers: uids });
});

after(() => c.discard());

test('lists users and members by pages on any node', async () => {
  assert.deepEqual(await allPages('users', 'uid'), uids);
  assert.deepEqual(
    await allPages(`channel ${quoted(`channel:${odd}/2`)} members`, 'uid'),
    uids);
  assert.deepEqual(await allPages(`channels --prefix=${quoted('--a "')}`, 'id'),
    [odd]);
  for (const line of ['users --after zz', 'users --sort uid', 'user ann x',
    'channel nothing'])
    await assert.rejects(look(line), /: 2 /, line);
});

test('shows a user and a channel, but no token', async () => {
  const ann = client('ann');
  await ann.login(c.node(3).tcp);
  for (const text of ['one', 'two'])
    assert.equal((await ann.send(text, 'bob')).reason, 1);
  await c.node(1).must('/retention/set',
    { channel_type: 1, all_channels: 1, max_count: 500 });
  assert.equal((await look(`user -- ${quoted(odd)}`)).exists, 'yes');
  assert.equal((await look('user nobody')).exists, 'no');
  await eventually(async () => (await look('user ann')).online === 'yes', 'ann');
  const devices = await look('user ann devices');
  assert.deepEqual(pick(devices.rows[0], 'device', 'token', 'sessions'),
    ['web', 'yes', 1]);
  assert.doesNotMatch(JSON.stringify(devices), /ann-token/);
  const { rows } = await look('user bob conversations');
  assert.deepEqual(pick(rows.find((x) => x.type === 1), 'peer', 'unread'),
    ['ann', 2]);
  assert.deepEqual(pick(await look('channel bob@ann/1'), 'first_seq',
    'last_seq', 'max_count', 'retention_source', 'stale'),
  [1, 2, 500, 'type', 'no']);
  ann.socket.destroy();
});

test('more than 5,000 conversations are listed by channel', async () => {
  const conversations = Array.from({ length: 5_001 }, (_, i) =>
    ({ uid: 'busy', channel_id: `c${1_000 + i}`, channel_type: 2 }));
  const line = 'user busy conversations --limit 1';
  await c.node(1).must('/import/conversations', { conversations });
  const first = await look(line);
  const second = await look(`${line} --after ${first.next}`);
  assert.deepEqual([first.order, first.rows[0].id, second.rows[0].id],
    ['channel', 'c1000', 'c1001']);
  await c.node(1).must('/import/conversations_remove',
    { conversations: conversations.slice(-1) });
  assert.equal((await look(line)).order, 'last_message');
});

test('a ban acts on all nodes and keeps the other flags', async () => {
  await c.node(1).must('/channel/info',
    { channel_id: 'u1', channel_type: 1, send_ban: 1 });
  const online = client('u1');
  await online.login(c.node(3).tcp);
  await assert.rejects(look('ban u1'), /needs operate/);
  await assert.rejects(ask(c.node(2), 'ban ann@bob'), /: 2 /);
  assert.equal((await ask(c.node(2), 'ban u1')).changed, 'yes');
  assert.equal((await client('u1').login(c.node(1).tcp)).reason, 19);
  await eventually(() => online.disconnect?.reason === 19, 'the DISCONNECT');
  assert.equal((await ask(c.node(3), 'ban u1')).changed, 'no');
  await ask(c.node(3), 'unban u1');
  assert.deepEqual(pick(await look('user u1'), 'ban', 'send_ban'),
    ['no', 'yes']);
  assert.equal((await client('u1').login(c.node(1).tcp)).reason, 1);
});

test('a ban does not undo a simultaneous /channel/info', async () => {
  const user = { channel_id: 'u2', channel_type: 1 };
  await c.node(2).must('/channel/info', { ...user, allow_stranger: 1 });
  // The ban reads the flags, and then waits in the queue of the channel.
  await ask(c.node(2), 'hold channel:u2/1 --for 60s');
  const ban = ask(c.node(2), 'ban u2');
  await eventually(async () => (await look('queue channel:u2/1')).rows?.length,
    'the change in the queue');
  await c.node(1).must('/channel/info', { ...user, send_ban: 1 });
  await ask(c.node(2), 'release channel:u2/1');
  assert.equal((await ban).changed, 'yes');
  assert.deepEqual(
    pick(await look('user u2'), 'ban', 'send_ban', 'allow_stranger'),
    ['yes', 'yes', 'no']);
});

test('without a majority, reads are stale and a ban fails', async () => {
  await Promise.all([c.kill(1), c.kill(3)]);
  const [page] = await Promise.all([ask(c.node(2), 'users', 'look'),
    assert.rejects(ask(c.node(2), 'ban bob'), /nothing was changed/)]);
  assert.deepEqual([page.stale, page.rows.length], ['yes', uids.length]);
});
