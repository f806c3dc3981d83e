// The measurement of scripts/bench/answers.sh.
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

import { Jindou } from '../../sdk/server/build/index.js';
import { eventually, NodeProcess } from '../../tests/e2e/support/node_process.mjs';
import { processorNs } from '../../tests/e2e/support/thread_files.mjs';
import { becomeIdle, range } from './processor-time.mjs';

const [streams, rate, seconds] = Object.entries({ STREAMS: 500, RATE: 30, DURATION: 30 })
  .map(([name, usual]) => Number(process.env[name] ?? usual));
const p99MsMax = 400;

/** All tokens have the same size, so the offset of a delta says which ones it has. */
const tokenBytes = 5;
const tokens = range(Math.round(rate * seconds)).map((i) => `${(i % 36 ** 4).toString(36).padStart(4, '0')} `);
const whole = tokens.join('');

const node = await NodeProcess.start('--gateway.connections-per-ip-max=100000', ...process.argv.slice(2));
const chat = new Jindou(`http://${node.http}`, { token: node.token, fetch: process.env.FETCH === 'global' ? undefined : plainFetch });
const latencies = new Float32Array(streams * tokens.length);
let [measured, deltas] = [0, 0];

const jsonHeaders = new Map([['content-type', 'application/json']]);
const idleSockets = [];

/** Stands in for `fetch`, which would take a whole core from the node. */
function plainFetch(url, { body, signal }) {
  const [host, port] = node.http.split(':');
  let socket;
  do
    socket = idleSockets.shift() ?? connect({ host, port, noDelay: true }).setEncoding('latin1').unref();
  while (socket.destroyed);
  socket.write(`POST ${url.slice(url.indexOf('/', 7))} HTTP/1.1\r\nhost: ${node.http}\r\ntoken: ${node.token}\r\n`
    + `content-length: ${Buffer.byteLength(body)}\r\n\r\n${body}`);
  return new Promise((resolve, reject) => {
    let text = '';
    signal.onabort = () => socket.destroy(signal.reason);
    socket.removeAllListeners('data').removeAllListeners('error').on('error', reject).on('data', (part) => {
      const [head, content] = (text += part).split('\r\n\r\n');
      if (!(content?.length >= /content-length: (\d+)/i.exec(head)?.[1]))
        return;
      idleSockets.push(socket);
      const status = Number(head.slice(9, 12));
      resolve({ ok: status === 200, status, headers: jsonHeaders, text: () => content });
    });
  });
}

/** One stream and its reader. */
class Answer {
  writtenAt = new Float64Array(tokens.length);
  written = 0;
  /** What the reader has got, and how much it has got twice. */
  text = '';
  doubledBytes = 0;
  hasEnded = false;

  constructor(uid) {
    this.uid = uid;
  }

  async open() {
    await node.addUsers(this.uid);
    // The client would keep each event and frame.
    Object.assign(await node.login(this.uid), { events: { push: (x) => this.read(x) }, frames: { push() {} } });
    this.stream = await chat.stream({ sender: 'bot', to: this.uid, stoppableBy: [this.uid] });
  }

  /** Writes the tokens that are due. */
  write(count, now) {
    for (; this.written < Math.min(count, tokens.length); ++this.written) {
      this.writtenAt[this.written] = now;
      this.stream.write(tokens[this.written]).catch((error) => { this.error ??= error; });
    }
    if (this.written === tokens.length)
      this.closed ??= this.stream.close().catch((error) => { this.error ??= error; });
  }

  read({ type, data }) {
    this.hasEnded ||= type === 'stream.close';
    if (type !== 'stream.delta')
      return;
    const now = performance.now();
    const { offset, payload: { delta } } = JSON.parse(data);
    const known = Math.min(Math.max(this.text.length - offset, 0), delta.length);
    for (let at = offset + known; at < offset + delta.length; at += tokenBytes)
      latencies[measured++] = now - this.writtenAt[at / tokenBytes];
    this.doubledBytes += known;
    this.text += delta.slice(known);
    deltas += 1;
  }
}

