// Says which jobs each command runs. tests/README.md has the rule.
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';

import { usesBrowser } from './schedule.mjs';

/**
 * A job has one of `stage`, `program` and `file`.
 * @typedef {import('./schedule.mjs').Job & { stage?: string, program?: string, file?: string,
 *   env?: Record<string, string>, hangSeconds?: number }} Job
 */

export const root = fileURLToPath(new URL('../..', import.meta.url));

/** The line that puts a file with real processes into `make test`. */
const quickMark = /^\/\/ Part of `make test`\.$/m;
/** The long checks run these files, with other programs than those of this build. */
const filesOfLongChecks = ['tests/cluster/broken.test.mjs', 'tests/cluster/upgrade.test.mjs'];
/** Decoders, and whatever shares memory between threads. `make sanitize` runs the others too. */
const asanPrograms = ['messages', 'actors'];

/** Returns the files with an `ending` below a folder, or the given file, relative to the root. */
export function filesIn(path, ending = '.test.mjs') {
  if (!statSync(path).isDirectory())
    return [relative(root, path)];
  return readdirSync(path, { withFileTypes: true })
    .filter((x) => x.isDirectory() ? !['node_modules', 'build'].includes(x.name) : x.name.endsWith(ending))
    .flatMap((x) => filesIn(join(path, x.name), ending));
}

/** Returns { name, folder, halves } for each program of tests/CMakeLists.txt. */
export function testPrograms() {
  const text = readFileSync(join(root, 'tests/CMakeLists.txt'), 'utf8');
  return [...text.matchAll(/^jindou_test\(\s*(\w+)\s+([\w/]+)([^)]*)\)/gm)]
    .map(([, name, folder, rest]) => ({ name, folder: `tests/${folder}`, halves: /\bLONG\b/.test(rest) }));
}

/** @type {(file: string) => Job} */
export function jobOfFile(file) {
  const path = join(root, file);
  const job = { name: file, file, bytes: statSync(path).size, kind: usesBrowser(path) ? 'browser' : 'file' };
  // One of these tests can last several minutes.
  return /^tests\/(cluster|access)\//.test(file) ? { ...job, kind: 'cluster', hangSeconds: 1_200 } : job;
}

/** A stage of scripts/test.sh. @type {(name: string, more?: Job, words?: string[]) => Job} */
const stage = (name, more, words = []) =>
  ({ name, kind: 'stage', stage: [name, ...words].join(' '), ...more });

/** @type {(name: string, after: string[], programs?: { name: string }[]) => Job} */
const build = (name, after, programs = []) =>
  stage(name, { kind: 'build', after }, programs.map((x) => `test_${x.name}`));

/** @returns {Job[]} */
function jobsOfProgram({ name, folder, halves }, buildFolder, more) {
  const program = `${buildFolder}/tests/test_${name}`;
  const bytes = filesIn(join(root, folder), '.cpp').reduce((sum, x) => sum + statSync(join(root, x)).size, 0);
  const job = { name: program, kind: 'program', program, bytes, ...more };
  return !halves ? [job] : ['0', '1'].map((half) =>
    ({ ...job, name: `${program}.${half}`, env: { GTEST_TOTAL_SHARDS: '2', GTEST_SHARD_INDEX: half } }));
}

/** @returns {Job[]} */
function jobsOfFiles() {
  const filesOf = (folders) => folders.map((x) => join(root, x)).filter(existsSync).flatMap((x) => filesIn(x));
  const packages = filesOf(readdirSync(join(root, 'sdk')).map((x) => `sdk/${x}/test`));
  const processes = filesOf(['tests/e2e', 'tests/access', 'tests/cluster'])
    .filter((x) => !filesOfLongChecks.includes(x));
  return [
    ...packages.map((x) => ({ ...jobOfFile(x), after: ['prepare_clients', 'build_client'] })),
    ...processes.map((x) => ({ ...jobOfFile(x),
      // Some tests pack the client, which writes the files of `build_client` again.
      after: ['programs', 'prepare_clients', 'build_client'],
      isLong: !quickMark.test(readFileSync(join(root, x), 'utf8')),
      // `make model-campaign` tries other seeds.
      ...x === 'tests/cluster/model.test.mjs' && { env: { JINDOU_SEED: process.env.JINDOU_SEED ?? '24' } } })),
  ];
}

/**
 * Returns the jobs of `test`, `test-all`, `check`, or `all` for the last two. The builds run in
 * the order of this list.
 * @type {(command: string) => Job[]}
 */
export function jobsOf(command) {
  const programs = testPrograms();
  const quick = programs.filter((x) => /^tests\/(unit\/|tidy$)/.test(x.folder));
  const sanitized = programs.filter((x) => asanPrograms.includes(x.name));
  const files = jobsOfFiles();
  const test = [
    build('programs', []),
    build('build_unit', ['programs'], quick),
    stage('prepare_clients'),
    stage('build_client', { after: ['prepare_clients'] }),
    stage('vectors', { after: ['build_unit'] }),
    ...quick.flatMap((x) => jobsOfProgram(x, 'build', { after: ['build_unit'] })),
    ...files.filter((x) => !x.isLong),
  ];
  const check = [
    stage('format', { after: ['prepare_clients'] }),
    stage('lint', { after: ['prepare_clients'] }),
    build('build_asan', [], sanitized),
    ...sanitized.flatMap((x) => jobsOfProgram(x, 'build/asan', { after: ['build_asan'], isLong: true })),
  ];
  const long = [
    build('build', ['build_unit']),
    ...programs.filter((x) => !quick.includes(x))
      .flatMap((x) => jobsOfProgram(x, 'build', { after: ['build'], isLong: true })),
    ...files.filter((x) => x.isLong),
  ];
  return { test, check, 'test-all': [...test, ...long], all: [...test, ...check, ...long] }[command];
}
