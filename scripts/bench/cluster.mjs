// Compares a single node with three nodes, in alternating runs under the same
// load. The load is 100 pairs of users, with the senders on the first node and
// the receivers on the last. RUNS and DURATION work as for `make bench`. With
// the argument `sizing`, it measures the resources needed per user and per
// message.
import { execFile } from 'node:child_process';
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';

import { Cluster } from '../../tests/e2e/support/cluster.mjs';
import { binFolder, NodeProcess } from '../../tests/e2e/support/node_process.mjs';
import { processorNs } from '../../tests/e2e/support/thread_files.mjs';

// Token authentication is off. Setting tokens would leave freed memory that the
// users then reuse, which would hide part of their memory cost.
const options = ['--gateway.connections-per-ip-max=100000',
  '--auth.token-auth-on=false'];
const figures = new Map();

function note(name, nodes, value) {
  if (!figures.has(name))
    figures.set(name, { 1: [], 3: [] });
  figures.get(name)[nodes.length].push(value);
}

const sum = (all) => all.reduce((a, b) => a + b);

async function stored(node) {
  const page = await node.metrics();
  return Number(/^jindou_messages_stored_total (\S+)/m.exec(page)[1]);
}

async function idle(nodes) {
  await sleep(1_500); // wait for the state checkpoints after a start
  const before = processorNs(nodes);
  await sleep(2_000);
  note('idle, % of a core per node', nodes,
    (processorNs(nodes) - before) / 2e7 / nodes.length);
}

async function bench(nodes, ...words) {
  const { stdout } = await promisify(execFile)(join(binFolder, 'jindou-bench'),
    [...words, '--json', `--addr=${nodes[0].tcp}`]);
  return JSON.parse(stdout).figures;
}

const talk = (nodes, ...words) => bench(nodes, 'pairs', '--runs=1',
  '--warmup=500ms', `--duration=${process.env.DURATION ?? '5s'}`,
  `--receivers-addr=${nodes.at(-1).tcp}`, ...words);

/** Runs `load` and returns the growth of `amount` per stored message. */
async function perMessage(nodes, amount, load) {
  const [before, messages] = [amount(nodes), await stored(nodes[0])];
  await load();
  return (amount(nodes) - before) / (await stored(nodes[0]) - messages);
}

async function rates(nodes) {
  await idle(nodes);
  for (const window of [1, 16])
    note(`pairs.window_${window}, us of all nodes each`, nodes,
      await perMessage(nodes, processorNs, async () => {
        for (const x of await talk(nodes, `--window=${window}`))
          if (/delivered|ack.p(50|99)$/.test(x.name))
            note(`${x.name}, ${x.unit}`, nodes, x.runs[0]);
      }) / 1e3);
}

const residentKb = (nodes) => sum(nodes.map(({ child }) =>
  Number(/RssAnon:\s*(\d+)/.exec(readFileSync(`/proc/${child.pid}/status`))[1])));

const storeBytes = (nodes) =>
  sum(nodes.map((x) => statSync(join(x.dataFolder, 'store.db')).size));

/** Runs `load` and returns the peak growth of the nodes' memory, in KB. */
async function peakKb(nodes, load) {
  const seen = [residentKb(nodes)];
  const timer = setInterval(() => seen.push(residentKb(nodes)), 20);
  await load().finally(() => clearInterval(timer));
  return Math.max(...seen) - seen[0];
}

async function idleUsersAndDisk(nodes) {
  note('KB of all nodes, empty', nodes, residentKb(nodes));
  note('KB of all nodes per idle user', nodes, await peakKb(nodes, () => bench(
    nodes, 'idle', '--users=7500', '--before=500', `--pid=${nodes[0].child.pid}`))
    / 8_000);
  note('bytes of all stores per message', nodes,
    await perMessage(nodes, storeBytes, () => talk(nodes, '--window=16')));
}

async function processorAndBusyUsers(nodes) {
  for (const rate of [1_000, 5_000])
    note(`% of a core per 1,000/s, at ${rate}/s`, nodes,
      await perMessage(nodes, processorNs, () => talk(nodes, `--rate=${rate}`)) / 1e4);
  note('KB of all nodes per busy user', nodes, await peakKb(nodes, () =>
    talk(nodes, '--prefix=busy', '--pairs=2000', '--rate=2000')) / 4_000);
}

const parts = process.argv[2] === 'sizing'
  ? [idleUsersAndDisk, processorAndBusyUsers] : [rates];
for (let run = 0; run < (process.env.RUNS ?? 5); ++run)
  for (const measure of parts)
    for (const kind of [NodeProcess, Cluster]) {
      const started = await kind.start(...options);
      await sleep(2_000); // wait until leadership is balanced
      await measure(started.nodes ?? [started]).finally(() => started.discard());
    }

const short = (x) => Number(x.toPrecision(3));
const median = (all) => all.sort((a, b) => a - b)[all.length >> 1];
const shown = (all) =>
  `${short(median(all))} (${short(all[0])} to ${short(all.at(-1))})`;
console.table(Object.fromEntries([...figures].map(([name, x]) => [name, {
  'one node': shown(x[1]), 'three nodes': shown(x[3]),
  ratio: short(median(x[3]) / median(x[1])),
}])));
