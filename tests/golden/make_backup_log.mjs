// Writes a small backup.dir and its off-site copy, which every later release must restore. Run it with the
// programs of each release that changes their formats:
//   JINDOU_BIN_DIR=... node tests/golden/make_backup_log.mjs tests/golden/backups-VERSION
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { backupKey, safeOffsite } from '../e2e/support/backup_bucket.mjs';
import { basesIn } from '../e2e/support/backup_log.mjs';
import { clientApiOn } from '../e2e/support/client_api.mjs';
import { send, team, upload } from '../e2e/support/file_nodes.mjs';
import { momentNow } from '../e2e/support/modelled_chats.mjs';
import { eventually, NodeProcess } from '../e2e/support/node_process.mjs';
import { exported } from '../e2e/support/verbs.mjs';

const [folder] = process.argv.slice(2);
const node = new NodeProcess([clientApiOn, '--files.dir=files', '--cluster.groups=2', '--backup.free-bytes-min=0']);
const dir = join(node.dataFolder, 'backups');
const away = join(node.dataFolder, 'away');
/** @type {{ time: string, texts: string[], files: Record<string, string> }[]} */
const moments = [];

/** @param {Record<string, string>} files */
async function noteMoment(files) {
  moments.push({ time: new Date(await momentNow()).toISOString(), texts: (await exported(node.dataFolder)).texts, files });
}

/** @param {string} text */
const post = (text) => node.must('/message/send', { ...team, from_uid: 'ann', payload: btoa(text) });

try {
  await node.run();
  await node.must('/channel', { ...team, subscribers: ['ann'] });
  await post('in the base');
  await node.stop();
  mkdirSync(away);
  node.options.push(`--backup.dir=${dir}`, `--backup.url=${away}`, `--backup.key-file=${backupKey(node.dataFolder, 'backup.key')}`);
  await node.run();
  await eventually(() => basesIn(dir).length > 0, 'the base');
  await safeOffsite(node);
  await post('recalled later');
  await noteMoment({});
  await node.stop();
  await node.run();
  const key = await upload(node, 'ann', 'a picture');
  await send(node, 'ann', key);
  await node.must('/message/delete', { ...team, message_seqs: [2] });
  await noteMoment({ [key]: 'a picture' });
  await post('after the last moment');
  await safeOffsite(node);
  await node.stop();
  mkdirSync(folder);
  execFileSync('tar', ['--owner=0', '--group=0', '--numeric-owner', '--exclude=*.token', '--exclude=*.secret',
    '--exclude=*.key', '-czf', join(folder, 'backups.tar.gz'), '-C', dir, '.']);
  execFileSync('tar', ['--owner=0', '--group=0', '--numeric-owner', '-czf', join(folder, 'offsite.tar.gz'),
    '-C', node.dataFolder, 'away', 'backup.key']);
  writeFileSync(join(folder, 'moments.json'), `${JSON.stringify(moments, null, 1)}\n`);
} finally {
  await node.discard();
}
