// The work of bench-search.sh. Arguments: a data directory and a message count.
import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, statSync,
  writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';

import { binFolder, NodeProcess } from '../tests/e2e/support/node_process.mjs';

const data = resolve(process.argv[2]);
const filled = join(data, 'bench-messages');
const count = Number(existsSync(filled) ? readFileSync(filled, 'utf8')
  : process.argv[3]);
const { PARTS = 'search sends erase erase-many', ROUNDS = '5', SECONDS_LONG = '5' }
  = process.env;

const node = new NodeProcess();
rmSync(node.dataFolder, { recursive: true });
node.dataFolder = data;

// -- the messages -------------------------------------------------------------

let seed = 36;
const random = () => (seed = seed * 48_271 % 2_147_483_647) / 2_147_483_647;
/** Returns a number below `n`. Its frequency follows Zipf's law. */
const zipf = (n) => Math.floor((n + 1) ** random()) - 1;
const some = (n, make) => Array.from({ length: n }, (_, i) => make(i));
const base64 = (x) => Buffer.from(JSON.stringify(x)).toString('base64');

const chinese = some(20_000, () =>
  String.fromCharCode(...some(2, () => 0x4e00 + zipf(3_000))));
const english = some(20_000, () => String.fromCharCode(
  ...some(3 + Math.floor(random() * 5), () => 97 + Math.floor(random() * 26))));
const text = (words, gap) =>
  some(2 + Math.floor(random() * 15), () => words[zipf(words.length)]).join(gap);

/** The text has about 51 bytes on average. */
function payload() {
  const kind = random();
  if (kind < 0.9)
    return { type: 1, content: kind < 0.7 ? text(chinese, '') : text(english, ' ') };
  const url = `file/preview/chat/2/${seed}`;
  return kind < 0.97 ? { type: 2, url, width: 800, height: 600 }
    : { type: 8, url, name: `${text(chinese, '').slice(0, 8)}.pdf` };
}

const channel = (i) => ({ channel_id: `room${i}`, channel_type: 2 });
const weights = some(Math.ceil(count / 100), (i) => 1 / (i + 1));
const sum = (all) => all.reduce((a, b) => a + b, 0);
const perWeight = count / sum(weights);
const sizes = weights.map((x) => Math.max(1, Math.round(x * perWeight)));

/** Returns a user with consecutive channels that have `share` of all messages. */
function reader(wanted, share) {
  const channels = Math.ceil(Math.min(wanted, sizes.length / 4));
  let first = 0, messages = sum(sizes.slice(0, channels));
  for (; messages > share * count && first + channels < sizes.length; ++first)
    messages += sizes[first + channels] - sizes[first];
  return { uid: `reader${wanted}`, first, channels, messages };
}

const readers = [reader(10, 0.000_25), reader(200, 0.03), reader(5_000, 0.5)];

/**
 * Yields the bodies of /import/messages. Each pass adds to all channels, so that
 * the index gets rows in the middle of its table, as on a live node.
 */
function* imports() {
  const passes = 4, perCall = 5_000;
  const tails = some(Math.min(count, 50_000), () =>
    `"from_uid":"user${zipf(100_000)}","payload":"${base64(payload())}"}`);
  let id = 0, parts = [];
  for (let pass = 0; pass < passes; ++pass) {
    for (const [i, size] of sizes.entries()) {
      const last = Math.ceil(size * (pass + 1) / passes);
      for (let seq = Math.ceil(size * pass / passes); seq < last;) {
        const rows = some(Math.min(last - seq, perCall - id % perCall), () =>
          `{"message_id":${++id},"message_seq":${++seq},"timestamp":${
            1_700_000_000 + id},${tails[id % tails.length]}`);
        parts.push(`{"channel_id":"room${i}","channel_type":2,"messages":[${rows}]}`);
        if (id % perCall === 0)
          yield `{"channels":[${parts.splice(0)}]}`;
      }
    }
    yield `{"channels":[${parts}]}`;
    parts = [];
  }
}

// -- the node -----------------------------------------------------------------

