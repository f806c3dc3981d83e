// Gives a node and a cluster one fault after the other, with a bucket that fails one request in ten. After each, it checks
// one rule: whatever a node has called safe for ten minutes, the recommended restore brings back, or it does not exit with 0.
// `make restore-campaign` runs it for longer, with these variables:
//   JINDOU_RESTORE_ROUNDS  how often each fault happens. Without it, the run has only the short list of faults.
//   JINDOU_RESTORE_FAULTS  the names of the faults to run instead, in their order and with commas between them
import assert from 'node:assert/strict';
import { cpSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, test } from 'node:test';

import { Dice } from '../../cluster/rig.mjs';
import { basesIn } from '../support/backup_log.mjs';
import { membersAt } from '../support/cluster.mjs';
import { command, GuardedService, hasRestored, restoreAsAdvised } from '../support/guarded_service.mjs';
import { eventually } from '../support/node_process.mjs';
import { chooseSeed } from '../support/seed.mjs';

const { env } = process;
const seed = chooseSeed();
const [hour, day] = [3_600, 86_400];
const clockErrors = [8 * hour, 365 * day, -8 * hour];

/** Returns the name of a random object. The newest ones matter most. */
function anyObject({ dice, objects }) {
  const groups = [/-piece-/, /-base-/, /-checked-/, /-log-/, /-log-/, /-settings/, /^files/]
    .map((kind) => [...objects.keys()].filter((x) => kind.test(x))).filter((x) => x.length > 0);
  return dice.pick(dice.pick(groups).slice(dice.pick([-1, -3, 0])));
}

/** Kills a node, and empties its data directory. The operator keeps the secrets of a member. */
async function loseStore(node) {
  if (!node.exit)
    await node.kill();
  for (const name of readdirSync(node.dataFolder).filter((x) => !node.more || !/\.(token|secret)$/.test(x)))
    rmSync(join(node.dataFolder, name), { recursive: true });
  node.machine.forgetWrites();
}

/** Returns the path of the newest finished backup, without those of a clock that was ahead. */
function newestBackup({ backupDir }, now) {
  const limit = new Date(now).toISOString().replaceAll(/:|\.\d+/g, '');
  return basesIn(backupDir).findLast((x) => x.slice(-limit.length) <= limit);
}

function loseBackups({ backupDir }) {
  for (const name of readdirSync(backupDir))
    rmSync(join(backupDir, name), { recursive: true, force: true, maxRetries: 10 });
}

/** Restores the service from the place that the empty `node` has printed. */
async function restoreAsPrinted(node, ...flags) {
  const printed = /jindou-node (--restore-from \S+)\. /.exec(node.output);
  assert.ok(printed, `the empty node recommends no restore: ${node.output}`);
  await loseStore(node);
  const got = await restoreAsAdvised(node, [...printed[1].split(' '), ...flags]);
  assert.ok(hasRestored(got), got.text);
  return got.text;
}

/** Starts the single node, which must refuse to serve, and follows its advice. */
async function recoverAsPrinted(s, safe) {
  await assert.rejects(s.entry.run(), /node ended at start/, 'the node serves without the newest data');
  const report = await restoreAsPrinted(s.entry);
  await s.run();
  await s.adoptRestored(safe, report);
  await s.change();
}

/** Makes changes, and returns the last state that is called safe when the off-site copy has them all. */
async function changeSafely(s) {
  await s.change();
  await s.awaitSafety(s.running(s.uploaders));
  return s.calledSafe();
}

/** Gives the members a new cluster name, as "Recover from a lost majority" does. No link can be cut afterwards. */
function renameCluster(s) {
  for (const x of s.nodes)
    Object.assign(x, { clusterId: `${x.clusterId}-2`, members: membersAt(s.cluster.addresses) });
}

