// Starts nodes with an off-site copy, and restores from it.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { Machine } from '../../cluster/machine.mjs';
import { clientApiOn } from './client_api.mjs';
import { shell, team } from './file_nodes.mjs';
import { eventually, NodeProcess } from './node_process.mjs';
import { ask } from './shell.mjs';
import { verb } from './verbs.mjs';

/** @typedef {import('node:test').TestContext} TestContext */

const small = [clientApiOn, '--files.dir=files', '--cluster.groups=2', '--storage.reserve-bytes=0',
  '--storage.free-bytes-min=0', '--backup.free-bytes-min=0'];

/**
 * Returns a node that has not started, with a `backup.dir` of its own.
 * @param {TestContext} t
 * @param {string[]} options
 */
export function planNode(t, options) {
  const dir = mkdtempSync(join(tmpdir(), 'jindou-backups-'));
  const node = new NodeProcess([...small, `--backup.dir=${dir}`, ...options]);
  t.after(() => node.discard().finally(() => rmSync(dir, { recursive: true, force: true })));
  return Object.assign(node, { backupDir: dir });
}

/** @param {NodeProcess} node */
export async function startTeam(node) {
  await node.run();
  await node.addUsers('ann', 'ben');
  await node.must('/channel', { ...team, subscribers: ['ann', 'ben'] });
  return node;
}

/**
 * Restores on an empty machine, and starts that node with `options`.
 * @param {TestContext} t
 * @param {string[]} options
 * @param {string[]} flags
 */
export async function restoredNode(t, options, ...flags) {
  const node = planNode(t, options);
  const got = await verb(`--node.data-dir=${node.dataFolder}`, ...node.options, '--restore-from', ...flags);
  assert.equal(got.code, 0, got.out + got.err);
  await node.run();
  return Object.assign(node, { report: got.out + got.err });
}

/**
 * Starts a node while it cannot compare its store with the bucket.
 * @param {NodeProcess} node
 * @param {import('./backup_bucket.mjs').BackupBucket} bucket
 */
export async function runDuringOutage(node, bucket) {
  bucket.outage = 'error';
  await node.run();
  await node.says(/\[backups-not-compared\].*backup\.url/);
  bucket.outage = undefined;
}

/** @param {NodeProcess} node */
export const statusOf = async (node) => (await ask(node, 'backups', 'look')).rows[0];

/** @type {(node: NodeProcess, text: string) => Promise<unknown>} */
export const post = (node, text) => node.must('/message/send', { ...team, from_uid: 'ann', payload: btoa(text) });

/** @param {NodeProcess} node */
export const textsOf = async (node) => (await node.history('ben', 'team', 2)).map((x) => atob(x.payload));

/** @type {(node: NodeProcess, pattern: RegExp) => Promise<unknown>} */
export const problem = (node, pattern) => eventually(async () => pattern.test((await statusOf(node)).problem ?? ''), pattern);

/** @param {NodeProcess} node */
export const alertsOf = async (node) => (await shell(node, 'alerts', 'look')).out.replaceAll('\n', '');

/** Returns a function that sets the node's clock ahead by some seconds. */
export function clockOf(t, node) {
  const machine = new Machine(node);
  t.after(() => rmSync(machine.folder, { recursive: true }));
  return (clockSeconds) => machine.set({ clockSeconds });
}
