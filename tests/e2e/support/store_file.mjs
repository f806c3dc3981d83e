// Helpers that search or corrupt a store file.
import assert from 'node:assert/strict';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** True if a file of the node's store or search index has this text. */
export const onDisk = (node, text) => ['store.db-wal', 'store.db', 'search.db-wal', 'search.db']
  .map((x) => join(node.dataFolder, x)).some((x) => existsSync(x) && readFileSync(x).includes(text));

/** Changes the bytes of a store file. No process may have the store open. */
export class StoreFile {
  constructor(folder) {
    this.path = join(folder, 'store.db');
    this.bytes = readFileSync(this.path);
    this.pageBytes = this.bytes.readUInt16BE(16);
  }

  /** Returns all offsets at which `needle` occurs in the file. */
  find(needle) {
    const res = [];
    for (let at = this.bytes.indexOf(needle); at >= 0;
      at = this.bytes.indexOf(needle, at + 1))
      res.push(at);
    assert.ok(res.length > 0, 'the bytes are there');
    return res;
  }

  write(at, bytes) {
    Buffer.from(bytes).copy(this.bytes, at);
    writeFileSync(this.path, this.bytes);
  }

  flip(at) { this.write(at, [this.bytes[at] ^ 0x20]); }
}
