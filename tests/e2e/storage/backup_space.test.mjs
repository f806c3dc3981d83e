// Old backups on the disk of the store make space for what needs it.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { existsSync, readdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { clientApiOn } from '../support/client_api.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { ask } from '../support/shell.mjs';
import { SmallDisk, mib } from '../support/small_disk.mjs';
import { verb } from '../support/verbs.mjs';

const freeMin = 40 * mib;
const chat = { channel_id: 'ben', channel_type: 1 };
const often = '--backup.interval=1s';
const notToday = `--backup.time=${(new Date().getHours() + 12) % 24}:00`;
const until = (probe, what) => eventually(probe, what, 120_000);

/** A node whose store, files and backups share a disk of 256 MiB. */
class CrowdedNode extends NodeProcess {
  constructor(disk) {
    super();
    rmSync(this.dataFolder, { recursive: true });
    Object.assign(this, { disk, dataFolder: join(disk.path, 'node'), dir: join(disk.path, 'backups') });
    this.readyStatus = undefined;
  }

  /** Starts it with these further options. `meanwhile` runs while it is stopped. */
  async restart(options, meanwhile = () => undefined) {
    if (this.child)
      await this.stop();
    meanwhile();
    this.options = [clientApiOn, '--cluster.groups=1', '--files.dir=files', `--backup.dir=${this.dir}`,
      `--storage.free-bytes-min=${freeMin}`, '--storage.reserve-bytes=1M', '--backup.free-bytes-min=0', ...options];
    await this.run();
  }

  /** The finished scheduled backups, oldest first. */
  backups() {
    return readdirSync(this.dir).sort().map((x) => join(this.dir, x))
      .filter((x) => /node-1-/.test(x) && existsSync(join(x, 'backup.txt')));
  }

  send(payload = Buffer.from('hi')) {
    return this.must('/message/send', { ...chat, from_uid: 'ann', payload: payload.toString('base64') });
  }

  async grow(bytes) {
    for (let sent = 0; sent < bytes; sent += 300_000)
      await Promise.all(Array.from({ length: 10 }, () => this.send(randomBytes(30_000))));
  }

  announce(size) {
    return this.post('/file/upload', { ...chat, login_uid: 'ann', size, content_type: 'image/png', tracked: 1 });
  }

  async sendPicture(size) {
    const { status, body: { key, url, headers } } = await this.announce(size);
    assert.equal(status, 200);
    assert.equal((await fetch(url, { method: 'PUT', headers, body: Buffer.alloc(size) })).status, 200);
    await this.send(Buffer.from(JSON.stringify({ key })));
    return key;
  }

  backUp(name) {
    return verb(`--node.data-dir=${this.dataFolder}`, `--monitor.addr=${this.monitor}`,
      '--backup-to', join(this.dir, name));
  }

  /** Returns at least five backups of a store of 8 MiB. No further one is due. */
  async fillWithBackups() {
    await this.grow(8 * mib);
    const before = this.backups();
    await this.restart([often], () => before.forEach((x) => rmSync(x, { recursive: true })));
    await until(() => this.backups().length >= 5, 'five backups');
    await this.restart([notToday]);
    await this.verified();
    return this.backups();
  }

  verified() {
    return until(async () => {
      const { rows } = await ask(this, 'backups list', 'look');
      return rows.length > 0 && rows.every((x) => x.state !== 'unverified');
    }, 'the verification');
  }

  /** Takes the space away again and again, until the node rejects messages. */
  async squeeze() {
    await until(async () => {
      this.disk.leave(freeMin / 4);
      return await this.metric('jindou_store_full') === 1;
    }, 'a full disk');
  }
}

function crowded(name, body) {
  test(name, async (t) => {
    const disk = new SmallDisk(t, 256);
    const node = new CrowdedNode(disk);
    t.after(() => node.discard().finally(() => disk.remove()));
    if (!disk.mounted)
      return t.skip('it needs a disk of its own');
    await node.restart([notToday]);
    await node.verified();
    return body(node, disk);
  });
}

