// @ts-check
// Measures how busy the parts of a node are that can use only one core.
import { setTimeout as sleep } from 'node:timers/promises';

/** @typedef {{ ms: number, pushLate: number, busy: Map<string, number> }} Sample */

/** @type {(metrics: string) => Sample} */
const sampleOf = (metrics) => ({ ms: performance.now(),
  pushLate: Number(/^jindou_push_late_seconds\{.*"node".* (\S+)$/m.exec(metrics)?.[1] ?? NaN),
  busy: new Map([...metrics.matchAll(/^jindou_busy_seconds_total\{.*part="([^"]+)".* (\S+)$/gm)]
    .map((x) => [x[1], Number(x[2])])) });

/**
 * A slow core sleeps after it has computed, and processor time does not include that.
 * @type {(part: string) => number}
 */
const slowdownOf = (part) => (part.endsWith('-cpu') ? Number(process.env.SLOWDOWN ?? 1) : 1);

/**
 * Reads the metrics until `load` ends, and returns the figures of its last `seconds`. The set-up
 * of a load is busier than the load itself, so it must not count.
 * @param {{ metrics: () => Promise<string> }} node
 * @param {Promise<unknown>} load
 * @param {number} seconds
 */
export async function busyFigures(node, load, seconds) {
  const samples = [];
  // Each reading costs the node some time, so they are few.
  do
    samples.push(sampleOf(await node.metrics()));
  while (await Promise.race([load.then(() => false), sleep(seconds * 1000 / 5, true, { ref: false })]));
  const last = samples[samples.length - 1];
  const first = samples[Math.max(0, samples.length - 5)];
  const busy = first === last ? [] : [...last.busy].map(([part, time]) => ({ name: `busy.${part}`, unit: '%',
    median: 100 * 1000 * slowdownOf(part) * (time - (first.busy.get(part) ?? 0)) / (last.ms - first.ms) }));
  return [...busy, { name: 'push.late', unit: 's', median: last.pushLate }];
}
