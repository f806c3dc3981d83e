// The runner and the scripts around it, in a small tree with tests that fail or hang on purpose.
import assert from 'node:assert/strict';
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  appendFileSync, cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync,
} from 'node:fs';
import { getPriority, tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';

import { binFolder, eventually } from '../support/node_process.mjs';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const fixtureHead = `import { describe, test } from 'node:test';
const support = (name) => import('../../../tests/e2e/support/' + name + '.mjs');\n`;
const fixture = 'tests/e2e/api/a.test.mjs';

class Tree {
  /** `text` is the file `fixture`. The other scripts only print their command line. */
  constructor(t, text = '') {
    this.cwd = mkdtempSync(join(tmpdir(), 'jindou-runner-'));
    this.env = { PATH: `${this.cwd}/scripts:${process.env.PATH}`, TMPDIR: this.cwd };
    t.after(() => rmSync(this.cwd, { recursive: true }));
    for (const x of ['tests/runner', 'tests/e2e/support', 'scripts/test.sh', 'scripts/test-only.sh'])
      cpSync(join(root, x), join(this.cwd, x), { recursive: true });
    for (const x of ['build', 'build-console', 'build-demo', 'checks/fcm-schema', 'install', 'build/npm-install',
      'build/python-install', 'lint/format', 'lint/lint'])
      this.script(`scripts/${x}.sh`, `echo ${x} "$@"`);
    this.write('sdk/server/tools/bundle.mjs', '');
    this.write('tests/CMakeLists.txt', '');
    this.script('build/bin/jindou-vectors', '');
    this.script('scripts/npm', '');
    this.write(fixture, fixtureHead + text);
    execFileSync('git', ['init', '-q'], this.options);
  }

  get options() { return { cwd: this.cwd, env: this.env, encoding: 'utf8' }; }

  write(name, text, mode) {
    mkdirSync(dirname(join(this.cwd, name)), { recursive: true });
    writeFileSync(join(this.cwd, name), text, { mode });
  }

  script(name, line) { this.write(name, `#!/bin/bash\n${line}\n`, 0o755); }

  /** Adds a gtest program, whose one test passes unless `line` replaces its output. */
  program(name, folder, line = 'echo "[       OK ] a.b"', more = '') {
    appendFileSync(join(this.cwd, 'tests/CMakeLists.txt'), `jindou_test(${name} ${folder} ${more})\n`);
    this.write(`tests/${folder}/a_test.cpp`, '');
    for (const build of ['build', 'build/asan'])
      this.script(`${build}/tests/test_${name}`, line);
  }

  /** Returns { status, stdout, stderr }. */
  run(line) { return spawnSync('bash', ['-c', line], this.options); }

  /** Interrupts the runner when the fixture has printed the seed 7, and returns the output. */
  async interrupt() {
    const child = spawn(process.execPath, ['tests/runner/run.mjs', fixture], this.options);
    const closed = once(child, 'close');
    let output = '';
    child.stdout.on('data', (bytes) => { output += bytes; });
    await eventually(() => output.includes(`${fixture}: JINDOU_SEED=7\n`), 'the seed')
      .finally(() => child.kill());
    assert.deepEqual(await closed, [1, null]);
    return output;
  }
}

const runAll = 'node tests/runner/run.mjs tests/e2e';
const lastLines = (text, count) => text.trimEnd().split('\n').slice(-count);
const passedJobsIn = (text) => [...text.matchAll(/^\[.*\] ok .* s CPU {2}(\S+)/gm)].map((x) => x[1]).sort();
const repeatsIn = (text) => [...text.matchAll(/^Repeat: (.*)/gm)].map((x) => x[1]);

test('counts the tests, records the time and keeps no log of a file that passes', (t) => {
  const tree = new Tree(t, "describe('s', () => { test('a', () => {}); test('b', () => {}); });");
  const { status, stdout } = tree.run(runAll);
  assert.deepEqual([status, lastLines(stdout, 1)], [0, ['2 passed, 0 failed']]);
  assert.deepEqual(readdirSync(`${tree.cwd}/build/logs/tests`), []);
  assert.ok(existsSync(`${tree.cwd}/build/test-seconds/tests-e2e-api-a.test.mjs`));
  assert.equal(tree.run(`${runAll} --name=c`).status, 1, 'a run without a test fails');
});

test('a failed run ends with a command that repeats only the failed test, with its seed', (t) => {
  const tree = new Tree(t, `const seed = (await support('seed')).chooseSeed();
    test('passes', () => {});
    describe('suite', () => {
      test('also passes', () => {});
      test("ann's $1 (a/b)", (t) => t.test('inner', () => { throw new Error('drew ' + seed); }));
    });`);
  const first = tree.run('scripts/test.sh test-all');
  assert.deepEqual([first.status, lastLines(first.stdout, 1)], [1, ['2 passed, 2 failed']]);
  const again = tree.run(repeatsIn(lastLines(first.stdout, 2)[0])[0]);
  assert.deepEqual([again.status, lastLines(again.stdout, 1)], [1, ['0 passed, 2 failed']]);
  assert.equal(/drew \d+/.exec(again.stdout)[0], /drew \d+/.exec(first.stdout)[0]);
});

test('a file keeps its number of appliers, unless APPLIERS changes it, and so does its repetition', (t) => {
  const tree = new Tree(t, `const { NodeProcess } = await support('node_process');
    test('a', () => { throw new Error('gets ' + new NodeProcess().appliersOptions()); });`);
  const workersIn = ({ stdout }) => /gets --scheduler.max-threads=(\d+)/.exec(stdout)[1];
  const runs = ['', 'other', '1', '4'].map((x) => tree.run(`APPLIERS=${x} ${runAll}`));
  assert.deepEqual(runs.map(workersIn), ['2', '8', '2', '8']);
  assert.equal(workersIn(tree.run(repeatsIn(runs[1].stdout)[0])), '8');
  tree.write('scripts/bench/a.mjs', `import { NodeProcess } from '../../tests/e2e/support/node_process.mjs';
    console.log(new NodeProcess().appliersOptions());`);
  assert.equal(tree.run('APPLIERS=4 node scripts/bench/a.mjs').stdout, '[]\n');
});

test('a file fails if it cannot be loaded, has no test, or hides a call that hangs', (t) => {
  for (const [text, message] of [['import "./none.mjs";', /none\.mjs/],
    ['', /has no test/], ["describe('s', () => {});", /has no test/],
    [`const { within } = await support('deadline');
      test('a', async () => {
        const busy = setInterval(() => {}, 1_000);
        await within(new Promise(() => {}), 'the upload', 1).catch(() => clearInterval(busy));
      });`, /a call hangs: the upload.*\n.*a\.test\.mjs/]]) {
    const { status, stdout } = new Tree(t, text).run(runAll);
    assert.deepEqual([status, repeatsIn(stdout)], [1, [`scripts/test-only.sh ${fixture}`]]);
    assert.match(stdout, message);
  }
});

test('ends a file that makes no progress', (t) => {
  const tree = new Tree(t, "test('a', () => new Promise(() => setInterval(() => {}, 1_000)));");
  const { status, stdout } = tree.run(`TEST_HANG_SECONDS=1 ${runAll}`);
  assert.deepEqual([status, lastLines(stdout, 1)], [1, ['0 passed, 1 failed']]);
  assert.match(stdout, /^HANGS tests\/e2e\/api\/a\.test\.mjs/m);
});

test('a hang names its test and its calls, keeps the log of the node, and leaves no process', async (t) => {
  const tree = new Tree(t, `const { NodeProcess } = await support('node_process');
    const { chooseSeed } = await support('seed');
    test('passes', () => {});
    describe('suite', () => test('asks a frozen node', async () => {
      const node = await NodeProcess.start('--cluster.groups=4');
      await node.freeze();
      const calls = [node.post('/user/token', {}), fetch('http://' + node.monitor + '/readyz')];
      chooseSeed(7);
      await Promise.all(calls);
    }));`);
  tree.env.JINDOU_BIN_DIR = binFolder;
  const output = await tree.interrupt();
  assert.deepEqual(output.match(/^Running: .*/gm), ['Running: suite', 'Running: asks a frozen node']);
  assert.match(output, /^Pending: the request to \S+\/user\/token, for \d+ s\n( +at .*\n)* +at .*a\.test\.mjs/m);
  assert.match(output, /^Pending: fetch GET http:\S+\/readyz/m);
  assert.match(repeatsIn(output)[0], / JINDOU_SEED=7 \S+ \S+ --name='asks a frozen node'$/);
  const logs = join(tree.cwd, /^Logs: (.*)/m.exec(output)[1]);
  const nodeLog = readdirSync(logs).find((x) => x.startsWith('jindou-e2e-'));
  assert.match(readFileSync(join(logs, nodeLog), 'utf8'), /^jindou \d/m);
  const [, pid] = /^Process (\d+): \S+jindou-node /m.exec(output);
  // A process that has ended has no command line, also before its parent has collected it.
  await eventually(() => spawnSync('cat', [`/proc/${pid}/cmdline`]).stdout.length === 0, 'the end of the node');
});

test('a hang in a synchronous call names its program', async (t) => {
  const output = await new Tree(t, `import { execSync } from 'node:child_process';
    test('a', () => execSync('echo JINDOU_SEED=7; sleep 600; true', { stdio: 'inherit' }));`).interrupt();
  assert.match(output, /^The process does not respond/m);
  assert.match(output, /^Process \d+: \S+ -c .*sleep 600/m);
});

test('a gtest program names each test that has failed or has not ended, and the other jobs run', (t) => {
  const tree = new Tree(t, "test('a', () => {});");
  tree.program('storage', 'unit/storage', `cat <<END
[ RUN      ] a.passes
JINDOU_SEED=1
[       OK ] a.passes (0 ms)
[ RUN      ] all/a.fails/1
a_test.cpp:22: JINDOU_SEED=2
[  FAILED  ] all/a.fails/1, where GetParam() = 4 (3 ms)
[ RUN      ] b.crashes
END
exit 8`);
  tree.program('leak', 'leak', 'echo "[       OK ] a.b"; echo a leak; exit 1');
  tree.program('empty', 'empty', '');
  const { status, stdout } = tree.run('scripts/test.sh test-all');
  assert.deepEqual([status, lastLines(stdout, 1), repeatsIn(stdout).sort()], [1, ['3 passed, 4 failed'], [
    'JINDOU_SEED=2 build/tests/test_storage --gtest_filter=all/a.fails/1',
    'build/tests/test_empty', 'build/tests/test_leak', 'build/tests/test_storage --gtest_filter=b.crashes']]);
  assert.match(stdout, /^a leak$/m);
  assert.doesNotMatch(stdout, /a\.passes/);
});

test('each command runs its jobs once, and CI runs those of all commands', (t) => {
  const tree = new Tree(t, "test('a', () => {});");
  const marked = 'tests/e2e/api/b.test.mjs';
  tree.write(marked, `// Part of \`make test\`.\n${fixtureHead}test('a', () => {});`);
  tree.program('actors', 'unit/actors', 'echo "[       OK ] a.$GTEST_SHARD_INDEX" | grep "[01]"', 'LONG');
  tree.program('simulation', 'simulation');
  const quick = ['programs', 'build_unit', 'prepare_clients', 'build_client', 'vectors', marked,
    'build/tests/test_actors.0', 'build/tests/test_actors.1'];
  const long = ['build', 'build/tests/test_simulation', fixture];
  const check = ['format', 'lint', 'build_asan', 'build/asan/tests/test_actors.0', 'build/asan/tests/test_actors.1'];
  for (const [command, jobs, count] of [['test', quick, 3], ['test-all', [...quick, ...long], 5],
    ['check', check, 2], ['all', [...quick, ...long, ...check], 7]]) {
    const { status, stdout } = tree.run(`scripts/test.sh ${command}`);
    assert.deepEqual([status, passedJobsIn(stdout), lastLines(stdout, 1)],
      [0, [...jobs].sort(), [`${count} passed, 0 failed`]], stdout);
  }
});

test('a failed build stops only the jobs that need it', (t) => {
  const tree = new Tree(t, "test('a', () => {});");
  tree.program('node', 'unit/node');
  tree.script('scripts/build.sh', '[[ $* != *test_node* ]] || { echo no such member; exit 1; }');
  const { status, stdout } = tree.run('scripts/test.sh test-all');
  assert.deepEqual([status, lastLines(stdout, 4)], [1, ['Not run without build_unit: 3',
    'Logs: build/logs/tests/build_unit', 'Repeat: scripts/test.sh --stage build_unit test_node',
    '1 passed, 4 failed']]);
  assert.match(stdout, /^no such member$/m);
});

test('Ctrl-C ends a build, which has a low priority, and starts no further job', async (t) => {
  const tree = new Tree(t, "test('a', () => {});");
  tree.script('scripts/build.sh', 'sleep 600 & echo $! $(nice) >started.new; mv started.new started; wait');
  const runner = spawn('scripts/test.sh', ['test-all'], { ...tree.options, stdio: 'ignore' });
  const exited = once(runner, 'exit');
  await eventually(() => existsSync(`${tree.cwd}/started`), 'the build').finally(() => runner.kill('SIGINT'));
  assert.deepEqual(await exited, [1, null]);
  const [pid, niceness] = readFileSync(`${tree.cwd}/started`, 'utf8').split(' ').map(Number);
  assert.equal(niceness, Math.min(19, getPriority() + 10));
  await eventually(() => spawnSync('cat', [`/proc/${pid}/cmdline`]).stdout.length === 0, 'the end of the build');
  assert.deepEqual(readdirSync(`${tree.cwd}/build/test-seconds`), []);
});

test('reports the processor time of a file with its children, the dearest first', (t) => {
  const tree = new Tree(t, `import { execFileSync } from 'node:child_process';
    test('a', () => { execFileSync(process.execPath, ['-e', 'while (process.cpuUsage().user < 1e6);']); });`);
  tree.write('tests/e2e/api/b.test.mjs', `${fixtureHead}test('a', () => {});`);
  const [, seconds, name] = /^The most processor time:\n.* s +(\S+) s CPU {2}(\S+)/m
    .exec(tree.run(`TEST_LANES=1 ${runAll}`).stdout);
  assert.deepEqual([seconds >= 1, name], [true, fixture]);
});

test('counts the late attempts, which end after five', (t) => {
  const tree = new Tree(t, `const { retryIfLate } = await support('eventually');
    const failsFor = (count) => async () => { if (count-- > 0) throw new Error(); };
    test('late', () => retryIfLate(0, failsFor(2)));
    test('always late', () => retryIfLate(0, failsFor(5)));
    test('early', () => retryIfLate(1e9, failsFor(1)));`);
  const { stdout } = tree.run(runAll);
  assert.match(stdout, /^Late attempts that were repeated: 6, in tests\/e2e\/api\/a\.test\.mjs \(6\)$/m);
  assert.deepEqual(lastLines(stdout, 1), ['1 passed, 2 failed']);
});

test('test-only.sh builds and runs the tests of a subject, and no others', (t) => {
  const tree = new Tree(t, "test('a', () => { throw new Error(); });");
  tree.write('tests/e2e/api/marks.test.mjs', `${fixtureHead}test('a', () => {});`);
  tree.write('tests/unit/storage/rules/marks_test.cpp', 'TEST_F(a,\n  one) {\nTEST_P(b, two) {');
  tree.write('tests/unit/node/other_test.cpp', 'TEST(c, three) {');
  tree.write('storage/marks.cpp', '');
  tree.script('build/tests/test_storage', 'echo "$@"; exit "${CODE:-0}"');
  for (const word of ['marks', 'storage/marks.cpp']) {
    const { status, stdout } = tree.run(`scripts/test-only.sh ${word}`);
    assert.deepEqual([status, stdout.split('\n').slice(0, 2), lastLines(stdout, 1)],
      [0, ['build release test_storage', '--gtest_filter=a.one:*/b.two/*'], ['1 passed, 0 failed']]);
  }
  assert.equal(tree.run('CODE=1 scripts/test-only.sh marks').status, 1);
  assert.equal(tree.run('scripts/test-only.sh marks mraks').status, 2);
});
