// Erasures that cannot finish: their alert names the cause, and their limit is a temporary error.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { test } from 'node:test';

import { Cluster } from '../support/cluster.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';

const quick = ['--cluster.groups=1', '--retention.interval=200ms'];
const causesOf = async (node) => [...(await node.metrics()).matchAll(/^jindou_erasure_blocked\{cause="(\w+)"\} 1$/gm)].map((x) => x[1]).join();
const stateOf = async (node, uid) => (await node.must('/user/erase_status', { uid })).state;

/** Starts a program that stays in a read transaction until it is killed. */
async function startReader(t, node) {
  const reader = spawn('python3', ['-uc', `import sqlite3, sys
db = sqlite3.connect(sys.argv[1])
db.execute("BEGIN")
print(db.execute("SELECT count(*) FROM log").fetchone())
sys.stdin.read()`, join(node.dataFolder, 'store.db')], { stdio: ['pipe', 'pipe', 'inherit'] });
  t.after(() => reader.kill());
  await once(reader.stdout, 'data');
  return reader;
}

test('the read transaction of another program raises an alert, and fills the queue of jobs', async (t) => {
  const node = await NodeProcess.start(...quick);
  t.after(() => node.discard());
  await node.addUsers('u0');
  await node.must('/channel/flags', { channel_id: 'late', channel_type: 1, ban: 1 });
  const reader = await startReader(t, node);
  await Promise.all(Array.from({ length: 64 }, (_, i) => node.post('/user/erase', { uid: `u${i}` })));
  const late = () => node.post('/user/erase', { uid: 'late', keep_ban: 1 });
  assert.deepEqual((await late()).body,
    { status: 400, outcome: 'not_done', msg: '64 users are being erased. Retry when one is done' });

  await eventually(() => /alert-begins\] JindouErasureBlocked .* read transaction/.test(node.output), 'the alert', 180_000);
  assert.deepEqual([await causesOf(node), await stateOf(node, 'u0')], ['reader', 'erasing']);
  reader.kill();
  await eventually(async () => (await late()).status < 400, 'a free place', 60_000);
  await eventually(() => /alert-ended\] JindouErasureBlocked/.test(node.output), 'the end of the alert', 60_000);
});

test('an absent member is a cause only while a job waits', async (t) => {
  const cluster = await Cluster.start(...quick);
  t.after(() => cluster.discard());
  const [one, , away] = cluster.nodes;
  await away.stop();
  assert.equal(await causesOf(one), '');
  await eventually(async () => (await one.post('/user/erase', { uid: 'ann' })).status < 400, 'the job');
  await eventually(async () => await causesOf(one) === 'absent_member', 'the cause');
  await away.run();
  await eventually(async () => (await one.post('/user/erase_status', { uid: 'ann' })).body.state === 'done', 'the erasure', 60_000);
  await eventually(async () => await causesOf(one) === '', 'no cause');
});
