// Tests the pushes of three nodes, also while a leader is killed.
import assert from 'node:assert/strict';
import { after, before, it } from 'node:test';

import { Cluster } from '../support/cluster.mjs';
import { eventually } from '../support/node_process.mjs';
import { PushProviders } from '../support/push_providers.mjs';
import { explained, peer, say, textPayload } from '../support/pushes.mjs';
import { settle } from '../support/settle.mjs';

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

const leaderChanges = async () => (await Promise.all(
  cluster.nodes.map((x) => x.metric('jindou_raft_leader_changes_total')))).join();

/** Returns false if a leader has changed, because that can repeat or lose a push. */
async function pushesOnce(from, to) {
  const changes = await leaderChanges();
  const hasChanged = async () => await leaderChanges() !== changes;
  const [author, reader] = [await deviceOf(from), await deviceOf(to, cluster.node(2))];
  const message = await say(cluster.node(3), from, peer(to), 'private');
  assert.equal((await reader.next()).body, 'New message');
  await cluster.node(2).must('/reaction/set', { ...message, ...peer(from), login_uid: to, emoji: '👍' });
  await eventually(async () => author.requests.length > 0 || await hasChanged(), 'the reaction');
  for (const node of cluster.nodes)
    await explained(node, message, to, 'sent', from);
  await settle(cluster);
  const bodies = [...author.pushes, ...reader.pushes].map((x) => x.body);
  if (await hasChanged())
    return false;
  assert.deepEqual(bodies, ['New message', 'New message']);
  return true;
}

it('pushes once and without a preview, and every node explains it', async () => {
  let n = 0;
  await eventually(() => pushesOnce(`ann${++n}`, `ben${n}`), 'a round with the same leaders');
});

it('lowers the badge after a read at any node', async () => {
  let n = 0;
  await eventually(async () => {
    const [changes, uid] = [await leaderChanges(), `reader${++n}`];
    const device = await deviceOf(uid);
    for (const [i, node] of cluster.nodes.entries()) {
      await say(node, `writer${i}`, peer(uid), 'hi');
      await eventually(() => device.pushes.at(-1)?.badge === 1, 'the ring');
      await node.must('/conversations/clearUnread', { uid, ...peer(`writer${i}`) });
      await eventually(async () => device.pushes.at(-1).badge === 0 || await leaderChanges() !== changes, 'the badge');
      if (await leaderChanges() !== changes)
        return false;
    }
    return true;
  }, 'a round with the same leaders');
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
  const held = [];
  providers.apns.answer = () => new Promise((done) => { held.push(done); });
  const early = await sendAll(uids.slice(0, 25));
  const late = sendAll(uids.slice(25));
  await victim.kill();
  providers.apns.answer = { status: 200 };
  held.forEach((done) => done({ status: 200 }));
  const last = [...early, ...await late];
  const isLast = (push, i) => push.data.message_id === last[i] && !push.request.session.destroyed;
  await eventually(() => devices.every((x, i) => x.pushes.some((push) => isLast(push, i))),
    'a running node to push the last message of each chat');
});
