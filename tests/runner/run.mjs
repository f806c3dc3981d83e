// Runs JavaScript test files, several at once. tests/README.md describes it.
// usage: node tests/runner/run.mjs [--name=TEST ...] FILE_OR_FOLDER ...
//        TEST_LANES=N         how many files run at once
//        TEST_HANG_SECONDS=N  ends a file in which no test begins or ends for this time
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';

import { lanesOfThisMachine, runInLanes, usesBrowser } from './schedule.mjs';
import { TestFile } from './test_file.mjs';

const root = fileURLToPath(new URL('../..', import.meta.url));
const { values: { name: names = [] }, positionals } = parseArgs(
  { options: { name: { type: 'string', multiple: true } }, allowPositionals: true });
const hangMs = 1_000 * (Number(process.env.TEST_HANG_SECONDS) || 600);
const interruption = new AbortController();

const quoted = (text) => /^[\w./=:-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;

function filesIn(path) {
  if (!statSync(path).isDirectory())
    return [path];
  return readdirSync(path, { withFileTypes: true })
    .filter((x) => x.isDirectory() ? x.name !== 'node_modules' : x.name.endsWith('.test.mjs'))
    .flatMap((x) => filesIn(join(path, x.name)));
}

function jobOf(path) {
  const name = relative(root, path);
  const key = name.replaceAll('/', '-');
  // Each test file has its own record, because several runners can work at the same time.
  const record = join(root, 'build/test-seconds', key);
  return { name, record, file: new TestFile(path, join(root, 'build/logs/tests', key)),
    seconds: existsSync(record) ? Number(readFileSync(record, 'utf8')) : undefined,
    bytes: statSync(path).size, usesBrowser: usesBrowser(path) };
}

/** scripts/test.sh finds these lines by their first word. */
function adviceFor({ name, file }, result) {
  const given = ['JINDOU_BIN_DIR', 'JINDOU_SEED'].filter((x) => process.env[x])
    .map((x) => `${x}=${quoted(process.env[x])}`);
  return [`Logs: ${relative(root, file.folder)}`,
    ['Repeat:', ...new Set([...given, ...file.seeds]), 'scripts/test-only.sh', quoted(name),
      ...result.names.map((x) => `--name=${quoted(x)}`)].join(' ')];
}

const total = { passed: 0, failed: 0, advice: [] };

async function run(job) {
  if (interruption.signal.aborted)
    return;
  const begin = performance.now();
  const result = await job.file.run({ names, hangMs, signal: interruption.signal,
    onSeed: (seed) => console.log(`${job.name}: ${seed}`) });
  const seconds = ((performance.now() - begin) / 1_000).toFixed(1);
  total.passed += result.passed;
  total.failed += result.failed;
  if (result.failed > 0) {
    const verdict = !result.hangs ? 'FAILED' : interruption.signal.aborted ? 'INTERRUPTED' : 'HANGS';
    console.log(`\n${job.file.output}\n${verdict} ${job.name}, after ${seconds} s\n${result.problem}\n`);
    total.advice.push(...adviceFor(job, result));
    return;
  }
  // A single file is run by somebody who works on it.
  if (jobs.length === 1)
    console.log(job.file.output);
  console.log(`ok ${seconds.padStart(6)} s  ${job.name} (${result.passed})`);
  rmSync(job.file.folder, { recursive: true, force: true });
  if (names.length === 0)
    writeFileSync(job.record, seconds);
}

const jobs = [...new Set(positionals.flatMap((x) => filesIn(resolve(x))))].map(jobOf);
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'])
  process.on(signal, () => interruption.abort());
mkdirSync(join(root, 'build/test-seconds'), { recursive: true });
await runInLanes(jobs, lanesOfThisMachine(), run);

if (total.passed + total.failed === 0)
  console.log('No test has run.');
console.log([...total.advice, `${total.passed} passed, ${total.failed} failed`].join('\n'));
process.exitCode = total.failed > 0 || total.passed === 0 || interruption.signal.aborted ? 1 : 0;
