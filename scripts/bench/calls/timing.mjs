// Makes one call of any kind, rejects if it has failed, and measures it.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

import { httpCall } from '../../../tests/e2e/support/http_call.mjs';
import { signJwt } from '../../../tests/e2e/support/jwt.mjs';
import { processorNs } from '../../../tests/e2e/support/thread_files.mjs';

/** A node is quiet if it uses less than `quietNs` during `pauseMs`. */
const pauseMs = 3, quietNs = 150_000, pausesMax = 1_000;

/** Returns the node's processor time as soon as it is quiet. So the work after a response counts too. */
async function quietTime(node) {
  if (node.exit)
    return 0;
  let time = processorNs([node]);
  for (let left = pausesMax; left > 0; --left) {
    await sleep(pauseMs);
    const before = time;
    time = processorNs([node]);
    if (time - before < quietNs)
      break;
  }
  return time;
}

/** Some calls report a failure in a response with status 200. */
const failure = /^\{("status":[45]|"outcome":"(?!ok"))|"(fail_uids|rejected)":\[[^\]]/;

async function request(address, target, headers, body) {
  const { status, text } = await httpCall(address, target, { headers, body: JSON.stringify(body) });
  if (status >= 300 || failure.test(text))
    throw new Error(`${status} ${text.slice(0, 300)}`);
  return { bytes: text.length };
}

/** Runs jindou-node with the options of `node`. Only a shell can report the processor time of a child. */
export async function runOffline(node, words) {
  const child = spawn('bash', ['-c', 'TIMEFORMAT="%3U %3S"; time "$@"', 'bash', node.program,
    `--node.data-dir=${node.dataFolder}`, `--monitor.addr=${node.monitor}`, ...node.options, ...words]);
  let [bytes, errors] = [0, ''];
  child.stdout.on('data', (more) => { bytes += more.length; });
  child.stderr.on('data', (more) => { errors += more; });
  const [code] = await once(child, 'close');
  if (code !== 0)
    throw new Error(`exit code ${code}: ${errors.slice(-300)}`);
  const [, user, system] = /(\S+) (\S+)\n$/.exec(errors);
  return { bytes, ownMs: 1e3 * (Number(user) + Number(system)) };
}

const secretOf = (node, name) => readFileSync(join(node.dataFolder, `${name}.secret`), 'utf8').trim();

const senders = {
  manager(node, { id, method }, input) {
    const path = id.replace(/\{(\w+)\}/g, (_, name) => input[name]);
    const headers = { token: node.token };
    return method === 'get' ? request(node.http, `${path}?${new URLSearchParams(input)}`, headers)
      : request(node.http, path, headers, input);
  },
  client: (node, { id, fields }, input) => request(node.clientApi, id,
    { authorization: `Bearer ${signJwt(secretOf(node, 'jwt'), { sub: input.login_uid ?? input.uid ?? 'ann' })}` },
    Object.fromEntries(Object.entries(input).filter(([name]) => fields.includes(name)))),
  // The console runs the commands of the shell, without the cost of a process and a handshake.
  shell: (node, { id }, input) => request(node.monitor, '/console/api/shell', { 'content-type': 'application/json',
    authorization: `Bearer ${secretOf(node, 'operate')}` },
  { line: `${id} ${input}`, confirm: true }),
  offline: (node, { id }, input) => runOffline(node, [id, ...input]),
};

/** Returns the processor time and the elapsed time in ms, and the size of the response. */
export async function timeCall(scene, call, round) {
  const { node } = scene;
  scene.begin(call.name, round);
  const input = await call.make(scene);
  if (call.stopped)
    await node.stop();
  const before = await quietTime(node);
  const begun = performance.now();
  const { bytes, ownMs = 0 } = await senders[call.kind](node, call, input);
  const elapsedMs = performance.now() - begun;
  return { ms: ownMs + Math.max(0, await quietTime(node) - before) / 1e6, elapsedMs, bytes };
}
