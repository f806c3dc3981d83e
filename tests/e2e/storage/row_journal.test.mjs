// Exports and erases under a load of read marks, which wait in the row journals of all members.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { base64, group } from '../support/api.mjs';
import { Cluster } from '../support/cluster.mjs';
import { exportedRecords } from '../support/export.mjs';
import { eventually } from '../support/node_process.mjs';

const erased = 'reader-to-erase';
const others = Array.from({ length: 30 }, (_, i) => `reader-${i}`);
const rooms = ['a', 'b', 'c', 'd'].map(group);

const storeFilesWith = (node, text) => readdirSync(node.dataFolder)
  .filter((x) => /^(store|search)\.db/.test(x) && readFileSync(join(node.dataFolder, x)).includes(text));

/** Sends a message to each room, and lets `uids` read it. */
async function talk(node, uids, seq) {
  await Promise.all(rooms.map((x) => node.must('/message/send', { ...x, from_uid: others[0], payload: base64('hi') })));
  await Promise.all(uids.map((uid) =>
    node.must('/message/readed', { uid, channels: rooms.map((x) => ({ ...x, read_seq: seq })) })));
}

test('no member keeps the uid of a user who is erased under a load of marks', async (t) => {
  // With this age, only a request compacts a journal.
  const cluster = await Cluster.start('--cluster.groups=3', '--retention.interval=100ms', '--storage.fold-age=1h');
  t.after(() => cluster.discard());
  const [one, two, three] = cluster.nodes;
  for (const x of rooms)
    await one.must('/channel', { ...x, subscribers: [...others, erased] });
  let seq = 0;
  await talk(one, [...others, erased], ++seq);
  await talk(two, [...others, erased], ++seq);

  const lines = await exportedRecords(three, erased);
  assert.deepEqual(lines.filter((x) => x.type === 'receipt').map((x) => x.read_seq), rooms.map(() => seq));
  assert.equal(lines.filter((x) => x.type === 'conversation').length, rooms.length);

  await talk(three, [...others, erased], ++seq);
  // The scans then find no conversation with this room, but the journals still name it.
  await one.must('/channel/subscriber_remove', { ...rooms[0], subscribers: [erased] });
  for (const node of cluster.nodes)
    assert.notDeepEqual(storeFilesWith(node, erased), []);
  await one.post('/user/erase', { uid: erased });
  await eventually(async () => {
    await talk(cluster.nodes[seq % 3], others, ++seq);
    return (await two.must('/user/erase_status', { uid: erased })).state === 'done';
  }, 'the end of the erasure', 120_000);
  for (const node of cluster.nodes) {
    assert.deepEqual(storeFilesWith(node, erased), []);
    const { receipts } = await node.must('/channel/receipts', rooms[1]);
    assert.deepEqual(receipts.map((x) => x.read_seq), others.map(() => seq));
  }
});
