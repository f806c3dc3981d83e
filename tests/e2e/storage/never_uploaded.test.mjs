// A user's file that has never arrived is no loss. One that has arrived is.
import assert from 'node:assert/strict';
import { request } from 'node:http';
import { join } from 'node:path';
import { test } from 'node:test';

import { ClientApi } from '../support/client_api.mjs';
import { send, stores, team, upload } from '../support/file_nodes.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { verb } from '../support/verbs.mjs';

const onDisk = '--files.dir=files';
const space = '--storage.free-bytes-min=1M';
const moderated = '--moderation.on=true';

const announce = (node, more) => node.must('/file/upload',
  { ...team, login_uid: 'ann', size: 3, content_type: 'image/png', tracked: 1, ...more });
const put = async ({ url, headers }, body) => (await fetch(url, { method: 'PUT', headers, body })).status;
const offline = (node, ...args) => verb(`--node.data-dir=${node.dataFolder}`, ...args);
const backUp = (node, name) =>
  offline(node, `--monitor.addr=${node.monitor}`, '--backup-to', join(node.dataFolder, name));

/** Ends an upload after its first byte. */
async function abort(node, { url, headers }) {
  const sending = request(url, { method: 'PUT', headers: { ...headers, expect: '100-continue' } });
  await new Promise((done) => { sending.on('continue', done).on('error', () => undefined); });
  sending.write('p', () => sending.destroy());
  await eventually(async () => await node.metric('jindou_file_transfers_failed_total') === 1, 'its end');
}

/** Uses keys without files in a message, a forward, a report and a profile. Returns their addresses. */
async function useEmptyKeys(node) {
  const own = { channel_id: 'ann', channel_type: 1 };
  const toBen = { channel_id: 'ben', channel_type: 1 };
  const all = [await announce(node), await announce(node, { tracked: 0 }), await announce(node)];
  for (const { key } of all)
    await send(node, 'ann', key);
  const { key } = all[0];
  await node.must('/file/forward',
    { ...toBen, login_uid: 'ann', from_channel_id: 'team', from_channel_type: 2, key, tracked: 1 });
  await node.must('/message/send', { ...toBen, from_uid: 'ann', payload: btoa(JSON.stringify({ key })) });
  const [message] = await node.history('ben', 'team', 2);
  await new ClientApi(node, 'ben').ok('/report/create', { ...team, message_id: message.message_idstr, reason: 'spam' });
  await new ClientApi(node, 'ann').ok('/channel/profile', { ...own, logo: (await announce(node, own)).key });
  return all;
}

test('keys without files fail no backup, check or restore', async (t) => {
  const { node, remove } = await stores.disk(t, space, moderated);
  const [aborted, rejected, late] = await useEmptyKeys(node);
  await abort(node, aborted);
  assert.equal(await put({ url: rejected.url }, 'too long'), 400);
  await send(node, 'ann', await upload(node, 'ann'));
  assert.deepEqual({ ...await backUp(node, 'first'), out: '' }, { code: 0, out: '', err: '' });
  assert.equal(await node.metric('jindou_files_lost'), 0);
  assert.equal(await put(late, 'png'), 200);
  await node.kill();
  const first = join(node.dataFolder, 'first');
  assert.match((await offline(node, onDisk, '--check-files')).out, /missing: 0, perhaps never uploaded: [4-9]\n$/);
  assert.equal((await offline(node, onDisk, '--restore-files', first)).code, 0);

  const restored = new NodeProcess(node.options);
  t.after(() => restored.discard());
  assert.equal((await offline(restored, onDisk, '--restore-from', first)).err, '');
  await restored.run();
  assert.equal((await backUp(restored, 'again')).code, 0);

  remove(late.key);
  await node.run();
  assert.equal((await backUp(node, 'second')).code, 65);
  assert.deepEqual([await node.metric('jindou_files_lost'), await node.metric('jindou_files_newly_lost')], [1, 1]);
});

test('--check-files tells keys without files from the losses of a bucket', async (t) => {
  const { node, bucket, remove } = await stores.bucket(t, moderated);
  const [, , arrived] = await useEmptyKeys(node);
  assert.equal(await put(arrived, 'png'), 200);
  await node.stop();
  const check = () => offline(node, '--check-files', ...bucket.deletingOptions);
  assert.equal((await check()).code, 0);
  remove(arrived.key);
  const { code, out } = await check();
  assert.deepEqual([code, out.match(/^missing.*/gm)], [65, [`missing: ${arrived.key} of channel 2/team`]]);
});
