// One node and three in turn, under the same load: 100 pairs, senders at the
// first node, receivers at the last. RUNS and DURATION as for `make bench`.
import { execFile } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';

import { Cluster } from '../e2e/support/cluster.mjs';
import { binFolder, NodeProcess } from '../e2e/support/node_process.mjs';

const option = '--gateway.connections-per-ip-max=100000';
const figures = new Map();

function note(name, nodes, value) {
  if (!figures.has(name))
    figures.set(name, { 1: [], 3: [] });
  figures.get(name)[nodes.length].push(value);
}

const processorNs = (nodes) => nodes.flatMap(({ child }) =>
  readdirSync(`/proc/${child.pid}/task`).map((x) =>
    parseInt(readFileSync(`/proc/${child.pid}/task/${x}/schedstat`), 10)))
  .reduce((a, b) => a + b);

async function stored(node) {
  const page = await (await fetch(`http://${node.monitor}/metrics`)).text();
  return Number(/^jindou_messages_stored_total (\S+)/m.exec(page)[1]);
}

async function idle(nodes) {
  await sleep(4_000); // leaders spread meanwhile
  const before = processorNs(nodes);
  await sleep(2_000);
  note('idle, % of a core per node', nodes,
    (processorNs(nodes) - before) / 2e7 / nodes.length);
}

async function pairs(nodes, window) {
  const [first] = nodes;
  const [ns, messages] = [processorNs(nodes), await stored(first)];
  const { stdout } = await promisify(execFile)(join(binFolder, 'jindou-bench'), [
    'pairs', '--json', '--runs=1', '--warmup=500ms', `--window=${window}`,
    `--duration=${process.env.DURATION ?? '5s'}`, `--addr=${first.tcp}`,
    `--receivers-addr=${nodes.at(-1).tcp}`, `--http=${first.http}`,
    `--manager-token-file=${join(first.dataFolder, 'manager.token')}`]);
  for (const x of JSON.parse(stdout).figures)
    if (/delivered|ack.p(50|99)$/.test(x.name))
      note(`${x.name}, ${x.unit}`, nodes, x.runs[0]);
  note(`pairs.window_${window}, us of all nodes each`, nodes,
    (processorNs(nodes) - ns) / 1e3 / (await stored(first) - messages));
}

for (let run = 0; run < (process.env.RUNS ?? 5); ++run)
  for (const kind of [NodeProcess, Cluster]) {
    const started = await kind.start(option);
    const nodes = started.nodes ?? [started];
    try {
      await idle(nodes);
      await pairs(nodes, 1);
      await pairs(nodes, 16);
    } finally {
      await started.discard();
    }
  }

const short = (x) => Number(x.toPrecision(3));
const median = (all) => all.sort((a, b) => a - b)[all.length >> 1];
const shown = (all) =>
  `${short(median(all))} (${short(all[0])} to ${short(all.at(-1))})`;
console.table(Object.fromEntries([...figures].map(([name, x]) => [name, {
  'one node': shown(x[1]), 'three nodes': shown(x[3]),
  ratio: short(median(x[3]) / median(x[1])),
}])));
