// Runs the adapter from its sources, with one copy of the SDK for each user.
import { buildSync } from 'esbuild';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { freeAddresses } from './cluster.mjs';
import { nowInSeconds, secretFile, signJwt } from './jwt.mjs';
import { eventually, NodeProcess } from './node_process.mjs';

export const repository = fileURLToPath(new URL('../../..', import.meta.url));
const require = createRequire(import.meta.url);

const folder = mkdtempSync(join(tmpdir(), 'jindou-adapter-'));
process.on('exit', () => rmSync(folder, { recursive: true, force: true }));

const { secret, option: secretOption } = secretFile(folder);

export const sign = (uid, seconds = 3600, key = secret) =>
  signJwt(key, { sub: uid, name: uid.toUpperCase(), exp: nowInSeconds() + seconds });

export const signClaims = (claims) => signJwt(secret, claims);

/** The options of a node that offers the client API at `address`. */
export const chatOptions = (address) => ['--cluster.groups=4', `--client-api.addr=${address}`,
  secretOption, '--client-api.groups-on=true'];

/** Starts a node. Its member `url` is the address of its client API. */
export async function chatNode(...more) {
  const [address] = await freeAddresses(1);
  return Object.assign(await NodeProcess.start(...chatOptions(address), ...more),
    { url: `http://${address}` });
}

const bundle = join(folder, 'adapter.cjs');
buildSync({
  stdin: { resolveDir: join(repository, 'sdk/adapter'),
    contents: "export * from './src/index.ts'; export * as library from 'wukongimjssdk';" },
  alias: { wukongimjssdk: require.resolve('wukongimjssdk5') },
  bundle: true, platform: 'node', format: 'cjs', outfile: bundle, logLevel: 'error',
  // `settleChats` sends a PING frame, which the global WebSocket cannot do.
  banner: { js: `const WebSocket = require(${JSON.stringify(require.resolve('ws'))});` },
  pure: ['console.log'], minifySyntax: true,
});

export const person = (id) => ({ id, type: 1 });

export const textsOf = (messages) => messages.map((x) => x.text);

export const numbered = (prefix, count) =>
  Array.from({ length: count }, (_, i) => `${prefix}${i + 1}`);

/** Waits until the JSON of `probe()` equals that of `expected`. */
export async function becomes(probe, expected, ms = 30_000) {
  let last;
  await eventually(async () => (last = JSON.stringify(await probe())) === JSON.stringify(expected),
    '', ms).catch((cause) => {
    throw new Error(`${last} did not become ${JSON.stringify(expected)}`, { cause });
  });
}

/**
 * Connects a user until the end of the test `t`. The result is the chat, with `library`, and
 * with lists of what it has reported: `heard`, `updates`, `statuses`, `errors` and `bySdk`.
 */
export function start(t, address, uid, { token = () => sign(uid), ...options } = {}) {
  delete require.cache[bundle];
  const { connectChat, library } = require(bundle);
  const chat = Object.assign(connectChat(address, token, options),
    { library, heard: [], updates: [], statuses: [], errors: [], bySdk: [] });
  t.after(() => chat.close());
  chat.on('message', (x) => chat.heard.push(x));
  chat.on('update', (x) => chat.updates.push(x));
  chat.on('status', (x) => chat.statuses.push(x));
  chat.on('error', (x) => chat.errors.push(x));
  chat.sdk.chatManager.addMessageListener((x) => chat.bySdk.push(x));
  return chat;
}

/** The same, but waits until the user is online. */
export async function online(...args) {
  const chat = start(...args);
  await becomes(() => chat.status, 'online')
    .catch((cause) => { throw new Error(`${chat.errors.at(-1)}`, { cause }); });
  return chat;
}

/** Sends texts, and waits until the node has stored them. Returns the last message. */
export async function say(chat, to, ...texts) {
  const { key } = texts.map((x) => chat.send(to, x)).at(-1);
  return eventually(() => chat.heard.find((x) => x.key === key), `the SENDACK of ${key}`, 30_000);
}

/** A proxy in front of the WebSocket port of a node, which a test can interrupt. */
export class Line {
  isOpen = true;
  /** While this is true, what the node sends is lost. */
  losesReplies = false;
  sockets = new Set();

  static async to(t, node) {
    const line = new Line();
    const server = createServer((client) => line.serve(client, node.ws));
    await once(server.listen(0, '127.0.0.1'), 'listening');
    line.socketUrl = `ws://127.0.0.1:${server.address().port}`;
    t.after(() => {
      line.cut();
      server.close();
    });
    return line;
  }

  serve(client, address) {
    if (!this.isOpen) {
      client.destroy();
      return;
    }
    const [host, port] = address.split(':');
    const node = connect(Number(port), host);
    client.pipe(node);
    node.on('data', (bytes) => this.losesReplies || client.write(bytes));
    for (const [one, other] of [[client, node], [node, client]]) {
      this.sockets.add(one.setNoDelay());
      one.on('error', () => {}).on('close', () => other.destroy());
    }
  }

  cut() {
    this.isOpen = false;
    this.sockets.forEach((x) => x.destroy());
  }

  restore() {
    Object.assign(this, { isOpen: true, losesReplies: false });
  }
}
