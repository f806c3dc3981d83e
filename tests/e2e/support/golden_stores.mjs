// Saves the store of a node as golden data, and gives it to another node.
import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';

/** From format 16 on, a store remembers that these options were set, and a start must not omit them. */
export const writerOptionsOff = ['--webhook.http-addr=', '--client-api.closed-on=false'];

/** Saves the store of a node that does not run, compressed, in a new folder. */
export function keepStore(node, folder) {
  mkdirSync(folder);
  for (const name of readdirSync(node.dataFolder)) {
    if (!['store.db', 'store.db-wal'].includes(name))
      continue; // A node recreates the other files when it starts.
    const bytes = readFileSync(join(node.dataFolder, name));
    if (bytes.length > 0)
      writeFileSync(join(folder, `${name}.gz`), gzipSync(bytes));
  }
}

/** Copies a saved store, compressed or not, into the data directory of a node. */
export function loadStore(folder, node) {
  for (const name of readdirSync(folder)) {
    const bytes = readFileSync(join(folder, name));
    writeFileSync(join(node.dataFolder, basename(name, '.gz')),
      name.endsWith('.gz') ? gunzipSync(bytes) : bytes);
  }
}

/** Returns the format of the store of a node. */
export const formatOf = (node) => Number(execFileSync('sqlite3', ['-readonly',
  '-cmd', '.timeout 5000', join(node.dataFolder, 'store.db'), 'PRAGMA user_version']));
