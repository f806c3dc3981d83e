// Text that the other members have erased reaches no new member and no later backup.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { Cluster } from '../support/cluster.mjs';
import { eventually } from '../support/node_process.mjs';
import { run, toNode } from '../support/shell.mjs';
import { say, verb } from '../support/verbs.mjs';

const text = 'a recalled text';
const holdsText = (...files) => files.some((x) => readFileSync(x).includes(text));
const storeOf = (node) => ['store.db-wal', 'store.db'].map((x) => join(node.dataFolder, x));

/** Node 3 stops after it has stored a message, which the others then erase. */
async function eraseWithoutNode3(t) {
  const cluster = await Cluster.plan(['--cluster.groups=2', '--storage.reserve-bytes=0',
    '--storage.cut-age=20ms', '--retention.delete-wait=1s']);
  t.after(() => cluster.discard());
  const [one, two, three] = cluster.nodes;
  for (const x of [one, two])
    x.more.push('--retention.interval=100ms');
  await cluster.run();
  await say(three, text);
  await three.stop();
  await eventually(async () => (await one.post('/message/delete',
    { login_uid: 'ann', channel_id: 'ben', channel_type: 1, message_seqs: [1] })).status === 200, 'the recall');
  await eventually(() => !holdsText(...storeOf(one), ...storeOf(two)), 'the erasure', 60_000);
  return cluster;
}

async function backupOf(node) {
  const to = join(node.dataFolder, 'backup');
  const done = await verb(`--node.data-dir=${node.dataFolder}`, `--monitor.addr=${node.monitor}`,
    '--backup-to', to);
  assert.equal(done.code, 0, done.err);
  return join(to, 'store.db');
}

test('a replaced member gets no erased text', async (t) => {
  const cluster = await eraseWithoutNode3(t);
  const three = cluster.node(3);
  for (const x of readdirSync(three.dataFolder).filter((name) => name !== 'manager.token'))
    rmSync(join(three.dataFolder, x), { recursive: true });
  await eventually(async () =>
    (await run([...toNode(cluster.node(1)), '-e', 'member replace 3'])).code === 0, 'member replace');
  await cluster.run();
  assert.match(three.output, /snapshot-installed/);
  assert.ok(!holdsText(...storeOf(three), await backupOf(three)));
});

test('a quote leaves all members, also one that was absent at the recall', async (t) => {
  const cluster = await Cluster.start('--cluster.groups=1', '--storage.reserve-bytes=0', '--retention.interval=100ms');
  t.after(() => cluster.discard());
  const [one, two, three] = cluster.nodes;
  await say(one, text);
  const reply = JSON.stringify({ type: 1, content: 'own', reply: { message_seq: 1, payload: { type: 1, content: text } } });
  await say(three, reply);
  await three.stop();
  await eventually(async () => (await one.post('/message/delete',
    { login_uid: 'ann', channel_id: 'ben', channel_type: 1, message_seqs: [1] })).status === 200, 'the recall');
  await cluster.run();
  for (const x of [two, three])
    await eventually(async () => JSON.parse(atob((await x.history('ann', 'ben', 1)).at(-1).payload)).reply.is_deleted, 'the reply');
  await eventually(() => !holdsText(...cluster.nodes.flatMap(storeOf)), 'the erasure', 60_000);
});

test('the first backup of a member that was absent has no erased text', async (t) => {
  const cluster = await eraseWithoutNode3(t);
  await cluster.run();
  assert.ok(!holdsText(await backupOf(cluster.node(3))));
});
