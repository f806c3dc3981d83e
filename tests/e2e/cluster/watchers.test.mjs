// The watchers of a live chat on three nodes.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { Cluster } from '../support/cluster.mjs';
import { JsonClient } from '../support/json_client.mjs';
import { eventually } from '../support/node_process.mjs';

const chat = { channelId: 'spin', channelType: 2 };
const uids = ['v0', 'v1', 'v2', 'v3', 'v4', 'v5'];
let cluster, coach, viewers;

async function connect(node, uid) {
  const res = new JsonClient(`ws://${node.ws}/`, uid, `${uid}-token`);
  res.acknowledges = false;
  node.clients.push(res);
  await res.connect();
  return res;
}

/** Tries again while the cluster elects leaders, as a client does. */
const watch = (node, uid) => eventually(async () => {
  const res = await connect(node, uid).catch(() => undefined);
  const ack = await res?.request('subscribe', { subNo: '1', ...chat }).catch(() => undefined);
  if (ack?.reasonCode === 1)
    return Object.assign(res, { node });
  res?.close();
}, `the SUB of ${uid}`);

/** Sends until the message is stored. A retry has the same number, and is stored once. */
const say = (text, header = {}) => eventually(async () => {
  if (!coach || coach.closed)
    coach = await connect(cluster.node(1), 'coach').catch(() => undefined);
  const ack = await coach?.send('spin', 2, { type: 1, content: text }, { clientMsgNo: text, header })
    .catch(() => undefined);
  return ack?.reasonCode === 1 && ack;
}, `the SENDACK of ${text}`);

const textsOf = (viewer) => viewer.recvs.map((x) => x.content.content);
const allSee = (text) => eventually(() => viewers.every((x) => textsOf(x).includes(text)), `${text} at all viewers`);

before(async () => {
  cluster = await Cluster.start();
  await cluster.node(1).addUsers('coach', ...uids);
  await cluster.node(1).must('/channel/set', { channel_id: 'spin', admins: ['coach'], public_read: 1 });
  viewers = await Promise.all(uids.map((uid, i) => watch(cluster.nodes[i % 3], uid)));
});

after(() => cluster?.discard());

test('a message crosses each link once, however many watch', async () => {
  const sentDirectly = () => cluster.node(1).metric('jindou_remote_pushes_total');
  const atFirst = await sentDirectly();
  await say('stored');
  await allSee('stored');
  assert.equal(await sentDirectly(), atFirst, 'only the log carries a stored message');
  await say('passing', { noPersist: true });
  await allSee('passing');
  assert.equal(await sentDirectly(), atFirst + 2);
});

test('watchers survive the loss of their node, and see each later message once', async () => {
  const earlier = viewers.map((x) => x.recvs.splice(0)).flat();
  assert.equal(earlier.length, 2 * uids.length);
  await cluster.kill(3);
  await Promise.all(viewers.filter((x) => x.node.id === 3).map((x) => x.gone()));
  await say('in the gap');
  // A stalled machine can make a further node close its sessions.
  await eventually(async () => {
    viewers = await Promise.all(viewers.map((x, i) => (x.closed ? watch(cluster.nodes[i % 2], x.uid) : x)));
    const { messageSeq: start } = await say(`start ${crypto.randomUUID()}`);
    const later = [];
    while (later.length < 20)
      later.push((await say(`later ${start} ${later.length}`)).messageSeq);
    const seqsOf = (x) => x.recvs.map((m) => m.messageSeq).filter((seq) => seq > start);
    await eventually(() => viewers.every((x) => x.closed || seqsOf(x).includes(later.at(-1))), 'the last message');
    if (viewers.some((x) => x.closed))
      return false;
    for (const x of viewers)
      assert.deepEqual(seqsOf(x), later, x.uid);
    return true;
  }, 'a round without a reconnect');
  const page = await cluster.node(2).history('v2', 'spin', 2);
  assert.equal(page.filter((x) => atob(x.payload).includes('in the gap')).length, 1);
});
