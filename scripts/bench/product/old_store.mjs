// Helper for product.sh and many-cores.sh. It makes the old store unless the cache has it, and converts a copy for
// each build. The release in OLD makes the store, so that all builds can open it.
// usage: node scripts/bench/product/old_store.mjs WORK ACTIVE NAME=BUILD ...
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

import { secretFile } from '../../../tests/e2e/support/jwt.mjs';
import { PushProviders } from '../../../tests/e2e/support/push_providers.mjs';
import { ask } from '../../../tests/e2e/support/shell.mjs';
import { callAll } from './calls.mjs';
import { copyStore, startNodes, stopNodes } from './nodes.mjs';
import { Population } from './population.mjs';

const [work, active, ...named] = process.argv.slice(2);
const builds = named.map((x) => x.split(/=(.*)/));
const { REGISTERED = '1000000', CHATS = '40', NODES = '1', CACHE = 'build/bench', RAFT_GROUPS } = process.env;
const population = new Population(Number(REGISTERED), Number(active), Number(CHATS));

/** These options only save time and memory. They do not change what is stored. */
const quickly = ['--retention.delete-rate=1000000', '--storage.reserve-bytes=0',
  '--storage.checkpoint-bytes=67108864', '--storage.cache-kib=524288',
  '--cluster.snapshot-rate=0', '--channel.idle-time=10s'];

/** Runs a step, and prints its time. */
async function step(name, run) {
  const begun = Date.now();
  await run();
  console.error(`old store: ${name} in ${Math.round((Date.now() - begun) / 1e3)} s`);
}

/** Has the logs trimmed, and waits until all nodes have erased their rows. */
async function trim(nodes) {
  await callAll(nodes[0].http, population.renames(`token: ${nodes[0].token}`));
  const time = Date.now() / 1e3;
  for (const node of nodes)
    while (await node.metric('jindou_erased_timestamp_seconds') < time)
      await sleep(250);
}

/** A store of an earlier level is read once after its upgrade. A control value has the rest of each such job. */
function hasUpgradeWork(node) {
  return execFileSync('sqlite3', ['-readonly', join(node.dataFolder, 'store.db'),
    "SELECT 1 FROM control WHERE name IN ('quote scan', 'reversed-chats') AND length(value) > 0"]).length > 0;
}

/** Raises the store to the build's level, and leaves it without any background work. */
async function settle(build, store, count) {
  const nodes = await startNodes(build, store, count,
    [...quickly, '--storage.fold-age=100ms', '--storage.cut-age=10ms']);
  if (count > 1)
    await ask(nodes[0], 'upgrade finalize');
  await trim(nodes);
  while (nodes.some(hasUpgradeWork))
    await sleep(1_000);
  for (const node of nodes)
    for (let before = -1, steps = -2; steps !== before; await sleep(500))
      [before, steps] = [steps, await node.metric('jindou_fold_steps_total')];
  await stopNodes(nodes);
  return nodes;
}

/** Gives the stopped nodes the page size of their build. */
function shrink(nodes) {
  for (const x of nodes)
    execFileSync(x.program, [`--node.data-dir=${x.dataFolder}`, '--shrink'], { stdio: 'ignore' });
}

async function fill(build, store) {
  const providers = await PushProviders.start();
  const { secret, option } = secretFile(providers.folder);
  try {
    const nodes = await startNodes(build, store, 1,
      [...quickly, option, ...providers.options(['webpush'])]);
    const [{ clientApi, http, token }] = nodes;
    // The chats come first, so that nobody gets a push.
    await step('chats', () => callAll(http, population.chats(`token: ${token}`)));
    await step('users', () =>
      callAll(clientApi, population.logins(secret, providers.device('webpush').registration)));
    await stopNodes(nodes);
  } finally {
    providers.close();
  }
}

/** Returns the cached store of `count` nodes. A cluster grows from the single node. */
async function cached(build, count) {
  const folder = join(CACHE, `old-store-${REGISTERED}-${active}-${CHATS}-${count}`
    + (RAFT_GROUPS ? `-${RAFT_GROUPS}` : ''));
  if (existsSync(folder))
    return folder;
  // In memory, an fsync costs nothing.
  const draft = mkdtempSync(join(existsSync('/dev/shm') ? '/dev/shm' : tmpdir(), 'jindou-bench-'));
  process.on('exit', () => rmSync(draft, { recursive: true, force: true }));
  if (count === 1)
    await fill(build, draft);
  else
    copyStore(await cached(build, 1), draft);
  await step(`background work of ${count} node(s)`, () => settle(build, draft, count));
  mkdirSync(CACHE, { recursive: true });
  rmSync(`${folder}.part`, { recursive: true, force: true });
  copyStore(draft, `${folder}.part`);
  renameSync(`${folder}.part`, folder);
  rmSync(draft, { recursive: true });
  return folder;
}

const original = await cached(process.env.OLD || builds[0][1], Number(NODES));
for (const [name, build] of builds) {
  const copy = join(work, `store.${name}`);
  copyStore(original, copy);
  await step(`copy for the build ${name}`, async () => {
    const nodes = await settle(build, copy, Number(NODES));
    if (process.env.SHRINK)
      shrink(nodes);
  });
}
