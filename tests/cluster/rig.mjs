// A cluster of three real nodes whose clocks, disks and links can be made to
// fail.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { join } from 'node:path';

import { Cluster, membersAt } from '../e2e/support/cluster.mjs';
import { binFolder } from '../e2e/support/node_process.mjs';
import { LinkProxy } from './link_proxy.mjs';
import { Machine } from './machine.mjs';

export class Dice {
  thrown = 0;

  constructor(seed) { this.seed = seed; }

  between(low, high) {
    const hash = createHash('md5').update(`${this.seed} ${++this.thrown}`);
    return low + (high - low) * hash.digest().readUInt32LE() / 2 ** 32;
  }

  chance(share) { return this.between(0, 1) < share; }

  pick(all) { return all[Math.floor(this.between(0, all.length))]; }

  shuffle(all) {
    return all.map((x) => [this.between(0, 1), x]).sort((a, b) => a[0] - b[0])
      .map((x) => x[1]);
  }
}

export class Rig {
  links = [];
  /** The log output of the earlier runs of the nodes. */
  logs = '';

  /**
   * Prepares the nodes without starting them. `mutant` optionally names a
   * deliberate bug that all nodes get.
   */
  static async plan(mutant) {
    const res = new Rig();
    res.cluster = await Cluster.plan(['--storage.reserve-bytes=0']);
    res.nodes = res.cluster.nodes;
    for (const node of res.nodes) {
      const addresses = [...res.cluster.addresses];
      for (const lower of res.nodes.slice(0, node.id - 1)) {
        res.links.push(await LinkProxy.open(node, lower));
        addresses[lower.id - 1] = res.links.at(-1).address;
      }
      node.members = membersAt(addresses);
      node.machine = new Machine(node);
      if (mutant) {
        node.program = join(binFolder, '../tests/jindou-node-mutant');
        node.env.JINDOU_MUTANT = mutant;
      }
    }
    return res;
  }

  linksOf(node) {
    return this.links.filter((x) => x.ends.includes(node.id));
  }

  /**
   * The nodes that are safe to connect to. The old port of a stopped node may
   * now belong to another process.
   */
  get listening() {
    return this.nodes.filter((x) => x.running && !x.starting);
  }

  async start(node) {
    if (node.exit && node.exit.signal !== 'SIGKILL' && node.exit.code !== 0)
      throw new Error(`node ${node.id} has ended: ${node.output.slice(-2_000)}`);
    this.logs += `-- node ${node.id}\n${node.output}`;
    node.starting = true;
    await node.run();
    node.starting = false;
  }

  /** Ends all failures and waits until all nodes are ready. */
  async heal() {
    for (const x of this.links)
      x.set({});
    await Promise.all(this.nodes.map((x) => {
      x.machine.set({});
      return x.running ? x.child.kill('SIGCONT') : this.start(x);
    }));
    await this.cluster.ready();
  }

  /** Reads each group's applied index, digest and members from every store. */
  replicas() {
    return this.nodes.map((x) => JSON.parse(execFileSync('sqlite3', [
      '-readonly', '-json', '-cmd', '.timeout 5000',
      join(x.dataFolder, 'store.db'),
      `SELECT grp, applied, printf('%x', digest) AS digest,
         printf('%016X', replica_id) AS id, hex(members) AS members
       FROM replica JOIN cut USING (rep) ORDER BY grp`])));
  }

  async discard() {
    await this.cluster.discard();
    for (const x of this.links)
      x.close();
    for (const x of this.nodes) {
      this.logs += `-- node ${x.id}\n${x.output}`;
      x.machine.discard();
    }
  }
}
