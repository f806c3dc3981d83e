// A node or a cluster with an off-site copy and a moved clock. It knows each state of its chat, and
// checks that the recommended restore brings back what the nodes call safe.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';

import { LinkProxy } from '../../cluster/link_proxy.mjs';
import { Machine } from '../../cluster/machine.mjs';
import { BackupBucket } from './backup_bucket.mjs';
import { clientApiOn } from './client_api.mjs';
import { Cluster, membersAt } from './cluster.mjs';
import { within } from './deadline.mjs';
import { ModelledChats, momentNow, readChats } from './modelled_chats.mjs';
import { eventually, NodeProcess } from './node_process.mjs';
import { ask } from './shell.mjs';

/** A node needs real time for the work of ten moved minutes. This limit only ends a hang. */
const workMs = 240_000;

const pause = (ms) => new Promise((done) => { setTimeout(done, ms); });

/** Waits like `eventually`, but probes less often, because each probe starts a program. */
const patiently = (probe, what) => eventually(async () => await probe() || pause(500), what, workMs);

/** Runs a command with the options and the clock of `node`. */
export const command = (node, args) => within(new Promise((done) => {
  const options = node.more ? [...node.clusterOptions(), ...node.more] : node.options;
  execFile(node.program, [`--node.data-dir=${node.dataFolder}`, ...options, ...args], { env: { ...process.env, ...node.env } },
    (e, out, err) => done({ code: e ? e.code : 0, text: out + err }));
}), `jindou-node ${args.join(' ')}`);

/** Restores as an operator does, who adds only what a rejection recommends. */
export async function restoreAsAdvised(node, args) {
  const got = await command(node, args);
  const source = /use --restore-from (\S+?)\.?\s/.exec(got.text)?.[1];
  if (got.code === 1 && source)
    return command(node, args.with(args.indexOf('--restore-from') + 1, source));
  const advice = /--history [0-9a-f]{16}\S*/.exec(got.text)?.[0].replace(/\.$/, '');
  return got.code === 1 && advice ? command(node, [...args, ...advice.split(' ')]) : got;
}

/** After exit code 65, the store is restored too. The rule decides whether it has enough. */
export const hasRestored = (got) => got.code === 0 || (got.code === 65 && /the store is restored/.test(got.text));

/** Calls the manager API as a back end does: it repeats a call during an election, and knows of restores. */
function backEndOf(service) {
  const epoch = () => eventually(async () => (await fetch(`http://${service.entry.http}/channel/messagesync`, {
    method: 'POST', headers: { token: service.entry.token },
    body: JSON.stringify({ login_uid: 'reader', channel_id: service.load.groups[0], channel_type: 2, limit: 1 }),
  })).headers.get('x-wk-content-epoch'), 'the content epoch');
  const must = async (path, body) => {
    const more = { ...path === '/message/send' && { once: 1, client_msg_no: randomUUID() },
      ...path === '/message/update' && { expected_content_epoch: await epoch() } };
    const got = await eventually(async () => {
      const res = await service.entry.post(path, { ...body, ...more });
      return res.status < 500 && !['not_done', 'unknown'].includes(res.body.outcome) && res;
    }, path);
    assert.equal(got.status, 200, `${path}: ${JSON.stringify(got.body)}`);
    return got.body;
  };
  return { must, addUsers: (uid) => must('/user/token', { uid, token: 'token', device_flag: 1, device_level: 0 }) };
}

export class GuardedService {
  /** The true time is so many seconds after that of the test's machine. */
  movedSeconds = 0;
  /** Each acknowledged state, with a true time after it. */
  states = [];
  /** @type {LinkProxy[]} */
  links = [];
  /** @type {Map<string, Buffer>} The objects of the off-site copy. */
  objects = new Map();