/** One timer serves all streams. They begin one after the other within a second. */
async function writeAll(answers) {
  const began = performance.now();
  let behindMs = 0;
  for (let last = began; answers.some((x) => !x.closed);) {
    await sleep(5);
    const now = performance.now();
    [behindMs, last] = [Math.max(behindMs, now - last), now];
    answers.forEach((x, i) => x.write(Math.ceil(((now - began) / 1_000 - i / streams) * rate), now));
  }
  await Promise.all(answers.map((x) => x.closed));
  if (answers.some((x) => x.error))
    throw answers.find((x) => x.error).error;
  await eventually(() => answers.every((x) => x.hasEnded), 'the end at each reader');
  return behindMs;
}

async function usage() {
  const { user, system } = process.cpuUsage();
  return { time: performance.now() / 1_000, node: processorNs([node]) / 1e9, driver: (user + system) / 1e6,
    entries: await node.metric('jindou_entries_applied_total') };
}

const storeBytes = () => node.metric('jindou_store_bytes{kind="used"}');

/** The node frees the pieces in the background. Returns the size when it has stayed the same for 10 seconds. */
async function settledStoreBytes() {
  for (let size = await storeBytes(), same = 0; ; await sleep(1_000)) {
    const next = await storeBytes();
    [size, same] = [next, next === size ? same + 1 : 0];
    if (same > 10)
      return size;
  }
}

async function countWrongInHistory(answers) {
  let res = 0;
  for (const { uid } of answers) {
    const stored = await Array.fromAsync(chat.history({ between: ['bot', uid] }));
    res += Number(stored.length !== 1 || stored[0].text !== whole || stored[0].streaming);
  }
  return res;
}

try {
  const answers = range(streams).map((i) => new Answer(`reader${i}`));
  for (let first = 0; first < streams; first += 20)
    await Promise.all(answers.slice(first, first + 20).map((x) => x.open()));
  await becomeIdle(node);
  const [bytesBefore, before] = [await storeBytes(), await usage()];
  const behindMs = await writeAll(answers);
  const after = await usage();
  const spent = (name) => after[name] - before[name];
  const sum = (count) => answers.reduce((all, x) => all + count(x), 0);

  const sorted = latencies.subarray(0, measured).sort();
  const [p50, p99] = [0.5, 0.99].map((x) => sorted[Math.floor(x * (measured - 1))]);
  console.log(`${streams} streams of ${rate} tokens a second for ${seconds} s: ${measured} tokens in ${deltas} deltas`);
  console.log(`from write to the reader: P50 ${Math.round(p50)} ms, P99 ${Math.round(p99)} ms.`
    + ` The longest pause of the load generator was ${Math.round(behindMs)} ms`);
  console.log(`${Math.round(spent('entries') / spent('time'))} log entries a second`);
  console.log(`processor time in ${spent('time').toFixed(1)} s: jindou-node ${spent('node').toFixed(1)} s,`
    + ` the load generator ${spent('driver').toFixed(1)} s`);
  const [lost, doubled] = [sum((x) => whole.length - x.text.length), sum((x) => x.doubledBytes)];
  const [wrong, wrongStored] = [sum((x) => Number(x.text !== whole)), await countWrongInHistory(answers)];
  console.log(`${lost} bytes lost, ${doubled} doubled. Wrong texts: ${wrong} at the readers, ${wrongStored} in the history`);
  const growth = await settledStoreBytes() - bytesBefore;
  console.log(`after the end, the store has grown by ${(growth / (streams * whole.length)).toFixed(1)} bytes for each byte of text`);
  if (doubled + wrong + wrongStored > 0)
    throw new Error('text is lost or doubled');
  if (p99 >= p99MsMax)
    throw new Error(`the P99 is not below ${p99MsMax} ms`);
} finally {
  await node.discard();
}
