// Starts the programs of a campaign, and ends them however the campaign ends.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

import { Cluster } from '../e2e/support/cluster.mjs';
import { binFolder, eventually, NodeProcess }
  from '../e2e/support/node_process.mjs';
import { call } from './http.mjs';
import { V2 } from './v2.mjs';

const started = Date.now();

export function say(text) {
  const seconds = Math.round((Date.now() - started) / 1000);
  console.log(`[${String(seconds).padStart(4)} s] ${text}`);
}

/**
 * Kills the nodes that run, and starts all with these variables and flags. So
 * the comparison sees only what the move has made durable. They keep the rules
 * of v2, as a node with a converted wk.yaml does.
 */
export async function restartJindou(nodes, env = {}, more = []) {
  const flags = ['--node.v2-rules=true', ...more];
  await Promise.all(nodes.filter((x) => x.child).map((x) => x.kill()));
  await Promise.all(nodes.map(async (x) => {
    Object.assign(x,
      { env, options: flags, more: flags, readyStatus: undefined });
    await x.run();
    await eventually(async () => {
      const { status, body } = await call({ ...x, http: x.monitor }, '/readyz');
      return status === 200 || body.reason === 'receiving-move';
    }, 'jindou', 120_000);
  }));
}

export class Rig {
  folder = mkdtempSync(join(tmpdir(), 'jindou-move-live-'));
  jindouNodes = [];

  /** v2 keeps its data in `v2Folder`, which the campaign does not remove. */
  constructor(program, settings, v2Folder = join(this.folder, 'v2')) {
    this.v2 = new V2(resolve(program), resolve(v2Folder), settings);
    process.on('exit', () => this.discard());
    for (const signal of ['SIGINT', 'SIGTERM'])
      process.on(signal, () => process.exit(1));
  }

  /** Starts one or three empty nodes that receive a move, and returns them. */
  async startJindou(count) {
    const nodes = count > 1 ? (await Cluster.plan([], count)).nodes
      : [new NodeProcess()];
    this.jindouNodes.push(...nodes);
    await restartJindou(nodes, { JINDOU_NODE_RECEIVE_MOVE: 'true' });
    return nodes;
  }

  /** Returns the arguments of jindou-move for a move between two nodes. */
  moveArguments(from, to) {
    const tokenFile = join(this.folder, 'v2.token');
    writeFileSync(tokenFile, `${from.token}\n`, { mode: 0o600 });
    return ['--from', from.http, '--to', to.http,
      ...from.token ? ['--from-token-file', tokenFile] : [],
      '--to-token-file', join(to.dataFolder, 'manager.token')];
  }

  /** Runs jindou-move in the data folder of `to`. Returns { code, report }. */
  async move(from, to, more = []) {
    let report = '';
    this.mover = spawn(join(binFolder, 'jindou-move'),
      [...this.moveArguments(from, to), ...more], { cwd: to.dataFolder });
    for (const x of [this.mover.stdout, this.mover.stderr])
      x.setEncoding('utf8').on('data', (text) => { report += text; });
    const [code] = await once(this.mover, 'close');
    // A printed note names only the first items of its group.
    const whole = /all lines of this report are in (.*)\)/.exec(report)?.[1];
    if (whole)
      report += readFileSync(resolve(to.dataFolder, whole), 'utf8');
    return { code, report };
  }

  discard() {
    this.v2.kill();
    this.mover?.kill('SIGKILL');
    for (const x of this.jindouNodes)
      x.child?.kill('SIGKILL');
    for (const x of [this.folder, ...this.jindouNodes.map((y) => y.dataFolder)])
      rmSync(x, { recursive: true, force: true, maxRetries: 10 });
  }
}
