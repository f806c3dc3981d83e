// Restores random moments of a load with edits, recalls, votes, erasures, files and kills, and compares
// each with a model. `make restore-campaign` runs it for longer, with these variables:
//   JINDOU_RESTORE_STEPS, JINDOU_RESTORE_MOMENTS  the numbers of changes and of restores
//   JINDOU_RESTORE_BUCKET  stand-in or weed: restore from an off-site copy, which has outages
//   JINDOU_RESTORE_OLD     the programs of an earlier release, with which the load begins
//   JINDOU_RESTORE_NODES   3: restore the history of a cluster member. A cluster has no files.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';

import { BackupBucket, safeOffsite } from '../support/backup_bucket.mjs';
import { basesIn, historyOf } from '../support/backup_log.mjs';
import { clientApiOn } from '../support/client_api.mjs';
import { Cluster } from '../support/cluster.mjs';
import { ModelledChats, momentNow, readChats } from '../support/modelled_chats.mjs';
import { binFolder, eventually, NodeProcess } from '../support/node_process.mjs';
import { startSeaweed } from '../support/seaweed.mjs';
import { chooseSeed } from '../support/seed.mjs';
import { ask } from '../support/shell.mjs';
import { verb } from '../support/verbs.mjs';

const { env } = process;
const steps = Number(env.JINDOU_RESTORE_STEPS ?? 60);
const restores = Number(env.JINDOU_RESTORE_MOMENTS ?? 4);
const isCluster = env.JINDOU_RESTORE_NODES === '3';
const seed = chooseSeed();
const common = ['--cluster.groups=3', '--storage.reserve-bytes=0', '--storage.free-bytes-min=1M',
  ...isCluster ? [] : [clientApiOn, '--files.dir=files']];

let draws = 0;
/** @type {<T>(all: T[]) => T} */
const pick = (all) => all[createHash('sha256').update(`${seed} ${++draws}`).digest().readUInt32LE() % all.length];

/** @param {string} base */
const madeMs = (base) => Number(/^made (\d+)$/m.exec(readFileSync(join(base, 'backup.txt'), 'utf8'))[1]);

/** The nodes under load. The first one makes the backups. */
class Service {
  /** @type {{ ms: number, chats: import('../support/modelled_chats.mjs').Chats }[]} */
  moments = [];

  /** @param {import('node:test').TestContext} t */
  static async plan(t) {
    const res = new Service();
    res.dir = mkdtempSync(join(tmpdir(), 'jindou-campaign-'));
    const options = [...common, '--storage.cut-age=200ms'];
    res.cluster = isCluster ? await Cluster.plan(options) : undefined;
    res.nodes = res.cluster?.nodes ?? [new NodeProcess(options)];
    [res.node] = res.nodes;
    t.after(async () => {
      await Promise.all(res.nodes.filter((x) => x.child && !x.exit).map((x) => x.kill()));
      await Promise.all(res.nodes.map((x) => x.discard()));
      rmSync(res.dir, { recursive: true });
    });
    if (env.JINDOU_RESTORE_BUCKET)
      res.bucket = await (env.JINDOU_RESTORE_BUCKET === 'weed' ? startSeaweed(t) : BackupBucket.start(t));
    res.addOptions(`--backup.dir=${res.dir}`, '--backup.free-bytes-min=0', '--backup.interval=15s', '--backup.keep=1000');
    res.load = new ModelledChats(res.node, pick);
    return res;
  }

  /** @param {string[]} options */
  addOptions(...options) { (this.node.more ?? this.node.options).push(...options); }

  async run() { await (this.cluster ?? this.node).run(); }

  /** @param {string} folder */
  async runPrograms(folder) {
    for (const x of this.nodes) {
      x.program = join(folder, 'jindou-node');
      if (x.child) {
        await x.stop();
        await this.run();
      }
    }
    if (!this.node.child)
      await this.run();
  }

  async begin() {
    const { load } = this;
    if (env.JINDOU_RESTORE_OLD) {
      await this.runPrograms(env.JINDOU_RESTORE_OLD);
      await this.prepare();
      for (let i = 0; i < 20; ++i)
        await load[pick(['send', 'send', 'edit', 'recall', isCluster ? 'send' : 'sendFile'])]();
    }
    this.addOptions(...this.bucket?.options ?? []);
    await this.runPrograms(binFolder);
    await this.prepare();
    await eventually(() => basesIn(this.dir).some(historyOf), 'the first base', 180_000);
    if (this.bucket)
      await safeOffsite(this.node);
  }

  async prepare() {
    while (this.load.users.length < 3) {
      await this.load.addUser();
      await this.load.addGroup();
    }
  }

