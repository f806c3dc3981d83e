import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';

import { binFolder, eventually, NodeProcess } from '../../../tests/e2e/support/node_process.mjs';
import { channelSizes, imports, sum } from './messages.mjs';

/** A node on a large store, whose data directory can be kept for later runs. */
export class StoreNode extends NodeProcess {
  /** `count` is the number of messages. A directory that is filled keeps its own. */
  constructor(folder, count) {
    super();
    rmSync(this.dataFolder, { recursive: true });
    this.dataFolder = resolve(folder);
    mkdirSync(this.dataFolder, { recursive: true, mode: 0o700 });
    this.marker = this.path('bench-messages');
    this.count = Number(existsSync(this.marker) ? readFileSync(this.marker, 'utf8') : count);
    this.sizes = channelSizes(this.count);
  }

  path(name) {
    return join(this.dataFolder, name);
  }

  /** Returns the processor time of the node, in ms. */
  processorMs() {
    const fields = readFileSync(`/proc/${this.child.pid}/stat`, 'utf8').split(' ');
    return 10 * (Number(fields[13]) + Number(fields[14]));
  }

  /** Waits longer than a test would, because a slow start is a result. */
  async run() {
    await super.run().catch((error) => eventually(async () => {
      if (this.exit)
        throw error;
      return this.banner && (await fetch(`http://${this.monitor}/readyz`)).ok;
    }, 'the start', 600_000));
  }

  /** Compacts the journals, whose size depends on the last minutes and not on the store. */
  async compact() {
    await this.restart(true, '--storage.fold-age=100ms', '--storage.cut-age=10ms');
    for (let before = -1, steps = -2; steps !== before; await sleep(1_000))
      [before, steps] = [steps, await this.metric('jindou_fold_steps_total')];
  }

  /** Restarts the node. It would delete the index while search is off. */
  async restart(on, ...options) {
    if (this.child)
      await this.stop();
    for (const file of ['search.db', 'search.db-wal'].map((x) => this.path(x))) {
      const [from, to] = on ? [`${file}.kept`, file] : [file, `${file}.kept`];
      if (existsSync(from))
        renameSync(from, to);
    }
    this.options = [`--search.on=${on}`, '--log.level=warn',
      '--gateway.connections-per-ip-max=100000', ...options];
    await this.run();
    while (await this.metric('jindou_search_incomplete') !== 0)
      await sleep(250);
  }

  /** A call can time out while the disk is slow, and it is safe to repeat. */
  async importMessages(body) {
    for (let left = 10; ; --left) {
      const res = await fetch(`http://${this.http}/import/messages`,
        { method: 'POST', headers: { token: this.token }, body });
      const answer = await res.text();
      if (res.status === 200)
        return;
      if (left === 0)
        throw new Error(`/import/messages: ${answer}`);
      await sleep(1_000);
    }
  }

  /** Imports the messages, unless the store has them. */
  async fill() {
    if (existsSync(this.marker))
      return;
    await this.restart(false);
    for (const body of imports(this.sizes))
      await this.importMessages(body);
    writeFileSync(this.marker, `${this.count}\n`);
    console.log(`imported ${sum(this.sizes)} messages in ${this.sizes.length} channels, with ${
      this.processorMs() / 1000} s of processor time`);
  }

  /** A user's sync and search cover a group only with a conversation and a membership. */
  async join(uid, groups) {
    await this.must('/import/conversations', { conversations: groups.map((x) => ({ uid, ...x, readed_to_msg_seq: 0 })) });
    for (const group of groups)
      await this.must('/channel/subscriber_add', { ...group, subscribers: [uid] });
  }

  /**
   * Sends 1,000 messages per second, and returns `p50` and `p99` of their acks in
   * ms. The payloads are JSON, so that the index takes them.
   */
  async sendLoad(seconds, ...options) {
    const { stdout } = await promisify(execFile)(join(binFolder, 'jindou-bench'),
      ['pairs', '--addr', this.tcp, '--http', this.http, '--manager-token-file',
        this.path('manager.token'), '--prefix', `load${Date.now()}`, '--runs', '1',
        '--duration', `${seconds}s`, '--rate', '1000', '--json',
        '--json-payload', '--payload', '74', ...options]);
    const [p50, p99] = ['.ack.p50', '.ack.p99'].map((name) =>
      JSON.parse(stdout).figures.find((x) => x.name.endsWith(name)).runs[0]);
    return { p50, p99 };
  }
}
