// Checks that a single node keeps fresh messages after its clock has jumped.
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { NodeProcess, eventually } from '../e2e/support/node_process.mjs';
import { Machine } from './machine.mjs';

test('a single node pauses removal by age after a clock jump', async (t) => {
  const node = new NodeProcess(['--cluster.groups=1', '--retention.max-age=720h',
    '--retention.expire-on=true', '--retention.interval=50ms',
    '--storage.cut-age=20ms', '--storage.fold-age=100ms']);
  const machine = new Machine(node);
  t.after(async () => {
    await node.discard();
    rmSync(machine.folder, { recursive: true, force: true });
  });
  const kept = async () => (await node.history('ann', 'ben', 1)).length;
  const until = (probe) => eventually(probe, String(probe), 60_000);
  const paused = () => until(() => node.output.includes('[retention-paused]'));

  await node.run();
  await node.must('/message/send', { from_uid: 'ann', channel_id: 'ben',
    channel_type: 1, payload: 'aGk=', expire: 86_400 });
  machine.set({ clockSeconds: 400 * 86_400 });
  await paused();
  assert.equal(await kept(), 1);

  await node.kill();
  await node.run();
  await paused();
  assert.equal(await kept(), 1);
  assert.ok(await node.metric('jindou_retention_held_groups') > 0);

  const file = join(node.dataFolder, 'trusted-time');
  assert.ok(node.output.includes(`delete the file ${file}`));
  rmSync(file);
  await until(async () => await node.metric('jindou_messages_removed_total') > 0);
  assert.equal(await kept(), 0);
});
