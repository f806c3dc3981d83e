// Writes a backup.dir whose log has entries of level 4, then the entries that raise the level, then entries of the
// newest level. Only release 0.10.0 writes such a log, because later releases do not serve at level 4:
//   JINDOU_BIN_DIR=... node tests/golden/make_level_log.mjs tests/golden/backups-level-4-to-9
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { basesIn } from '../e2e/support/backup_log.mjs';
import { clientApiOn } from '../e2e/support/client_api.mjs';
import { Cluster } from '../e2e/support/cluster.mjs';
import { team } from '../e2e/support/file_nodes.mjs';
import { formatOf, loadStore } from '../e2e/support/golden_stores.mjs';
import { momentNow } from '../e2e/support/modelled_chats.mjs';
import { eventually } from '../e2e/support/node_process.mjs';
import { ask } from '../e2e/support/shell.mjs';
import { exported } from '../e2e/support/verbs.mjs';

const [folder] = process.argv.slice(2);
const cluster = await Cluster.plan([clientApiOn, '--cluster.groups=2', '--backup.free-bytes-min=0']);
const node = cluster.node(1);
const dir = join(node.dataFolder, 'backups');
/** @type {{ time: string, texts: string[], files: Record<string, string> }[]} */
const moments = [];

async function noteMoment() {
  moments.push({ time: new Date(await momentNow()).toISOString(), texts: (await exported(node.dataFolder)).texts, files: {} });
}

/**
 * Writes entries whose rules differ between the two levels.
 * @param {string} uid a new member of the group
 * @param {number} seq the number of the group's next message
 */
async function talk(uid, seq) {
  await node.must('/channel/subscriber_add', { ...team, subscribers: [uid] });
  for (const text of ['stays', 'edited later', 'recalled later'])
    await node.must('/message/send', { ...team, from_uid: uid, payload: btoa(`${uid}: ${text}`) });
  const edited = (await node.history(uid, team.channel_id, 2)).find((x) => x.message_seq === seq + 1);
  await node.must('/message/update', { ...team, message_id: edited.message_idstr, payload: btoa(`${uid}: edited`),
    expected_version: '0', expected_content_epoch: '0', request_id: uid });
  await node.must('/message/delete', { ...team, message_seqs: [seq + 2] });
  await node.must('/channel/subscriber_remove', { ...team, subscribers: [uid] });
  await noteMoment();
}

try {
  for (const x of cluster.nodes)
    loadStore(fileURLToPath(new URL(`data-v10/member-${x.id}`, import.meta.url)), x);
  node.more.push(`--backup.dir=${dir}`);
  await cluster.run();
  await eventually(() => basesIn(dir).length > 0, 'the base');
  await node.must('/channel', { ...team, subscribers: ['ann'] });
  await talk('before', 1);
  assert.equal((await ask(node, 'upgrade status')).level, 4);
  await ask(node, 'upgrade finalize');
  await eventually(() => formatOf(node) === 15, 'the migration');
  await talk('after', 4);
  await node.must('/message/send', { ...team, from_uid: 'ann', payload: btoa('after the last moment') });
  await node.stop();
  assert.equal(basesIn(dir).length, 1, 'a restore must replay the log across the level');
  mkdirSync(folder);
  execFileSync('tar', ['--owner=0', '--group=0', '--numeric-owner', '--exclude=*.token', '--exclude=*.secret',
    '--exclude=*.key', '-czf', join(folder, 'backups.tar.gz'), '-C', dir, '.']);
  writeFileSync(join(folder, 'moments.json'), `${JSON.stringify(moments, null, 1)}\n`);
} finally {
  await cluster.discard();
}
