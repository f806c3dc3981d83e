// Starts real jindou-node processes on free ports and temporary data.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { appendFileSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

import { appliersFor, appliersOption, isTest } from './appliers.mjs';
import { Client } from './client5.mjs';
import { within } from './deadline.mjs';
import { eventually, patienceMs, retryIfLate } from './eventually.mjs';
import { httpCall } from './http_call.mjs';
import { threadFiles } from './thread_files.mjs';

const here = dirname(fileURLToPath(import.meta.url));
export const binFolder = resolve(process.env.JINDOU_BIN_DIR
  ?? join(here, '../../../build/bin'));

export { eventually, patienceMs, retryIfLate };

/** With TEST_PAUSES, the threads of each node pause at random (`make pauses-test`). */
const withPauses = (env) => !env.TEST_PAUSES ? env
  : { ...env, LD_PRELOAD: `${env.LD_PRELOAD ?? ''} ${join(binFolder, '../tests/random_pauses.so')}` };

const crashSignals = ['SIGABRT', 'SIGSEGV', 'SIGBUS', 'SIGILL', 'SIGFPE', 'SIGTRAP'];

/** The test itself sees only a lost connection. Its last lines are those that a log of CI keeps. */
const reportCrash = (signal, output) => process.once('exit', () =>
  console.error(`A node has crashed with ${signal}:\n${output.split('\n').slice(-30).join('\n')}`));

export class NodeProcess {
  constructor(options = []) {
    this.options = options;
    this.env = {};
    /** The `uid` and `gid` of the process, if they are not those of the test. */
    this.user = {};
    this.monitorIp = '127.0.0.1';
    this.program = join(binFolder, 'jindou-node');
    /** What /readyz answers after a start; undefined: nobody asks. */
    this.readyStatus = 200;
    this.dataFolder = mkdtempSync(join(tmpdir(), 'jindou-e2e-'));
    this.output = '';
    /** The clients that `discard` closes. */
    this.clients = [];
    /** Returns the number of appliers for a start. Without it, the node decides. */
    this.nextAppliers = isTest ? appliersFor : undefined;
  }

  /** Starts and waits until the node says that it is ready. */
  static async start(...options) {
    const node = new NodeProcess(options);
    await node.run();
    return node;
  }

  /** The same for a node that is discarded at the end of the test `t`. */
  static async startFor(t, ...options) {
    const node = await NodeProcess.start(...options);
    t.after(() => node.discard());
    return node;
  }

  /** The options that say where the node keeps its data, and where it listens. */
  placeOptions() {
    return [
      `--node.data-dir=${this.dataFolder}`,
      '--gateway.tcp-addr=127.0.0.1:0',
      '--gateway.ws-addr=127.0.0.1:0',
      '--http.addr=127.0.0.1:0',
      `--monitor.addr=${this.monitorIp}:0`,
      '--inspection.addr=127.0.0.1:0',
    ];
  }

  async run() {
    this.output = '';
    this.exit = undefined;
    this.child = spawn(this.program, [
      ...this.placeOptions(),
      ...this.appliersOptions(),
      ...this.options,
    ], { ...this.user, env: withPauses({ ...process.env, ...this.env }) });
    const keep = (bytes) => {
      this.output += bytes;
      this.keepLog(bytes);
    };
    this.child.stdout.on('data', keep);
    this.child.stderr.on('data', keep);
    this.followBanners();
    this.ended = new Promise((done) => {
      // Unlike 'exit', this event comes after the last output.
      this.child.on('close', (code, signal) => {
        this.exit = { code, signal };
        if (crashSignals.includes(signal))
          reportCrash(signal, this.output);
        done(this.exit);
      });
    });
    await eventually(() => {
      if (this.exit)
        throw new Error(`node ended at start: ${this.output}`);
      return this.banner;
    }, 'the banner');
    if (this.readyStatus === undefined)
      return;
    await eventually(async () =>
      (await httpCall(this.monitor, '/readyz')).status
        === this.readyStatus, 'readyz');
  }

  /** A test's own number of workers wins. */
  appliersOptions() {
    if (!this.nextAppliers || this.env.JINDOU_SCHEDULER_MAX_THREADS
      || this.options.some((x) => x.startsWith('--scheduler.max-threads')))
      return [];
    this.appliers = this.nextAppliers();
    this.keepLog(`-- start with APPLIERS=${this.appliers}\n`);
    return [appliersOption(this.appliers)];
  }

  /** The runner keeps this file if the test fails or hangs. It has all runs of the node. */
  keepLog(bytes) {
    if (process.env.TEST_LOG_FOLDER)
      appendFileSync(join(process.env.TEST_LOG_FOLDER, `${basename(this.dataFolder)}.log`), bytes);
  }

  /**
   * Takes the addresses and the token from each start banner. A node that joins
   * a cluster restarts inside its process, and then has other ports.
   */
  followBanners() {
    let text = '';
    this.banner = undefined;
    this.child.stdout.on('data', (bytes) => {
      text += bytes;
      const banner = text
        .match(/^jindou \d[^]*?(send --addr|<\/jindou-chat>|jindou-move --from).*\n/gm)?.at(-1);
      if (!banner)
        return;
      text = text.slice(text.lastIndexOf(banner) + banner.length);
      this.banner = banner;
      [this.tcp, this.ws, this.http, this.monitor] = [/clients\s+tcp (\S+)/,
        /\bws (\S+)/, /http (\S+)/, /monitor (\S+)/]
        .map((x) => this.address(x, banner));
      this.clientApi = /client API https?:\/\/(\S+)/.exec(banner)?.[1];
      const tokenFile = /manager token in (.*)/.exec(banner)?.[1];
      this.token = tokenFile ? readFileSync(tokenFile, 'utf8').trim() : '';
    });
  }

