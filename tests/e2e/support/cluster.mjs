// Starts the real processes of a cluster on free ports and temporary data.
import { randomInt } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';

import { eventually, NodeProcess } from './node_process.mjs';

/**
 * Addresses at which nobody listens. They are on a loopback address of their
 * own, so that no other test takes the port of a node that is down.
 */
export async function freeAddresses(count) {
  const ip = `127.${[1, 2, 3].map(() => randomInt(1, 255)).join('.')}`;
  const servers = Array.from({ length: count }, () => createServer());
  await Promise.all(servers.map((x) =>
    new Promise((done) => { x.listen(0, ip, done); })));
  const res = servers.map((x) => `${ip}:${x.address().port}`);
  await Promise.all(servers.map((x) =>
    new Promise((done) => { x.close(done); })));
  return res;
}

/** The text of `cluster.members` for nodes 1, 2, ... at these addresses. */
export const membersAt = (addresses) =>
  addresses.map((x, i) => `${i + 1}@${x}`).join(',');

/**
 * One node. `id`, `clusterId`, `members`, `more` (options), `env` and `program`
 * may be changed before each `run`, which waits for the banner alone.
 */
export class Member extends NodeProcess {
  constructor(id, addresses, more = []) {
    super();
    this.id = id;
    this.clusterId = 'e2e';
    this.peerAddress = addresses[id - 1];
    this.members = membersAt(addresses);
    this.more = [...more];
    this.readyStatus = undefined;
    this.giveToken('0123456789abcdef0123456789abcdef');
  }

  giveToken(token) {
    writeFileSync(join(this.dataFolder, 'manager.token'), `${token}\n`,
      { mode: 0o600 });
  }

  /** What makes it a member, also for --backup-to and --restore-from. */
  clusterOptions() {
    return [`--node.id=${this.id}`, `--cluster.id=${this.clusterId}`,
      `--cluster.members=${this.members}`,
      `--cluster.listen-addr=${this.peerAddress}`];
  }

  run() {
    this.options = [...this.clusterOptions(), ...this.more];
    return super.run();
  }

  get running() {
    return this.child !== undefined && this.exit === undefined;
  }

  /** Waits for a line of its log. */
  async says(pattern) {
    await eventually(() => pattern.test(this.output), pattern, 30_000)
      .catch((cause) => { throw new Error(this.output, { cause }); });
  }

  /** Returns { status, text } of /readyz. */
  async readiness() {
    const res = await fetch(`http://${this.monitor}/readyz`);
    return { status: res.status, text: await res.text() };
  }

  /** Waits until it serves; `whole`: and misses no other member. */
  async ready(whole = false, ms = 60_000) {
    let last;
    await eventually(async () => {
      last = await this.readiness();
      if (last.status === 200 && !(whole && /missing/.test(last.text)))
        return true;
      await new Promise((done) => setTimeout(done, 40));
      return false;
    }, `node ${this.id}`, ms).catch((cause) => {
      throw new Error(`node ${this.id}: ${last?.text}\n${this.output}`,
        { cause });
    });
  }
}

export class Cluster {
  /** Makes the nodes, with `options` for each, and starts none. */
  static async plan(options = [], size = 3) {
    const res = new Cluster();
    res.addresses = await freeAddresses(size);
    res.nodes = res.addresses.map((_, i) =>
      new Member(i + 1, res.addresses, options));
    return res;
  }

  /** Three nodes that all vote and serve. */
  static async start(...options) {
    return (await Cluster.plan(options)).run();
  }

  /** Starts those that do not run and waits for all; a failure ends them. */
  async run() {
    try {
      await Promise.all(this.nodes.filter((x) => !x.running)
        .map((x) => x.run()));
      await this.ready();
      return this;
    } catch (e) {
      await this.discard();
      throw e;
    }
  }

  node(id) {
    return this.nodes[id - 1];
  }

  /** Waits until those that run serve and, if all run, none misses another. */
  async ready() {
    const running = this.nodes.filter((x) => x.running);
    for (const x of running)
      await x.ready(running.length === this.nodes.length);
  }

  kill(id) {
    return this.node(id).kill();
  }

  /** Stops it if it runs. Only its port for other nodes stays the same. */
  async restart(id) {
    if (this.node(id).running)
      await this.node(id).stop();
    await this.node(id).run();
    await this.ready();
  }

  /** Kills all and removes their data. */
  async discard() {
    await Promise.all(this.nodes.filter((x) => x.running).map((x) => x.kill()));
    await Promise.all(this.nodes.map((x) => x.discard()));
  }
}