  /**
   * @param {import('node:test').TestContext} t
   * @param {import('../../cluster/rig.mjs').Dice} dice
   * @param {number} size 1 or 3. In a cluster, the first and the last member upload.
   */
  static async start(t, dice, size) {
    const res = Object.assign(new GuardedService(), { dice });
    res.common = ['--cluster.groups=2', '--storage.reserve-bytes=0', '--storage.free-bytes-min=0', '--backup.free-bytes-min=0',
      ...size === 1 ? [clientApiOn, '--files.dir=files'] : []];
    res.cluster = size > 1 ? await Cluster.plan(res.common) : undefined;
    res.nodes = res.cluster?.nodes ?? [new NodeProcess([...res.common])];
    res.uploaders = res.nodes.filter((x) => x.id !== 2);
    /** The node that gets the calls. */
    res.entry = res.nodes[1] ?? res.nodes[0];
    t.after(() => res.discard());
    res.frozenBucket = Object.assign(await BackupBucket.start(t), { failsOneIn: 10 });
    for (const x of res.nodes)
      await res.equip(t, x);
    await res.run();
    res.load = new ModelledChats(backEndOf(res), (all) => dice.pick(all));
    await res.load.addUser();
    await res.load.addGroup();
    await res.change();
    return res;
  }

  /** Each uploader has its own address of the bucket, so that it can have an outage alone. */
  async equip(t, node) {
    node.machine = new Machine(node);
    if (this.cluster) {
      const addresses = [...this.cluster.addresses];
      for (const lower of this.nodes.slice(0, node.id - 1)) {
        this.links.push(await LinkProxy.open(node, lower));
        addresses[lower.id - 1] = this.links.at(-1).address;
      }
      node.members = membersAt(addresses);
    }
    if (!this.uploaders.includes(node))
      return;
    node.bucket = Object.assign(await BackupBucket.start(t),
      { failsOneIn: 10, objects: this.objects, keyFile: this.frozenBucket.keyFile });
    node.backupDir = mkdtempSync(join(tmpdir(), 'jindou-campaign-'));
    (node.more ?? node.options).push(`--backup.dir=${node.backupDir}`, ...node.bucket.options);
  }

  async discard() {
    await Promise.all(this.running().map((x) => x.kill()));
    for (const x of this.links)
      x.close();
    for (const x of this.nodes)
      for (const folder of [x.dataFolder, x.machine?.folder, x.backupDir].filter(Boolean))
        rmSync(folder, { recursive: true, force: true });
  }

  running(all = this.nodes) { return all.filter((x) => x.child && !x.exit); }

  async run() { await (this.cluster ?? this.entry).run(); }

  /** Returns the true time, in ms since 1970. */
  now() { return Date.now() + this.movedSeconds * 1_000; }

  /** Returns a true time that is later than all earlier changes, and earlier than all later ones. */
  async moment() { return await momentNow() + this.movedSeconds * 1_000; }

  /** Lets time pass on all machines. It also corrects a wrong clock. */
  pass(seconds) {
    this.movedSeconds += seconds;
    for (const x of this.nodes)
      x.machine.set({ clockSeconds: this.movedSeconds });
  }

  /** Makes a few changes. The last one is a new message, so no earlier state equals the new one. */
  async change() {
    const { load, dice } = this;
    for (const kind of ['sendPoll', 'vote', this.cluster ? 'send' : 'sendFile', 'react', dice.pick(['edit', 'recall']), 'send']) {
      await load[kind]();
      this.states.push({ ms: await this.moment(), ...structuredClone({ chats: load.chats, versions: load.versions }) });
    }
  }

  /** Returns the rows of `backups` that the running nodes show for themselves. */
  statuses(all = this.nodes) {
    return Promise.all(this.running(all).map(async (x) =>
      (await ask(x, `backups --node ${x.id ?? 1}`, 'look')).rows[0]));
  }

  /** Returns the index of the last state that any node calls safe, or -1. */
  async calledSafe() {
    const times = (await this.statuses()).flatMap((x) => [x.offsite_until, x.cluster_until]).filter(Boolean).map(Date.parse);
    return this.states.findLastIndex((x) => x.ms <= Math.max(...times));
  }

