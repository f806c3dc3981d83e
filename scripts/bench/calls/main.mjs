// The measurements of scripts/bench/calls.sh. docs/design/benchmarks.md describes the method.
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { binFolder } from '../../../tests/e2e/support/node_process.mjs';
import { chooseSeed } from '../../../tests/e2e/support/seed.mjs';
import { becomeIdle, range } from '../processor-time.mjs';
import { callsOf, gapsOf, withInputs } from './catalog.mjs';
import { Scene } from './scene.mjs';
import { startOnCopy } from './store.mjs';
import { timeCall } from './timing.mjs';

const { OLD, ONLY = '', ROUNDS = '5' } = process.env;
const oldScale = 100;
const seed = chooseSeed(1);
const work = mkdtempSync(join(tmpdir(), 'jindou-calls-'));
process.on('exit', () => rmSync(work, { recursive: true, force: true }));

const backEnd = createServer((request, response) => request.resume().on('end', () => response.end('{}')));
await once(backEnd.listen(0, '127.0.0.1'), 'listening');
const options = [`--webhook.http-addr=http://127.0.0.1:${backEnd.address().port}/`, '--webhook.focus-events=msg.notify,msg.push'];

async function sceneOf(name, build, scale) {
  const folder = join(work, name);
  const { node, ids } = await startOnCopy(build, scale, folder, options);
  const scene = new Scene({ node, ids, scale, folder, seed });
  await scene.addTraffic();
  return Object.assign(scene, { title: name, calls: await callsOf(node) });
}

/** Runs the call on each node that has it, in turn. Returns the lowest values of each node, because other work only adds time. */
async function measure(scenes, call) {
  const able = scenes.filter((x) => x.calls.some(({ kind, id }) => kind === call.kind && id === call.id));
  const samples = able.map(() => []);
  for (const round of range(call.once ? 1 : Number(ROUNDS)))
    for (const [i, scene] of able.entries())
      samples[i].push(await timeCall(scene, call, round).catch((e) => { throw new Error(`${scene.title}: ${e.message}`); }));
  const summary = (all) => ({ firstMs: all[0].ms,
    ...Object.fromEntries(Object.keys(all[0]).map((name) => [name, Math.min(...all.map((x) => x[name]))])) });
  return { call, ...Object.fromEntries(able.map((x, i) => [x.title, summary(samples[i])])) };
}

const columns = [
  ['growth', (x) => x.old.ms / x.small.ms],
  ['small ms', (x) => x.small.ms],
  ['old ms', (x) => x.old.ms],
  ['first ms', (x) => x.old.firstMs],
  ['elapsed', (x) => x.old.elapsedMs],
  ['KiB', (x) => x.old.bytes / 1024],
  ...OLD ? [['OLD ms', (x) => x.release?.ms], ['OLD/old', (x) => x.release && x.release.ms / x.old.ms]] : []];

function print(results) {
  const [[, growth]] = columns;
  const line = (cells, rest) => console.log(`${cells.map((x) => x.padStart(9)).join('')}  ${rest}`);
  line(columns.map(([title]) => title), 'call');
  for (const x of results.toSorted((a, b) => growth(b) - growth(a)))
    line(columns.map(([, of]) => of(x)?.toFixed(2) ?? '-'), x.call.name + (x.call.grows ? ` (${x.call.grows})` : ''));
}

const scenes = [await sceneOf('small', binFolder, 1), await sceneOf('old', binFolder, oldScale),
  ...OLD ? [await sceneOf('release', OLD, oldScale)] : []];
for (const { node } of scenes)
  await becomeIdle(node);

// An erasure leaves background work, which would count for the calls after it.
const turnOf = (x) => (x.stopped ? 2 : Number(x.last ?? false));
const chosen = withInputs(scenes[0].calls).filter((x) => new RegExp(ONLY).test(x.name)).sort((a, b) => turnOf(a) - turnOf(b));
const [results, failures] = [[], gapsOf(scenes[0].calls)];
for (const call of chosen.filter((x) => x.make))
  await measure(scenes, call).then((x) => results.push(x), (e) => failures.push(`${call.name}: ${e.message}`));

print(results);
for (const { name, reason } of chosen.filter((x) => x.reason))
  console.log(`not timed: ${name} ${reason}`);
if (chosen.length === 0)
  failures.push('ONLY matches no call');
for (const x of failures)
  console.error(`FAILED: ${x}`);
process.exit(failures.length > 0 ? 1 : 0);
