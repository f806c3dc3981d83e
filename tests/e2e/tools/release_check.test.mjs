// The runner of `make release-check`, in a small repository whose checks are shell commands.
import assert from 'node:assert/strict';
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  accessSync, constants, copyFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';

import * as real from '../../../scripts/release/release-checks.mjs';
import { eventually } from '../support/eventually.mjs';

const root = fileURLToPath(new URL('../../..', import.meta.url));

/** A step that notes its name in build/ran, and then runs `commands`. */
const step = (name, commands = '', more = {}) =>
  ({ [name]: { minutes: 10, run: `echo ${name} >>build/ran; ${commands}`, ...more } });

/** Starts a child in another process group and one in another session, and waits for ever. */
const hang = `timeout 900 sh -c 'echo $$ >build/group; exec sleep 900' &
  setsid sh -c 'echo $$ >build/session; exec sleep 900' & wait`;

class Tree {
  folder = mkdtempSync(`${tmpdir()}/jindou-release-`);
  script = `${this.folder}/scripts/release/release-check.sh`;

  constructor(t, table) {
    t.after(() => rmSync(this.folder, { recursive: true }));
    mkdirSync(`${this.folder}/scripts/release`, { recursive: true });
    for (const file of ['scripts/release/release-check.sh', 'scripts/release/release-check.mjs'])
      copyFileSync(`${root}/${file}`, `${this.folder}/${file}`);
    this.writeTable(table);
    this.write('.gitignore', '/build/\n');
    this.git('init');
  }

  writeTable(table) {
    this.write('scripts/release/release-checks.mjs', 'export const { tools = {}, builds = {}, checks,'
      + ` ignoredVariables = [] } = ${JSON.stringify(table)};`);
  }

  git(...words) {
    execFileSync('git', words, { cwd: this.folder, stdio: 'pipe', env: { PATH: process.env.PATH } });
  }

  write(file, text) {
    writeFileSync(`${this.folder}/${file}`, text);
  }

  read(file) {
    const path = `${this.folder}/${file}`;
    return existsSync(path) ? readFileSync(path, 'utf8').trim() : '';
  }

  /** Returns the exit code, the verdicts of the table, the steps that ran, and the output. */
  run(words = [], env = {}) {
    rmSync(`${this.folder}/build/ran`, { force: true });
    const { status, stdout, stderr } = spawnSync(this.script, words,
      { encoding: 'utf8', env: { PATH: process.env.PATH, ...env } });
    const rows = [...stdout.matchAll(/^([a-z]+) {2,}(not run|\S+)/gm)].map((x) => x.slice(1));
    return { status, verdicts: Object.fromEntries(rows), output: stdout + stderr,
      ran: this.read('build/ran').split('\n').filter(Boolean).sort().join(' ') };
  }
}

function assertRun({ status, verdicts, ran, output }, ...expected) {
  assert.deepEqual([status, verdicts, ran], expected, output);
}

test('a second call repeats only what has not passed', (t) => {
  const tree = new Tree(t, { checks: { ...step('good'),
    ...step('bad', 'echo the cause; [ -e build/fixed ]; echo not reached') } });
  const first = tree.run();
  assertRun(first, 1, { good: 'passed', bad: 'FAILED' }, 'bad good');
  assert.equal(tree.read(/^bad +FAILED +\d+:\d\d +(\S+)$/m.exec(first.output)[1]), 'the cause');
  tree.write('build/fixed', '');
  assertRun(tree.run(), 0, { good: 'passed', bad: 'passed' }, 'bad');
  assertRun(tree.run(), 0, { good: 'passed', bad: 'passed' }, '');
});

test('arguments select checks, and the table still shows the others', (t) => {
  const tree = new Tree(t, { checks: { ...step('a'), ...step('b'), ...step('c') } });
  assertRun(tree.run(['b']), 0, { a: 'not run', b: 'passed', c: 'not run' }, 'b');
  assertRun(tree.run(['-c']), 0, { a: 'passed', b: 'passed', c: 'not run' }, 'a');
  assertRun(tree.run(['status']), 1, { a: 'passed', b: 'passed', c: 'not run' }, '');
  assert.equal(tree.run(['a', '-a']).status, 1);
  const wrong = tree.run(['c', 'd']);
  assertRun(wrong, 2, {}, '');
  assert.match(wrong.output, /no check "d".*a b c/);
});

