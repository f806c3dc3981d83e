// Makes the stores, keeps them in the cache, and starts a node on a copy.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

import { freeAddresses } from '../../../tests/e2e/support/cluster.mjs';
import { settleNode } from '../../../tests/e2e/support/settle.mjs';
import { becomeIdle } from '../processor-time.mjs';
import { copyStore, startNodes } from '../product/nodes.mjs';
import { callsOf } from './catalog.mjs';
import { fill } from './content.mjs';

const { CACHE = 'build/bench' } = process.env;

/** Starts the whole product without rate limits, and waits for the work that follows a start. */
async function start(build, store, options) {
  const [address] = await freeAddresses(1);
  const [node] = await startNodes(build, store, 1, [`--node.public-url=http://${address}`, `--client-api.addr=${address}`,
    '--client-api.calls-per-second=0', '--client-api.groups-on=true', '--rates.user-per-second=0', '--rates.new-contacts-per-day=0',
    '--storage.reserve-bytes=0', '--backup.free-bytes-min=0', ...options]);
  while (await node.metric('jindou_search_incomplete') !== 0)
    await sleep(250);
  return node;
}

async function compact(build, store, options) {
  const node = await start(build, store, [...options, '--backup.dir=', '--storage.fold-age=100ms', '--storage.cut-age=10ms']);
  for (let before = -1, steps = -2; steps !== before; await sleep(500))
    [before, steps] = [steps, await node.metric('jindou_fold_steps_total')];
  await node.stop();
}

/** Returns the folder of the store that `build` has filled. A change of the content gives it another name. */
async function cachedStore(build, scale, options) {
  const [version] = /\d[\d.]+/.exec(execFileSync(join(build, 'jindou-node'), ['--version'], { encoding: 'utf8' }));
  const hash = createHash('sha256').update(readFileSync(new URL('content.mjs', import.meta.url))).digest('hex');
  const folder = join(CACHE, `calls-${version}-${hash.slice(0, 8)}-${scale}`);
  if (existsSync(folder))
    return folder;
  console.error(`filling ${folder}`);
  const draft = `${folder}.part`;
  rmSync(draft, { recursive: true, force: true });
  mkdirSync(draft, { recursive: true });
  const node = await start(build, draft, [...options, '--backup.dir=']);
  const ids = await fill(node, scale, (await callsOf(node)).map((x) => x.id));
  writeFileSync(join(draft, 'ids.json'), JSON.stringify(ids));
  await settleNode(node);
  await node.stop();
  await compact(build, draft, options);
  renameSync(draft, folder);
  return folder;
}

/** Returns an idle node on a copy of its store in `folder`, and the ids of `fill`. */
export async function startOnCopy(build, scale, folder, options) {
  copyStore(await cachedStore(build, scale, options), folder);
  const node = await start(build, folder, [...options, `--backup.dir=${join(folder, 'backups')}`]);
  await becomeIdle(node);
  return { node, ids: JSON.parse(readFileSync(join(folder, 'ids.json'), 'utf8')) };
}
