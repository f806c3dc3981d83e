// Runs nodes with ThreadSanitizer and every feature, under load. scripts/checks/tsan.sh builds them.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';

import { appliersFor } from '../e2e/support/appliers.mjs';
import { binFolder, eventually } from '../e2e/support/node_process.mjs';
import { makeLeader } from '../e2e/support/shell.mjs';
import { startWholeProduct } from '../e2e/support/whole_product.mjs';
import { activities, prepareActivities } from './activities.mjs';

const path = (x) => fileURLToPath(new URL(x, import.meta.url));
const program = path('../../build/tsan/bin/jindou-node');
const loadSeconds = Number(process.env.LOAD_SECONDS ?? 40);
/** Four appliers have the most threads that can race. */
const nextAppliers = () => appliersFor('', (process.env.APPLIERS || '4').replace('other', '1'));

// Short intervals, so that each service works many times during the load.
const options = ['--backup.interval=10s', '--backup.keep=2', '--backup.command=/bin/true',
  '--retention.interval=500ms', '--retention.delete-wait=1s', '--retention.max-count=200',
  '--retention.member-wait=5s', '--storage.dedupe-age=2s',
  '--files.delete-delay=1s', '--storage.fold-age=2s', '--client-api.offline-delay=1s',
  '--client-api.calls-per-second=0', '--gateway.io-threads=2'];

/** The metrics that must rise. A run that has not reached a service shows nothing about it. */
const signsOfWork = ['marks_total', 'notices_total', 'presence_notices_total', 'push_attempts_total',
  'messages_removed_total', 'search_indexed_total', 'files_deleted_total', 'backups'];

/** The chat load of the product. It starts again if it ends, as it does when its node closes a session. */
class ChatLoad {
  /** True once the users are logged in, and each chat has had a message. */
  isRunning = false;
  #hasStopped = false;

  constructor(node, jwt) {
    this.ended = this.#repeat(['chat', '--users=100', '--rate=20', '--steps=0', '--runs=1',
      '--duration=1200s', `--pid=${node.child.pid}`, `--addr=${node.ws}`, `--http=${node.http}`,
      `--client-api=${node.clientApi}`, `--manager-token-file=${join(node.dataFolder, 'manager.token')}`,
      `--secret-file=${jwt.path}`, '--marks=1000', '--reactions', '--watching']);
  }

  async #repeat(args) {
    while (!this.#hasStopped) {
      this.child = spawn(join(binFolder, 'jindou-bench'), args, { stdio: ['ignore', 'ignore', 'pipe'] });
      this.child.stderr.on('data', (bytes) => {
        this.isRunning ||= bytes.includes('warm-up');
        process.stderr.write(bytes);
      });
      await once(this.child, 'close');
      this.isRunning = false;
      // The next run uses the same message numbers, so the node must have forgotten them.
      await sleep(3_000);
    }
  }

  /** Waits until the load runs, and then for a share of `loadSeconds`. */
  async runFor(share) {
    await eventually(() => this.isRunning, 'the start of the chat load', 180_000);
    await sleep(share * loadSeconds * 1_000);
  }

  stop() {
    this.#hasStopped = true;
    this.child.kill('SIGKILL');
    return this.ended;
  }
}

/** Runs `steps` with the chat load on `node`, and the activities on all nodes in turn. */
async function underLoad(product, node, steps) {
  const load = new ChatLoad(node, product.jwt);
  let hasEnded = false;
  const repeat = async ([name, activity]) => {
    let done = 0;
    let error;
    for (let i = 0; !hasEnded; i += 1) {
      await activity(product.nodes[i % product.nodes.length], product)
        .then(() => { done += 1; }, (e) => { error = e; });
      await sleep(name === 'shell' ? 100 : 1_000);
    }
    // A slow or killed node may fail a call, but each activity must have reached its code.
    assert.ok(done > 0, `${name} never succeeded: ${error?.message}`);
  };
  const results = await Promise.allSettled([steps(load).finally(() => { hasEnded = true; }),
    ...Object.entries(activities).map(repeat)]);
  await load.stop();
  const failures = results.filter((x) => x.reason).map((x) => x.reason.message);
  assert.ok(failures.length === 0, failures.join('\n'));
}

async function checkWork({ nodes, backEnd }) {
  for (const name of signsOfWork)
    await eventually(async () => {
      await sleep(200);
      const text = (await Promise.all(nodes.map((x) => x.metrics()))).join('');
      return new RegExp(`^jindou_${name}(\\{.*\\})? [1-9]`, 'm').test(text);
    }, `a rise of jindou_${name}`);
  assert.ok(backEnd.taken('msg.notify').length > 0, 'no webhook was sent');
}

/** Starts the nodes, runs `phases` and stops the nodes. A report comes before any other failure. */
async function checkForRaces(t, size, phases) {
  assert.ok(readFileSync(program).includes('__tsan_init'), `${program} has no ThreadSanitizer`);
  const reports = path(`../../build/tsan/reports/${size}-nodes`);
  mkdirSync(reports, { recursive: true });
  const env = { TSAN_OPTIONS: `log_path=${reports}/process suppressions=${path('suppressions.txt')}`
    + ` exitcode=0 second_deadlock_stack=1 ${process.env.TSAN_OPTIONS ?? ''}` };
  try {
    const product = await startWholeProduct(t, size,
      { options, prepare: (node) => Object.assign(node, { program, env, nextAppliers }) });
    await prepareActivities(product);
    await phases(product);
    await Promise.all(product.nodes.map((x) => x.stop()));
  } finally {
    const lines = new Set(readdirSync(reports).flatMap((x) =>
      readFileSync(join(reports, x), 'utf8').match(/^SUMMARY: .*/gm) ?? [`a message in ${x}`]));
    assert.ok(lines.size === 0, [`The reports are in ${reports}:`, ...lines].join('\n'));
  }
}

test('a single node has no data race, also when it stops under load', (t) =>
  checkForRaces(t, 1, async (product) => {
    const [node] = product.nodes;
    await underLoad(product, node, async (load) => {
      await load.runFor(1);
      await checkWork(product);
      await node.stop();
    });
    await node.run();
  }));

test('a cluster has no data race, also when a leader is killed and returns', (t) =>
  checkForRaces(t, 3, (product) => underLoad(product, product.cluster.node(2), async (load) => {
    const { cluster } = product;
    await load.runFor(1);
    await checkWork(product);
    await makeLeader(cluster.node(1), 1);
    await cluster.kill(1);
    await load.runFor(0.5);
    await cluster.restart(1);
    await load.runFor(0.5);
    await cluster.node(2).stop();
  })));
