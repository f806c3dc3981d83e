// The work of search.sh. Arguments: a data directory and a message count.
import { statSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

import { base64, channel, chinese, english, payload, some, sum } from './large-store/messages.mjs';
import { StoreNode } from './large-store/store_node.mjs';

const { PARTS = 'search sends erase', ROUNDS = '5', SECONDS_LONG = '5' } = process.env;

const node = new StoreNode(process.argv[2], process.argv[3]);
const { count, sizes } = node;
const metric = (name) => node.metric(`jindou_${name}`);

/** Returns a user with consecutive channels that have `share` of all messages. */
function reader(wanted, share) {
  const channels = Math.ceil(Math.min(wanted, sizes.length / 4));
  let first = 0, messages = sum(sizes.slice(0, channels));
  for (; messages > share * count && first + channels < sizes.length; ++first)
    messages += sizes[first + channels] - sizes[first];
  return { uid: `reader${wanted}`, first, channels, messages };
}

const readers = [reader(10, 0.000_25), reader(200, 0.03), reader(5_000, 0.5)];

async function measureSearches() {
  await node.restart(true);
  const indexed = await metric('search_indexed_total');
  if (indexed >= sum(sizes))
    console.log(`building the index: ${node.processorMs() / 1000} s of processor time, ${
      (node.processorMs() * 1000 / indexed).toFixed(1)} µs per message (target 40)`);
  for (const { uid, first, channels } of readers)
    await node.join(uid, some(channels, (i) => channel(first + i)));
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
      const before = node.processorMs();
      let found;
      for (let n = 0; n < runs; ++n)
        found = await node.must('/plugins/wk.plugin.search/usersearch',
          { uid, highlights: ['payload.content'], ...query });
      if (name === 'common character' && found.total === 0)
        throw new Error(`${uid} finds no message`);
      console.log(`  ${name.padEnd(18)}${((node.processorMs() - before) / runs)
        .toFixed(1).padStart(8)}, ${found.total} hits${found.incomplete ? ', INCOMPLETE' : ''}`);
    }
  }
  await sleep(6_000); // until the index has committed
  const bytes = await metric('search_index_bytes');
  console.log(`index: ${(statSync(node.path('search.db')).size / sum(sizes)).toFixed(1)} bytes `
    + `per message (target 110), ${(bytes / sum(sizes)).toFixed(1)} with its WAL`);
}

async function measureSends() {
  const found = { off: [], on: [] };
  for (let round = 0; round < Number(ROUNDS); ++round) {
    for (const [name, all] of Object.entries(found)) {
      await node.restart(name === 'on');
      const before = await metric('search_indexed_total');
      all.push((await node.sendLoad(SECONDS_LONG)).p50);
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
  await node.restart(true);
  const chats = Math.min(1_000, sizes.length);
  const uid = await createLeaver(chats);
  let done = false, failed = 0;
  const load = (async () => {
    while (!done)
      await node.sendLoad(SECONDS_LONG).catch(() => ++failed);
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

try {
  await node.fill();
  const parts = { search: measureSearches, sends: measureSends, erase: measureErasure };
  for (const name of PARTS.split(' '))
    await parts[name]();
} finally {
  await node.stop();
}