  /**
   * Has the disk of the node do what the file `trigger` says, as long as it is
   * there (see preload). It affects the files below `folder`. Before `run`.
   */
  obey(trigger, folder = this.dataFolder) {
    this.env = {
      LD_PRELOAD: join(binFolder, '../tests/failing_disk.so'),
      JINDOU_TEST_FAULT: trigger, JINDOU_TEST_FOLDER: folder,
      ASAN_OPTIONS:
        `verify_asan_link_order=0:${process.env.ASAN_OPTIONS ?? ''}`,
    };
  }

  /** From the next start on, the first read of each page of the store takes `microseconds`. */
  slowDisk(microseconds) {
    this.env = {
      LD_PRELOAD: join(binFolder, '../tests/slow_disk.so'), JINDOU_SLOW_DISK_US: String(microseconds),
      ASAN_OPTIONS: `verify_asan_link_order=0:${process.env.ASAN_OPTIONS ?? ''}`,
    };
  }

  address(pattern, text = this.output) {
    const found = pattern.exec(text);
    if (!found)
      throw new Error(`no ${pattern} in: ${text}`);
    return found[1];
  }

  /** Waits until the node's log matches `pattern`. */
  async says(pattern) {
    await eventually(() => pattern.test(this.output), pattern)
      .catch((cause) => { throw new Error(`no ${pattern} in: ${this.output}`, { cause }); });
  }

  /** Ordered stop; the exit code must be 0. */
  async stop(signal = 'SIGTERM') {
    if (!this.exit) {
      this.child.kill(signal);
      await within(this.ended, `the exit of the node in ${this.dataFolder} after ${signal}`);
    }
    if (this.exit.code !== 0)
      throw new Error(`exit ${JSON.stringify(this.exit)}: ${this.output}`);
  }

  /** Ends the process as a power cut would end it. */
  async kill() {
    this.child.kill('SIGKILL');
    await within(this.ended, `the exit of the node in ${this.dataFolder} after SIGKILL`);
  }

  /** Sends SIGSTOP, and waits until all threads have stopped, because the signal arrives later. */
  async freeze() {
    this.child.kill('SIGSTOP');
    await eventually(() => threadFiles([this], 'stat').every((x) => x.includes(') T ')), 'the freeze');
  }

  /** Runs `action` while the node is frozen, so that no timeout of a new connection can begin. */
  async whileFrozen(action) {
    try {
      await this.freeze();
      return await action();
    } finally {
      this.child.kill('SIGCONT');
    }
  }

  /** Stops if need be and removes the data. */
  async discard() {
    for (const x of this.clients)
      x.close();
    try {
      if (this.child && this.exit === undefined)
        await this.stop();
    } finally {
      rmSync(this.dataFolder, { recursive: true, force: true });
    }
  }

  /** Returns the text of the metrics page. */
  async metrics() {
    return (await httpCall(this.monitor, '/metrics')).text;
  }

  /** Returns the value of a metric. `name` includes its labels, if it has any. */
  async metric(name) {
    const line = (await this.metrics()).split('\n')
      .find((x) => x.startsWith(`${name} `));
    assert.ok(line, `the node has no metric ${name}`);
    return Number(line.slice(name.length));
  }

  /** POSTs to the API. Returns { status, body }. */
  async post(path, body) {
    const { status, text } = await httpCall(this.http, path,
      { headers: { token: String(this.token) }, body: JSON.stringify(body) ?? '' });
    let parsed = text;
    try {
      parsed = JSON.parse(text);
    } catch { /* kept as text */ }
    return { status, body: parsed };
  }

  /** POSTs and insists on {"status":200}. */
  async must(path, body) {
    const res = await this.post(path, body);
    if (res.status !== 200)
      throw new Error(`${path}: ${res.status} ${JSON.stringify(res.body)}`);
    return res.body;
  }

  /** Erases a user, and waits until no read shows the data. The call itself waits only 3 s. */
  async erase(uid, more = {}) {
    assert.ok([200, 202].includes((await this.post('/user/erase', { uid, ...more })).status));
    await eventually(async () => (await this.must('/user/erase_status', { uid })).state !== 'hiding',
      `the erasure of ${uid}`);
  }

  /** Makes users with the token `<uid>-token`. */
  async addUsers(...uids) {
    for (const uid of uids)
      await this.must('/user/token', {
        uid, token: `${uid}-token`, device_flag: 1, device_level: 0,
      });
  }

  /**
   * Logs in a binary client, and asserts that the node accepts it. The token and
   * the device flag are those of `addUsers`, unless `changes` has others. A busy test can send
   * its CONNECT later than the 2 s that the node allows.
   */
  async login(uid, changes = {}) {
    const client = await retryIfLate(2_000, async () => {
      const x = new Client(uid, `${uid}-token`, { deviceFlag: 1, ...changes });
      this.clients.push(x);
      await x.login(changes.via ?? this.tcp);
      return x;
    });
    assert.equal(client.connack.reason, 1, uid);
    return client;
  }

  /** The stored messages of a channel. `uid` is the other end of a one-to-one or agent chat. */
  async history(uid, channelId, channelType, limit = 10_000) {
    const res = await this.must('/channel/messagesync', {
      login_uid: [1, 11].includes(channelType) ? uid : '____system',
      channel_id: channelId, channel_type: channelType,
      start_message_seq: 0, end_message_seq: 0, limit, pull_mode: 0,
    });
    return res.messages;
  }
}
