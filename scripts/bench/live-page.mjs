// The measurements of scripts/bench/live-page.sh. docs/design/benchmarks.md describes the method.
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';

import { sendText, signerOptions } from '../../tests/e2e/support/chat_page.mjs';
import { launchBrowser } from '../../tests/e2e/support/console.mjs';
import { HostSite } from '../../tests/e2e/support/host_page.mjs';
import { NodeProcess } from '../../tests/e2e/support/node_process.mjs';

const seconds = Number(process.env.SECONDS_AT_RATE ?? 30);
const total = Number(process.env.MESSAGES ?? 72_000);
const rate = 20, shareMax = 0.25, growthMax = 1.1;

/** The list shows this many messages, so each message of a burst gets its row. */
const burst = 100;

const textOf = (i) => `Message ${i}: ${'keep going, '.repeat(i % 5)}you can do it`;

/** Keeps the page's socket, so that `feed` can play the node. */
const keepSocket = `globalThis.WebSocket = class extends WebSocket {
  constructor(url) { super(url); globalThis.socket = this; } };`;

/** Runs in the page. Each message has a new sender. It ends when the last one is shown. */
async function feed([first, texts]) {
  texts.forEach((content, i) => globalThis.socket.onmessage({ data: JSON.stringify({ method: 'recv', params: {
    header: {}, messageId: `${first + i}`, messageSeq: first + i, timestamp: Math.floor(Date.now() / 1000),
    channelId: 'spin', channelType: 2, fromUid: `u${first + i}`, fromName: `Viewer ${first + i}`,
    payload: btoa(JSON.stringify({ type: 1, content })) } }) }));
  const { shadowRoot } = globalThis.document.querySelector('jindou-chat');
  while (!shadowRoot.querySelector(`[data-seq="${first + texts.length - 1}"]`))
    await new Promise((done) => { setTimeout(done, 20); });
}

async function metricsOf(devTools) {
  const { metrics } = await devTools.send('Performance.getMetrics');
  return Object.fromEntries(metrics.map((x) => [x.name, x.value]));
}

/** `ThreadTime` is processor time, so other work on the machine does not count. */
async function measureThread(node, tab, devTools) {
  const send = (i) => sendText(node, `u${i}`, 'spin', textOf(i), { channel_type: 2 });
  const [before, began, calls, sent] = [await metricsOf(devTools), Date.now(), tab.urls.length, []];
  for (let i = 1; i <= rate * seconds; i += 1) {
    await sleep(began + (i * 1000) / rate - Date.now());
    sent.push(send(i));
  }
  await Promise.all(sent);
  await tab.shows('.message', textOf(rate * seconds));
  const share = ((await metricsOf(devTools)).ThreadTime - before.ThreadTime) / seconds;
  console.log(`${rate} messages a second from the node, for ${seconds} s: ${(100 * share).toFixed(1)} % `
    + `of the main thread, ${tab.urls.length - calls} requests`);
  return share;
}

async function measureMemory(tab, devTools) {
  const [first, heaps] = [rate * seconds + 1, []];
  for (let done = 0; done < total;) {
    const texts = Array.from({ length: burst }, (_, i) => textOf(first + done + i));
    await tab.page.evaluate(feed, [first + done, texts]);
    done += burst;
    if (done % (total / 6) >= burst) continue;
    await devTools.send('HeapProfiler.collectGarbage');
    const { JSHeapUsedSize: bytes, Nodes: nodes } = await metricsOf(devTools);
    console.log(`after ${done} messages, fed faster than in real time: ${(bytes / 1e6).toFixed(2)} MB of heap, ${nodes} DOM nodes`);
    heaps.push(bytes);
  }
  return heaps.at(-1) / heaps[0];
}

const node = await NodeProcess.start(...signerOptions, '--cluster.groups=4');
const [site, browser] = await Promise.all([HostSite.start(node), launchBrowser()]);
try {
  await node.must('/channel/set', { channel_id: 'spin', name: 'Spin class', admins: ['coach'], public_read: 1, public_write: 1 });
  const tab = await site.open({ after() {} }, browser, { html: site.element('ann', 'live="spin"'), js: keepSocket });
  await tab.shows('.watchers', '1');
  const devTools = await tab.page.context().newCDPSession(tab.page);
  await devTools.send('Performance.enable');
  const share = await measureThread(node, tab, devTools);
  const growth = await measureMemory(tab, devTools);
  assert.deepEqual(tab.problems, []);
  assert.ok(share <= shareMax, 'the page takes more than a quarter of the main thread');
  assert.ok(growth <= growthMax, 'the heap grows by more than a tenth');
} finally {
  await browser.close();
  await site.close();
  await node.discard();
}
