// Which command runs each test file, and in which order the jobs of the queue start.
// Part of `make test`.
import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { test } from 'node:test';

import { checks } from '../../../scripts/release/release-checks.mjs';
import { filesIn, jobsOf, root, testPrograms } from '../../runner/plan.mjs';
import { limitsFor, runInLanes, usesBrowser } from '../../runner/schedule.mjs';

const read = (file) => readFileSync(join(root, file), 'utf8');
const filesOf = (command) => jobsOf(command).map((x) => x.file).filter(Boolean);
const allFiles = (ending) => readdirSync(root, { withFileTypes: true })
  .filter((x) => x.isDirectory() && !/^(\.|build$|data$)/.test(x.name))
  .flatMap((x) => filesIn(join(root, x.name), ending));

test('each JavaScript test file belongs to `make test-all`, to one of its tests, or to a long check', () => {
  const files = filesOf('test-all');
  const scripts = [...filesIn(join(root, 'scripts/checks'), '.sh').map(read), ...Object.values(checks).map((x) => x.run)];
  /** A script names the file, or its folder with the file's name or with a command for all files. */
  const isInLongCheck = (file) => scripts.some((text) => text.includes(file)
    || [`run_tests ${dirname(file)} `, `${dirname(file)}/*.test.mjs`, `cd ${dirname(file)};`].some((x) => text.includes(x))
    || text.includes(`${dirname(file)}/$1.test.mjs`) && text.includes(basename(file, '.test.mjs')));
  const isInExampleTest = (file) => file.startsWith('examples/')
    && /'npm', \['test'\]/.test(read(`tests/e2e/clients/${file.split('/')[1]}.test.mjs`));
  assert.deepEqual(allFiles('.test.mjs').filter((x) => !files.includes(x) && !isInLongCheck(x) && !isInExampleTest(x)), []);
});

test('each C++ test file belongs to a program of `make test-all`', () => {
  const programs = jobsOf('test-all').map((x) => x.program);
  const folders = testPrograms().filter((x) => programs.includes(`build/tests/test_${x.name}`)).map((x) => x.folder);
  const isIn = (folder, file) => file.startsWith(`${folder}/`) && (!existsSync(join(root, folder, 'sources.cmake'))
    || read(`${folder}/sources.cmake`).split(/[\s()]/).includes(relative(folder, file)));
  assert.deepEqual(allFiles('.cpp').filter((x) => /^TEST(_[FP])?\(/m.test(read(x))
    && !folders.some((folder) => isIn(folder, x))), []);
});

test('`make test` has a file of each subject, and a browser', () => {
  const subjectsOf = (command) => new Set(filesOf(command).filter((x) => !/^tests\/(access|cluster)\//.test(x)).map(dirname));
  assert.deepEqual(subjectsOf('test'), subjectsOf('test-all'));
  assert.ok(jobsOf('test').some((x) => x.kind === 'browser'));
});

test('each job of CI has its own name, and waits only for jobs that exist', () => {
  const jobs = jobsOf('all');
  const names = new Set(jobs.map((x) => x.name));
  assert.equal(names.size, jobs.length);
  assert.deepEqual(jobs.flatMap((x) => x.after ?? []).filter((x) => !names.has(x)), []);
});

/** Runs jobs that end in the order of their start. Returns the running jobs at each start. */
async function startsOf(jobs, limits) {
  const running = [];
  const starts = [];
  await runInLanes(jobs, { ...limitsFor(2, Infinity), ...limits }, async ({ name }) => {
    running.push(name);
    starts.push(running.join(' '));
    await new Promise(setImmediate);
    running.splice(running.indexOf(name), 1);
  });
  return starts;
}

test('starts the longest files first, and one browser for two cores', async () => {
  const jobs = [{ name: 'short', seconds: 1 }, { name: 'long', seconds: 9 }, { name: 'small', bytes: 1 },
    { name: 'large', bytes: 9 }, { name: 'page', seconds: 2, kind: 'browser' },
    { name: 'console', seconds: 3, kind: 'browser' }];
  assert.deepEqual(await startsOf(jobs, { lanes: 4 }), ['console', 'console large', 'console large small',
    'large small page', 'small page long', 'page long short']);
});

test('a small job does not pass a large one that waits for lanes, and a large job runs in one lane', async () => {
  const jobs = [{ name: 'file' }, { name: 'a', kind: 'program' }, { name: 'b', kind: 'program' }];
  assert.deepEqual(await startsOf(jobs, { lanes: 3 }), ['a', 'b', 'b file']);
  assert.deepEqual(await startsOf(jobs, { lanes: 1 }), ['a', 'b', 'file']);
});

test('builds run one after the other beside the tests, and long tests start last', async () => {
  const jobs = [{ name: 'long', isLong: true }, { name: 'unit', after: ['tests', 'absent'] }, { name: 'quick' },
    ...['product', 'tests', 'rest'].map((name) => ({ name, kind: 'build' }))];
  assert.deepEqual(await startsOf(jobs, { lanes: 2 }),
    ['product', 'product quick', 'quick tests', 'rest', 'rest unit', 'rest unit long']);
});

test('jobs that wait for each other are an error', () =>
  assert.rejects(startsOf([{ name: 'a', after: ['b'] }, { name: 'b', after: ['a'] }]), /a,b/));

test('knows the files that start a browser, also through a shared module', () => {
  assert.deepEqual(['shell/console', 'clients/demo_cluster', 'security/console_access']
    .map((x) => usesBrowser(join(root, `tests/e2e/${x}.test.mjs`))), [true, true, false]);
});

test('runs fewer files at once if memory is short, but at least one', () => {
  assert.ok(limitsFor(8, 2 ** 40).lanes >= 8);
  assert.ok(limitsFor(8, 2 ** 32).lanes < 8);
  assert.equal(limitsFor(8, 0).lanes, 1);
});
