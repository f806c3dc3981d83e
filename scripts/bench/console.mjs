// The work of console.sh. Arguments: a data directory and a message count.
import { execFile } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';

import { binFolder, eventually, NodeProcess }
  from '../../tests/e2e/support/node_process.mjs';
import { processorNs } from '../../tests/e2e/support/thread_files.mjs';

const data = resolve(process.argv[2]);
const messages = Number(process.argv[3]);
const actors = Number(process.env.ACTORS ?? 100_000);
const rate = Number(process.env.RATE ?? 1_000);
const rounds = Number(process.env.ROUNDS ?? 5);

const node = new NodeProcess(['--log.level=warn', '--search.on=false',
  '--gateway.connections-per-ip-max=100000', '--channel.idle-time=24h',
  '--gateway.conn-idle-time=24h', '--gateway.first-frame-time=1m',
  '--gateway.connect-timeout=1m']);
rmSync(node.dataFolder, { recursive: true });
node.dataFolder = data;

const some = (n, make) => Array.from({ length: n }, (_, i) => make(i));

// -- the console's route ------------------------------------------------------

const headers = { 'content-type': 'application/json' };

async function post(path, body) {
  const res = await fetch(`http://${node.monitor}/console/api/${path}`,
    { method: 'POST', headers, body: JSON.stringify(body) });
  if (res.status !== 200)
    throw new Error(`${body.line ?? path}: ${res.status} ${await res.text()}`);
  return res;
}

async function logIn() {
  const res = await post('session',
    { secret: readFileSync(join(data, 'look.secret'), 'utf8').trim() });
  headers.cookie = res.headers.get('set-cookie').split(';')[0];
  headers['x-csrf-token'] = (await res.json()).csrf;
}

/** Runs a command, and returns its table with objects as facts and rows. */
async function shell(line) {
  const x = await (await post('shell', { line })).json();
  if (!['ok', 'unhealthy'].includes(x.outcome))
    throw new Error(`${line}: ${x.outcome}: ${x.notes.join(' ')}`);
  return { ...x, facts: Object.fromEntries(x.facts), rows: x.rows.map((row) =>
    Object.fromEntries(row.map((cell, i) => [x.columns[i][0], cell]))) };
}

// -- the load -----------------------------------------------------------------

/** The user `PREFIX_sN` sends to `PREFIX_rN`, who acknowledges. */
function sendInPairs(prefix, ...options) {
  return promisify(execFile)(join(binFolder, 'jindou-bench'),
    ['pairs', '--addr', node.tcp, '--http', node.http, '--manager-token-file',
      join(data, 'manager.token'), '--prefix', prefix, '--runs', '1',
      '--warmup', '0s', '--drain-max', '30s', ...options.map(String)]);
}

const storedMessages = async () => Number((await shell('node')).facts.stored);
const liveActors = async () => (await shell('ps --limit 1')).total;

/** Returns the chat of the first pair, and its newest or oldest message. */
async function messageOf(prefix, option = '') {
  const chat = await shell(`channel channel:${prefix}_s1@${prefix}_r1/1`);
  const { rows } = await shell(`history ${chat.facts.channel} --limit 1 ${option}`);
  return { ...rows[0], channel: chat.facts.channel, to: `${prefix}_r1` };
}

/** Returns the oldest message of the store. */
async function fill() {
  await sendInPairs('first', '--pairs', 1, '--rate', 100, '--duration', '100ms');
  // Each chat has an actor. Users would need too many connections for that.
  for (let n = 0; n < actors; n += 500)
    await node.must('/message/sendbatch', { from_uid: `sender${n}`,
      payload: btoa('hello'), subscribers: some(500, (i) => `user${n + i}`) });
  // Batches have the smallest records, so the traces hold the most messages.
  do
    await sendInPairs('busy', '--window', 16, '--duration', '1s');
  while (await storedMessages() < messages);
  const live = await liveActors();
  if (live < actors)
    throw new Error(`the node has only ${live} actors`);
  console.log(`${live} actors, ${await storedMessages()} messages, of which ${
    (await shell('slow 1')).total} are traced, and ${rate} SENDs/s`);
  return messageOf('first', '--after 0');
}

// -- the pages ----------------------------------------------------------------

