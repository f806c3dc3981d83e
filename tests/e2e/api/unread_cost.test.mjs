// Tests the work of /conversation/unread, which grows with the chats of a user.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { eventually, NodeProcess } from '../support/node_process.mjs';

test('the unread total reads the history of each chat once', async (t) => {
  const node = await NodeProcess.startFor(t, '--cluster.groups=2');
  const chats = 40;
  await Promise.all(Array.from({ length: chats }, (_, i) => node.must('/message/send',
    { from_uid: `peer-${i}`, channel_id: 'ann', channel_type: 1, payload: btoa('hello') })));
  const total = () => node.must('/conversation/unread', { uid: 'ann' });
  await eventually(async () => (await total()).chats === chats, 'the chats');
  const reads = () => node.metric('jindou_history_reads_total');
  const before = await reads();
  assert.deepEqual(await total(), { unread: chats, chats });
  // The applier and the reader each count a read.
  assert.equal(await reads() - before, 2 * chats);
});