  /** Waits until these nodes call the present safe. Without that, a node that claims nothing would keep the rule. */
  async awaitSafety(all = this.uploaders) {
    const ms = await this.moment();
    let last;
    await patiently(async () => (last = await this.statuses(all)).every((x) => x.offsite === 'ok' && x.files_waiting === 0
      && Date.parse(x.offsite_until) >= ms && Date.parse(x.offsite_until) <= this.now()), 'a safe copy')
      .catch((cause) => { throw new Error(`the copy is not safe: ${JSON.stringify(last)}`, { cause }); });
  }

  /** Returns the index of the state that `node` shows, or -1. Only the files of the state `safe` must be there. */
  async stateOf(node, safe) {
    const [id] = this.load.groups;
    const needed = new Set(this.states[safe]?.chats[id].map((x) => x.id));
    const compared = (chats) => chats[id].map((x) => ({ ...x, file: needed.has(x.id) && x.file }));
    const found = compared(await readChats(node, [id]));
    return this.states.findLastIndex((x) => isDeepStrictEqual(compared(x.chats), found));
  }

  /** Gives the single node the disks of another machine. The result gives it the earlier ones back. */
  swapDisks() {
    const { dataFolder, backupDir, machine } = this.entry;
    const disks = [dataFolder, backupDir];
    for (const x of disks) {
      renameSync(x, `${x}.away`);
      mkdirSync(x);
    }
    machine.forgetWrites();
    return () => {
      for (const x of disks) {
        rmSync(x, { recursive: true });
        renameSync(`${x}.away`, x);
      }
      machine.forgetWrites();
    };
  }

  /** Restores `objects` on an empty machine. The result has the index of its state, or -1. */
  async rehearse(objects, safe, ...flags) {
    this.frozenBucket.objects = objects;
    const node = new NodeProcess([...this.common, ...this.frozenBucket.accessOptions]);
    const machine = new Machine(node);
    machine.set({ clockSeconds: this.movedSeconds });
    try {
      const got = await restoreAsAdvised(node, ['--restore-from', this.frozenBucket.url, ...this.cluster ? ['--alone'] : [], ...flags]);
      if (!hasRestored(got))
        return { ...got, state: -1 };
      await node.run();
      return { ...got, state: node.token === this.entry.token ? await this.stateOf(node, safe) : -1 };
    } finally {
      await Promise.all(this.running([node]).map((x) => x.kill()));
      await node.discard();
      machine.discard();
    }
  }

  /**
   * Moves the clock by ten minutes, and checks the rule as if all machines were lost then.
   * @param {{ healthy?: NodeProcess[], isHarmed?: boolean }} x The uploaders without a lasting fault, and whether the step
   *   has harmed the copy. Only then may a restore fail at first, while the nodes repair the copy in real time.
   */
  async checkRule({ healthy = this.uploaders, isHarmed = false } = {}) {
    this.pass(600);
    // A false claim needs a moment to appear, and no event says that none will.
    if (healthy.length < this.uploaders.length)
      await pause(4_000);
    for (const end = Date.now() + workMs; ;) {
      await this.awaitSafety(healthy);
      const safe = await this.calledSafe();
      const objects = new Map(this.objects);
      const got = await this.rehearse(objects, safe);
      if (got.state >= safe)
        return `state ${safe} of ${this.states.length - 1} is called safe, and state ${got.state} is restored with code ${got.code}`;
      const hasProgress = async () => (isHarmed && !isDeepStrictEqual(objects, this.objects)) || await this.calledSafe() < safe;
      if (Date.now() > end || !await patiently(hasProgress, 'a repair').catch(() => false))
        assert.fail(`state ${safe} is called safe, but the restore has state ${got.state}, with code ${got.code}:\n${got.text}`);
    }
  }

  /** Goes on from the state that a restore has given to the service. It must be `safe` or a later one. */
  async adoptRestored(safe, report) {
    const state = await this.stateOf(this.nodes[0], safe);
    assert.ok(state >= safe, `state ${safe} was called safe, but the restore has state ${state}:\n${report}`);
    this.states.length = state + 1;
    // A file that was not safe yet can be lost for good.
    const chats = await readChats(this.nodes[0], this.load.groups);
    Object.assign(this.load, { chats, versions: new Map(this.states[state].versions) });
  }
}
