// Runs the checks of release-checks.mjs that have not yet passed on their inputs, and prints
// one table. The exit code is 0 only if all selected checks have passed.
// usage: node scripts/release/release-check.mjs [NAME ...] [-NAME ...] [status]
//        NAME selects a check, and -NAME leaves one out. `status` only prints the table.
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import {
  closeSync, existsSync, lstatSync, mkdirSync, openSync, readdirSync, readFileSync, readlinkSync,
  renameSync, writeFileSync,
} from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';

import { builds, checks, ignoredVariables, tools } from './release-checks.mjs';

/**
 * @typedef {{ probe: string, advice: string }} Tool
 * @typedef {object} Step A build or a check.
 * @property {string} run The commands, for `bash -e`.
 * @property {number} minutes The time limit.
 * @property {string[]} [needs] The names of tools and builds.
 * @property {string[]} [locks] Steps that share a lock never run together. `all` runs alone.
 * @property {string[]} [inputs] The files that it reads besides those of its builds, as pathspecs
 *   of git. The default is all files.
 * @property {Record<string, string>} [gives] Variables for itself and the steps that need it.
 * @typedef {{ verdict: string, seconds: number, sources: string }} Result
 * @typedef {Record<string, string>} Sources The checksum of each step.
 */

const folder = 'build/release-check';
const stepsAtOnce = 2;
/** The time in which a stopped step can remove its mounts and temporary folders. */
const cleanUpMs = 30_000;

const steps = { ...builds, ...checks };
const resultsFile = `${folder}/results.json`;
/** @type {Record<string, Result>} */
const results = existsSync(resultsFile) ? JSON.parse(readFileSync(resultsFile, 'utf8')) : {};
/** Why a check could not start in this call. @type {Record<string, string>} */
const obstacles = {};
const interruption = new AbortController();
const interrupted = once(interruption.signal, 'abort').then(() => 'interrupted');

/** @type {(name: string) => string} */
const logOf = (name) => `${folder}/logs/${name}.log`;
/** @type {(seconds: number) => string} */
const duration = (seconds) => `${Math.floor(seconds / 60)}:${`${seconds % 60}`.padStart(2, '0')}`;
/** All that a step needs, also through its builds. @type {(name: string) => string[]} */
const needsOf = (name) => (steps[name]?.needs ?? []).flatMap((x) => [x, ...needsOf(x)]);

/**
 * Returns a checksum of the files that git does not ignore, whether committed or not.
 * @param {string[]} pathspecs
 * @returns {string}
 */
function checksumOfFiles(pathspecs) {
  // The check `lint` itself writes scripts/lint/linted.
  const files = execFileSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard',
    '--', ...pathspecs, ':!scripts/lint/linted'], { encoding: 'utf8', maxBuffer: Infinity });
  const hash = createHash('sha256');
  for (const file of files.split('\0').filter(Boolean).sort()) {
    const entry = lstatSync(file, { throwIfNoEntry: false });
    if (entry && !entry.isDirectory()) {
      hash.update(`${file}\0${entry.mode & 0o100}\0${entry.size}\0`)
        .update(entry.isFile() ? readFileSync(file) : readlinkSync(file));
    }
  }
  return hash.digest('hex');
}

/**
 * Returns for each of the steps a checksum of its commands and inputs, and of those of its builds.
 * @type {(names: string[]) => Sources}
 */
function checksumsOf(names) {
  /** @type {Record<string, string>} */
  const known = {};
  /** @type {(step: Step) => string} */
  const own = ({ run, inputs = ['.'] }) =>
    run + (known[inputs.join()] ??= inputs.length > 0 ? checksumOfFiles(inputs) : '');
  return Object.fromEntries(names.map((name) => [name, createHash('sha256')
    .update([name, ...needsOf(name)].filter((x) => x in steps).map((x) => own(steps[x])).join())
    .digest('hex').slice(0, 12)]));
}

/**
 * Returns the id, the parent and the session of each process that has not ended.
 * @returns {number[][]}
 */
function livingProcesses() {
  return readdirSync('/proc').filter(Number).flatMap((pid) => {
    try {
      const [state, parent, , session] = readFileSync(`/proc/${pid}/stat`, 'utf8')
        .replace(/.*\) /s, '').split(' ');
      return state === 'Z' ? [] : [[pid, parent, session].map(Number)];
    } catch {
      return []; // It has just ended.
    }
  });
}

/**
 * Ends the processes of a session and their descendants. A process group would not be enough,
 * because `timeout` and browsers start groups of their own.
 * @param {number} session
 */
async function endProcesses(session) {
  const known = new Set();
  const deadline = Date.now() + cleanUpMs;
  for (let first = true; ; first = false) {
    const alive = livingProcesses();
    for (let before = -1; before !== known.size;) {
      before = known.size;
      for (const [pid] of alive.filter(([, parent, sid]) => sid === session || known.has(parent)))
        known.add(pid);
    }
    const left = alive.map(([pid]) => pid).filter((pid) => known.has(pid));
    if (left.length === 0)
      return;
    // A second SIGTERM would hit the commands that clean up.
    for (const pid of first || Date.now() > deadline ? left : []) {
      try {
        process.kill(pid, first ? 'SIGTERM' : 'SIGKILL');
      } catch { /* It has just ended. */ }
    }
    await pause(100);
  }
}

/**
 * Runs a step, and returns its verdict after all its processes have ended.
 * @param {string} name
 * @returns {Promise<string>}
 */
