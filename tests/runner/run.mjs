// Runs builds and tests from one queue, several at once. tests/README.md describes it.
// usage: node tests/runner/run.mjs [--name=TEST ...] FILE_OR_FOLDER ...   JavaScript files
//        node tests/runner/run.mjs --command=NAME   the jobs of a command, for scripts/test.sh
//        TEST_LANES=N         how many files run at once
//        TEST_HANG_SECONDS=N  ends a file in which no test begins or ends for this time
import { setMaxListeners } from 'node:events';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';

import { runProgram, runStage } from './command.mjs';
import { filesIn, jobOfFile, jobsOf, root } from './plan.mjs';
import { limitsOfThisMachine, runInLanes } from './schedule.mjs';
import { summaryOf, timesOf } from './summary.mjs';
import { TestFile } from './test_file.mjs';

const { values: { name: names = [], command }, positionals } = parseArgs({ allowPositionals: true,
  options: { name: { type: 'string', multiple: true }, command: { type: 'string' } } });
/** After this time without a line, the runner names the running jobs. */
const silenceMs = 60_000;
const interruption = new AbortController();
const { signal } = interruption;
/** @type {import('./summary.mjs').Row[]} */
const rows = [];
const running = new Set();

const quoted = (text) => /^[\w./=:-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
const keyOf = (job) => job.name.replaceAll('/', '-');
/** Each job has its own record, because several runners can work at the same time. */
const recordOf = (job) => join(root, 'build/test-seconds', keyOf(job));

const reminder = setInterval(() => report(`running: ${[...running].join(', ')}`), silenceMs).unref();

function report(line) {
  const total = `${jobs.length}`;
  console.log(`[${`${rows.length}`.padStart(total.length)}/${total}] ${line}`);
  reminder.refresh();
}

/** @returns {Promise<import('./summary.mjs').Result>} */
async function runFile(job, folder) {
  const file = new TestFile(join(root, job.file), folder, job.env);
  const result = await file.run({ names, signal, onSeed: (seed) => console.log(`${job.name}: ${seed}`),
    hangMs: 1_000 * (Number(process.env.TEST_HANG_SECONDS) || job.hangSeconds || 600) });
  const given = ['APPLIERS', 'JINDOU_BIN_DIR', 'JINDOU_SEED'].filter((x) => process.env[x])
    .map((x) => `${x}=${quoted(process.env[x])}`);
  const { output } = file;
  return { ...result, output, retries: output.match(/^A late attempt is repeated: /gm)?.length,
    repeats: [[...new Set([...given, ...file.seeds]), 'scripts/test-only.sh', quoted(job.name),
      ...result.names.map((x) => `--name=${quoted(x)}`)].join(' ')] };
}

async function run(job) {
  if (signal.aborted)
    return;
  const { name } = job;
  const obstacle = rows.find((x) => x.failed > 0 && job.after?.includes(x.name));
  if (obstacle) {
    rows.push({ name, passed: 0, failed: 1, missing: obstacle.missing ?? obstacle.name });
    return;
  }
  const logs = `build/logs/tests/${keyOf(job)}`;
  const begin = performance.now();
  running.add(name);
  if (job.stage)
    report(`started ${name}`);
  const result = await (job.stage ? runStage : job.program ? runProgram : runFile)(job, join(root, logs), signal);
  running.delete(name);
  const row = { ...result, name, logs, seconds: (performance.now() - begin) / 1_000 };
  rows.push(row);
  if (row.failed > 0) {
    const verdict = signal.aborted ? 'INTERRUPTED' : row.hangs ? 'HANGS' : 'FAILED';
    console.log(`\n${row.output}\n${verdict} ${name}, after ${row.seconds.toFixed(1)} s\n${row.problem}\n`);
    return;
  }
  // A single file is run by somebody who works on it.
  if (jobs.length === 1)
    console.log(row.output);
  report(`ok ${timesOf(row)}`);
  // The log of a repeated attempt says what was late.
  if (!row.retries)
    rmSync(join(root, logs), { recursive: true, force: true });
  if (names.length === 0 && !job.stage)
    writeFileSync(recordOf(job), row.seconds.toFixed(1));
}

const jobs = (command ? jobsOf(command) : [...new Set(positionals.flatMap((x) => filesIn(resolve(x))))].map(jobOfFile))
  .map((x) => existsSync(recordOf(x)) ? { ...x, seconds: Number(readFileSync(recordOf(x), 'utf8')) } : x);
setMaxListeners(jobs.length + 1, signal);
for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP'])
  process.on(name, () => interruption.abort());
// Without a reader of the output, as after Ctrl-C in a pipeline, the jobs must still be ended.
process.stdout.on('error', () => interruption.abort());
mkdirSync(join(root, 'build/test-seconds'), { recursive: true });
await runInLanes(jobs, limitsOfThisMachine(), run);

const { text, isGood } = summaryOf(rows, process.uptime());
console.log(text);
process.exitCode = isGood && !signal.aborted ? 0 : 1;
