// Tests the pushes of three nodes, also while a leader is killed.
import assert from 'node:assert/strict';
import { after, before, it } from 'node:test';

import { Cluster } from '../support/cluster.mjs';
import { eventually } from '../support/node_process.mjs';
import { PushProviders } from '../support/push_providers.mjs';
import { explained, peer, say, textPayload } from '../support/pushes.mjs';

let cluster, providers;

before(async () => {
  providers = await PushProviders.start();
  cluster = await Cluster.start('--cluster.groups=2',
    ...providers.options(['apns'], { interval: '300ms', delay: '10min', 'reactions-on': true }));
});

after(async () => {
  await cluster.discard();
  providers.close();
});

async function deviceOf(uid, node = cluster.node(1)) {
  const device = providers.device('apns');
  await node.must('/push/register', { uid, ...device.registration });
  return device;
}

it('pushes once and without a preview, and every node explains it', async () => {
  const [ann, ben] = [await deviceOf('ann'), await deviceOf('ben', cluster.node(2))];
  const message = await say(cluster.node(3), 'ann', peer('ben'), 'private');
  assert.equal((await ben.next()).body, 'New message');
  await cluster.node(2).must('/reaction/set',
    { ...message, ...peer('ann'), login_uid: 'ben', emoji: '👍' });
  assert.equal((await ann.next()).body, 'New message');
  for (const node of cluster.nodes)
    await explained(node, message, 'ben', 'sent', 'ann');
  assert.deepEqual([ann.requests.length, ben.requests.length], [1, 1]);
});

it('pushes the last message of each chat if a leader is killed during 1,000 messages', async () => {
  const uids = Array.from({ length: 50 }, (_, i) => `user${i}`);
  const devices = await Promise.all(uids.map((uid) => deviceOf(uid)));
  const victim = cluster.node(await cluster.node(1).metric('jindou_raft_leader{group="1"}'));
  const survivor = cluster.nodes.find((x) => x !== victim);
  const send = (uid, i) => eventually(async () => {
    const { status, body } = await survivor.post('/message/send', { ...peer(uid), from_uid: 'ann',
      header: { red_dot: 1 }, payload: textPayload(`m${i}`) });
    return status === 200 && body.data.message_idstr;
  }, `message ${i} to ${uid}`);
  const sendAll = (some) => Promise.all(some.map(async (uid) => {
    let id;
    for (let i = 1; i <= 20; ++i)
      id = await send(uid, i);
    return id;
  }));
  // The first chats end before the kill, and the leader gets no response for their pushes.
  providers.apns.answer = 'hang';
  const early = await sendAll(uids.slice(0, 25));
  const late = sendAll(uids.slice(25));
  await victim.kill();
  const ignored = devices.map((x) => x.requests.length);
  providers.apns.answer = { status: 200 };
  const last = [...early, ...await late];
  const hasLast = (x, i, from) => x.pushes.slice(from).some((y) => y.data.message_id === last[i]);
  await eventually(() => devices.every((x, i) => hasLast(x, i, 0)), 'the last message of each chat');
  await eventually(() => devices.slice(0, 25).some((x, i) => hasLast(x, i, ignored[i])),
    'the next leader to repeat a push that had no response');
});
