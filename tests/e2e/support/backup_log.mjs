// Looks into backup.dir without the product: its scheduled backups, and the log beside them.
import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const namesIn = (dir) => (existsSync(dir) ? readdirSync(dir).sort() : []);

/** Returns the paths of the complete scheduled backups, the oldest first. */
export const basesIn = (dir) => namesIn(dir).map((x) => join(dir, x))
  .filter((x) => /\/node-\d+-[^/]+Z$/.test(x) && existsSync(join(x, 'backup.txt')));

/** Returns the id of the history that continues a backup. */
export const historyOf = (base) => /^log-history (\w+)$/m.exec(readFileSync(join(base, 'backup.txt'), 'utf8'))?.[1];

/** Returns the folders of the histories of node 1. */
export const historiesIn = (dir) => namesIn(join(dir, 'log-node-1')).map((x) => join(dir, 'log-node-1', x));

function bodiesOf(path) {
  const res = [];
  try {
    const bytes = readFileSync(path);
    for (let at = 'jindou-log 1\n'.length; at + 8 <= bytes.length;) {
      const end = at + 8 + bytes.readUInt32LE(at);
      if (end <= bytes.length)
        res.push(bytes.subarray(at + 8, end));
      at = end;
    }
  } catch (e) {
    if (e.code !== 'ENOENT') // The node has pruned it.
      throw e;
  }
  return res;
}

/** Returns the content of all whole frames, with one character for each byte. */
export function loggedBytes(dir) {
  const bodies = historiesIn(dir).flatMap(
    (x) => namesIn(x).filter((name) => name.endsWith('.log')).flatMap((name) => bodiesOf(join(x, name))));
  return bodies.length === 0 ? '' : execFileSync('zstd', ['-dc'],
    { input: Buffer.concat(bodies), encoding: 'latin1', maxBuffer: 1 << 28 });
}
