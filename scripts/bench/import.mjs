// The measurement of scripts/bench/import.sh.
import assert from 'node:assert/strict';
import { statSync } from 'node:fs';
import { join } from 'node:path';

import { RandomHistory, startImport, writeItems } from '../../tests/e2e/support/history_file.mjs';
import { NodeProcess } from '../../tests/e2e/support/node_process.mjs';
import { chooseSeed } from '../../tests/e2e/support/seed.mjs';
import { lastUsageOf, usageOf } from './process-usage.mjs';

const count = Number(process.env.MESSAGES ?? 1_000_000);
const secondsMax = 60, megabytesMax = 500;

const node = await NodeProcess.start(...process.argv.slice(2));
try {
  const path = join(node.dataFolder, 'history.jsonl');
  await writeItems(path, new RandomHistory(count, chooseSeed(1)).items());
  const began = performance.now();
  const { child, ended } = startImport(node, path);
  const mover = await lastUsageOf(child, ended);
  const { end, output } = await ended;
  const seconds = (performance.now() - began) / 1_000;
  console.log(output);
  assert.equal(end, 0);
  console.log(`${count} messages in ${Math.ceil(statSync(path).size / 1e6)} MB: ${seconds.toFixed(1)} s`);
  for (const [name, x] of Object.entries({ 'jindou-move': mover, 'jindou-node': usageOf(node.child) }))
    console.log(`${name}: ${x.seconds.toFixed(1)} s of processor time, ${x.megabytes} MB of memory`);
  process.exitCode = seconds <= secondsMax && mover.megabytes <= megabytesMax ? 0 : 1;
} finally {
  await node.discard();
}
