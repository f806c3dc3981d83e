// @ts-check
// Starts nodes of jindou or of WuKongIM v3 on loopback. Both have their defaults, and sync each
// message before its SENDACK.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

import { freeAddresses, membersAt } from '../../../tests/e2e/support/cluster.mjs';
import { eventually } from '../../../tests/e2e/support/node_process.mjs';

/**
 * @typedef {{ id: number, folder: string, peer: string, tcp: string, http: string, monitor: string,
 *   tokens: boolean }} Place
 * @typedef {Place & { child: import('node:child_process').ChildProcess }} Server
 * @typedef {(own: Place, all: Place[]) => { words: string[], readyAt: string }} SetUp
 */

/** @type {SetUp} */
const jindou = (own, all) => ({
  readyAt: own.monitor,
  words: [`--node.data-dir=${own.folder}/data`, `--gateway.tcp-addr=${own.tcp}`, '--gateway.ws-addr=127.0.0.1:0',
    `--http.addr=${own.http}`, `--monitor.addr=${own.monitor}`, '--inspection.addr=127.0.0.1:0',
    '--http.manager-token-on=false', `--auth.token-auth-on=${own.tokens}`, '--log.level=warn',
    ...all.length === 1 ? [] : [`--node.id=${own.id}`, '--cluster.id=beside',
      `--cluster.members=${membersAt(all.map((x) => x.peer))}`]],
});

/** @type {SetUp} */
function v3(own, all) {
  const file = join(own.folder, 'wukongim.toml');
  writeFileSync(file, `
    node = { id = ${own.id}, data_dir = "${own.folder}/data" }
    api = { listen_addr = "${own.http}" }
    log = { level = "warn", dir = "${own.folder}/logs" }
    [cluster]
    id = "beside"
    join_token = "beside"
    listen_addr = "${own.peer}"
    # Its example files have 12 slots. Without this line it has one, so one node leads all chats.
    initial_slot_count = 12
    slot_replica_n = ${all.length}
    nodes = [${all.map((x) => `{ id = ${x.id}, addr = "${x.peer}" }`).join(', ')}]
    [gateway]
    token_auth_on = ${own.tokens}
    listeners = [{ name = "tcp", network = "tcp", address = "${own.tcp}", transport = "gnet", protocol = "wkproto" }]
  `);
  return { readyAt: own.http, words: ['-config', file] };
}

/** @type {Record<string, SetUp>} */
const setUps = { jindou, v3 };

/** @type {(server: Server, address: string) => Promise<unknown>} */
const ready = ({ child, folder }, address) => eventually(() => {
  if (child.exitCode !== null)
    throw new Error(`the server has ended: ${readFileSync(join(folder, 'output'), 'utf8').slice(-800)}`);
  return fetch(`http://${address}/readyz`).then((x) => x.ok, () => false);
}, 'the start of a server');

/**
 * Runs `use` with `count` new servers, and removes them afterwards.
 * @template T
 * @param {{ kind: string, program: string, work: string, tokens?: boolean }} of
 * @param {number} count
 * @param {(servers: Server[]) => Promise<T>} use
 */
export async function withServers({ kind, program, work, tokens = true }, count, use) {
  const addresses = await freeAddresses(4 * count);
  const places = Array.from({ length: count }, (_, i) => {
    const [peer, tcp, http, monitor] = addresses.slice(4 * i);
    return { id: i + 1, folder: mkdtempSync(resolve(work, 'node.')), peer, tcp, http, monitor, tokens };
  });
  const servers = places.map((own) => {
    const { words, readyAt } = setUps[kind](own, places);
    const output = openSync(join(own.folder, 'output'), 'w');
    const child = spawn(resolve(program), words, { cwd: own.folder, stdio: ['ignore', output, output] });
    return { ...own, child, readyAt, ended: once(child, 'exit') };
  });
  try {
    await Promise.all(servers.map((x) => ready(x, x.readyAt)));
    return await use(servers);
  } finally {
    servers.forEach((x) => x.child.kill('SIGKILL'));
    await Promise.allSettled(servers.map((x) => x.ended));
    servers.forEach((x) => rmSync(x.folder, { recursive: true }));
  }
}