  /** The level entries are then in the middle of the log. */
  async finalizeUpgrade() {
    await eventually(async () => (await ask(this.node, 'upgrade status')).step === 'finalize', 'the step finalize');
    await ask(this.node, 'upgrade finalize');
  }

  kill() {
    return this.load.killDuringSends(async () => {
      // A member logs the entries that a kill has kept from its log with the time of its next start.
      if (isCluster) {
        const { out } = await verb('--list-backups', this.dir);
        const endMs = Date.parse(/ {2}(\S+ \S+ \S+)\n$/.exec(out)[1].replace(' ', 'T').replace(' ', ''));
        this.moments = this.moments.filter((x) => x.ms <= endMs || x.isLogged).map((x) => ({ ...x, isLogged: true }));
      }
      await this.run();
    });
  }

  async restart() {
    await this.node.stop();
    await this.run();
  }

  toggleOutage() {
    this.isDown = !this.isDown;
    this.bucket.outage = this.isDown ? pick(['reset', 'hang', 'error', 'full']) : undefined;
  }

  /** Returns one round of changes, in random order. So even a short run has each kind. */
  round() {
    const { load } = this;
    const all = [[16, () => load.send()], [8, () => load.edit()], [6, () => load.recall()], [6, () => load.react()], [6, () => load.vote()],
      [isCluster ? 0 : 12, () => load.sendFile()], [2, () => load.eraseUser()], [1, () => load.eraseGroup()],
      [2, () => this.kill()], [1, () => this.restart()], [this.bucket ? 2 : 0, () => this.toggleOutage()]]
      .flatMap(([count, change]) => Array(count).fill(change));
    return [...all].map(() => all.splice(pick([...all.keys()]), 1)[0]);
  }

  async noteMoment() {
    const chats = structuredClone(this.load.chats);
    // The read waits until this member has applied all changes.
    if (isCluster) {
      assert.deepEqual(await readChats(this.node, Object.keys(chats)), chats);
      // After a start, the member counts as absent until its first barrier.
      await eventually(async () => await this.node.metric('jindou_backup_log_lag_seconds') >= 0, 'a barrier');
    }
    this.moments.push({ ms: await momentNow(), chats });
  }

  async end() {
    if (this.bucket) {
      this.bucket.outage = undefined;
      await safeOffsite(this.node);
      await this.node.kill();
      rmSync(join(this.dir, 'log-node-1'), { recursive: true });
    }
    for (const x of this.nodes.filter((y) => !y.exit))
      await x.stop();
  }

  /**
   * Returns the arguments that name a source with this moment. An earlier base gives a longer replay.
   * @param {number} ms
   */
  sourceOf(ms) {
    if (this.bucket)
      return [this.bucket.url, ...this.bucket.accessOptions];
    return [pick([this.dir, pick(basesIn(this.dir).filter((x) => historyOf(x) && madeMs(x) <= ms)) ?? this.dir])];
  }
}

/**
 * @param {string[]} source
 * @param {import('../support/modelled_chats.mjs').Chats} chats
 */
async function assertRestores(source, chats) {
  const node = new NodeProcess(common);
  try {
    const { code, out, err } = await verb(`--node.data-dir=${node.dataFolder}`, ...common,
      ...isCluster ? ['--alone'] : [], '--restore-from', ...source);
    assert.equal(code, 0, `${source}: ${out}${err}`);
    await node.run();
    assert.deepEqual(await readChats(node, Object.keys(chats)), chats, `${source}: ${out}`);
    return /^applied .*/m.exec(out)[0];
  } finally {
    await node.discard();
  }
}

test('each restored moment equals the model', async (t) => {
  const service = await Service.plan(t);
  await service.begin();
  for (let i = 0, changes = []; i < steps; ++i) {
    if (changes.length === 0)
      changes = service.round();
    if (isCluster && env.JINDOU_RESTORE_OLD && i === Math.floor(steps / 3))
      await service.finalizeUpgrade();
    await changes.pop()();
    await service.noteMoment();
  }
  // A stop must save a file that has only just arrived.
  // The history of a member has no moment after its last change.
  await (isCluster ? service.load.send() : service.load.sendFile());
  await service.end();

  await assertRestores(service.sourceOf(0), service.load.chats);
  for (let i = 1; i < restores; ++i) {
    const { ms, chats } = pick(service.moments);
    t.diagnostic(await assertRestores([...service.sourceOf(ms), '--restore-until', new Date(ms).toISOString()], chats));
  }
  const checked = await verb('--check-backup', ...service.sourceOf(0));
  assert.equal(checked.code, 0, checked.out + checked.err);
});
