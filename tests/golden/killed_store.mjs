// Creates the golden store of a killed node. Its log has the commands of feature levels 7 to 11
// after the last state checkpoint, so each later release must apply them at its start. It must also
// load the read marks that wait in the row journal.
import { execFileSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';

import { group } from '../e2e/support/api.mjs';
import { readCommunityChats, useCommunity } from '../e2e/support/golden_community.mjs';
import { readDesk, useDesk } from '../e2e/support/golden_desk.mjs';
import { useUnsavedLevel11 } from '../e2e/support/golden_level_11.mjs';
import { readRecord, useRecord } from '../e2e/support/golden_records.mjs';
import { keepStore, loadStore } from '../e2e/support/golden_stores.mjs';
import { lastWords } from '../e2e/support/golden_talk.mjs';
import { readTenant, useTenant } from '../e2e/support/golden_tenants.mjs';
import { NodeProcess } from '../e2e/support/node_process.mjs';

/**
 * The values of `command::op` from `observers_add` to `send_ban_put`. A state checkpoint always follows
 * `group_erase_end` (73), so only the killed stores of formats 13 and 14 have it. Only the upgrade of an
 * older store writes `quote_put` (81) and `import_extend` (83). From level 10 on, the commands
 * 70, 71, 75 and 79 are only steps of a `group_put` (77). The erasure that writes `sanctions_keep` (92)
 * causes a state checkpoint too.
 */
const newOps = [68, 69, 72, 74, 76, 77, 78, 80, 82, 84, 85, 86, 87, 88, 89, 90, 91, 93, 94, 95, 96];
const attemptsMax = 20;

const selectIn = (node, sql) => JSON.parse(execFileSync('sqlite3', ['-json', join(node.dataFolder, 'store.db'), sql]));

const hasRowJournal = (node) => selectIn(node, 'SELECT count(*) AS n FROM row_journal')[0].n > 0;

/** Returns the ops after the state checkpoints. The offsets are those of `record::head`. */
function unsavedOps(node) {
  const applied = new Map(selectIn(node, 'SELECT rep, applied FROM cut').map((x) => [x.rep, x.applied]));
  return selectIn(node, 'SELECT hex(substr(rec, 1, 24)) AS head FROM log WHERE length(rec) >= 24')
    .map((x) => Buffer.from(x.head, 'hex'))
    .filter((head) => head.readBigUInt64LE(16) > applied.get(head.readUInt16LE(2)))
    .map((head) => head[13]);
}

async function writeAndKill(node) {
  await useTenant(node, 'birch');
  const birch = await readTenant(node, 'birch');
  await useCommunity(node, 'hazel');
  const hazel = await readCommunityChats(node, 'hazel');
  await useDesk(node, 'daisy');
  const daisy = await readDesk(node, 'daisy');
  await useRecord(node, 'fern');
  const fern = await readRecord(node, 'fern');
  await useUnsavedLevel11(node, 'juniper');
  // The job of an erasure begins with a state checkpoint, so the earlier erasures are saved.
  const { generation } = await node.must('/channel/erase', group('birch:erased'));
  birch.tickets['birch:erased'].generation = generation;
  return { acks: await lastWords(node), birch, daisy, fern, hazel };
}

/**
 * Continues the store in the folder `from`, and saves it in `to`. Returns the SENDACKs and the reads
 * of the tenants `birch`, `daisy`, `fern` and `hazel`. The tenant `juniper` has the data of level 11.
 * It tries again if the job of the last erasure was faster than the kill.
 */
export async function makeKilledStore(from, to, options) {
  for (let i = 0; i < attemptsMax; ++i) {
    const node = new NodeProcess([...options, '--storage.cut-age=60s', '--storage.fold-age=60s']);
    try {
      loadStore(from, node);
      await node.run();
      const res = await writeAndKill(node);
      // This comes first, because sqlite3 removes the WAL.
      keepStore(node, to);
      const ops = unsavedOps(node);
      if (newOps.every((x) => ops.includes(x)) && hasRowJournal(node))
        return res;
      rmSync(to, { recursive: true });
    } finally {
      await node.discard();
    }
  }
  throw new Error('in each attempt, a state checkpoint has saved some of the new commands, or the row journal was empty');
}
