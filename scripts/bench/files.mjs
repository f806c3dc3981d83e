// The measurements of scripts/bench/files.sh.
import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { Worker, isMainThread, parentPort, workerData } from 'node:worker_threads';

import { eventually, NodeProcess } from '../../tests/e2e/support/node_process.mjs';
import { processorNs } from '../../tests/e2e/support/thread_files.mjs';

const rounds = Number(process.env.ROUNDS ?? 5);
const runMs = 1_000 * Number(process.env.SECONDS_LONG ?? 2);
const chat = { channel_id: 'team', channel_type: 2, login_uid: '____system' };

/** 50 uploads and 50 downloads move this much ten times a second. */
const slow = { pairs: 50, stepBytes: 10_000, stepMs: 100, fileBytes: 10e6 };

const median = (all) => [...all].sort((a, b) => a - b)[Math.floor(all.length / 2)];
const announce = (node, size) => node.must('/file/upload', { ...chat, size });
const memoryOf = (node) =>
  1_024 * /VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${node.child.pid}/status`))[1];

/** Prints a figure, and fails the run if it is too high. */
function report(text, value, most) {
  console.log(`${text} ${value.toFixed(2)} (target at most ${most})${value <= most ? '' : ' MISSED'}`);
  if (value > most)
    process.exitCode = 1;
}

function reportRatio(what, series, ratioMax) {
  const [a, b] = series.map(median);
  report(`${what}: ${a.toFixed(2)} and ${b.toFixed(2)}, ratio`, b / a, ratioMax);
}

/** Returns the address of a new file. */
async function storeFile(node, size) {
  const { key, url } = await announce(node, size);
  assert.equal((await fetch(url, { method: 'PUT', body: randomBytes(size) })).status, 200);
  return (await node.must('/file/link', { ...chat, keys: [key] })).files[0].url;
}

/** Serves the node's own folder, with one process and without an access log. */
async function startNginx(folder) {
  const probe = createServer().listen(0, '127.0.0.1');
  await once(probe, 'listening');
  const host = `127.0.0.1:${probe.address().port}`;
  await once(probe.close(), 'close');
  const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi']
    .map((x) => `${x}_temp_path ${folder}/nginx.tmp;`).join(' ');
  writeFileSync(join(folder, 'nginx.conf'), `daemon off; master_process off; pid ${folder}/nginx.pid;
    events {}
    http { sendfile off; access_log off; keepalive_requests 1000000; ${temporary}
      server { listen ${host}; root ${folder}; } }`);
  const child = spawn('nginx', ['-e', 'stderr', '-c', join(folder, 'nginx.conf')], { stdio: 'inherit' });
  await eventually(() => fetch(`http://${host}/files/none`, { method: 'OPTIONS' }).catch(() => false),
    'nginx', 5_000);
  return { child, host };
}

/** Returns the server's microseconds for each download, on 8 connections. */
async function costOf(server, url, count, size) {
  const before = processorNs([server]);
  const { stdout } = await promisify(execFile)('curl', ['--silent', '--noproxy', '*', '--parallel',
    '--parallel-max', '8', '--output', '/dev/null', '--write-out', '%{http_code} %{size_download}\n',
    `${url}&n=[1-${count}]`]);
  const used = processorNs([server]) - before;
  assert.equal(stdout, `200 ${size}\n`.repeat(count));
  return used / 1e3 / count;
}

async function compareDownloads(node, nginx) {
  for (const [size, count] of [[100e3, 5_000], [10e6, 100]]) {
    const url = await storeFile(node, size);
    const costs = [[], []];
    for (let round = 0; round < rounds; ++round) {
      costs[0].push(await costOf(nginx, url.replace(node.clientApi, nginx.host), count, size));
      costs[1].push(await costOf(node, url, count, size));
    }
    reportRatio(`microseconds per download of ${size / 1e3} kB, nginx and the node`, costs, 2);
  }
}

/** Runs in a thread of its own, so that it does not delay the measuring thread. */
function transferSlowly({ uploads, download }) {
  const begin = (method, address, more) => {
    const url = new URL(address);
    const socket = connect(url.port, url.hostname);
    socket.write(`${method} ${url.pathname}${url.search} HTTP/1.1\r\nHost: x\r\n${more}\r\n`);
    return socket;
  };
  const senders = uploads.map((x) => begin('PUT', x, `Content-Length: ${slow.fileBytes}\r\n`));
  const readers = uploads.map(() => begin('GET', download, ''));
  const step = Buffer.alloc(slow.stepBytes);
  // The transfers take turns, as those of independent clients would.
  senders.forEach((sender, i) => setTimeout(() => setInterval(() => {
    sender.write(step);
    readers[i].read(slow.stepBytes);
  }, slow.stepMs), i * slow.stepMs / senders.length));
  setTimeout(() => parentPort.postMessage('running'), 1_000);
}

/** Returns the median time from a SEND to its SENDACK, in milliseconds. */
async function ackTime(client) {
  const times = [];
  for (const end = performance.now() + runMs; performance.now() < end; await sleep(5)) {
    const frame = client.sendFrame('{"type":1,"content":"hello"}', 'ben');
    const began = performance.now();
    client.socket.write(frame);
    while (client.acks.length === 0)
      await once(client.socket, 'data');
    times.push(performance.now() - began);
    assert.equal(client.acks.pop().reason, 1);
  }
  return median(times);
}

async function measureSlowTransfers(node) {
  await node.addUsers('ann', 'ben');
  const client = await node.login('ann');
  const download = await storeFile(node, slow.fileBytes);
  const ended = () => node.metric('jindou_file_transfers_failed_total');
  const [times, growth] = [[[], []], []];
  for (let round = 0; round < rounds; ++round) {
    times[0].push(await ackTime(client));
    const uploads = await Promise.all(Array.from({ length: slow.pairs },
      async () => (await announce(node, slow.fileBytes)).url));
    const [memory, earlier] = [memoryOf(node), await ended()];
    const worker = new Worker(new URL(import.meta.url), { workerData: { uploads, download } });
    await once(worker, 'message');
    times[1].push(await ackTime(client));
    growth.push((memoryOf(node) - memory) / 1e6);
    await worker.terminate();
    await eventually(async () => await ended() === earlier + 2 * slow.pairs,
      'the end of 100 running transfers');
  }
  report('largest growth of the memory with 100 slow transfers, in MB:', Math.max(...growth), 30);
  reportRatio('SENDACK P50 in ms, without and with 100 slow transfers', times, 1.5);
}

if (isMainThread) {
  const node = await NodeProcess.start('--client-api.addr=127.0.0.1:0', '--files.dir=files',
    '--storage.reserve-bytes=0', '--storage.free-bytes-min=0');
  let nginx;
  try {
    // This comes first, because later transfers could reuse the memory of earlier ones.
    await measureSlowTransfers(node);
    nginx = await startNginx(node.dataFolder);
    await compareDownloads(node, nginx);
  } finally {
    nginx?.child.kill();
    await node.discard();
  }
} else {
  transferSlowly(workerData);
}
