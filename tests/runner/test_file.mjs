// Runs one test file in a process of its own, and ends it if it hangs.
import { spawn } from 'node:child_process';
import {
  closeSync, existsSync, mkdirSync, openSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

import { exitOf, signalGroup } from './processes.mjs';

const observer = new URL('observer.mjs', import.meta.url).href;

/** A test runs in the folder of its npm package, as with `npm test`. */
function packageOf(file) {
  for (let folder = dirname(file); folder !== dirname(folder); folder = dirname(folder)) {
    if (existsSync(join(folder, 'package.json')))
      return folder;
  }
  return process.cwd();
}

/** Returns an event for each test and suite that has begun and not ended. */
function runningIn(events) {
  const idsOf = (type) => new Set(events.filter((x) => x.type === type).map((x) => x.id));
  const running = idsOf('test:dequeue').difference(idsOf('test:complete'));
  // In `test:dequeue`, Node.js can give a test the type of its parent.
  return events.filter((x) => x.type === 'test:enqueue' && running.has(x.id));
}

/** Returns a line for each process that the leader of a session has started. */
const processesOf = (leader) => readdirSync('/proc').filter(Number).flatMap((pid) => {
  try {
    const session = readFileSync(`/proc/${pid}/stat`, 'utf8').replace(/.*\) /s, '').split(' ')[3];
    return Number(session) !== leader || pid === session ? []
      : [`Process ${pid}: ${readFileSync(`/proc/${pid}/cmdline`, 'utf8').replaceAll('\0', ' ')}`];
  } catch {
    return []; // It has just ended.
  }
});

export class TestFile {
  /** The seeds that the file has printed, each as `VARIABLE=value`. */
  seeds = new Set();

  /** `folder` gets the output of the file, and the logs of its nodes. */
  constructor(path, folder, env = {}) {
    Object.assign(this, { path, folder, env });
    this.outputFile = join(folder, 'output.log');
    this.eventFile = join(folder, 'events.jsonl');
  }

  get output() { return readFileSync(this.outputFile, 'utf8'); }

  get events() {
    return readFileSync(this.eventFile, 'utf8').split('\n').slice(0, -1).map((x) => JSON.parse(x));
  }

  /**
   * Runs the tests with one of the `names`, or all. The file hangs if no test begins or ends for
   * `hangMs`. Returns { passed, failed, names, problem, hangs, processorSeconds }, where `names`
   * has the failed tests.
   */
  async run({ names, hangMs, signal, onSeed }) {
    this.start(names);
    let exit, processorSeconds;
    const exited = exitOf(this.child).then((x) => { ({ exit, processorSeconds } = x); });
    let [size, since] = [0, performance.now()];
    while (exit === undefined && !signal.aborted && performance.now() - since < hangMs) {
      await Promise.race([exited, sleep(1_000, undefined, { ref: false })]);
      this.findSeeds(onSeed);
      if (statSync(this.eventFile).size !== size)
        [size, since] = [statSync(this.eventFile).size, performance.now()];
    }
    const hang = exit === undefined ? await this.describeHang(() => exit !== undefined) : undefined;
    signalGroup(this.child, 'SIGKILL');
    await exited;
    return { ...this.result(exit, hang, names), processorSeconds };
  }

  start(names) {
    rmSync(this.folder, { recursive: true, force: true });
    mkdirSync(this.folder, { recursive: true });
    writeFileSync(this.eventFile, '');
    const output = openSync(this.outputFile, 'a');
    const env = { ...process.env, ...this.env, TEST_LOG_FOLDER: this.folder };
    // With this variable, the file would report to an outer `node --test`.
    delete env.NODE_TEST_CONTEXT;
    this.child = spawn(process.execPath, [`--import=${observer}`,
      '--test-reporter=spec', '--test-reporter-destination=stdout',
      `--test-reporter=${observer}`, '--test-reporter-destination=stdout',
      ...names.map((x) => `--test-name-pattern=^${RegExp.escape(x)}$`),
      this.path], { cwd: packageOf(this.path), env, detached: true, stdio: ['ignore', output, output] });
    closeSync(output);
  }

  findSeeds(onSeed) {
    for (const seed of this.output.match(/^JINDOU_\w*SEED=\S+(?=\n)/gm) ?? []) {
      if (!this.seeds.has(seed))
        onSeed(seed);
      this.seeds.add(seed);
    }
  }

  async describeHang(hasEnded) {
    const running = runningIn(this.events);
    const processes = processesOf(this.child.pid);
    const response = () => this.events.find((x) => x.type === 'pending');
    this.child.kill('SIGUSR2');
    for (let i = 0; i < 100 && !response() && !hasEnded(); ++i)
      await sleep(100);
    const { calls = [], resources } = response() ?? {};
    const text = [
      ...running.length > 0 ? running.map((x) => `Running: ${x.name}`) : ['No test is running.'],
      ...calls.map((x) => `Pending: ${x}`),
      resources ? `Open handles: ${[...new Set(resources)].join(', ')}`
        : 'The process does not respond. It is in a loop or in a synchronous call, which can also'
          + ' belong to a later test.',
      ...processes].join('\n');
    // The name of a suite would select all its tests.
    const names = running.filter((x) => !x.isSuite).map((x) => x.name);
    return { text, names: resources ? names : [] };
  }

  result(exit, hang, names) {
    const tests = this.events.filter((x) => !x.isSuite && !x.isSkipped);
    const failed = tests.filter((x) => x.type === 'test:fail').map((x) => x.name);
    const isEmpty = exit === 0 && names.length === 0
      && !this.events.some((x) => x.type === 'test:enqueue' && !x.isSuite);
    return {
      passed: tests.filter((x) => x.type === 'test:pass').length,
      failed: hang ? failed.length + 1 : Math.max(failed.length, exit === 0 && !isEmpty ? 0 : 1),
      names: [...new Set([...failed, ...hang?.names ?? []])],
      problem: hang?.text ?? (isEmpty ? 'The file has no test.' : `The process has ended with ${exit}.`),
      hangs: Boolean(hang),
    };
  }
}
