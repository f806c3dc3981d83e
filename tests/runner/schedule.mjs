// Decides how many test files run at once, and in which order.
import { existsSync, readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { dirname, join } from 'node:path';

/** Most tests wait for timers of the product, so a core serves several. TEST_LANES overrides it. */
const lanesPerCore = 2;
/** For a test file with three nodes. */
const bytesPerLane = 2 ** 30;
/** A browser keeps more than one core busy. */
const browserLanes = 1;

export const lanesFor = (cores, freeBytes) =>
  Math.max(1, Math.min(Math.round(cores * lanesPerCore), Math.floor(freeBytes / bytesPerLane)));

export function lanesOfThisMachine() {
  // In Node.js 18, `os.freemem` counts the page cache as used.
  const freeBytes = 1024 * /^MemAvailable: *(\d+)/m.exec(readFileSync('/proc/meminfo', 'utf8'))[1];
  return Math.max(1, Number(process.env.TEST_LANES) || lanesFor(availableParallelism(), freeBytes));
}

/** True if the file, or a module that it imports directly, starts a browser. */
export function usesBrowser(file) {
  const text = readFileSync(file, 'utf8');
  const modules = [...text.matchAll(/ from '(\.[^']+\.mjs)'/g)]
    .map((x) => join(dirname(file), x[1])).filter((x) => existsSync(x));
  return [text, ...modules.map((x) => readFileSync(x, 'utf8'))]
    .some((x) => /\blaunchBrowser\(/.test(x));
}

/**
 * Calls `run` for each job { seconds, bytes, usesBrowser }, the longest first. Jobs without known
 * `seconds` come before the others, the largest first. Browsers start whenever they can, because
 * they have fewer lanes.
 */
export async function runInLanes(jobs, lanes, run) {
  const length = (x) => x.seconds ?? Number.MAX_SAFE_INTEGER;
  const waiting = [...jobs].sort((a, b) => length(b) - length(a) || b.bytes - a.bytes);
  const running = new Map();
  while (waiting.length + running.size > 0) {
    const browsers = [...running.keys()].filter((x) => x.usesBrowser).length;
    const next = browsers < browserLanes && waiting.find((x) => x.usesBrowser)
      || waiting.find((x) => !x.usesBrowser);
    if (next && running.size < lanes) {
      waiting.splice(waiting.indexOf(next), 1);
      running.set(next, run(next).then(() => running.delete(next)));
    } else {
      await Promise.race(running.values());
    }
  }
}
