// Runs the real jindou-shell against a node.
import { spawn } from 'node:child_process';
import { join } from 'node:path';

import { within } from './deadline.mjs';
import { binFolder, eventually } from './node_process.mjs';

const program = join(binFolder, 'jindou-shell');

/** Returns the address of the node's shell port, from its start banner. */
export const shellAddress = (node) =>
  node.address(/look inside with: \S+ ([\d.]+:\d+)/, node.banner);

/**
 * Returns the arguments that connect a shell to `node` with the role `role`.
 */
export const toNode = (node, role = 'operate') => [
  shellAddress(node), '--secret-file', join(node.dataFolder, `${role}.secret`)];

/** Starts a shell. The promise `ended` resolves to { code, out, err, ms }. */
export function start(args, { input, env, cwd } = {}) {
  const begun = Date.now();
  const child = spawn(program, args,
    { env: { ...process.env, ...env }, cwd });
  const res = { child, out: '', err: '' };
  child.stdout.on('data', (bytes) => { res.out += bytes; });
  child.stderr.on('data', (bytes) => { res.err += bytes; });
  if (input !== undefined)
    child.stdin.end(input);
  res.ended = new Promise((done) => {
    child.on('close', (code) => done({
      code, out: res.out, err: res.err, ms: Date.now() - begun,
    }));
  });
  return res;
}

export const run = (args, more) =>
  within(start(args, more).ended, `jindou-shell ${args.join(' ')}`);

/**
 * Runs one shell command and returns its JSON output. Throws unless the shell
 * exits with 0.
 */
export async function ask(node, line, role) {
  const got = await run([...toNode(node, role), '--json', '-e', line]);
  if (got.code !== 0)
    throw new Error(`${line}: ${got.code} ${got.err}`);
  return JSON.parse(got.out);
}

/**
 * Asks with the look role until the response is current and complete. A node waits only briefly
 * for the other members, and then responds with what it has.
 */
export const askFresh = (node, line) => eventually(async () => {
  const res = await ask(node, line, 'look');
  return res.stale !== 'yes' && !res.silent && res;
}, `a complete response to ${line}`);

/**
 * Follows the cursor of a command, and returns its last page with the rows of all pages. `find` and
 * `names` end a page after less than a second, even an empty one. `look(line)` asks for one page.
 */
export async function wholeTable(look, line) {
  let res = await look(line);
  while (res.next) {
    const page = await look(`${line} --after ${res.next}`);
    res = { ...page, rows: [...res.rows, ...page.rows] };
  }
  return res;
}

/** Makes `node` the leader of a Raft group. */
export const makeLeader = (node, group) => eventually(async () => {
  if (await node.metric(`jindou_raft_leader{group="${group}"}`) === node.id)
    return true;
  await run([...toNode(node), '-e', `transfer ${group} ${node.id}`]);
  return false;
}, `node ${node.id} to lead group ${group}`);

/** Starts a shell on a pseudo-terminal. The result's `type` sends it input. */
export function onTerminal(node, env = {}) {
  const quoted = [program, ...toNode(node)].map((x) => `'${x}'`).join(' ');
  const child = spawn('script', ['-qec', quoted, '/dev/null'],
    { env: { ...process.env, TERM: 'xterm', ...env } });
  const res = { child, screen: '' };
  child.stdout.on('data', (bytes) => { res.screen += bytes; });
  res.type = (text) => child.stdin.write(text);
  res.ended = new Promise((done) => { child.on('close', done); });
  return res;
}
