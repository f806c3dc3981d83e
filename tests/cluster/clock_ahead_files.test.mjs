// Checks that backups and the deletion of files go on after a boot with the clock ahead.
import assert from 'node:assert/strict';
import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { clientApiOn } from '../e2e/support/client_api.mjs';
import { send, team, upload } from '../e2e/support/file_nodes.mjs';
import { NodeProcess, eventually } from '../e2e/support/node_process.mjs';
import { Machine } from './machine.mjs';

test('a boot 8 hours ahead delays no backup and no deletion of a file', async (t) => {
  const node = new NodeProcess([clientApiOn, '--cluster.groups=1', '--files.dir=files', '--files.delete-delay=1s',
    '--storage.free-bytes-min=1M', '--backup.free-bytes-min=0']);
  const machine = new Machine(node);
  t.after(() => node.discard().finally(() => machine.discard()));
  const dir = join(node.dataFolder, 'backups');
  const fileIn = (folder, key) => join(folder, 'files', key);
  const backups = () => (existsSync(dir) ? readdirSync(dir) : []).map((x) => join(dir, x))
    .filter((x) => existsSync(join(x, 'backup.txt')));
  const until = (probe) => eventually(probe, String(probe), 120_000);

  machine.set({ clockSeconds: 8 * 3_600 });
  await node.run();
  await node.must('/channel', { ...team, subscribers: ['ann'] });
  const keys = [await upload(node, 'ann'), await upload(node, 'ann'), await upload(node, 'ann')];
  for (const key of keys)
    await send(node, 'ann', key);
  await node.stop();
  node.options.push(`--backup.dir=${dir}`);
  await node.run();
  await until(() => backups().length === 1);
  await node.must('/message/delete', { ...team, message_seqs: [1] });
  await node.stop();

  machine.set({});
  await node.run();
  await node.must('/message/delete', { ...team, message_seqs: [2] });
  await until(() => backups().length >= 2);
  assert.ok(statSync(fileIn(backups()[0], keys[2])).nlink >= 2, 'the new backup copies no file again');
  await until(() => keys.slice(0, 2).every((key) => !existsSync(fileIn(node.dataFolder, key))));
  assert.ok(existsSync(fileIn(node.dataFolder, keys[2])));
});
