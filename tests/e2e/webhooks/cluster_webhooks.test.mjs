// Tests webhooks in a cluster. One node sends the webhooks of each Raft group,
// and another node continues if it fails.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { BackEnd, inOrder, logIn, say, textOf } from '../support/back_end.mjs';
import { Cluster } from '../support/cluster.mjs';
import { eventually } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';

const channels = Array.from({ length: 9 }, (_, i) => `team${i}`);
const subscribers = ['away', 'master1', 'master2', 'master3', 'slave'];

test('three nodes report', async (t) => {
  const back = await BackEnd.start(t);
  const cluster = await Cluster.start('--cluster.groups=6', ...back.options);
  t.after(() => cluster.discard());
  for (const id of channels)
    await cluster.node(1).must('/channel',
      { channel_id: id, channel_type: 2, subscribers });
  for (const node of cluster.nodes)
    await logIn(t, node, `master${node.id}`, 1);
  await logIn(t, cluster.node(2), 'slave');

  /**
   * Sends one message to each channel, rotating through the nodes. Returns the
   * texts.
   */
  const round = (name, header) => Promise.all(channels.map(async (id, i) => {
    const nodes = cluster.nodes.filter((x) => x.running);
    await say(nodes[i % nodes.length], `${name} ${id}`, id, 2, header);
    return `${name} ${id}`;
  }));
  const listsOf = async (texts) => [...new Set(
    (await back.hears('msg.offline', ...texts)).map((x) => `${x.to_uids.sort()}`))];

  await t.test('exactly those without a master device on any node', async () => {
    const texts = await round('first');
    assert.deepEqual(await listsOf(texts), ['away,slave']);
    await settle(cluster);
    // A change of leader may cause a few duplicates. If every node sent its own
    // webhooks, each message would arrive three times.
    assert.ok((await back.hears('msg.notify', ...texts)).length < 2 * texts.length);
  });

  await t.test('a noPersist message once, from the node that received it', async () => {
    const texts = await round('typing', { no_persist: 1 });
    assert.deepEqual(await listsOf(texts), ['away,slave']);
    await settle(cluster);
    assert.deepEqual((await back.hears('msg.offline', ...texts))
      .map((x) => `${textOf(x)} ${x.source_id}`).sort(),
    texts.map((x, i) => `${x} ${1 + i % 3}`));
  });

  await t.test('each login, with the devices of all nodes', async () => {
    await logIn(t, cluster.node(3), 'master1');
    const entries = () => back.taken('user.onlinestatus');
    await eventually(() => entries().some((x) => /^master1-1-1-\d+-1-2$/.test(x)),
      'the second device');
    await settle(cluster);
    // A node can repeat an entry to correct its own.
    assert.equal(new Set(entries()).size, 5);
  });

  await t.test('all webhooks that a node had not sent before it died', async () => {
    back.answer = () => 503;
    const untold = await round('untold');
    const dead = (await eventually(() => back.of('msg.offline')
      .find((x) => untold.includes(textOf(x.body))), 'a try')).body.source_id;
    // Each node must see the messages while all master devices are online.
    await settle(cluster);
    await cluster.kill(dead);
    for (const node of cluster.nodes.filter((x) => x.running))
      await eventually(async () =>
        (await node.post('/user/onlinestatus', [`master${dead}`]))
          .body.every?.((x) => x.device_flag !== 0), 'the loss to be noticed');
    const later = await round('later');
    back.answer = () => 200;
    assert.deepEqual(await listsOf(untold), ['away,slave']);
    assert.deepEqual(await listsOf(later), [`away,master${dead},slave`]);
    await back.hears('msg.notify', ...untold, ...later);
    assert.ok(inOrder(back.taken('msg.notify')));
    await eventually(() => back.taken('user.onlinestatus')
      .findLast((x) => x.startsWith(`master${dead}-0-`))
      .startsWith(`master${dead}-0-0-`), 'the logout', 30_000);
  });
});
