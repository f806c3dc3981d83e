// Decides how many jobs run at once, and in which order.
import { existsSync, readFileSync } from 'node:fs';
import { availableParallelism, freemem } from 'node:os';
import { dirname, join } from 'node:path';

/**
 * @typedef {object} Job
 * @property {string} [name]
 * @property {'build'|'stage'|'browser'|'program'|'cluster'|'file'} [kind] The default is `file`.
 * @property {string[]} [after] It waits for the jobs with these names, if the queue has them.
 * @property {boolean} [isLong] It waits until all other jobs have started.
 * @property {number} [seconds] How long it took the last time.
 * @property {number} [bytes] The size of its sources.
 * @typedef {{ lanes: number, build: number, browser: number, cluster: number }} Limits
 */

/**
 * The lanes that a job of each kind takes. The kinds start in this order. A file mostly waits for
 * timers of the product, and a job with two lanes keeps a core busy. A build has a low priority,
 * and gets the time that the others leave.
 */
const lanesOfKind = { build: 0, stage: 2, browser: 2, program: 2, cluster: 1, file: 1 };
const lanesPerCore = 3;
/** For a test file with three nodes. */
const bytesPerLane = 2 ** 30;

const kindOf = (job) => job.kind ?? 'file';
const lanesOf = (job) => lanesOfKind[kindOf(job)];

/**
 * Returns the lanes, and how many jobs of a kind can run at once. Each build fills the cores or the
 * memory itself.
 * @returns {Limits}
 */
export const limitsFor = (cores, freeBytes) => ({
  lanes: Math.max(1, Math.min(cores * lanesPerCore, Math.floor(freeBytes / bytesPerLane))),
  build: 1, browser: Math.ceil(cores / 2), cluster: cores,
});

/** TEST_LANES overrides the lanes. */
export function limitsOfThisMachine() {
  const limits = limitsFor(availableParallelism(), freemem());
  return { ...limits, lanes: Number(process.env.TEST_LANES) || limits.lanes };
}

/** True if the file, or a module that it imports directly, starts a browser. */
export function usesBrowser(file) {
  const text = readFileSync(file, 'utf8');
  const modules = [...text.matchAll(/ from '(\.[^']+\.mjs)'/g)]
    .map((x) => join(dirname(file), x[1])).filter((x) => existsSync(x));
  return [text, ...modules.map((x) => readFileSync(x, 'utf8'))]
    .some((x) => /\blaunchBrowser\(/.test(x));
}

/** Sorts by kind, and then the longest first. Jobs without `seconds` lead, the largest first. */
function inOrder(jobs) {
  const rank = (x) => Object.keys(lanesOfKind).indexOf(kindOf(x));
  const length = (x) => x.seconds ?? Number.MAX_SAFE_INTEGER;
  return [...jobs].sort((a, b) =>
    rank(a) - rank(b) || length(b) - length(a) || (b.bytes ?? 0) - (a.bytes ?? 0));
}

/**
 * Returns the job that starts now, if any. No job passes one that waits only for lanes, so that
 * small jobs cannot keep a large one waiting.
 * @type {(waiting: Job[], running: Job[], limits: Limits) => Job | undefined}
 */
function nextJob(waiting, running, limits) {
  const open = new Set([...waiting, ...running].map((x) => x.name));
  const onlyLong = waiting.every((x) => x.isLong || x.kind === 'build');
  const job = waiting.find((x) => (onlyLong || !x.isLong) && !x.after?.some((name) => open.has(name))
    && running.filter((y) => y.kind === x.kind).length < (limits[x.kind] ?? Infinity));
  const used = running.reduce((sum, x) => sum + lanesOf(x), 0);
  return job && (used === 0 || used + lanesOf(job) <= limits.lanes) ? job : undefined;
}

/**
 * Calls `run` once for each job.
 * @type {(jobs: Job[], limits: Limits, run: (job: Job) => Promise<unknown>) => Promise<void>}
 */
export async function runInLanes(jobs, limits, run) {
  const waiting = inOrder(jobs);
  const running = new Map();
  while (waiting.length + running.size > 0) {
    const next = nextJob(waiting, [...running.keys()], limits);
    if (next) {
      waiting.splice(waiting.indexOf(next), 1);
      running.set(next, run(next).then(() => running.delete(next)));
    } else if (running.size > 0) {
      await Promise.race(running.values());
    } else {
      throw new Error(`these jobs wait for each other: ${waiting.map((x) => x.name)}`);
    }
  }
}
