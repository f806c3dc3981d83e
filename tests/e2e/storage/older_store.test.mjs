// A store that is older than its backups does not serve, and no restore passes over newer data in silence.
import assert from 'node:assert/strict';
import { cpSync, existsSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { backupKey, safeOffsite } from '../support/backup_bucket.mjs';
import { basesIn, historyOf } from '../support/backup_log.mjs';
import { planNode, post, startTeam, textsOf } from '../support/offsite_nodes.mjs';
import { exported, verb } from '../support/verbs.mjs';

/** @type {(from: string, to: string) => void} */
function replaceFolder(from, to) {
  rmSync(to, { recursive: true, force: true });
  cpSync(from, to, { recursive: true });
}

test('an older store does not serve until the operator keeps it, and restores name the newer data', async (t) => {
  const place = planNode(t, []).backupDir;
  const [away, image, stale] = ['away', 'image', 'stale'].map((x) => join(place, x));
  mkdirSync(away);
  const node = await startTeam(planNode(t, [`--backup.url=${away}`, `--backup.key-file=${backupKey(place)}`]));
  const command = (...args) => verb(`--node.data-dir=${node.dataFolder}`, ...node.options, ...args);
  let restores = 0;
  const restore = async (...args) => {
    const dir = join(place, `restored-${++restores}`);
    const got = await verb(`--node.data-dir=${dir}`, ...node.options, '--restore-from', ...args);
    return { ...got, texts: existsSync(join(dir, 'store.db')) && (await exported(dir)).texts.map((x) => x.split(' ')[1]) };
  };
  await post(node, 'early');
  await node.must('/channel/flags', { channel_id: 'early-pest', channel_type: 1, ban: 1 });
  await safeOffsite(node);
  await node.stop();
  replaceFolder(node.dataFolder, image);
  replaceFolder(node.backupDir, stale);
  await node.run();
  await post(node, 'late');
  await node.must('/channel/flags', { channel_id: 'late-pest', channel_type: 1, ban: 1 });
  await safeOffsite(node);
  await node.stop();

  replaceFolder(image, node.dataFolder);
  await assert.rejects(node.run());
  assert.equal(node.exit.code, 78);
  assert.match(node.output, /older than its backups.*--restore-from .*jindou-node --keep-store\n/);
  assert.ok(node.output.includes(`--restore-from ${node.backupDir}.`), node.output);
  replaceFolder(stale, node.backupDir);
  await assert.rejects(node.run());
  assert.ok(node.output.includes(`--restore-from ${away}.`), node.output);

  const [base] = basesIn(node.backupDir);
  const history = historyOf(base);
  const refused = await restore(node.backupDir);
  assert.deepEqual([refused.code, refused.texts], [1, false]);
  assert.ok(refused.err.includes(`use --restore-from ${away}. To give up that data, add --history ${history}`), refused.err);
  const named = await restore(node.backupDir, '--history', history);
  assert.deepEqual([named.code, named.texts], [0, ['early']]);
  assert.equal((await restore(node.backupDir, `--backup.url=${away}-unmounted`)).code, 65);
  assert.match((await restore(base, '--alone')).err, /not the newest data, because backup\.url/);
  assert.match((await command('--list-backups', node.backupDir)).err, /lacks data, because backup\.url/);
  assert.ok((await command('--compare-stores', node.dataFolder)).out.endsWith(`best: ${away}\n`));

  const kept = await command('--keep-store');
  assert.equal(kept.code, 0, kept.err);
  assert.deepEqual(kept.out.match(/banned .*|not listed|cannot be listed/g), ['banned user late-pest'], kept.out);
  await node.run();
  assert.deepEqual(await textsOf(node), ['early']);
  assert.notEqual((await command('--keep-store')).code, 0, 'the store of a running node stays as it is');
  await post(node, 'kept');
  await safeOffsite(node);
  await node.stop();
  assert.doesNotMatch(node.output, /\[backup-conflict\]|\[backup-foreign\]/);
  const newest = await restore(away);
  assert.deepEqual([newest.code, newest.texts], [0, ['early', 'kept']], newest.err);

  // This is the moved store after "Undo a mistake": its successor has the newest history.
  replaceFolder(image, node.dataFolder);
  await assert.rejects(node.run());
  assert.match(node.output, /gone on after a restore/);
  assert.equal((await command('--keep-store')).code, 0);
  await node.run();
  await safeOffsite(node);
  await node.stop();
  assert.doesNotMatch(node.output, /\[backup-conflict\]|\[backup-foreign\]/);
  const again = await restore(away);
  assert.deepEqual([again.code, again.texts], [0, ['early']], again.err);
});
