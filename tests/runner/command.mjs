// Runs a stage of scripts/test.sh or a gtest program, in a session of its own.
import { spawn } from 'node:child_process';
import { closeSync, mkdirSync, openSync, readFileSync, rmSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

import { failuresIn } from './gtest_failures.mjs';
import { root } from './plan.mjs';
import { exitOf, signalGroup } from './processes.mjs';

/** The longest run of a gtest program. It only ends a hang. */
const programLimitMs = 1_800_000;
/** The log has the rest. */
const printedLinesMax = 200;

/** Linux shares the processors among sessions first, so `nice` alone would change nothing. */
const lowPriority = '{ echo 10 >/proc/self/autogroup; } 2>/dev/null; exec nice -n 10';

const lastLines = (text) => text.split('\n').slice(-printedLinesMax).join('\n');

/** Returns { exit, processorSeconds, output }. `signal` ends the processes with `killer`. */
async function execute(line, { folder, env, signal, killer }) {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const log = openSync(join(folder, 'output.log'), 'a');
  const child = spawn('bash', ['-c', line],
    { cwd: root, env: { ...process.env, ...env }, detached: true, stdio: ['ignore', log, log] });
  closeSync(log);
  const stop = () => signalGroup(child, killer);
  signal.addEventListener('abort', stop);
  const end = await exitOf(child);
  signal.removeEventListener('abort', stop);
  stop();
  return { ...end, output: readFileSync(join(folder, 'output.log'), 'utf8') };
}

/** @returns {Promise<import('./summary.mjs').Result>} */
export async function runStage({ stage, kind }, folder, signal) {
  const line = `scripts/test.sh --stage ${stage}`;
  // ninja ends its compilers only if it gets the time for that.
  const { exit, processorSeconds, output } = await execute(
    `${kind === 'build' ? lowPriority : 'exec'} ${line}`, { folder, signal, killer: 'SIGTERM' });
  return { passed: 0, failed: exit === 0 ? 0 : 1, processorSeconds, output: lastLines(output),
    problem: `The stage has ended with ${exit}.`, repeats: [line] };
}

/** @returns {Promise<import('./summary.mjs').Result>} */
export async function runProgram({ program, env }, folder, interruption) {
  const end = new AbortController();
  const stop = () => end.abort();
  const timer = setTimeout(stop, programLimitMs);
  interruption.addEventListener('abort', stop);
  const { exit, processorSeconds, output } = await execute(`cd ${dirname(program)} && exec "$PWD/${basename(program)}"`,
    { folder, env, signal: end.signal, killer: 'SIGKILL' });
  interruption.removeEventListener('abort', stop);
  clearTimeout(timer);
  const passed = output.match(/^\[ {7}OK \] /gm)?.length ?? 0;
  if (exit === 0 && passed > 0)
    return { passed, failed: 0, processorSeconds };
  const failures = failuresIn(program, output);
  const given = process.env.APPLIERS ? `APPLIERS=${process.env.APPLIERS} ` : '';
  return { passed, failed: Math.max(1, failures.length), processorSeconds, hangs: end.signal.aborted,
    output: (failures.length > 0 ? failures.map((x) => x.text) : [output]).map(lastLines).join(''),
    problem: `The program has ended with ${exit}.`,
    repeats: (failures.length > 0 ? failures.map((x) => x.command) : [program]).map((x) => given + x) };
}
