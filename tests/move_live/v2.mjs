// Runs real WuKongIM v2 processes. Every port is on a loopback address.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, mkdirSync, openSync, readFileSync,
  writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { freeAddresses } from '../e2e/support/cluster.mjs';
import { eventually } from '../e2e/support/node_process.mjs';
import { call, must, sleep } from './http.mjs';

class V2Node {
  crashes = 0;

  /** v2 stores its addresses, so a folder keeps those of its first start. */
  static async in(folder, id) {
    const file = join(folder, 'addresses.json');
    mkdirSync(folder, { recursive: true });
    if (!existsSync(file))
      writeFileSync(file, JSON.stringify(await freeAddresses(4)));
    const [http, tcp, ws, peer] = JSON.parse(readFileSync(file, 'utf8'));
    return Object.assign(new V2Node(), { folder, id, http, tcp, ws, peer });
  }

  get member() {
    return `${this.id}@${this.peer}`;
  }

  get running() {
    return this.child?.exitCode === null && this.child.signalCode === null;
  }

  get environment() {
    return {
      HOME: this.folder, WK_ROOTDIR: this.folder, WK_MODE: 'release',
      WK_HTTPADDR: this.http, WK_ADDR: `tcp://${this.tcp}`,
      WK_WSADDR: `ws://${this.ws}`, WK_EXTERNAL_IP: this.tcp.split(':')[0],
      WK_MANAGER_ON: 'false', WK_DEMO_ON: 'false',
      // The path is relative, because v2 converts it to lower case.
      WK_PLUGIN_SOCKETPATH: 'plugin.sock',
      WK_CLUSTER_NODEID: this.id, WK_CLUSTER_ADDR: `tcp://${this.peer}`,
      WK_CLUSTER_SERVERADDR: this.peer,
      WK_CLUSTER_APIURL: `http://${this.http}`,
      WK_TOKENAUTHON: 'true', ...this.clusterSettings,
    };
  }

  /** Restarts the process after a crash, as a container engine does. */
  launch(program, settings) {
    const log = join(this.folder, 'output.log');
    const output = openSync(log, 'w');
    this.token = settings.WK_MANAGERTOKEN ?? '';
    this.child = spawn(program, [], { cwd: this.folder,
      env: { ...this.environment, ...settings },
      stdio: ['ignore', output, output] });
    closeSync(output);
    this.child.on('exit', () => {
      if (this.child.killed)
        return;
      const text = readFileSync(log, 'utf8');
      const why = `node ${this.id} of v2 ended: `
        + (/^(panic|fatal error):.*/m.exec(text)?.[0] ?? text.slice(-1_000));
      if (++this.crashes > 3)
        throw new Error(why);
      console.log(why);
      this.launch(program, settings);
    });
  }

  /** Returns this node's list of nodes, or the reason why it is unhealthy. */
  async view() {
    const health = await call(this, '/health');
    return health.status === 200 ? (await call(this, '/cluster/nodes')).body
      : health.body;
  }

  /** At SIGTERM, v2 saves the conversations that it holds only in memory. */
  async stop() {
    if (!this.running)
      return;
    const timer = setTimeout(() => this.child.kill('SIGKILL'), 30_000);
    this.child.kill('SIGTERM');
    await once(this.child, 'exit');
    clearTimeout(timer);
  }
}

export class V2 {
  nodes = [];
  hasGrown = false;
  /** The promise of the last restart that a failed call has caused. */
  recovery;

  /** `settings` are WK_ variables for all nodes. */
  constructor(program, folder, settings = {}) {
    Object.assign(this, { program, folder, settings });
  }

  async addNode() {
    const id = this.nodes.length + 1;
    this.nodes.push(await V2Node.in(join(this.folder, `${id}`), id));
    return this.nodes.at(-1);
  }

  /** Starts one node, or a cluster of `count` nodes. */
  async start(count) {
    while (this.nodes.length < count)
      await this.addNode();
    const members = this.nodes.map((x) => x.member).join(' ');
    for (const x of count > 1 ? this.nodes : [])
      x.clusterSettings = { WK_CLUSTER_INITNODES: members };
    await this.restart();
  }

  async restart(changes = {}) {
    await this.stop();
    Object.assign(this.settings, changes);
    for (const x of this.nodes)
      x.launch(this.program, this.settings);
    await this.ready();
  }

  recover(reason) {
    console.log(`restarting v2 after ${reason.slice(0, 100)}`);
    return this.restart();
  }

  /** Adds a node to the running cluster, which then migrates slots to it. */
  async grow() {
    const node = await this.addNode();
    node.clusterSettings = { WK_CLUSTER_SEED: this.nodes[0].member };
    node.launch(this.program, this.settings);
    // A migration of v2 sometimes stalls until the nodes restart.
    const recover = (e) => this.recover(e.message);
    await this.ready(40_000).catch(recover).catch(recover);
    this.hasGrown = true;
  }

  /** Waits until all nodes hold slots, and no slot has migrated for 2 s. */
  async ready(ms = 90_000) {
    const settled = (x) => x.online && x.api_server_addr && x.slot_count
      && !x.export_count && !x.import_count;
    let last;
    let polls = 0;
    await eventually(async () => {
      await sleep(400);
      last = await Promise.all(this.nodes.map((x) =>
        x.view().catch((e) => e.code)));
      const good = last.every((x) =>
        x?.data?.filter(settled).length === this.nodes.length);
      polls = good ? polls + 1 : 0;
      return polls >= 5;
    }, 'slots', ms).catch((cause) => {
      throw new Error(`v2 has not settled: ${JSON.stringify(last)}`, { cause });
    });
  }

  /** Returns the number of stored messages. */
  async messageCount() {
    const last = new Map();
    for (const node of this.nodes) {
      const { data } = await must(node,
        `/cluster/nodes/${node.id}/channels?limit=1000000`);
      for (const x of data ?? [])
        last.set(`${x.channel_type}/${x.channel_id}`, x.last_message_seq ?? 0);
    }
    return [...last.values()].reduce((sum, x) => sum + x, 0);
  }

  stop() {
    return Promise.all(this.nodes.map((x) => x.stop()));
  }

  /** Does not wait, so that an exit handler can call it. */
  kill() {
    for (const x of this.nodes)
      x.child?.kill('SIGKILL');
  }
}
