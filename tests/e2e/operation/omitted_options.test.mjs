// Tests that a start cannot forget the webhook, the off-site copy or the closed service.
import assert from 'node:assert/strict';
import { chmodSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';

import { BackEnd } from '../support/back_end.mjs';
import { backupKey } from '../support/backup_bucket.mjs';
import { basesIn } from '../support/backup_log.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { verb } from '../support/verbs.mjs';

const small = '--cluster.groups=1';
const closed = '--client-api.closed-on=true';

async function startWith(node, ...options) {
  await node.stop();
  node.options = options;
  await node.run();
}

/** Expects that a check and a start both fail with these words. */
async function bothReject(node, options, words) {
  const checked = await verb('--check-config', `--node.data-dir=${node.dataFolder}`, ...options);
  assert.notEqual(checked.code, 0, checked.out);
  assert.match(checked.err, words);
  if (node.child && !node.exit)
    await node.stop();
  node.options = options;
  await assert.rejects(node.run(), words);
  assert.equal(node.exit.code, 78);
}

test('a start without the webhook fails, and the waiting message arrives later', async (t) => {
  const back = await BackEnd.start(t);
  back.answer = () => 503;
  const node = await NodeProcess.startFor(t, small, ...back.options);
  await node.must('/message/send', { from_uid: 'ann', channel_id: 'shop', channel_type: 1, payload: btoa('order') });
  await eventually(() => back.of('msg.notify').length > 0, 'the first attempt');
  await node.kill();
  await bothReject(node, [], /missing now: webhook\.http-addr\. .*`--webhook\.http-addr=`/);

  back.answer = () => 200;
  node.options = back.options;
  await node.run();
  await back.hears('msg.notify', 'order');
  await startWith(node, '--webhook.http-addr=');
  await startWith(node);
  await startWith(node, ...back.options);
  await startWith(node, '--node.v2-rules=true');
});

test('a restore forgets the webhook and the off-site copy, but not the closed service', async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'jindou-omitted-'));
  const [back, key] = [await BackEnd.start(t), backupKey(folder)];
  const options = [small, closed, ...back.options, `--backup.dir=${folder}/local`, '--backup.free-bytes-min=0',
    `--backup.url=${mkdtempSync(join(folder, 'off-site-'))}`, `--backup.key-file=${key}`];
  const [node, restored] = [await NodeProcess.startFor(t, ...options), new NodeProcess()];
  t.after(() => restored.discard().finally(() => rmSync(folder, { recursive: true })));
  await eventually(() => basesIn(`${folder}/local`).length > 0, 'the first backup');
  const done = await verb(`--node.data-dir=${restored.dataFolder}`, '--restore-from', basesIn(`${folder}/local`)[0]);
  assert.equal(done.code, 0, done.err);
  await bothReject(node, [], /missing now: webhook\.http-addr, backup\.url, client-api\.closed-on\./);
  chmodSync(key, 0o644);
  await bothReject(node, options, /backup\.key-file: .* readable by others/);

  await bothReject(restored, [], /missing now: client-api\.closed-on\. .*`--client-api\.closed-on=false`/);
  restored.options = [closed];
  await restored.run();
});