test('a result belongs to the content of the sources, whether git knows them or not', (t) => {
  const tree = new Tree(t, { checks: step('a') });
  tree.write('source', 'one');
  tree.run();
  tree.git('add', '.');
  assertRun(tree.run(['status']), 0, { a: 'passed' }, '');
  tree.write('source', 'two');
  assertRun(tree.run(['status']), 1, { a: 'stale' }, '');
  assertRun(tree.run(), 0, { a: 'passed' }, 'a');
  tree.write('new', '');
  assertRun(tree.run(['status']), 1, { a: 'stale' }, '');
});

test('a check is repeated only after a change of its inputs, of those of its builds, or of its commands', (t) => {
  const table = (commands) => ({ builds: step('made', '', { inputs: ['code*', ':!*.md'] }),
    checks: { ...step('a', 'touch notes', { needs: ['made'], inputs: [] }),
      ...step('b', commands, { inputs: ['*.md'] }) } });
  const tree = new Tree(t, table(''));
  assertRun(tree.run(), 0, { a: 'passed', b: 'passed' }, 'a b made');
  tree.write('code.md', '');
  assertRun(tree.run(), 0, { a: 'passed', b: 'passed' }, 'b');
  tree.write('code.cpp', '');
  assertRun(tree.run(), 0, { a: 'passed', b: 'passed' }, 'a made');
  tree.writeTable(table('true'));
  assertRun(tree.run(['status']), 1, { a: 'passed', b: 'stale' }, '');
});

test('a change during a check makes it stale, and stops the run', (t) => {
  const tree = new Tree(t,
    { checks: { ...step('a', 'touch source', { locks: ['all'] }), ...step('b') } });
  assertRun(tree.run(), 1, { a: 'stale', b: 'not run' }, 'a');
  rmSync(`${tree.folder}/source`);
  assertRun(tree.run(['status']), 1, { a: 'stale', b: 'not run' }, '');
});

test('a missing tool is named first, and its check does not pass', (t) => {
  const tree = new Tree(t, { tools: { saw: { probe: 'false', advice: 'Buy one.' } },
    checks: { ...step('a'), ...step('b', '', { needs: ['saw'] }) } });
  const result = tree.run();
  assertRun(result, 1, { a: 'passed', b: 'not run' }, 'a');
  assert.match(result.output, /^Missing: saw, for b\. Buy one\./);
});

test('checks share one build and its variables, and do not run if it fails', (t) => {
  const tree = new Tree(t, {
    ignoredVariables: ['OLD'],
    builds: { ...step('made', '[ ! -e build/broken ]; touch "$X"', { gives: { X: 'build/x' } }),
      ...step('packed', '', { needs: ['made'] }), ...step('unused') },
    checks: { ...step('a', '[ -e "$X" ]; [ -z "$OLD" ]', { needs: ['made'] }),
      ...step('b', '[ -e "$X" ]', { needs: ['packed'] }) } });
  assertRun(tree.run([], { OLD: 'x' }), 0, { a: 'passed', b: 'passed' }, 'a b made packed');
  tree.write('source', '');
  tree.write('build/broken', '');
  const result = tree.run();
  assertRun(result, 1, { a: 'not run', b: 'not run' }, 'made');
  assert.match(result.output, /^b +not run +the build made has failed/m);
});

test('two checks run at once, unless a lock forbids it', (t) => {
  // `b` would start together with `a`, and so before `c`, if its lock were ignored.
  const waitFor = (file) => `until [ -e build/${file} ]; do sleep 0.02; done`;
  const tree = new Tree(t, { checks: {
    ...step('a', `touch build/a; ${waitFor('c')}`, { locks: ['x'] }),
    ...step('b', '[ -e build/c ]', { locks: ['x'] }),
    ...step('alone', '[ -e build/c ]', { locks: ['all'] }),
    ...step('c', `${waitFor('a')}; touch build/c`) } });
  assert.equal(tree.run().status, 0);
});

