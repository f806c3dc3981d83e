// Runs the end-to-end tests of an exported release, and compares their failures with a list.
// usage: node run.mjs RELEASE_FOLDER LIST [file below tests/e2e ...]
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  closeSync, existsSync, mkdirSync, openSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync,
} from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

import { appliersFor, workersFor } from '../e2e/support/appliers.mjs';
import { limitsOfThisMachine, runInLanes, usesBrowser } from '../runner/schedule.mjs';

/** The name of a failure outside the tests of a file, such as a failed import. */
const wholeFile = '(the file)';

const [release, listFile] = process.argv.slice(2, 4).map((x) => resolve(x));
const chosen = process.argv.slice(4).map((x) => x.replace(/^tests\/e2e\//, ''));
const suite = join(release, 'tests/e2e');
const logs = join(release, 'build/compatibility');
const { default: list = [], everywhere = [] } = existsSync(listFile)
  ? await import(pathToFileURL(listFile)) : {};

/** Returns the full names of the passed and of the failed tests. */
function resultIn(tap, file) {
  const result = { passed: [], failed: [] };
  const names = [];
  const events = /^( *)(?:# Subtest: (.*)|(ok|not ok) \d+ - (.*)((?:\n\1 {2}.*)*))/gm;
  for (const [, indent, started, verdict, title, details] of tap.matchAll(events)) {
    const depth = indent.length / 4;
    if (started !== undefined) {
      names[depth] = started.endsWith(file) ? wholeFile : started.replace(/\\([\\#])/g, '$1');
      continue;
    }
    const name = names.slice(0, depth + 1).join(' > ');
    if (verdict === 'not ok' && !details.includes("failureType: 'subtestsFailed'"))
      result.failed.push(name);
    else if (verdict === 'ok' && name !== wholeFile && !/ # (skip|todo)/i.test(title)
      && !details.includes("type: 'suite'"))
      result.passed.push(name);
  }
  return result;
}

async function run(file, attempt) {
  const log = join(logs, `${file.replaceAll('/', '-')}.${attempt}.log`);
  const output = openSync(log, 'w');
  // The helpers of a release may not know APPLIERS.
  const env = { ...process.env, JINDOU_SCHEDULER_MAX_THREADS: `${workersFor(appliersFor(basename(file)))}` };
  // `timeout` also ends the nodes that a hanging test has started.
  const child = spawn('timeout', ['1200', process.execPath, '--test', '--test-reporter=tap', file],
    { cwd: suite, env, stdio: ['ignore', output, output] });
  const stop = () => child.kill();
  process.on('exit', stop);
  const [code] = await once(child, 'exit');
  process.off('exit', stop);
  closeSync(output);
  const result = resultIn(readFileSync(log, 'utf8'), file);
  // With another code than 1, the later tests have not run.
  if (code !== 0 && (code !== 1 || result.failed.length === 0))
    result.failed.push(wholeFile);
  console.log(`${file} (${attempt}): ${result.passed.length} passed, ${result.failed.length} failed`);
  return result;
}

/** Returns what this source tree has for a file of the release. */
const currentText = (name) => readFileSync(new URL(`../../${name}`, import.meta.url), 'utf8');

/** Makes the changes of the entries, and keeps the text of each changed file in `originals`. */
function adapt(entries, originals) {
  const change = (name, edit) => {
    const path = join(release, name);
    const text = readFileSync(path, 'utf8');
    originals.set(path, originals.get(path) ?? text);
    writeFileSync(path, edit(text));
  };
  for (const { file, copy = [], replace = [] } of entries) {
    for (const name of copy)
      change(name, () => currentText(name));
    for (const [from, to, name = `tests/e2e/${file}`] of replace)
      change(name, (text) => text.replaceAll(from, () => to));
  }
}

function restore(originals) {
  for (const [path, text] of originals)
    writeFileSync(path, text);
}

/** Runs a file with the changes of its entries, and then restores the release. */
async function runAdapted(file, entries) {
  const originals = new Map();
  try {
    adapt(entries, originals);
    return await run(file, 'adapted');
  } finally {
    restore(originals);
  }
}

/** Returns the rows of the table for a file, and the number of its passed tests. */
async function compare(file, first) {
  const entries = list.filter((x) => x.file === file);
  const isSurprising = first.failed.some((test) => !entries.some((x) => x.test === test));
  const plain = isSurprising ? await run(file, 'alone') : first;
  const adapting = entries.filter((x) => (x.copy || x.replace) && plain.failed.includes(x.test));
  const last = adapting.length > 0 ? await runAdapted(file, adapting) : plain;
  // The changes for one test can break another one, which has passed without them.
  const failed = last.failed.filter((x) => plain.failed.includes(x) || !plain.passed.includes(x));
  const verdictOf = (test) => {
    const entry = entries.find((x) => x.test === test);
    if (!plain.failed.includes(test) && !failed.includes(test))
      return entry ? 'STALE' : 'flaky';
    if (adapting.includes(entry))
      return failed.includes(test) ? 'FAILED' : 'adapted';
    return entry ? 'known' : 'FAILED';
  };
  const tests = new Set([...first.failed, ...plain.failed, ...failed, ...entries.map((x) => x.test)]);
  return { passed: new Set([...plain.passed, ...last.passed]).size,
    rows: [...tests].map((test) => [verdictOf(test), file, test]) };
}

for (const signal of ['SIGINT', 'SIGTERM'])
  process.on(signal, () => process.exit(1));
rmSync(logs, { recursive: true, force: true });
mkdirSync(logs, { recursive: true });
const unchanged = new Map();
process.on('exit', () => restore(unchanged));
adapt(everywhere, unchanged);

const files = chosen.length > 0 ? chosen : readdirSync(suite, { recursive: true })
  .filter((x) => x.endsWith('.test.mjs') && !x.includes('node_modules')).sort();
const firstResults = new Map();
const jobs = files.map((file) => ({ file, bytes: statSync(join(suite, file)).size,
  kind: usesBrowser(join(suite, file)) ? 'browser' : 'file' }));
await runInLanes(jobs, limitsOfThisMachine(),
  async ({ file }) => firstResults.set(file, await run(file, 'first')));

const rows = list.filter((x) => chosen.length === 0 && !files.includes(x.file))
  .map((x) => ['STALE', x.file, x.test]);
let passed = 0;
for (const file of files) {
  const result = await compare(file, firstResults.get(file));
  rows.push(...result.rows);
  passed += result.passed;
}

const width = Math.max(...rows.map(([, file]) => file.length));
console.log(`\nThe logs are in ${logs}`);
for (const [verdict, file, test] of rows.sort())
  console.log(`${verdict.padEnd(7)}  ${file.padEnd(width)}  ${test}`);
const failed = rows.filter(([verdict]) => ['FAILED', 'STALE'].includes(verdict)).length;
if (passed === 0)
  console.log('No test has passed.');
console.log(`compatibility: ${passed} passed, ${failed} failed`);
process.exitCode = failed > 0 || passed === 0 ? 1 : 0;
