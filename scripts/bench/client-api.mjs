// The measurements of scripts/bench/client-api.sh.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { Worker, isMainThread, parentPort, workerData } from 'node:worker_threads';

import { httpCall } from '../../tests/e2e/support/http_call.mjs';
import { NodeProcess } from '../../tests/e2e/support/node_process.mjs';
import { processorNs } from '../../tests/e2e/support/thread_files.mjs';

const rounds = Number(process.env.ROUNDS ?? 5);
const runMs = 1_000 * Number(process.env.SECONDS_LONG ?? 3);
const page = { channel_id: 'team', channel_type: 2, limit: Number(process.env.ROWS ?? 20) };
const readers = Array.from({ length: 50 }, (_, i) => `reader${i}`);
const floodConnections = 64;

const quantile = (all, q) => [...all].sort((a, b) => a - b)[Math.floor(q * (all.length - 1))];

/** Each function returns the arguments of `httpCall` for a page of history. */
const requests = {
  manager: (node, uid) => [node.http, '/channel/messagesync', { headers: { token: node.token },
    body: JSON.stringify({ ...page, login_uid: uid, include_deleted: 1, peer_channel_id: 1 }) }],
  client: (node, uid) => [node.clientApi, '/channel/messagesync', { body: JSON.stringify(page),
    headers: { authorization: `Bearer ${uid}-token`, 'x-uid': uid, 'x-device-flag': '1' } }],
};

async function start(...options) {
  const node = await NodeProcess.start('--client-api.addr=127.0.0.1:0',
    '--storage.reserve-bytes=0', ...options);
  await node.addUsers('flooder', ...readers);
  await node.must('/channel', { ...page, subscribers: ['flooder', ...readers] });
  const payload = btoa(JSON.stringify({ type: 1, content: 'x'.repeat(100) }));
  for (let i = 0; i < 200; ++i)
    await node.must('/message/send', { ...page, from_uid: readers[0], payload });
  return node;
}

/** Lets each user read pages for one run. Returns the latencies in milliseconds. */
async function read(users, requestOf, pauseMs = 0) {
  const [latencies, end] = [[], performance.now() + runMs];
  await Promise.all(users.map(async (uid) => {
    for (let began; (began = performance.now()) < end;) {
      const { status, text } = await httpCall(...requestOf(uid));
      assert.equal(status, 200, text);
      latencies.push(performance.now() - began);
      if (pauseMs > 0)
        await sleep(pauseMs * (0.5 + Math.random()));
    }
  }));
  return latencies;
}

/** Prints the medians of two series, and fails the run if their ratio is too high. */
function report(what, [base, other], ratioMax) {
  const [a, b] = [quantile(base, 0.5), quantile(other, 0.5)];
  const good = b / a <= ratioMax;
  console.log(`${what}: ${a.toFixed(2)} and ${b.toFixed(2)}, ratio ${(b / a).toFixed(2)} `
    + `(target at most ${ratioMax})${good ? '' : ' MISSED'}`);
  if (!good)
    process.exitCode = 1;
}

async function compareCost(node) {
  const costs = { manager: [], client: [] };
  for (let round = 0; round < rounds; ++round)
    for (const [api, all] of Object.entries(costs)) {
      const before = processorNs([node]) / 1e3;
      const { length } = await read(readers.slice(0, 16), (uid) => requests[api](node, uid));
      all.push((processorNs([node]) / 1e3 - before) / length);
    }
  report(`microseconds per page of ${page.limit}, manager API and client API`,
    Object.values(costs), 1.2);
}

/** Runs in a thread of its own, so that it does not delay the measuring thread. */
async function flood(request) {
  let [calls, going] = [0, true];
  parentPort.once('message', () => { going = false; });
  await Promise.all(Array.from({ length: floodConnections }, async () => {
    for (; going; ++calls)
      await httpCall(...request);
  }));
  parentPort.postMessage(calls);
}

async function compareLatency(node) {
  const p99 = { client: [[], []], manager: [[], []] };
  const measure = (flooded) => Promise.all(Object.keys(p99).map(async (api) => p99[api][flooded]
    .push(quantile(await read(readers, (uid) => requests[api](node, uid), 100), 0.99))));
  for (let round = 0; round < rounds; ++round) {
    await measure(0);
    const worker = new Worker(new URL(import.meta.url),
      { workerData: requests.client(node, 'flooder') });
    await once(worker, 'online');
    await measure(1);
    worker.postMessage('stop');
    const [calls] = await once(worker, 'message');
    assert.ok(calls > floodConnections, 'the flood did not run');
    await worker.terminate();
  }
  for (const [api, both] of Object.entries(p99))
    report(`P99 in ms of others in the ${api} API, without and with a flood`, both, 2);
}

if (isMainThread) {
  // The first limit is never reached, but it costs its usual time.
  for (const [compare, ...options] of [[compareCost, '--client-api.calls-per-second=1000000',
    '--client-api.call-burst=0'], [compareLatency]]) {
    const node = await start(...options);
    try {
      await compare(node);
    } finally {
      await node.discard();
    }
  }
} else {
  await flood(workerData);
}
