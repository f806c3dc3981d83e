// What the benchmarks share that compare the processor time of single jobs.
import { setTimeout as sleep } from 'node:timers/promises';

import { processorNs } from '../../tests/e2e/support/thread_files.mjs';

export const range = (count, first = 0) => Array.from({ length: count }, (_, i) => first + i);
export const median = (all) => [...all].sort((a, b) => a - b)[all.length >> 1];

/** Waits until the node has nothing to do, or has only the work of an idle node. */
export async function becomeIdle(node) {
  for (let quiet = 0; quiet < 2;) {
    const before = processorNs([node]);
    await sleep(100);
    quiet = processorNs([node]) - before < 8e6 ? quiet + 1 : 0;
  }
}