const indexFiles = ['search.db', 'search.db-wal'].map((x) => join(data, x));

async function metric(name) {
  const page = await node.metrics();
  return Number(new RegExp(`^jindou_${name} (.*)`, 'm').exec(page)[1]);
}

/** Returns the processor time of the node, in ms. */
function processorMs() {
  const fields = readFileSync(`/proc/${node.child.pid}/stat`, 'utf8').split(' ');
  return 10 * (Number(fields[13]) + Number(fields[14]));
}

/** Restarts the node. It would delete the index while search is off. */
async function restart(on) {
  if (node.child)
    await node.stop();
  for (const file of indexFiles) {
    const [from, to] = on ? [`${file}.kept`, file] : [file, `${file}.kept`];
    if (existsSync(from))
      renameSync(from, to);
  }
  node.options = [`--search.on=${on}`, '--log.level=warn',
    '--gateway.connections-per-ip-max=100000'];
  await node.run();
  while (await metric('search_incomplete') !== 0)
    await sleep(250);
}

/** A call can time out while the disk is slow, and it is safe to repeat. */
async function importMessages(body) {
  for (let left = 10; ; --left) {
    const res = await fetch(`http://${node.http}/import/messages`,
      { method: 'POST', headers: { token: node.token }, body });
    const answer = await res.text();
    if (res.status === 200)
      return;
    if (left === 0)
      throw new Error(`/import/messages: ${answer}`);
    await sleep(1_000);
  }
}

async function fill() {
  await restart(false);
  for (const body of imports())
    await importMessages(body);
  for (const { uid, first, channels } of readers)
    await node.must('/import/conversations',
      { conversations: some(channels, (i) => ({ uid, ...channel(first + i) })) });
  writeFileSync(filled, `${count}\n`);
  console.log(`imported ${sum(sizes)} messages in ${sizes.length} channels, with ${
    processorMs() / 1000} s of processor time`);
}

// -- the measurements ---------------------------------------------------------

async function measureSearches() {
  await restart(true);
  const indexed = await metric('search_indexed_total');
  if (indexed >= sum(sizes))
    console.log(`building the index: ${processorMs() / 1000} s of processor time, ${
      (processorMs() * 1000 / indexed).toFixed(1)} µs per message (target 40)`);
  const queries = { 'rare word': { payload: { content: chinese[9_999] } },
    'common word': { payload: { content: chinese[3], name: chinese[3] } },
    'common character': { payload: { content: '\u4e00' } },
    'type only': { payload_types: [2] },
    '2-letter prefix': { payload: { content: english[0].slice(0, 2) } } };
  for (const [i, { uid, messages, channels }] of readers.entries()) {
    console.log(`${messages} messages in ${channels} channels, ms of processor time `
      + `(target ${[5, 200, 3_000][i]})`);
    const runs = Math.min(50, Math.ceil(1_000_000 / messages));
    for (const [name, query] of Object.entries(queries)) {
      const before = processorMs();
      let found;
      for (let n = 0; n < runs; ++n)
        found = await node.must('/plugins/wk.plugin.search/usersearch',
          { uid, highlights: ['payload.content'], ...query });
      console.log(`  ${name.padEnd(18)}${((processorMs() - before) / runs)
        .toFixed(1).padStart(8)}, ${found.total} hits${found.incomplete ? ', INCOMPLETE' : ''}`);
    }
  }
  await sleep(6_000); // until the index has committed
  const bytes = await metric('search_index_bytes');
  console.log(`index: ${(statSync(indexFiles[0]).size / sum(sizes)).toFixed(1)} bytes `
    + `per message (target 110), ${(bytes / sum(sizes)).toFixed(1)} with its WAL`);
}

/**
 * Sends 1,000 messages per second, and returns the P50 of their acks in ms. The
 * payloads are JSON, so that the index takes them.
 */