async function execute(name) {
  const env = Object.assign({ ...process.env },
    ...[...needsOf(name), name].map((x) => steps[x]?.gives));
  const log = openSync(logOf(name), 'w');
  const child = spawn('bash', ['-ec', steps[name].run],
    { env, detached: true, stdio: ['ignore', log, log] });
  closeSync(log);
  const verdict = await Promise.race([
    once(child, 'exit').then(([code]) => code === 0 ? 'passed' : 'FAILED'),
    pause(steps[name].minutes * 60_000, 'TIMEOUT', { ref: false }),
    interrupted,
  ]);
  await endProcesses(Number(child.pid));
  return verdict;
}

/** @type {(name: string, result: Result) => void} */
function record(name, result) {
  results[name] = result;
  writeFileSync(`${resultsFile}.new`, JSON.stringify(results, null, 2));
  renameSync(`${resultsFile}.new`, resultsFile);
}

/**
 * `sources` is the checksum at the start of the run, because the builds are as old as that.
 * @type {(name: string, sources: string) => Promise<void>}
 */
async function runStep(name, sources) {
  console.log(`${name}: started (${logOf(name)})`);
  record(name, { verdict: 'interrupted', seconds: 0, sources }); // if this process is killed
  const begin = performance.now();
  const verdict = await execute(name);
  const seconds = Math.round((performance.now() - begin) / 1_000);
  const hasChanged = checksumsOf([name])[name] !== sources;
  record(name, { verdict, seconds, sources: hasChanged ? 'changed' : sources });
  console.log(`${name}: ${verdict} after ${duration(seconds)}`);
  if (hasChanged) {
    console.log('Its inputs have changed, so the run stops. These files are not committed:');
    spawnSync('git', ['status', '--short'], { stdio: 'inherit' });
    interruption.abort();
  }
}

/** @type {(name: string, others: string[]) => boolean} */
function conflicts(name, others) {
  const own = steps[name].locks ?? [];
  return others.map((x) => steps[x].locks ?? [])
    .some((held) => [...own, ...held].includes('all') || own.some((x) => held.includes(x)));
}

/**
 * Runs the checks `due`, each after the builds that it needs.
 * @type {(due: string[], sources: Sources) => Promise<void>}
 */
async function runAll(due, sources) {
  const needed = due.flatMap(needsOf);
  const waiting = new Set([...Object.keys(builds).filter((x) => needed.includes(x)), ...due]);
  /** @type {Map<string, Promise<unknown>>} */
  const running = new Map();
  do {
    for (const name of interruption.signal.aborted ? [] : waiting) {
      const needs = needsOf(name).filter((x) => x in builds);
      if (needs.some((x) => waiting.has(x) || running.has(x)))
        continue;
      const failed = needs.findLast((x) => results[x]?.verdict !== 'passed');
      if (failed) {
        obstacles[name] = `the build ${failed} has failed (${logOf(failed)})`;
        waiting.delete(name);
      } else if (running.size < stepsAtOnce && !conflicts(name, [...running.keys()])) {
        running.set(name, runStep(name, sources[name]).then(() => running.delete(name)));
        waiting.delete(name);
      }
    }
  } while (running.size > 0 && await Promise.race(running.values()));
}

/**
 * Names the missing tools, and notes the checks that cannot run without them.
 * @param {string[]} due
 */
function findMissingTools(due) {
  for (const [tool, { probe, advice }] of Object.entries(tools)) {
    const users = due.filter((x) => needsOf(x).includes(tool));
    if (users.length === 0 || spawnSync('bash', ['-c', probe]).status === 0)
      continue;
    console.log(`Missing: ${tool}, for ${users.join(', ')}. ${advice}`);
    for (const name of users)
      obstacles[name] = `needs ${tool}`;
  }
}

/**
 * Returns the verdict, the duration and a remark.
 * @type {(name: string, sources: Sources) => string[]}
 */
function rowOf(name, sources) {
  const result = results[name];
  if (obstacles[name] || !result)
    return ['not run', '', obstacles[name] ?? ''];
  if (result.sources !== sources[name])
    return ['stale', '', `${result.verdict} on other inputs`];
  return [result.verdict, duration(result.seconds), result.verdict === 'passed' ? '' : logOf(name)];
}

/** @type {(words: string[]) => Promise<number>} */
async function main(words) {
  const all = Object.keys(checks);
  const names = words.filter((x) => x !== 'status');
  const unknown = names.find((x) => !all.includes(x.replace(/^-/, '')));
  if (unknown !== undefined) {
    console.error(`There is no check "${unknown}". Choose from: ${all.join(' ')}`);
    return 2;
  }
  const selected = all.filter((x) => !names.includes(`-${x}`)
    && (names.includes(x) || names.every((name) => name.startsWith('-'))));

  let sources = checksumsOf(Object.keys(steps));
  /** @type {(name: string) => boolean} */
  const hasPassed = (name) => rowOf(name, sources)[0] === 'passed';
  findMissingTools(selected.filter((x) => !hasPassed(x)));
  if (!words.includes('status')) {
    mkdirSync(`${folder}/logs`, { recursive: true });
    await runAll(selected.filter((x) => !hasPassed(x) && !obstacles[x]), sources);
    sources = checksumsOf(Object.keys(steps));
  }

  console.log();
  for (const [name, verdict, time, remark] of [['Check', 'Verdict', 'min:s', ''],
    ...all.map((x) => [x, ...rowOf(x, sources)])])
    console.log(`${name.padEnd(18)}${verdict.padEnd(12)}${time.padStart(6)}  ${remark}`.trimEnd());
  console.log(`\n${all.filter(hasPassed).length} of ${all.length} checks have passed on their current inputs.`);
  return selected.length > 0 && selected.every(hasPassed) ? 0 : 1;
}

for (const name of ignoredVariables)
  delete process.env[name];
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'])
  process.on(signal, () => interruption.abort());
process.exitCode = await main(process.argv.slice(2));
