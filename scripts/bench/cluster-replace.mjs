// Measures the replacement of a member that holds many messages, beside 1,000
// SENDs per second and without a rate limit. A backup of another member under
// the same load is the yardstick. MESSAGES sets the number of messages.
import { execFile } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

import { Cluster } from '../../tests/e2e/support/cluster.mjs';
import { binFolder } from '../../tests/e2e/support/node_process.mjs';
import { ask } from '../../tests/e2e/support/shell.mjs';

const messages = Number(process.env.MESSAGES ?? 10_000_000);
const hour = 3_600_000;

const call = (program, ...words) =>
  promisify(execFile)(join(binFolder, program), words);

const talk = (node, ...words) => call('jindou-bench', 'pairs', '--runs=1',
  '--warmup=0s', '--duration=5s', `--addr=${node.tcp}`, ...words);

async function metric(node, name) {
  const page = await node.metrics();
  return Number(new RegExp(`^${name} (\\S+)`, 'm').exec(page)[1]);
}

const residentMb = ({ child }) => Number(/RssAnon:\s*(\d+)/
  .exec(readFileSync(`/proc/${child.pid}/status`))[1]) / 1024;

async function seconds(work) {
  const begun = performance.now();
  await work();
  return (performance.now() - begun) / 1e3;
}

/** Fills node 1 while it runs alone, which is faster, and then adds the rest. */
async function fill(cluster) {
  const [first, ...others] = cluster.nodes;
  const all = first.members;
  first.members = `1@${first.peerAddress}`;
  await first.run();
  await first.ready();
  for (let n = 0; await metric(first, 'jindou_messages_stored_total') < messages; ++n)
    await talk(first, '--window=64', '--verify-every=1000', `--prefix=fill${n}-`);
  for (const x of others)
    await ask(first, `member add ${x.id} ${x.peerAddress}`);
  first.members = all;
  await Promise.all(others.map((x) => x.run()));
  for (const x of cluster.nodes)
    await x.ready(true, hour);
}

/** Runs `work` while users of node 1 send to users of node 2. */
async function underLoad(cluster, work) {
  let done = false;
  const load = (async () => {
    while (!done)
      await talk(cluster.node(1), '--rate=1000',
        `--receivers-addr=${cluster.node(2).tcp}`);
  })();
  try {
    return await work();
  } finally {
    done = true;
    await load;
  }
}

async function backUp(node) {
  const folder = mkdtempSync(join(tmpdir(), 'jindou-bench-'));
  try {
    return await seconds(() => call('jindou-node', ...node.clusterOptions(),
      `--node.data-dir=${node.dataFolder}`, `--monitor.addr=${node.monitor}`,
      '--backup-to', join(folder, 'backup')));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/**
 * Returns the duration, and each member's memory before and at its peak. The new
 * node is compared with the lost one, because any node with this data needs the
 * page cache and the records that detect duplicates.
 */
async function replace(cluster) {
  const before = cluster.nodes.map(residentMb);
  const lost = cluster.node(3);
  await lost.stop();
  for (const name of readdirSync(lost.dataFolder))
    rmSync(join(lost.dataFolder, name), { recursive: true });
  await ask(cluster.node(1), 'member replace 3');
  await lost.run();
  const peak = before.map(() => 0);
  const timer = setInterval(() => cluster.nodes.forEach((x, i) => {
    peak[i] = Math.max(peak[i], residentMb(x));
  }), 100);
  const took = await seconds(() => cluster.node(1).ready(true, hour))
    .finally(() => clearInterval(timer));
  return { took, before, peak };
}

const cluster = await Cluster.plan(['--auth.token-auth-on=false',
  '--cluster.snapshot-rate=0']);
try {
  await fill(cluster);
  const first = cluster.node(1);
  const stored = await metric(first, 'jindou_messages_stored_total');
  const refused = await metric(first, 'jindou_sends_refused_total');
  const backup = await underLoad(cluster, () => backUp(cluster.node(2)));
  const { took, before, peak } = await underLoad(cluster, () => replace(cluster));
  console.table({
    messages: stored,
    'store, MB': statSync(join(first.dataFolder, 'store.db')).size / 2 ** 20 | 0,
    'backup, s': backup.toFixed(1),
    'replacement, s': took.toFixed(1),
    'replacement / backup': (took / backup).toFixed(2),
    'memory of nodes 1 to 3 before, MB': before.map(Math.round).join(', '),
    'memory of nodes 1 to 3 at the peak, MB': peak.map(Math.round).join(', '),
    'rejected SENDs': await metric(first, 'jindou_sends_refused_total') - refused,
  });
} finally {
  await cluster.discard();
}