crowded('messages and backups go on until the store has a quarter of the space', async (node) => {
  await node.restart([often]);
  while (statSync(join(node.dataFolder, 'store.db')).size < 48 * mib) {
    await node.grow(4 * mib);
    const last = node.backups().at(-1);
    await until(() => node.backups().at(-1) > last, 'the next backup');
  }
  assert.match(node.output, /\[backup-removed-early\].*a new backup/);
  assert.doesNotMatch(node.output, /\[(store-refuses|backup-(failed|gone|corrupt))\]/);
});

crowded('messages get the space between two backups, and after a restart', async (node, disk) => {
  const all = await node.fillWithBackups();
  assert.equal((await node.backUp('manual')).code, 0);
  disk.leave(freeMin - 4 * mib);
  await until(() => node.send().then(() => disk.free() >= freeMin), 'the space');
  assert.deepEqual(node.backups(), all.slice(1), 'only the oldest one');
  await node.says(/\[backup-removed-early\].*for messages/);
  assert.doesNotMatch(node.output, /\[store-refuses\]/);

  await node.restart([notToday], () => disk.leave(freeMin - 4 * mib));
  await until(() => node.send().then(() => disk.free() >= freeMin), 'the space');
  await node.squeeze();
  await until(() => node.backups().length === 1, 'the last deletion');
  assert.deepEqual(node.backups(), all.slice(-1));
  assert.equal((await verb('--check-store', join(node.dir, 'manual'))).code, 0);
  assert.doesNotMatch(node.output, /\[backup-(gone|corrupt)\]/);
});

crowded('an upload and a manual backup get only space that exists', async (node, disk) => {
  await node.sendPicture(20 * mib);
  const all = await node.fillWithBackups();
  // The stores have at most 60 MiB. The picture has a hard link in the newest backup.
  disk.leave(2 * freeMin + 10 * mib);
  assert.equal((await node.announce(35 * mib)).status, 507);
  assert.deepEqual(node.backups(), all);
  await node.sendPicture(5 * mib);
  assert.deepEqual(node.backups().slice(-2), all.slice(-2));
  await node.says(/\[backup-removed-early\].*an upload/);

  disk.leave(freeMin + 4 * mib);
  await node.backUp('manual');
  assert.ok(existsSync(join(node.dir, 'manual', 'backup.txt')));
  await node.says(/\[backup-removed-early\].*a new backup/);
});

crowded('a backup that only just fits gets a margin for the messages that arrive meanwhile', async (node, disk) => {
  const all = await node.fillWithBackups();
  disk.leave(statSync(join(node.dataFolder, 'store.db')).size + freeMin + 2 * mib);
  assert.equal((await node.backUp('manual')).code, 0);
  await node.says(/\[backup-removed-early\].*a new backup/);
  assert.deepEqual(node.backups(), all.slice(1));
});

crowded('the last copy of a missing file stays', async (node) => {
  const key = await node.sendPicture(1_000);
  const all = await node.fillWithBackups();
  for (const dir of [node.dataFolder, ...all.slice(2)])
    rmSync(join(dir, 'files', key));
  await node.squeeze();
  await until(() => node.backups().length <= 2, 'the last deletion');
  assert.deepEqual(node.backups(), [all[1], all.at(-1)]);
});

crowded('old backups give way with backup.keep too, but not while the newest is suspect', async (node, disk) => {
  const all = await node.fillWithBackups();
  const [newest, suspect] = [all.at(-1), `${all.at(-1)}.doubtful`];
  await node.restart([notToday], () => renameSync(newest, suspect));
  await node.verified();
  await node.squeeze();
  assert.equal(node.backups().length, all.length);

  await node.restart([notToday, '--backup.keep=7'], () => {
    disk.empty();
    renameSync(suspect, newest);
  });
  await node.verified();
  await node.squeeze();
  await until(() => node.backups().length === 1, 'the last deletion');
});