/** Waits until `node` tries to upload an object whose name matches `pattern`. */
function nextUpload({ bucket }, pattern) {
  const before = bucket.requests.length;
  return eventually(() => bucket.requests.slice(before).some((x) => x.method === 'PUT' && pattern.test(x.key)),
    `an upload of ${pattern}`, 180_000);
}

/** Makes changes while the clock of an uploader is wrong by `error` seconds, and lets it upload its log. */
async function useWrongClock(s, error) {
  const node = s.dice.pick(s.uploaders);
  node.machine.set({ clockSeconds: s.movedSeconds + error });
  await Promise.all([nextUpload(node, /-log-/), s.change()]);
}

/** A member misses changes, while at first the other uploader cannot reach the bucket. */
async function beAbsent(s, check, leave, comeBack) {
  const [absent, other] = s.dice.shuffle(s.uploaders);
  other.bucket.outage = 'error';
  await leave(absent);
  await s.change();
  await check({ healthy: [] });
  other.bucket.outage = undefined;
  await s.awaitSafety([other]);
  const [ms, state] = [await s.moment(), s.states.length - 1];
  await comeBack(absent);
  await s.run();
  await s.change();
  await check();
  // On a starved machine, the other uploader can have been behind too.
  const got = await s.rehearse(new Map(s.objects), state, '--restore-until', new Date(ms).toISOString());
  assert.ok(got.state === state || (got.code === 1 && /was absent or behind/.test(got.text)),
    `the moment of state ${state} gives state ${got.state}:\n${got.text}`);
}