/** A request of a page. It repeats after `pause` seconds, or never. */
const ask = (line, pause = Infinity, run = () => shell(line)) =>
  ({ line, pause, run });

/** Like `ask`, but it fails unless `holds` accepts the table. */
const expect = (line, holds, pause) => ask(line, pause, async () => {
  if (!holds(await shell(line)))
    throw new Error(`${line}: the response lacks the expected data`);
});

const hasRows = (x) => x.rows.length > 0;

/** A search continues until it has a row. */
const find = (text) => ask(`find ${text}`, Infinity, async () => {
  let x = await shell(`find -- ${text}`);
  while (!hasRows(x) && x.facts.next)
    x = await shell(`find --after=${x.facts.next} -- ${text}`);
  if (!hasRows(x))
    throw new Error(`find ${text}: nothing is found`);
});

/** The time at which the load stopped. */
let stopped;

/** Each call reads the last two seconds of the load, as a running `tap` does. */
async function tap(name) {
  const line = `tap ${name} --for 5m --max 5000`;
  const startUs = Number(/--after (\d+)/.exec((await shell(line)).next)[1]);
  const began = performance.now();
  return ask(line, 2, () => shell(`${line} --after ${Math.round(
    startUs + 1_000 * ((stopped ?? performance.now()) - began - 2_000))}`));
}

const chart = (since, option = '') => ask('chart connections users messages_in '
  + 'messages_out stored ack_p50 ack_p99 rejected http_errors dropped memory '
  + 'disk_free store_size cpu user_queue channel_queue pusher_queue logins_rejected '
  + `--since ${since} --points 120${option}`, 15);

function nodePages(id) {
  const overview = [ask('node --node all --limit 1000', 5), ask('nodes', 5)];
  const pool = (name) => [ask('pools --limit 1000 --node=all', 5), ask('nodes'),
    expect(`top ${name} --sort rate --limit 50`, hasRows, 5),
    ask(`pools ${name} --limit 1000 --node=all`, 15)];
  const tab = (line, pause) => [ask('nodes'), ask(line, pause)];
  return {
    'overview': [...overview, chart('1h')],
    'overview, 24 hours': [...overview, chart('24h')],
    'user pool': pool('user'),
    'channel pool': pool('channel'),
    'cluster': [ask('nodes', 3), ask('member list --limit 1000', 3),
      ...['raft', 'lag', 'links', 'upgrade status --limit 1000'].map((x) => ask(x, 5))],
    'node': [ask('nodes', 5), ask(`node --node=${id}`, 5),
      ask(`links --node=${id}`, 5), chart('1h', ` --node=${id}`)],
    'connections': [expect('connections --limit 200', hasRows, 5)],
    'rejections': [ask('rejections', 5)],
    'group': [ask('raft 1', 3)],
    'webhooks': tab('webhooks --limit 1000 --node=all', 5),
    'backups': [...tab('backups --limit 1000', 5), ask('backups list --limit 20', 15)],
    'options': tab('config --limit 1000', 15),
    'warnings': tab('recent warnings --limit 20', 5),
    'admin actions': tab('recent actions --limit 20', 5),
    'quarantine': tab('quarantine ls --limit 1000 --node=all', 15),
  };
}

function messagePages(oldest, traced) {
  const channel = `channel:${traced.channel}`;
  return {
    'slowest, 1 minute': [ask('slow --since 1m --limit 100')],
    'slowest, 10 minutes': [expect('slow --since 10m --limit 100', hasRows)],
    'message with why': [ask(`channel ${channel} members --limit 12`),
      expect(`message ${channel} ${traced.seq} --limit 1000`,
        (x) => x.facts.trace === 'complete'),
      expect(`why ${channel} ${traced.seq} user:${traced.to} --limit 200`, hasRows)],
    'search for a uid': [find(oldest.from)],
    'search for a channel': [find(oldest.channel)],
    'search for the oldest id': [find(oldest.message_id)],
    'search for the oldest number': [find(oldest.number)],
  };
}