async function sendLoad() {
  const { stdout } = await promisify(execFile)(join(binFolder, 'jindou-bench'),
    ['pairs', '--addr', node.tcp, '--http', node.http, '--manager-token-file',
      join(data, 'manager.token'), '--prefix', `load${Date.now()}`, '--runs', '1',
      '--duration', `${SECONDS_LONG}s`, '--rate', '1000', '--json',
      '--json-payload', '--payload', '74']);
  return JSON.parse(stdout).figures.find((x) => x.name.endsWith('.ack.p50')).runs[0];
}

async function measureSends() {
  const found = { off: [], on: [] };
  for (let round = 0; round < Number(ROUNDS); ++round) {
    for (const [name, all] of Object.entries(found)) {
      await restart(name === 'on');
      const before = await metric('search_indexed_total');
      all.push(await sendLoad());
      if (name === 'on' && await metric('search_indexed_total') === before)
        throw new Error('the index has taken no message of the load');
    }
  }
  for (const [name, all] of Object.entries(found)) {
    const ms = all.sort((a, b) => a - b).map((x) => x.toFixed(2));
    console.log(`ack P50 at 1,000 SENDs/s, index ${name}: ${ms[ms.length >> 1]} ms (${
      ms[0]} to ${ms.at(-1)})`);
  }
}

/** Creates a user with one-to-one chats of 50 messages, and with groups. */
async function createLeaver(chats) {
  const uid = `leaver${Date.now()}`;
  const message = () => ({ from_uid: uid, payload: base64(payload()) });
  await node.addUsers(uid);
  for (let n = 0; n < 50; ++n)
    await node.must('/message/sendbatch',
      { ...message(), subscribers: some(chats, (i) => `user${i}`) });
  for (let i = 0; i < chats / 20; ++i) {
    await node.must('/channel/subscriber_add', { ...channel(i), subscribers: [uid] });
    await Promise.all(some(20, () =>
      node.must('/message/send', { ...message(), ...channel(i) })));
  }
  return uid;
}

async function measureErasure() {
  await restart(true);
  const chats = Math.min(1_000, sizes.length);
  const uid = await createLeaver(chats);
  let done = false, failed = 0;
  const load = (async () => {
    while (!done)
      await sendLoad().catch(() => ++failed);
  })();
  try {
    await sleep(2_000); // until the load runs
    const began = Date.now(), before = await metric('sends_refused_total');
    const { status, body } = await node.post('/user/erase', { uid });
    if (status >= 300)
      throw new Error(`/user/erase: ${body.msg}`);
    while (!/"state":"done"/.test(
      JSON.stringify(await node.must('/user/erase_status', { uid }))))
      await sleep(250);
    console.log(`erasing a user with ${chats} chats: ${(Date.now() - began) / 1000} s `
      + `(target 300), ${await metric('sends_refused_total') - before} SENDs rejected`);
  } finally {
    done = true;
    await load;
  }
  if (failed > 0)
    throw new Error(`${failed} runs of the load have failed during the erasure`);
}

/** Compares the erasure of one small user with that of 64 at once, until their data is hidden. */
async function measureConcurrentErasures() {
  await restart(false);
  for (const users of [1, 64]) {
    const uids = some(users, (i) => `small${Date.now()}-${i}`);
    await Promise.all(uids.map((from_uid) => node.must('/message/sendbatch',
      { from_uid, payload: base64(payload()), subscribers: some(5, (i) => `user${i}`) })));
    const began = Date.now(), before = processorMs();
    await Promise.all(uids.map((uid) => node.post('/user/erase', { uid })));
    const allLeave = async (...states) => {
      for (const uid of uids)
        while (states.includes((await node.must('/user/erase_status', { uid })).state))
          await sleep(100);
    };
    await allLeave('hiding');
    console.log(`hiding ${users} small users at once: ${(Date.now() - began) / 1000} s, ${
      (processorMs() - before) / 1000} s of processor time`);
    await allLeave('erasing');
  }
}

mkdirSync(data, { recursive: true, mode: 0o700 });
try {
  if (!existsSync(filled))
    await fill();
  const parts = { search: measureSearches, sends: measureSends, erase: measureErasure,
    'erase-many': measureConcurrentErasures };
  for (const name of PARTS.split(' '))
    await parts[name]();
} finally {
  await node.stop();
}
