// Helper for product.sh and many-cores.sh. It runs the load once on new nodes, and prints the report.
// usage: node scripts/bench/product/run.mjs WORK USERS BUILD STORE READ-US [NODE OPTION ...]
// STORE is copied first. If it is empty, the nodes begin without data.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';

import { binFolder } from '../../../tests/e2e/support/node_process.mjs';
import { busyFigures } from './busy_parts.mjs';
import { copyStore, startNodes, stopNodes } from './nodes.mjs';

const [work, users, build, store, readUs, ...options] = process.argv.slice(2);
const { NODES = '1', DURATION = '120s', WARMUP = '60s', SLOWDOWN } = process.env;
const secretFile = join(work, 'jwt.secret');

/** Returns whether a program has succeeded, and its output. */
async function run(program, ...words) {
  const child = spawn(program, words.map(String), { stdio: ['ignore', 'pipe', 'inherit'] });
  const [output, [code]] = await Promise.all([text(child.stdout), once(child, 'close')]);
  return { ok: code === 0, output };
}

async function load([first, ...peers]) {
  const tokenFile = join(first.dataFolder, 'manager.token');
  if (!(await run(process.execPath, 'scripts/bench/push.mjs', 'register',
    join(work, 'good.devices'), first.http, tokenFile)).ok)
    return;
  const running = run(join(binFolder, 'jindou-bench'), 'chat', '--users', users, '--rate', users / 10,
    '--steps', 0, '--runs', 1, '--json', '--duration', DURATION, '--warmup', WARMUP,
    '--drain-max', '60s', '--pid', first.child.pid, '--addr', first.ws, '--http', first.http,
    '--client-api', first.clientApi, '--manager-token-file', tokenFile,
    '--secret-file', secretFile, '--marks', 1_000, '--reactions', '--watching',
    ...peers.flatMap((x) => ['--peer', `${x.child.pid} ${x.ws} ${x.clientApi}`]));
  const busy = SLOWDOWN ? await busyFigures(first, running, parseFloat(DURATION)) : [];
  // The exit code does not matter, because the report names the faults of the load.
  const { output } = await running;
  if (!output)
    return;
  const report = JSON.parse(output);
  console.log(JSON.stringify({ ...report, figures: [...report.figures, ...busy] }));
}

const data = mkdtempSync(join(work, 'data.'));
if (store)
  copyStore(store, data);
const nodes = await startNodes(build, data, Number(NODES),
  [`--jwt.secret-file=${secretFile}`, '--moderation.on=true',
    ...readFileSync(join(work, 'good.options'), 'utf8').split('\n'), ...options], Number(readUs));
await load(nodes);
let pushes = 0;
for (const node of nodes)
  for (const x of (await node.metrics()).matchAll(/^jindou_push_attempts_total.*"sent".* (\S+)$/gm))
    pushes += Number(x[1]);
console.error(`pushes since the start: ${pushes}`);
await stopNodes(nodes);
rmSync(data, { recursive: true });