async function peoplePages(id, live) {
  const [user, channel] = [`user:${live.from}`, `channel:${live.channel}`];
  const ofUser = [ask(`show ${user} --limit 1000`, 3), ask(`user ${user}`, 5),
    ask(`events ${live.from} --limit 20`, 5),
    expect(`user ${user} conversations --limit 20`, hasRows, 15)];
  const ofChannel = [expect(`history ${channel} --limit 20`, hasRows, 5),
    ask(`channel ${channel}`, 15)];
  return {
    'actor': [ask('nodes'), ask(`show ${user} --node=${id}`, 3),
      ask(`queue ${user} --node=${id} --head 100`, 3)],
    'users': [expect('users --limit 20', hasRows, 15)],
    'user': ofUser,
    'user with tap': [...ofUser, await tap(user)],
    'channels': [expect('channels --limit 20', hasRows, 15)],
    'channel': ofChannel,
    'channel with tap': [...ofChannel, await tap(channel)],
  };
}

// -- the measurements ---------------------------------------------------------

/** Returns the wall time of `work` and the node's processor time in it, in ms. */
async function timed(work) {
  const [began, before] = [performance.now(), processorNs([node]) / 1e6];
  await work();
  return { wall: performance.now() - began, used: processorNs([node]) / 1e6 - before };
}

const costs = new Map();

/**
 * Returns the processor time of one request, in ms. `base` is the share of a
 * core that the idle node uses without a console. The kernel counts in steps of
 * 10 ms, so a short request runs many times.
 */
async function costOf({ line, run }, base) {
  if (!costs.has(line)) {
    const width = line.startsWith('tap') ? 16 : 1; // `tap` sleeps for 250 ms
    let calls = 0;
    const { wall, used } = await timed(async () => {
      for (const end = performance.now() + 400; performance.now() < end; calls += width)
        await Promise.all(some(width, run));
    });
    costs.set(line, Math.max(0, used - base * wall) / calls);
  }
  return costs.get(line);
}

const printRow = (name, ...cells) =>
  console.log(name.padEnd(30) + cells.map((x) => x.padStart(12)).join(''));

/** Returns the sorted times until a page has all its data, in ms. */
async function loadTimes(requests) {
  const times = [];
  for (let n = 0; n < rounds; ++n)
    times.push((await timed(() => Promise.all(requests.map((x) => x.run())))).wall);
  return times.sort((a, b) => a - b);
}

async function printPage({ name, requests, times }, base) {
  let cost = 0, share = 0;
  for (const x of requests) {
    const ms = await costOf(x, base);
    cost += ms;
    share += ms / x.pause / 10;
  }
  printRow(name, times[rounds >> 1].toFixed(0), times.at(-1).toFixed(0),
    cost.toFixed(1), share.toFixed(2));
}

async function measure(oldest, generator) {
  const traced = await messageOf('busy');
  await eventually(async () => (await shell('user live_r1 conversations')).rows.length,
    'the load', 60_000);
  const id = (await shell('node')).facts.node;
  const enough = sleep(12_000); // `tap` looks this far back
  const pages = Object.entries({ ...messagePages(oldest, traced), ...nodePages(id),
    ...await peoplePages(id, await messageOf('live')) })
    // The badge of the alerts is on every page.
    .map(([name, requests]) => ({ name, requests: [ask('overview --limit 1000', 3), ...requests] }));
  for (const page of pages)
    page.times = await loadTimes(page.requests);
  await enough;
  // The processor time of the SENDs varies by more than a page costs. The
  // connections of a stopped process stay open.
  generator.kill('SIGSTOP');
  stopped = performance.now();
  await sleep(1_000);
  // The node samples all actors every 5 s.
  const { wall, used } = await timed(() => sleep(5_000));
  console.log(`the idle node without a console: ${(100 * used / wall).toFixed(1)} % of a core`);
  printRow('page', 'median ms', 'worst ms', 'CPU ms', 'open, %');
  printRow('target', '500', '500', '', '2');
  for (const page of pages)
    await printPage(page, used / wall);
  if (await liveActors() < actors)
    throw new Error('actors have left the memory during the measurements');
}

mkdirSync(data, { recursive: true, mode: 0o700 });
let load;
try {
  await node.run();
  await logIn();
  const oldest = await fill();
  load = sendInPairs('live', '--pairs', 1_000, '--rate', rate, '--duration', '1h');
  // The load ends by itself only if it fails.
  await Promise.race([measure(oldest, load.child), load]);
} finally {
  load?.child.kill('SIGKILL');
  await node.stop();
}
