// A command that is killed while it copies the store must leave no copy that no erasure reaches.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { it } from 'node:test';

import { within } from '../support/deadline.mjs';
import { temporaryFolder } from '../support/documented_node.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { say, verb } from '../support/verbs.mjs';

const text = 'a-private-diagnosis';
const hasText = (file) => existsSync(file) && readFileSync(file).includes(text);
const filesWithText = (dir) => readdirSync(dir).filter((x) => hasText(join(dir, x)));

/** Returns a stopped node whose store has the text. */
async function setUp(t) {
  const folder = temporaryFolder(t);
  const node = await NodeProcess.startFor(t, '--cluster.groups=2', '--storage.reserve-bytes=0');
  await say(node, text);
  await node.stop();
  const trigger = join(folder, 'trigger');
  writeFileSync(trigger, 'hang');
  return { node, folder, trigger, holdSyncOf: (file) => node.obey(trigger, file.slice(0, -1)) };
}

const backUp = (node, dir) =>
  verb(`--node.data-dir=${node.dataFolder}`, `--monitor.addr=${node.monitor}`, '--backup-to', dir);

/** Runs a command, and sends it `signal` when `hasCopy` is true. */
async function interrupt(t, node, args, hasCopy, signal) {
  const child = spawn(node.program, [`--node.data-dir=${node.dataFolder}`, ...args],
    { env: { ...process.env, ...node.env }, stdio: 'ignore' });
  t.after(() => child.kill('SIGKILL'));
  await eventually(hasCopy, 'the copy');
  child.kill(signal);
  await within(once(child, 'exit'), 'the exit');
  node.env = {};
}

it('a start removes the copy of an interrupted --shrink', async (t) => {
  const { node, holdSyncOf } = await setUp(t);
  const draft = join(node.dataFolder, 'store.shrinking');
  holdSyncOf(draft);
  await interrupt(t, node, ['--shrink'], () => existsSync(draft), 'SIGINT');
  await node.run();
  assert.deepEqual(readdirSync(node.dataFolder).filter((x) => x.startsWith('store.shrinking')), []);
  assert.equal((await node.history('ann', 'ben', 1))[0].payload, btoa(text));
});

it('a start empties the copy of a killed restore, and still makes no new store', async (t) => {
  const { node, folder, holdSyncOf } = await setUp(t);
  await node.run();
  assert.equal((await backUp(node, join(folder, 'backup'))).code, 0);
  await node.stop();
  rmSync(node.dataFolder, { recursive: true });
  const draft = join(node.dataFolder, 'store.restoring');
  holdSyncOf(draft);
  await interrupt(t, node, ['--restore-from', join(folder, 'backup')], () => hasText(draft), 'SIGKILL');
  writeFileSync(`${draft}-wal`, text);
  await assert.rejects(node.run(), /restore into this directory was interrupted/);
  assert.deepEqual(filesWithText(node.dataFolder), []);
});

/** Kills a node during a backup, and returns the directory of that. */
async function killDuringBackup(t) {
  const { node, folder, holdSyncOf } = await setUp(t);
  const dir = join(folder, 'backup');
  holdSyncOf(join(dir, 'store.db'));
  await node.run();
  const command = backUp(node, dir);
  await eventually(() => hasText(join(dir, 'store.db')), 'the copy');
  await node.kill();
  assert.equal((await command).code, 1);
  node.env = {};
  return { node, dir };
}

it('a start removes the backup during which the node was killed, and no complete one', async (t) => {
  const { node, dir } = await killDuringBackup(t);
  await node.run();
  await node.says(/\[backup-interrupted\]/);
  assert.deepEqual(readdirSync(dir), []);
  assert.equal((await backUp(node, dir)).code, 0);
  await node.kill();
  await node.run();
  // A backup begins only after the removal.
  assert.equal((await backUp(node, `${dir}-2`)).code, 0);
  assert.deepEqual(filesWithText(dir), ['store.db']);
});

it('a start leaves what the operator has put at the path of a killed backup', async (t) => {
  const { node, dir } = await killDuringBackup(t);
  rmSync(dir, { recursive: true });
  mkdirSync(dir);
  writeFileSync(join(dir, 'store.db'), text);
  await node.run();
  assert.equal((await backUp(node, `${dir}-2`)).code, 0);
  assert.deepEqual(filesWithText(dir), ['store.db']);
});
