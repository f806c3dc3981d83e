// The measured jobs. Each has the same size in every store, and returns its times
// in ms by name.
import assert from 'node:assert/strict';
import { randomInt, randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';

import { base64, channel, payload, some } from './messages.mjs';

const readerCount = 15, chatsPerReader = 10;

export const median = (all) => [...all].sort((a, b) => a - b)[all.length >> 1];

async function timed(work) {
  const began = performance.now();
  await work();
  return performance.now() - began;
}

/** It asks rarely, because the questions count toward the node's processor time. */
async function until(holds) {
  for (const end = Date.now() + 900_000; !await holds(); await sleep(200))
    assert.ok(Date.now() < end, 'the job has not ended in 15 minutes');
}

/** Returns small users. Each of their groups has about 100 imported messages. */
function readers(node) {
  const first = Math.max(0,
    node.sizes.findIndex((x) => x <= 100) - (readerCount * chatsPerReader >> 1));
  return some(readerCount, (i) => ({ uid: `small-reader${i}`,
    chats: some(chatsPerReader, (n) => channel(first + n * readerCount + i)) }));
}

export async function addReaders(node) {
  for (const { uid, chats } of readers(node))
    await node.join(uid, chats);
}

/** Makes a job in which each reader calls `count`, which must find something. */
const reading = (name, count) => async (node) => {
  const times = [];
  for (const reader of readers(node))
    times.push(await timed(async () =>
      assert.ok(await count(node, reader) > 0, `${name} has found nothing`)));
  return { [name]: median(times) };
};

export const history = reading('history, 50 messages', async (node, { uid, chats }) =>
  (await node.history(uid, chats[0].channel_id, 2, 50)).length);

export const sync = reading('conversation sync, 10 chats', async (node, { uid }) =>
  (await node.must('/conversation/sync', { uid, msg_count: 1 })).length);

export const search = reading('search in 1,000 messages', async (node, { uid }) =>
  (await node.must('/plugins/wk.plugin.search/usersearch',
    { uid, payload: { content: '\u4e00' } })).total);

/** The node must be stopped. */
export const start = async (node) => ({ start: await timed(() => node.run()) });

export async function ack(node) {
  const { p50, p99 } = await node.sendLoad(3, '--warmup', '100ms');
  return { 'ack P50': p50, 'ack P99': p99 };
}

/** Deletes an old message of the largest channel, and waits until it is erased. */
export async function recall(node) {
  const began = Date.now();
  const { data } = await node.must('/message/delete',
    { ...channel(0), message_seqs: [1 + began % node.sizes[0]] });
  assert.equal(data.deleted.length, 1);
  const deleted = Date.now() / 1000;
  await until(async () => await node.metric('jindou_erased_timestamp_seconds') > deleted);
  return { 'recall, until erased': Date.now() - began };
}

/** Erases users with five chats each, at the same time. */
export async function erase(node, users = 1) {
  // The uids sort among those of the senders. Otherwise, a scan could skip all of these at once.
  const uids = some(users, () => `user${randomInt(100_000)}-${randomUUID()}`);
  await Promise.all(uids.map((from_uid) => node.must('/message/sendbatch',
    { from_uid, payload: base64(payload()), subscribers: some(5, (i) => `user${i}`) })));
  const began = Date.now(), before = node.processorMs();
  const allReach = async (...states) => {
    for (const uid of uids)
      await until(async () => {
        const { state, messages } = await node.must('/user/erase_status', { uid });
        assert.ok(state === 'hiding' || messages === 5, `${state} with ${messages} messages`);
        return states.includes(state);
      });
    return Date.now() - began;
  };
  await Promise.all(uids.map((uid) => node.post('/user/erase', { uid })));
  return { 'erasure, until hidden': await allReach('erasing', 'done'),
    'erasure, until done': await allReach('done'),
    'erasure, processor time': node.processorMs() - before };
}
