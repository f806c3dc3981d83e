// The measurement of scripts/bench/restore.sh.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

import { safeOffsite } from '../../tests/e2e/support/backup_bucket.mjs';
import { binFolder, NodeProcess } from '../../tests/e2e/support/node_process.mjs';
import { lastUsageOf } from './process-usage.mjs';

const { MESSAGES = 100_000, OLD } = process.env;
const run = promisify(execFile);
const builds = { ...OLD ? { old: OLD } : {}, this: binFolder };
const folder = mkdtempSync(join(tmpdir(), 'jindou-restore-'));
const [backups, offsite, key, token] = ['backups', 'off-site', 'key', 'token'].map((x) => join(folder, x));
const node = new NodeProcess([`--backup.dir=${backups}`, `--backup.url=${offsite}`, `--backup.key-file=${key}`,
  ...process.argv.slice(2)]);
node.program = join(OLD ?? binFolder, 'jindou-node');

/** Lets the log grow to at least `wanted` messages. Returns their number. */
async function growLog(count, wanted) {
  await node.run();
  await safeOffsite(node, 0);
  writeFileSync(token, node.token);
  const before = await node.metric('jindou_messages_stored_total');
  let res = count;
  while (res < wanted) {
    await run(join(OLD ?? binFolder, 'jindou-bench'), ['pairs', `--addr=${node.tcp}`, `--http=${node.http}`,
      `--manager-token-file=${token}`, '--pairs=500', '--rate=20000', '--overload', '--warmup=0s', '--runs=1',
      `--duration=${Math.ceil((wanted - res) / 20)}ms`]);
    res = count + await node.metric('jindou_messages_stored_total') - before;
  }
  await safeOffsite(node);
  await node.stop();
  return res;
}

async function restore(programs, source) {
  const into = join(folder, 'restored');
  const ended = run(join(programs, 'jindou-node'),
    [`--node.data-dir=${into}`, `--backup.key-file=${key}`, `--restore-from=${source}`]);
  const usage = await lastUsageOf(ended.child, ended);
  assert.match((await ended).stdout, /restored \d+ bytes/);
  rmSync(into, { recursive: true });
  return `${usage.megabytes} MB of memory, ${usage.seconds.toFixed(1)} s of processor time`;
}

try {
  mkdirSync(offsite);
  await run(node.program, ['--make-backup-key', key]);
  let count = 0;
  for (const factor of [1, 10]) {
    count = await growLog(count, factor * MESSAGES);
    for (const [from, source] of Object.entries({ 'backup.dir': backups, 'backup.url': offsite }))
      for (const [name, programs] of Object.entries(builds))
        console.log(`${count} messages from ${from}, ${name} build: ${await restore(programs, source)}`);
  }
} finally {
  await node.discard();
  rmSync(folder, { recursive: true });
}