/** @type {Record<string, (s: GuardedService, check: GuardedService['checkRule']) => Promise<unknown>>} */
const faults = {
  async lostObject(s, check) {
    s.objects.delete(anyObject(s));
    await s.change();
    await check({ isHarmed: true });
  },

  async emptiedBucket(s, check) {
    s.objects.clear();
    await check({ isHarmed: true });
  },

  /** No listing shows damage. A node finds it when it reads its copy back, which it does daily for a small one. */
  async damagedObject(s, check) {
    const name = anyObject(s);
    const bytes = Buffer.from(s.objects.get(name));
    bytes[Math.floor(s.dice.between(0, bytes.length))] ^= 1;
    s.objects.set(name, bytes);
    const got = await s.rehearse(new Map(s.objects), s.states.length - 1);
    assert.ok(got.code !== 0 || got.state === s.states.length - 1, `exit code 0 hides the damage of ${name}:\n${got.text}`);
    s.pass(day);
    await check({ isHarmed: true });
  },

  /** The log of a running node ends, and the next history cannot say where. */
  async lostLocalBackups(s, check) {
    await s.change();
    const node = s.dice.pick(s.uploaders);
    const before = node.output.length;
    const newest = newestBackup(node, s.now());
    loseBackups(node);
    await s.change();
    await eventually(() => node.output.slice(before).includes(`${newest} is gone`), 'the notice of the loss');
    await check();
  },

  async outage(s, check) {
    for (const x of s.uploaders)
      x.bucket.outage = s.dice.pick(['reset', 'hang', 'error', 'full']);
    await s.change();
    await check({ healthy: [] });
    for (const x of s.uploaders)
      x.bucket.outage = undefined;
    await check();
  },

  async rejectedFiles(s, check) {
    const { bucket } = s.entry;
    bucket.before = (x) => (x.method === 'PUT' && /^files/.test(x.key) ? Promise.reject(new Error('rejected')) : undefined);
    await Promise.all([nextUpload(s.entry, /^files/), s.change()]);
    await check({ healthy: [] });
    bucket.before = () => {};
    await check();
  },

  async wrongClock(s, check) {
    await useWrongClock(s, s.dice.pick(clockErrors));
    s.pass(0);
    await s.change();
    await check();
  },

  /** The node cannot replace the safe time that it has reported with the wrong clock. */
  async wrongClockAndOutage(s, check) {
    await useWrongClock(s, 8 * hour);
    await eventually(async () => (await s.statuses()).some((x) => Date.parse(x.offsite_until) > s.now() + hour * 1_000),
      'a safe time in the future', 180_000);
    for (const x of s.uploaders)
      x.bucket.outage = 'error';
    s.pass(0);
    await s.change();
    await check({ healthy: [] });
    for (const x of s.uploaders)
      x.bucket.outage = undefined;
    await check();
  },

  async startWithWrongClock(s, check) {
    await s.entry.stop();
    const error = s.dice.pick(clockErrors);
    s.entry.machine.set({ clockSeconds: s.movedSeconds + error });
    await s.run();
    // The bucket rejects the signatures of a clock that is behind, so the local log must suffice.
    await s.change();
    const changed = s.now() + error * 1_000;
    await eventually(async () => Date.parse((await s.statuses())[0].log_until) >= changed, 'the local log');
    await s.entry.kill();
    s.pass(0);
    await s.run();
    await s.change();
    await check();
  },

  /** A new base is due afterwards, and old objects expire. */
  async longStop(s, check) {
    await s.entry.stop();
    // The node would take the stop for a jump of its clock, and asks for this.
    rmSync(join(s.entry.dataFolder, 'trusted-time'), { force: true });
    s.pass(8 * day);
    await s.run();
    await s.change();
    await check();
  },

  /** A supervisor starts the node on an empty disk, with or without its local backups. */
  async emptyStart(s, check) {
    const node = s.entry;
    const safe = await s.calledSafe();
    await s.change();
    await loseStore(node);
    if (s.dice.chance(0.7))
      loseBackups(node);
    await recoverAsPrinted(s, safe);
    await check();
  },

  /** An older image of the data disk is put back. It can include the local backups. */
  async oldDiskImage(s, check) {
    const node = s.entry;
    await node.stop();
    const disks = s.dice.chance(0.5) ? [node.dataFolder] : [node.dataFolder, node.backupDir];
    for (const x of disks)
      cpSync(x, `${x}.image`, { recursive: true });
    await s.run();
    const safe = await changeSafely(s);
    await node.kill();
    for (const x of disks) {
      rmSync(x, { recursive: true });
      renameSync(`${x}.image`, x);
    }
    node.machine.forgetWrites();
    await recoverAsPrinted(s, safe);
    await check();
  },

  /** The service runs on a spare machine, and returns to the first one. That still has its local backups, or all. */
  async spareMachine(s, check) {
    const node = s.entry;
    const safeAtFirst = await s.calledSafe();
    await s.change();
    await node.kill();
    const swapBack = s.swapDisks();
    await recoverAsPrinted(s, safeAtFirst);
    const safe = await changeSafely(s);
    await node.kill();
    swapBack();
    if (s.dice.chance(0.5))
      await loseStore(node);
    await recoverAsPrinted(s, safe);
    await check();
  },

  /** After a restore, the newest history has only one base. It loses an object of that base. */
  async lostObjectOfNewestHistory(s, check) {
    const safeAtFirst = await s.calledSafe();
    const earlier = new Set(s.objects.keys());
    await loseStore(s.entry);
    await recoverAsPrinted(s, safeAtFirst);
    const safe = await changeSafely(s);
    const [history] = readFileSync(join(s.entry.dataFolder, 'backup-history'), 'utf8').split(' ');
    const lost = s.dice.pick([...s.objects.keys()].filter((x) => !earlier.has(x) && /-piece-|-base-/.test(x)));
    const got = await s.rehearse(new Map([...s.objects].filter(([name]) => name !== lost)), safe);
    assert.ok(got.state >= safe || (got.code !== 0 && got.text.includes(history)),
      `without ${lost}, the restore has state ${got.state} instead of ${safe}, with code ${got.code}:\n${got.text}`);
    s.objects.delete(lost);
    await check({ isHarmed: true });
  },

  cutOffMember(s, check) {
    const setLinks = (cut) => (node) => s.links.filter((x) => x.ends.includes(node.id)).forEach((x) => x.set({ cut }));
    return beAbsent(s, check, setLinks(true), setLinks(false));
  },

  stoppedMember: (s, check) => beAbsent(s, check, (node) => node[s.dice.pick(['stop', 'kill'])](), () => {}),

  /** The first member is down while the others go on, and then they lose their disks. It follows the manual. */
  async lostMajority(s, check) {
    const [survivor, ...lost] = s.nodes;
    await survivor.stop();
    const safe = await changeSafely(s);
    await Promise.all(lost.map(loseStore));
    loseBackups(s.uploaders.at(-1));
    await survivor.run();
    const rescue = join(survivor.backupDir, 'rescue');
    const saved = await command(survivor, ['--backup-to', rescue, `--monitor.addr=${survivor.monitor}`]);
    assert.equal(saved.code, 65, saved.text);
    const compared = await command(survivor, ['--compare-stores', rescue]);
    const best = /^best: (.+)$/m.exec(compared.text);
    assert.ok(best, compared.text);
    await loseStore(survivor);
    renameCluster(s);
    const got = await restoreAsAdvised(survivor, ['--restore-from', best[1], '--alone']);
    assert.ok(hasRestored(got), got.text);
    rmSync(rescue, { recursive: true });
    await s.run();
    await s.adoptRestored(safe, compared.text + got.text);
    await s.change();
    await check();
  },

  /** All machines start empty. It follows "Recover from a lost majority". */
  async emptyCluster(s, check) {
    const [first] = s.nodes;
    const safe = await s.calledSafe();
    await s.change();
    await Promise.all(s.nodes.map(loseStore));
    s.uploaders.forEach(loseBackups);
    await Promise.all(s.nodes.map((x) => x.run()));
    await first.says(/\[bootstrap-withheld\].*\n/);
    await Promise.all(s.nodes.map(loseStore));
    renameCluster(s);
    const report = await restoreAsPrinted(first, '--alone');
    await s.run();
    await s.adoptRestored(safe, report);
    await s.change();
    await check();
  },
};