test('a check that exceeds its time limit is ended, and the next one runs', (t) => {
  const tree = new Tree(t, { checks: {
    ...step('slow', 'sleep 900', { minutes: 0.001, locks: ['all'] }), ...step('next') } });
  const { status, verdicts } = tree.run();
  assert.deepEqual([status, verdicts], [1, { slow: 'TIMEOUT', next: 'passed' }]);
});

test('Ctrl-C ends a check with its children, and the next call continues', async (t) => {
  const alone = { locks: ['all'] };
  const tree = new Tree(t, { checks: { ...step('a', '', alone),
    ...step('b', `[ ! -e build/clean ] || exit 0; trap '>build/clean' EXIT; ${hang}`, alone),
    ...step('c') } });
  const runner = spawn(tree.script, { stdio: 'ignore', env: { PATH: process.env.PATH } });
  t.after(() => runner.kill());
  const children = () => ['group', 'session'].map((x) => tree.read(`build/${x}`));
  await eventually(() => children().every(Boolean), 'the children of the check');
  assert.match(tree.run().output, /another run/);

  runner.kill('SIGINT');
  assert.deepEqual(await once(runner, 'exit'), [1, null]);
  // A process that has ended has no command line, also before its parent has collected it.
  assert.equal(spawnSync('cat', children().map((x) => `/proc/${x}/cmdline`)).stdout.length, 0);
  assertRun(tree.run(['status']), 1, { a: 'passed', b: 'interrupted', c: 'not run' }, '');
  assertRun(tree.run(), 0, { a: 'passed', b: 'passed', c: 'passed' }, 'b c');
});

test('the real checks name scripts, tools and earlier builds that exist', () => {
  const known = Object.keys(real.tools);
  for (const [name, { run, needs = [] }] of [real.builds, real.checks].flatMap(Object.entries)) {
    assert.ok(!known.includes(name), `${name} has two meanings`);
    assert.deepEqual(needs.filter((x) => !known.includes(x) || x in real.checks), [], name);
    for (const [script] of run.matchAll(/scripts\/\S+\.sh/g))
      accessSync(`${root}/${script}`, constants.X_OK);
    known.push(name);
  }
});

/** Returns the files on which a real step depends. */
function inputsOf(name) {
  const { inputs = ['.'], needs = [] } = real.builds[name] ?? real.checks[name] ?? { inputs: [] };
  const own = inputs.length === 0 ? [] : execFileSync('git',
    ['ls-files', '--cached', '--others', '--exclude-standard', '--', ...inputs],
    { cwd: root, encoding: 'utf8' }).split('\n');
  return [...own, ...needs.flatMap(inputsOf)];
}

test('the inputs of a real check have its script, its tests and their imports, but not the changelog', () => {
  const read = (file) => readFileSync(`${root}/${file}`, 'utf8');
  const isFile = (file) => existsSync(`${root}/${file}`) && /\.(sh|mjs)$/.test(file);
  for (const [name, { run }] of Object.entries(real.checks)) {
    const inputs = new Set(inputsOf(name));
    const used = new Set(run.match(/scripts\/\S+\.sh/g));
    for (const file of used) {
      const found = file.startsWith('scripts/checks/')
        ? read(file).replace(/^ *#.*/gm, '').match(/\b(scripts\/checks|tests)\/[\w./-]+/g) ?? []
        : [...read(file).matchAll(/ from '(\.[^']+)'/g)].map((x) => join(dirname(file), x[1]));
      found.filter(isFile).forEach((x) => used.add(x));
    }
    // Git ignores what a build makes.
    assert.deepEqual([...used].filter((x) => !inputs.has(x) && !/^sdk\/.*\/build\//.test(x)), [], name);
    assert.equal(inputs.has('CHANGELOG.md'), false, name);
  }
});

test('make release-check has every target of "Long checks", and its page has every check', () => {
  const read = (file) => readFileSync(`${root}/${file}`, 'utf8');
  const commands = Object.values(real.checks).map((x) => x.run).join();
  const scripts = read('Makefile').split('\n##@ Long checks')[1].match(/(?<=@)scripts\/\S+/g);
  // `make test` checks the vectors.
  assert.deepEqual(scripts.filter((x) => !commands.includes(x)), ['scripts/checks/vectors.sh']);
  const page = read('docs/design/verification.md');
  assert.deepEqual(Object.keys(real.checks).filter((x) => !page.includes(`\`${x}\``)), []);
});
