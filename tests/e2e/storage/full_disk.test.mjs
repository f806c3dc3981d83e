// A disk that fills up under a running node, and has room again.
import assert from 'node:assert/strict';
import { rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { NodeProcess, eventually } from '../support/node_process.mjs';
import { SmallDisk, mib } from '../support/small_disk.mjs';

const reserve = 8 * mib;

/** Sends one message after the other until told to stop. */
class Sender {
  acked = [];
  refused = new Map();

  constructor(client, to) { Object.assign(this, { client, to }); }

  start() {
    this.on = true;
    this.done = this.run();
  }

  async run() {
    for (let n = 0; this.on; ++n) {
      const text = `${n}-${'x'.repeat(500)}`;
      const c = this.client;
      c.socket.write(c.sendFrame(text, this.to));
      const ack = await eventually(() => c.acks[0] ?? (c.closed && {}),
        `SENDACK of ${text}`);
      c.acks = [];
      if (c.closed)
        return;
      if (ack.reason === 1)
        this.acked.push({ text, seq: ack.seq });
      else
        this.refused.set(ack.reason, (this.refused.get(ack.reason) ?? 0) + 1);
    }
  }

  async stop() {
    this.on = false;
    await this.done;
  }
}

async function readiness(node) {
  const res = await fetch(`http://${node.monitor}/readyz`);
  return { ...await res.json(), status: res.status };
}

async function expectAllOf(node, sender) {
  // A running sender can get further SENDACKs after the node has read the history.
  const acked = [...sender.acked];
  const stored = await node.history('ann', 'ben', 1);
  stored.forEach((m, n) => assert.equal(m.message_seq, n + 1));
  for (const x of acked)
    assert.equal(Buffer.from(stored[x.seq - 1].payload, 'base64').toString(),
      x.text);
}

async function withDisk(t, options, body) {
  const disk = new SmallDisk(t);
  const node = new NodeProcess([`--storage.reserve-bytes=${reserve}`,
    ...options(disk)]);
  rmSync(node.dataFolder, { recursive: true });
  node.dataFolder = join(disk.path, 'node');
  try {
    await node.run();
    await node.addUsers('ann', 'ben');
    await body(node, disk);
  } finally {
    disk.empty();
    await node.discard();
    disk.remove();
  }
}

test('a full disk refuses sends and nothing else, and mends itself', async (t) => {
  const bound = (disk) => [`--storage.free-bytes-min=${disk.bytesMin}`];
  await withDisk(t, bound, async (node, disk) => {
    const sender = new Sender(await node.login('ann'), 'ben');
    sender.start();
    await eventually(() => sender.acked.length > 50, 'first sends');
    disk.fill();
    await eventually(() => sender.refused.get(15) > 5, 'refusals');
    assert.deepEqual([...sender.refused.keys()], [15]);
    await expectAllOf(node, sender);
    (await node.login('ben')).close();
    assert.equal((await readiness(node)).reason, 'disk-full');
    const health = await fetch(`http://${node.http}/health`);
    assert.equal(health.status, 200); // it serves what it can
    assert.equal(await node.metric('jindou_store_full'), 1);
    await sender.stop();
    sender.client.close();

    // A stop and a start find the disk as full.
    await node.stop();
    node.readyStatus = 503;
    await node.run();
    await expectAllOf(node, sender);
    sender.client = await node.login('ann');
    sender.refused.clear();
    sender.start();
    await eventually(() => sender.refused.get(15) > 5, 'refusals');

    const before = sender.acked.length;
    disk.empty();
    await eventually(() => sender.acked.length > before, 'sends again');
    await sender.stop();
    sender.client.close();
    assert.deepEqual([...sender.refused.keys()], [15]);
    await expectAllOf(node, sender);
    assert.equal((await readiness(node)).status, 200);
    assert.equal(statSync(join(node.dataFolder, 'reserve')).size, reserve);
  });
});

test('takes messages again after retention has freed pages of the store', async (t) => {
  const options = (disk) => [`--storage.free-bytes-min=${disk.bytesMin}`, '--cluster.groups=1',
    '--retention.interval=200ms', '--storage.fold-age=500ms'];
  await withDisk(t, options, async (node, disk) => {
    const chat = { channel_id: 'big', channel_type: 2 };
    const payload = Buffer.alloc(500_000, 'x').toString('base64');
    const send = async () =>
      (await node.post('/message/send', { ...chat, from_uid: 'ann', payload })).status === 200;
    let stored = 0;
    for (; await send(); ++stored) {
      // The node measures the disk twice a second, and must not overshoot the small limit.
      if (disk.free() < disk.bytesMin)
        await eventually(async () => await node.metric('jindou_store_free_bytes') < disk.bytesMin
          || disk.free() >= disk.bytesMin, 'a measurement');
    }
    await node.must('/retention/set', { ...chat, max_count: 1 });
    await eventually(async () => await node.metric('jindou_rows_erased_total') >= stored - 1
      && await node.metric('jindou_store_available_bytes') > disk.bytesMin + stored * 300_000,
    'the free pages', 60_000);
    await eventually(async () => (await readiness(node)).status === 200, 'the end of the rejections');
    for (let n = 0; n < stored / 4; ++n)
      assert.ok(await send(), `message ${n} of ${stored}`);
  });
});

test('each start works on a disk without a free byte', async (t) => {
  const bound = (disk) => [`--storage.free-bytes-min=${disk.bytesMin}`];
  await withDisk(t, bound, async (node, disk) => {
    const sender = new Sender(await node.login('ann'), 'ben');
    sender.start();
    await eventually(() => sender.acked.length > 50, 'first sends');
    await sender.stop();
    node.readyStatus = 503;
    for (let start = 0; start < 4; ++start) {
      disk.fill(); // whatever the last start freed is somebody else's
      await (start % 2 ? node.stop() : node.kill());
      disk.fill();
      await node.run();
      await expectAllOf(node, sender);
      const c = await node.login('ann');
      assert.equal((await c.send('more', 'ben')).reason, 15);
      c.close();
    }
    const refused = await node.post('/message/send', { from_uid: 'ann',
      channel_id: 'ben', channel_type: 1, payload: 'aGk=' });
    assert.match(refused.body.msg, /missing.*storage\.free-bytes-min/);
  });
});

test('a write without room uses the reserve, and loses nothing', async (t) => {
  const none = () => ['--storage.free-bytes-min=0'];
  await withDisk(t, none, async (node, disk) => {
    const sender = new Sender(await node.login('ann'), 'ben');
    sender.start();
    await eventually(() => sender.acked.length > 50, 'first sends');
    disk.fill();
    if (disk.mounted) {
      await eventually(() => sender.refused.get(15) > 5, 'refusals');
      assert.ok(statSync(join(node.dataFolder, 'reserve')).size < reserve);
      (await node.login('ben')).close();
    }
    await expectAllOf(node, sender);
    sender.on = false; // what waits for room is answered by the kill
    node.readyStatus = undefined;
    await node.kill();
    await sender.done;
    await node.run();
    await expectAllOf(node, sender);
    disk.empty();
    sender.client = await node.login('ann');
    const before = sender.acked.length;
    sender.start();
    await eventually(() => sender.acked.length > before + 5, 'sends again');
    await sender.stop();
    sender.client.close();
    await expectAllOf(node, sender);
  });
});
