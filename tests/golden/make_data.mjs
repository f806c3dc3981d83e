// Creates the golden data of a release in FOLDER. It has the data directory of
// a stopped node and that of a killed node. `read.json` holds the node's
// SENDACKs and everything that can be read from the two directories.
// usage: JINDOU_BIN_DIR=... node make_data.mjs FOLDER
import { cpSync, mkdirSync, rmSync, statSync,
  writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { lastWords, readAll, talk } from '../e2e/support/golden_talk.mjs';
import { NodeProcess } from '../e2e/support/node_process.mjs';

const folder = process.argv[2];
// Fails if the folder exists, because released data must not change.
mkdirSync(folder);

function keep(node, name) {
  cpSync(node.dataFolder, join(folder, name), { recursive: true });
  // Remove the files that a node recreates when it starts.
  for (const made of ['LOCK', 'reserve', 'store.made', 'manager.token',
    'store.db-shm'])
    rmSync(join(folder, name, made), { force: true });
  const log = join(folder, name, 'store.db-wal');
  if (statSync(log).size === 0)
    rmSync(log);
}

/**
 * Corrects the expected unread counts. A user has no unread messages from
 * before their own last message. Releases with store format 3 ignored that
 * message if it was more than 100 messages back.
 */
function mendUnread({ chats, messages }) {
  for (const [uid, all] of Object.entries(chats)) {
    const crew = all.find((x) => x.channel[0] === 'crew');
    const own = messages.crew.findLast((m) => m[2] === uid)?.[0] ?? 0;
    crew.unread = Math.min(crew.unread, crew.last - own);
  }
}

const node = await NodeProcess.start('--cluster.groups=4');
const answers = { stopped: await talk(node) };
await node.stop();
keep(node, 'stopped');
await node.run();
answers.killed = await lastWords(node);
keep(node, 'killed');

const read = {};
for (const name of ['stopped', 'killed']) {
  const copy = new NodeProcess();
  cpSync(join(folder, name), copy.dataFolder, { recursive: true });
  await copy.run();
  read[name] = await readAll(copy);
  mendUnread(read[name]);
  await copy.discard();
}
const text = JSON.stringify({ answers, read }, undefined, 1);
writeFileSync(join(folder, 'read.json'), `${text.replace(/\n {4,}/g, ' ')}\n`);
await node.discard();
