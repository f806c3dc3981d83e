// Checks that a cluster keeps serving when the disk of one member fails, fills
// up or is lost.
import assert from 'node:assert/strict';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, test } from 'node:test';

import { Machine } from '../../cluster/machine.mjs';
import { Client } from '../support/client5.mjs';
import { Cluster } from '../support/cluster.mjs';
import { eventually } from '../support/node_process.mjs';

const patience = 30_000;

async function plan(t, groups, size = 3) {
  const res = await Cluster.plan([`--cluster.groups=${groups}`,
    '--storage.reserve-bytes=0', '--auth.token-auth-on=false'], size);
  t.after(() => res.discard());
  return res;
}

/** Sends a message and returns true if the node has acknowledged it. */
const takes = async (node, text) => (await node.post('/message/send', {
  from_uid: 'a', channel_id: 'b', channel_type: 1, client_msg_no: text,
  payload: btoa(text),
})).status === 200;

const say = (node, text) => eventually(() => takes(node, text), text, patience);

const said = async (node) =>
  (await node.history('a', 'b', 1)).map((x) => atob(x.payload));

/**
 * Logs in and asserts that the CONNACK has `reason`. If `reason` is undefined,
 * the node must close the connection without a CONNACK, which makes SDKs retry.
 */
async function logIn(t, node, reason) {
  const res = new Client('a', '');
  t.after(() => res.close());
  await res.open(node.tcp);
  res.socket.write(res.connectFrame());
  await eventually(() => res.connack ?? res.closed, 'an answer');
  assert.equal(res.connack?.reason, reason);
  return res;
}

describe('the disk of a member', { concurrency: true }, () => {
  test('fails to sync: it ends with 74, and catches up later', async (t) => {
    const cluster = await plan(t, 2);
    const [one, two, three] = cluster.nodes;
    const trigger = join(one.dataFolder, 'fault');
    one.obey(trigger);
    await cluster.run();
    await say(one, 'before');
    writeFileSync(trigger, 'sync');
    await say(two, 'during');
    await one.says(/\[writing-failed\]/);
    assert.equal((await one.ended).code, 74);
    await say(three, 'after');
    rmSync(trigger);
    await cluster.run();
    assert.deepEqual(await said(one), ['before', 'during', 'after']);
  });

  test('is full: it disconnects its clients, even without writes', async (t) => {
    const cluster = await plan(t, 1);
    const [one, , three] = cluster.nodes; // node 3 leads no Raft group
    const machine = new Machine(three);
    t.after(() => machine.discard());
    three.env.ASAN_OPTIONS =
      `verify_asan_link_order=0:${process.env.ASAN_OPTIONS ?? ''}`;
    await cluster.run();
    await three.says(/1 led by node 1, 1 led by node 2/);
    const client = await logIn(t, three, 1);
    machine.set({ full: 1 });
    await eventually(() => client.closed, 'the end of the session', patience);
    assert.match((await three.readiness()).text, /not ready.*disk-full/);
    await three.says(/\[member-withdrawn\].*disk-full/);
    await logIn(t, three, undefined);
    await say(one, 'meanwhile');
    machine.set({});
    await cluster.ready();
    assert.deepEqual(await said(three), ['meanwhile']);
  });

  test('is lost at the bootstrap node: it accepts nothing alone', async (t) => {
    const cluster = await (await plan(t, 2)).run();
    const [one, two, three] = cluster.nodes;
    await say(one, 'kept');
    await Promise.all(cluster.nodes.map((x) => x.kill()));
    for (const name of ['db', 'db-wal', 'db-shm', 'made'])
      rmSync(join(one.dataFolder, `store.${name}`), { force: true });
    for (const start of ['first', 'second']) {
      if (one.running)
        await one.stop();
      await one.run();
      assert.equal(await takes(one, start), false);
      assert.match((await one.readiness()).text,
        /a new cluster waits for node 2 and node 3/);
      await logIn(t, one, undefined);
    }
    await Promise.all([two.run(), three.run()]);
    await one.says(/node 1 has lost its data/);
    await Promise.all([two.ready(), three.ready()]);
    assert.equal(await takes(one, 'third'), false);
    assert.deepEqual(await said(two), ['kept']);
  });

  test('is gone at two of five: three go on', async (t) => {
    const cluster = await (await plan(t, 2, 5)).run();
    await say(cluster.node(1), 'five');
    await Promise.all([cluster.kill(1), cluster.kill(2)]);
    await say(cluster.node(5), 'three');
    await cluster.ready();
    assert.deepEqual(await said(cluster.node(4)), ['five', 'three']);
  });
});
