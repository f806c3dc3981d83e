// Controls the simulated clock and disk of one node. The node's side is in
// preload/bad_machine.cpp.
import { closeSync, mkdirSync, openSync, readFileSync, rmSync, writeFileSync,
  writeSync } from 'node:fs';
import { join } from 'node:path';

import { binFolder } from '../e2e/support/node_process.mjs';

const healthy = { clockSeconds: 0, full: 0, syncMs: 1, syncLies: 0 };

/**
 * Returns the writes in an undo file as [offset, old bytes]. The last one is
 * skipped if a kill has left it incomplete.
 */
function writesOf(bytes) {
  const res = [];
  for (let at = 0; at + 16 <= bytes.length;) {
    const end = at + 16 + Number(bytes.readBigUInt64LE(at + 8));
    if (end <= bytes.length)
      res.push([Number(bytes.readBigUInt64LE(at)), bytes.subarray(at + 16, end)]);
    at = end;
  }
  return res;
}

export class Machine {
  constructor(node) {
    this.node = node;
    this.folder = `${node.dataFolder}.machine`;
    mkdirSync(this.folder);
    writeFileSync(join(this.folder, 'switches'), '');
    this.set({});
    Object.assign(node.env, {
      LD_PRELOAD: join(binFolder, '../tests/bad_machine.so'),
      JINDOU_TEST_MACHINE: this.folder,
    });
  }

  /** Activates these failures and ends all others. */
  set(faults) {
    writeFileSync(join(this.folder, 'switches'),
      new Int32Array(Object.values({ ...healthy, ...faults })), { flag: 'r+' });
  }

  /**
   * Simulates a power failure after the node was killed. It undoes the unsynced
   * writes, except for the oldest fraction `share` of them. Returns the number
   * of lost writes.
   */
  losePower(share) {
    let lost = 0;
    for (const name of ['store.db', 'store.db-wal']) {
      const undo = join(this.folder, `${name}.undo`);
      const writes = writesOf(readFileSync(undo));
      const fd = openSync(join(this.node.dataFolder, name), 'r+');
      for (const [at, old] of writes.slice(share * writes.length).reverse()) {
        writeSync(fd, old, 0, old.length, at);
        ++lost;
      }
      closeSync(fd);
      rmSync(undo);
    }
    rmSync(join(this.node.dataFolder, 'store.db-shm'), { force: true });
    return lost;
  }

  /** Forgets the unsynced writes, because their files have been deleted. */
  forgetWrites() {
    for (const name of ['store.db', 'store.db-wal'])
      rmSync(join(this.folder, `${name}.undo`), { force: true });
  }

  discard() {
    rmSync(this.folder, { recursive: true, force: true });
  }
}
