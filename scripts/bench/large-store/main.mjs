// Compares the time of the same jobs in a small and a large store, with search on.
// usage: node scripts/bench/large-store/main.mjs
//        MILLIONS="5 50" (messages), ROUNDS=3 (of the short jobs), JINDOU_BIN_DIR,
//        DATA=folder (keeps the stores there as m5 and m50, and reuses them),
//        PARTS="start ack history sync search recall erase erase-many"
// A cold run follows a restart, with the store's files evicted from the page
// cache. The warm run repeats the job directly after it.
//
// It imports short messages into a single node, with one channel per 100 messages, as search.sh
// does. 70 % of the messages are Chinese, and the sizes of the channels follow Zipf's law. The two
// large stores need 19 GB, and filling them can take an hour.
//
// The target is that each job takes at most twice as long in the larger store. Before all runs, the
// journals are compacted and one user is erased, because the first erasure takes longer.
//
// The scan of an erasure grows with the number of channels. It runs in the background, and has no
// target.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import * as jobs from './jobs.mjs';
import { StoreNode } from './store_node.mjs';

const shortParts = ['start', 'ack', 'history', 'sync', 'search'];
const allParts = [...shortParts, 'recall', 'erase', 'erase-many'];
const { DATA, MILLIONS = '5 50', PARTS = allParts.join(' '), ROUNDS = '3' } = process.env;
const ratioMax = 2;

/** These show the background scan of an erasure, which has no target of its own. */
const scanFigures = /hidden|processor/;

const printRow = (name, cells) =>
  console.log(name.padEnd(36) + cells.map((x) => x.padStart(11)).join(''));

/** Each column is a list of runs. The ratio is the last column to the first. */
function printFigures(columns) {
  for (const name of Object.keys(columns[0][0])) {
    const ms = columns.map((runs) => jobs.median(runs.map((x) => x[name])));
    const ratio = ms.at(-1) / ms[0];
    const result = ratio <= ratioMax ? 'met' : 'MISSED';
    if (result === 'MISSED' && !scanFigures.test(name))
      process.exitCode = 1;
    printRow(name, [...ms.map((x) => x.toFixed(x < 100 ? 2 : 0)), ratio.toFixed(2),
      scanFigures.test(name) ? '-' : result]);
  }
}

function evict(node) {
  for (const file of ['store.db', 'search.db'].map((x) => node.path(x))) {
    execFileSync('sync', [file]);
    execFileSync('dd', [`if=${file}`, 'iflag=nocache', 'count=0', 'status=none']);
  }
}

/** The first erasure in a store also trims the whole log, so it is shown separately. */
async function prepare(node) {
  await node.fill();
  await node.compact();
  await node.restart(true);
  const marker = node.path('bench-prepared');
  if (!existsSync(marker)) {
    await jobs.addReaders(node);
    console.log(`first erasure among ${node.count} messages, ms:`, await jobs.erase(node));
    writeFileSync(marker, '');
  }
  await node.stop();
}

async function coldAndWarm(node, part) {
  const figures = {};
  if (part !== 'start')
    await node.restart(true);
  evict(node);
  for (const cache of ['cold', 'warm']) {
    for (const [name, ms] of Object.entries(await jobs[part](node)))
      figures[`${name}, ${cache}`] = ms;
    if (part === 'start' || cache === 'warm')
      await node.stop();
  }
  return figures;
}

/** The stores take turns, so that a change of the machine's speed affects both. */
async function compareStores(nodes, part) {
  const columns = nodes.map(() => []);
  for (let left = shortParts.includes(part) ? Number(ROUNDS) : 1; left > 0; --left)
    for (const [i, node] of nodes.entries())
      columns[i].push(await coldAndWarm(node, part));
  printFigures(columns);
}

async function compareErasures(nodes) {
  for (const node of nodes) {
    await node.restart(true);
    printRow(`ms, ${node.count / 1e6} million messages`,
      ['1 user', '64 users', 'ratio', `target ${ratioMax}`]);
    printFigures([[await jobs.erase(node)], [await jobs.erase(node, 64)]]);
    await node.stop();
  }
}

const parts = PARTS.split(' ');
assert.ok(parts.every((x) => allParts.includes(x)), `PARTS can have: ${allParts.join(' ')}`);
const folder = DATA ?? mkdtempSync(join(tmpdir(), 'large-store-'));
const nodes = MILLIONS.split(' ').map((x) => new StoreNode(join(folder, `m${x}`), x * 1e6));
try {
  for (const node of nodes)
    await prepare(node);
  printRow('ms', [...nodes.map((x) => `${x.count / 1e6} million`), 'ratio', `target ${ratioMax}`]);
  for (const part of allParts.filter((x) => parts.includes(x)))
    await (part === 'erase-many' ? compareErasures(nodes) : compareStores(nodes, part));
} finally {
  await Promise.allSettled(nodes.filter((x) => x.child).map((x) => x.stop()));
  if (DATA === undefined)
    rmSync(folder, { recursive: true });
}
