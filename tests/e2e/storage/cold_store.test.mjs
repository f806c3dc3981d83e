// A node whose store is not in memory, as after a reboot.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { NodeProcess } from '../support/node_process.mjs';

const range = (n) => [...Array(n).keys()];
const uidOf = (i) => `user-${String(i).padStart(31, '0')}`;

test('chat lists from a slow disk are complete, and readers load their pages', async (t) => {
  const node = await NodeProcess.startFor(t, '--cluster.groups=4');
  const users = range(100).map(uidOf);
  for (const i of range(20))
    await node.must('/message/sendbatch', { from_uid: uidOf(1000 + i), subscribers: users, payload: btoa(`old ${i}`) });
  const lists = () => Promise.all(users.filter((_, i) => i % 10 === 0)
    .map((uid) => node.must('/conversation/sync', { uid, msg_count: 1 })));
  const before = await lists();
  assert.equal(before[0].length, 20);

  await node.stop();
  node.slowDisk(2000);
  await node.run();
  const send = () => node.must('/message/send', { from_uid: 'ann', channel_id: 'ben', channel_type: 1, payload: 'aGk=' });
  const [after] = await Promise.all([lists(), ...range(10).map(send)]);
  assert.deepEqual(after, before);
  assert.equal((await node.history('ann', 'ben', 1)).length, 10);
  assert.ok(await node.metric('jindou_query_disk_waits_total') > 0);
});
