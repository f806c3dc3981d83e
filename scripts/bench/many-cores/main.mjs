// @ts-check
// Helper for many-cores.sh. It searches the highest rate of each build, with their runs in turn.
// usage: node scripts/bench/many-cores/main.mjs WORK NAME=FOLDER ...
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';

import { failureOf, nextRate } from './rate_search.mjs';

const [work, ...folders] = process.argv.slice(2);
const { CORES, SLOWDOWN, RATE, DURATION } = process.env;
const slowdown = Number(SLOWDOWN);

/** Each run takes about a minute. */
const runsMax = 10;

/** @type {(words: (string | number)[]) => import('node:child_process').ChildProcessByStdio<null, any, null>} */
const start = (words) => spawn('nice', words.map(String), { stdio: ['ignore', 'pipe', 'inherit'] });

/**
 * Returns the report of the product's load, which is empty if the load has not started.
 * @type {(folder: string, users: number) => Promise<any>}
 */
async function reportOf(folder, users) {
  // A real provider runs on other machines, so the stand-in gets a low priority.
  const provider = start(['-n', 10, process.execPath, 'scripts/bench/push.mjs', 'serve_all', work, users * 11 / 10]);
  try {
    await once(provider.stdout, 'data');
    const run = start(['-n', 0, process.execPath, 'scripts/bench/product/run.mjs', work, users, folder, '', 0]);
    return JSON.parse(await text(run.stdout) || '{ "figures": [], "faults": { "start": 1 } }');
  } finally {
    provider.kill();
  }
}

/** @type {(folder: string, rate: number) => Promise<{ failure: string, line: string }>} */
async function measure(folder, rate) {
  /** @type {{ figures: { name: string, median: number }[], faults: Record<string, number> }} */
  const { figures, faults } = await reportOf(folder, rate * 10);
  const figure = (/** @type {string} */ name) => figures.find((x) => x.name === name)?.median ?? NaN;
  const run = { rate, seconds: parseFloat(String(DURATION)), ackMs: figure('chat.ack.p50'),
    callMs: figure('chat.client_call.p50'), retries: figure('chat.retries'),
    faults: Object.values(faults).reduce((a, b) => a + b, 0) };
  const busiest = figures.filter((x) => x.name.startsWith('busy.')).sort((a, b) => b.median - a.median)
    .slice(0, 3).map((x) => `${x.name.slice('busy.'.length)} ${x.median.toFixed(0)} %`);
  return { failure: failureOf(run, slowdown),
    line: `${rate} messages/s: P50 ${run.ackMs.toFixed(0)} ms of a SENDACK and ${run.callMs.toFixed(0)} ms of a call, `
      + `${run.retries} retries, ${(figure('chat.server') * slowdown / 100).toFixed(1)} of ${CORES} cores. `
      + `Push is ${figure('push.late').toFixed(0)} s late. Busiest: ${busiest.join(', ')}` };
}

const builds = folders.map((x) => ({ name: x.split('=')[0], folder: x.slice(x.indexOf('=') + 1),
  held: 0, failed: Infinity, limit: 'none was found' }));
for (let round = 0; round < runsMax; ++round) {
  for (const build of round % 2 ? [...builds].reverse() : builds) {
    const rate = nextRate(build.held, build.failed, Number(RATE));
    if (!rate)
      continue;
    const { failure, line } = await measure(build.folder, rate);
    console.log(`${build.name}, ${line}. ${failure ? `Failed: ${failure}` : 'Held'}.`);
    Object.assign(build, failure ? { failed: rate, limit: line } : { held: rate });
  }
}
for (const { name, held, limit } of builds)
  console.log(`\n${name} holds ${held} messages/s, which stand for ${held * slowdown} on ${CORES} real cores.`
    + `\nIts limit: ${limit}.`);
for (const { name, held } of builds.slice(1))
  console.log(`\n${builds[0].name} / ${name}: ${(builds[0].held / held).toFixed(2)}`);
process.exitCode = builds.every((x) => x.held > 0) ? 0 : 1;
