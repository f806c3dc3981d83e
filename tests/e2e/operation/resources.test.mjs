// Tests that a node adapts to its CPU affinity and to its memory limit.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import { eventually, NodeProcess } from '../support/node_process.mjs';

test('a node follows its affinity and its memory limit', async (t) => {
  // The node inherits the affinity of this process.
  const [, core] = /Cpus_allowed_list:\s+(\d+)/
    .exec(readFileSync('/proc/self/status', 'utf8'));
  execFileSync('taskset', ['-cp', core, String(process.pid)]);
  const node = await NodeProcess.startFor(t, '--node.memory-bytes-max=1G', '--scheduler.max-threads=0');
  await eventually(() => node.output.includes('[node-resources]'), 'the line');
  assert.match(node.output, /on 1 threads and may use 1024 MiB of memory\. I\/O threads: 1\. .* up to 42 MiB each/);
  await eventually(async () => /^jindou_memory_used_bytes [1-9]/m.test(
    await node.metrics()), 'the use');
  node.child.kill('SIGHUP');
  await eventually(() => node.output.includes('[node-reloaded]'), 'a reload');
  assert.doesNotMatch(node.output, /\[option-/);
});
