// Tests what jindou-shell shows about the pools and actors of a busy node.
import assert from 'node:assert/strict';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';

import { Client } from '../support/client5.mjs';
import { NodeProcess, eventually } from '../support/node_process.mjs';
import { ask, run, toNode } from '../support/shell.mjs';

const queueMax = 100;
const group = 'channel:g/2';

let node;
let slow;
const clients = [];

/** Sends `n` messages without waiting for their SENDACKs. */
const pour = (from, n) => {
  for (let i = 0; i < n; ++i)
    from.socket.write(from.sendFrame(`m${i}`, 'g', 2));
};

const fact = (answer, name) => answer[name];

before(async () => {
  node = new NodeProcess([`--channel.queue-max=${queueMax}`]);
  slow = join(node.dataFolder, 'disk-is-slow');
  node.obey(slow);
  await node.run();
  await node.addUsers('a', 'b', 'c');
  await node.must('/channel', { channel_id: 'g', channel_type: 2,
    subscribers: ['a', 'b', 'c'] });
  for (const uid of ['a', 'b', 'c']) {
    const c = new Client(uid, `${uid}-token`, { deviceFlag: 1,
      deviceId: `phone-${uid}` });
    clients.push(c);
    assert.equal((await c.login(node.tcp)).reason, 1);
  }
  assert.equal((await clients[0].send('first', 'g', 2)).reason, 1);
});

after(async () => {
  rmSync(slow, { force: true });
  for (const c of clients)
    c.close();
  await node.discard();
});

test('health and node say how the process is', async () => {
  const health = await ask(node, 'health');
  assert.equal(fact(health, 'state'), 'ready');
  const facts = await ask(node, 'node');
  assert.equal(fact(facts, 'sessions'), 3);
  assert.equal(fact(facts, 'process'), node.child.pid);
  assert.ok(fact(facts, 'memory_bytes') > 1e6);
  assert.ok(fact(facts, 'uptime_ms') > 0);
  assert.ok(fact(facts, 'stored') >= 1);
});

test('pools shows queues and times, and each event of one', async () => {
  const { rows } = await ask(node, 'pools');
  assert.deepEqual(rows.map((x) => x.pool), ['user', 'channel', 'pusher']);
  assert.equal(rows[0].actors, 3);
  assert.equal(rows[1].limit, queueMax);
  await eventually(async () => {
    await clients[0].send('more', 'g', 2);
    const events = (await ask(node, 'pools channel --limit 50')).rows;
    const stored = events.find((x) => x.event === 'Distribute' && !x.handler);
    const steps = events.filter((x) => x.event === 'Distribute' && x.handler);
    return stored?.p99_ms > 0 && steps.length === 9;
  }, 'the last minute');
});

test('show describes a user, its sessions and a channel', async () => {
  const user = await ask(node, 'show user:a');
  assert.equal(user.rows[0].device, 'phone-a');
  const { session, address } = user.rows[0];
  assert.match(address, /^127\.0\.0\.1:/);
  const one = await ask(node, `show ${session}`);
  assert.equal(fact(one, 'user'), 'a');
  const channel = await ask(node, `show ${group}`);
  assert.equal(fact(channel, 'members'), 3);
  assert.ok(fact(channel, 'last_seq') >= 1);
  assert.equal(fact(channel, 'waits_for'), 'nothing');
  assert.ok(fact(channel, 'group') > 0);
  const sleeping = await ask(node, 'show channel:nobody/2');
  assert.equal(fact(sleeping, 'state'), 'not in memory');
  for (const name of ['raft-host', 'log-writer', 'applier', 'reader:0', 'pusher:0'])
    assert.equal(fact(await ask(node, `show ${name}`), 'actor'), name);
});

test('tap shows what happens, and ends by its count or its time', async () => {
  let tapped;
  run([...toNode(node), '-o', 'csv', '-e', 'tap user:a --for 60s --max 3'])
    .then((x) => { tapped = x; });
  await eventually(async () =>
    await clients[0].send('secret text', 'g', 2) && tapped, 'three events');
  assert.equal(tapped.code, 0);
  assert.equal(tapped.out.trim().split('\n').length, 1 + 3, tapped.out);
  assert.doesNotMatch(tapped.out, /secret text/);
  let quiet;
  run([...toNode(node), '-e', 'tap user:nobody --for 1s']).then((x) => { quiet = x; });
  await eventually(() => quiet, 'an end before the default time of a minute', 50_000);
  assert.equal(quiet.code, 0);
  assert.ok(quiet.ms >= 1_000);
});

test('a disk that hangs shows in top, queue, show and alerts', async () => {
  writeFileSync(slow, 'hang');
  await eventually(async () => {
    // All 90 fit. A batch that does not fit into the queue is rejected whole. They leave the queue
    // at their deadline, so a slow machine needs new ones.
    if (clients.every((c) => c.acks.length === c.lastSeq))
      clients.forEach((c) => pour(c, 30));
    const [top, queue, shown] = await Promise.all(
      ['top channel', `queue ${group} --head 2`, `show ${group}`].map((x) => ask(node, x)));
    const [[first], [head]] = [top.rows, queue.rows];
    assert.ok(queue.rows.length <= 2);
    return first.actor === group && first.queue > 0.8 * queueMax
      && first.age_ms > 500 && first.state === 'waiting'
      && head?.event === 'Distribute' && head.age_ms > 500
      && fact(shown, 'waits_for') === 'the log';
  }, 'the channel at the top');
  await eventually(async () => {
    pour(clients[0], 15);
    const got = await run([...toNode(node), '--json', '-e', 'alerts']);
    const rules = JSON.parse(got.out || '{"rows":[]}').rows.map((x) => x.alert);
    return got.code === 5 && rules.includes('JindouQueueFilling')
      && rules.includes('JindouQueueFull');
  }, 'the alerts', 30_000);
  await node.says(/\[alert-begins\] JindouQueueFull channel: /);
  const channels = (await ask(node, 'pools')).rows[1];
  assert.ok(channels.peak > 0.8 * queueMax && channels.full > 0);
  await eventually(async () => {
    pour(clients[0], 15);
    const { notes = [] } = await ask(node, `queue ${group} --head 1`);
    return /showing \d+ of \d+ events/.test(notes.join());
  }, 'the note');
  rmSync(slow);
  await eventually(async () =>
    (await ask(node, `queue ${group}`)).rows.length === 0, 'an empty queue');
});

test('lists are limited and show the total number of rows', async () => {
  const ps = await ask(node, 'ps user --limit 2');
  assert.deepEqual(ps.rows.map((x) => x.actor), ['user:a', 'user:b']);
  assert.equal(ps.total, 3);
  const sessions = await ask(node, 'ps session');
  assert.equal(sessions.rows.length, 3);
  assert.equal((await ask(node, 'top session --sort queue')).rows.length, 3);
  const rates = await eventually(async () => {
    await clients[0].send('more', 'g', 2);
    const all = (await ask(node, 'top --sort rate')).rows.map((x) => x.rate);
    return all[0] > 0 && all;
  }, 'a rate');
  assert.deepEqual(rates, [...rates].sort((x, y) => y - x));
  for (const line of ['top cat', 'pools cat', 'show cat', 'queue user:',
    'top --sort cat', 'hold user:a --for 11m'])
    assert.equal((await run([...toNode(node), '-e', line])).code, 2, line);
});
