// @ts-check
// The loads of beside.sh. Each gets new servers, and returns its figures with their units.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

import { binFolder } from '../../../tests/e2e/support/node_process.mjs';
import { usageOf } from '../process-usage.mjs';

/**
 * @typedef {import('./servers.mjs').Server} Server
 * @typedef {[name: string, unit: string, value: number]} Figure
 * @typedef {{ figures: Figure[], faults?: Record<string, number> }} Result
 */

const seconds = Number(process.env.SECONDS_EACH ?? 15);
// v3 needs several seconds for the first messages of 500 new chats.
const warmUpSeconds = 10;
const timed = ['--runs=1', `--warmup=${warmUpSeconds}s`, `--duration=${seconds}s`, '--drain-max=20s'];

/** Returns what all servers have used so far. @param {Server[]} servers */
const usage = (servers) => servers.reduce((sum, { child }) => ({
  ...sum,
  processor: sum.processor + (usageOf(child)?.seconds ?? NaN),
  written: sum.written + Number(/^write_bytes: (\d+)/m.exec(readFileSync(`/proc/${child.pid}/io`, 'utf8'))?.[1]),
}), { time: performance.now() / 1e3, processor: 0, written: 0 });

/** Returns the figures of the time after the warm-up. @type {(servers: Server[]) => Promise<Figure[]>} */
async function costs(servers) {
  await sleep(warmUpSeconds * 1e3);
  const from = usage(servers);
  await sleep(seconds * 1e3 - 200);
  const to = usage(servers);
  return [['processor', 'cores', (to.processor - from.processor) / (to.time - from.time)],
    ['disk writes', 'MB/s', (to.written - from.written) / (to.time - from.time) / 1e6]];
}

/**
 * Runs jindou-bench, and keeps those of its figures that match `wanted`.
 * @type {(servers: Server[], wanted: RegExp, words: string[]) => Promise<Result>}
 */
async function bench(servers, wanted, words) {
  const [{ tcp, http, tokens }] = servers;
  const child = spawn(join(binFolder, 'jindou-bench'),
    [...words, '--json', `--addr=${tcp}`, ...tokens ? [`--http=${http}`] : []]);
  let said = '';
  /** @type {Promise<Figure[]> | undefined} */
  let used;
  child.stderr.on('data', (x) => {
    said += x;
    if (/warm/i.test(said))
      used ??= costs(servers);
  });
  const [out] = await Promise.all([text(child.stdout), once(child, 'close')]);
  const figures = await used ?? [];
  if (out === '')
    throw new Error(`jindou-bench ${words[0]} has failed: ${said.slice(-600)}`);
  const report = JSON.parse(out);
  for (const { name, unit, median } of report.figures)
    figures.push(...(wanted.exec(name) ?? []).map((x) => /** @type {Figure} */ ([x, unit, median])));
  return { figures, faults: report.faults };
}

/** In a cluster, the receivers use another node than the senders. @param {string[]} more */
const pairs = (...more) => (/** @type {Server[]} */ servers) => {
  const run = () => bench(servers, /delivered$|ack.p50$|ack.p99$/, ['pairs', '--pairs=500', '--payload=1024', ...timed,
    `--receivers-addr=${(servers[1] ?? servers[0]).tcp}`, ...more]);
  // On a slow machine, a new cluster of v3 rejects some of its first logins.
  return run().catch(run).catch(run);
};

/** Returns whether the server has stored a message in a chat. @type {(to: Server, chat: number) => Promise<boolean>} */
async function stores({ http }, chat) {
  const body = JSON.stringify({ from_uid: `from${chat}`, channel_id: `to${chat}`, channel_type: 1, payload: btoa('text') });
  try {
    const response = await fetch(`http://${http}/message/send`, { method: 'POST', body, signal: AbortSignal.timeout(10_000) });
    // v3 rejects a message with status 200 and another reason.
    return response.ok && ((await response.json()).reason ?? 1) === 1;
  } catch {
    return false;
  }
}

/** Tries again every 200 ms, also while earlier tries wait. @type {(to: Server, chat: number) => Promise<void>} */
async function firstStored(to, chat) {
  const { promise, resolve } = Promise.withResolvers();
  for (let i = 0; i < 900; ++i) {
    stores(to, chat).then((x) => x && resolve(true));
    if (await Promise.race([promise, sleep(200)]))
      return;
  }
  throw new Error('a chat has taken no message for three minutes');
}

/**
 * Measures the time from the kill of a node until each of 64 chats has stored a message. The node leads a third of them.
 * @param {Server[]} servers
 */
async function failover([first, , third]) {
  const writeToAll = (/** @type {Server} */ to) => Promise.all(Array.from({ length: 64 }, (_, chat) => firstStored(to, chat)));
  await writeToAll(first);
  await sleep(warmUpSeconds * 1e3);
  third.child.kill('SIGKILL');
  const begin = performance.now();
  await writeToAll(first);
  return { figures: [/** @type {Figure} */ (['time', 's', (performance.now() - begin) / 1e3])] };
}

/** @type {Record<string, { nodes: number, tokens?: boolean, run: (servers: Server[]) => Promise<Result> }>} */
export const loads = {
  'everyday-1': { nodes: 1, run: pairs('--rate=1000') },
  'everyday-3': { nodes: 3, run: pairs('--rate=1000') },
  'highest-1': { nodes: 1, run: pairs('--window=1') },
  'highest-3': { nodes: 3, run: pairs('--window=1') },
  chat: { nodes: 1, run: (all) => bench(all, /ack.p50$/,
    ['chat', '--users=3000', '--rate=300', '--steps=0', `--pid=${all[0].child.pid}`, ...timed]) },
  fanout: { nodes: 1, run: (all) => bench(all, /deliveries$/, ['fanout', '--window=16', ...timed]) },
  // The connections would reuse the memory that the calls for their tokens have freed.
  idle: { nodes: 1, tokens: false, run: (all) => bench(all, /bytes_per_user$/,
    ['idle', '--users=8000', `--pid=${all[0].child.pid}`]) },
  failover: { nodes: 3, run: failover },
};
