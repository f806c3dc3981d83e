// A small file system for the tests of a full disk.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { appendFileSync, closeSync, mkdtempSync, openSync, rmSync, statfsSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export const mib = 1 << 20;

/**
 * A file system of `sizeMib` where one may be mounted. Elsewhere the disk of the
 * temporary folder, of which a node is told to leave free all but a little;
 * writes that fail for want of room are then left to store_full_test, which
 * has a disk of its own in its VFS.
 */
export class SmallDisk {
  constructor(t, sizeMib = 96) {
    this.path = mkdtempSync(join(tmpdir(), 'jindou-full-'));
    const done = spawnSync('mount', ['-t', 'tmpfs', '-o', `size=${sizeMib}m`, 'tmpfs',
      this.path]);
    this.mounted = done.status === 0;
    if (!this.mounted)
      t.diagnostic('no right to mount a file system: a bound stands in for it');
    this.bytesMin = this.mounted ? 24 * mib : this.free() - 64 * mib;
  }

  free() {
    const x = statfsSync(this.path);
    return x.bavail * x.bsize;
  }

  get ballast() { return join(this.path, 'ballast'); }

  /** Another file takes all that is free, or what passes the bound. */
  fill() {
    const chunk = Buffer.alloc(mib);
    const fd = openSync(this.ballast, 'a');
    try {
      for (let n = 0; this.mounted || n < 128; ++n)
        writeSync(fd, chunk);
    } catch (e) {
      assert.equal(e.code, 'ENOSPC');
    } finally {
      closeSync(fd);
    }
  }

  /** Another file grows until at most `bytes` are free. */
  leave(bytes) {
    appendFileSync(this.ballast, Buffer.alloc(Math.max(this.free() - bytes, 0)));
  }

  empty() { rmSync(this.ballast, { force: true }); }

  remove() {
    if (this.mounted)
      assert.equal(spawnSync('umount', [this.path]).status, 0);
    rmSync(this.path, { recursive: true, force: true });
  }
}