const anywhere = ['lostObject', 'emptiedBucket', 'damagedObject', 'lostLocalBackups', 'outage',
  'wrongClock', 'wrongClockAndOutage'];
const setups = {
  'a single node': { size: 1, short: ['lostObject', 'damagedObject', 'wrongClock', 'emptyStart'],
    all: [...anywhere, 'rejectedFiles', 'startWithWrongClock', 'longStop', 'emptyStart', 'oldDiskImage', 'spareMachine',
      'lostObjectOfNewestHistory'], last: [] },
  'a cluster': { size: 3, short: ['cutOffMember', 'stoppedMember'],
    all: [...anywhere, 'cutOffMember', 'stoppedMember'], last: ['lostMajority', 'emptyCluster'] },
};

function namesOf({ short, all, last }, dice) {
  if (env.JINDOU_RESTORE_FAULTS)
    return env.JINDOU_RESTORE_FAULTS.split(',').filter((x) => [...all, ...last].includes(x));
  if (!env.JINDOU_RESTORE_ROUNDS)
    return dice.shuffle(short);
  return [...Array.from({ length: Number(env.JINDOU_RESTORE_ROUNDS) }, () => dice.shuffle(all)).flat(), ...last];
}

describe('the recommended restore brings back what was called safe', { concurrency: 2 }, () => {
  for (const [title, setup] of Object.entries(setups))
    test(title, async (t) => {
      const dice = new Dice(`${seed} ${title}`);
      const service = await GuardedService.start(t, dice, setup.size);
      await service.awaitSafety();
      for (const name of namesOf(setup, dice)) {
        const say = (text) => console.log(`${Math.round(process.uptime())} s, ${title}, ${name}: ${text}`);
        say('begins');
        await faults[name](service, async (x) => say(await service.checkRule(x)));
      }
      assert.ok(service.uploaders.some((x) => x.bucket.failures > 0));
    });
});
