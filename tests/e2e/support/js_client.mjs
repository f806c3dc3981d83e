// Runs the package `@jindou/client` from its sources.
import { buildSync } from 'esbuild';
import { join } from 'node:path';
import { runInThisContext } from 'node:vm';
import WebSocket from 'ws';

import { becomes, repository, sign } from './adapter.mjs';

/** A minified script that defines the variable `jindou`. */
export const script = buildSync({
  entryPoints: [join(repository, 'apps/js-client/src/index.ts')], bundle: true, minify: true,
  format: 'iife', globalName: 'jindou', target: 'es2020', write: false, logLevel: 'error',
}).outputFiles[0].text;

export const jindou = runInThisContext(`(() => { ${script}; return jindou; })()`);

/**
 * Connects a user until the end of the test `t`. The result is the chat, with lists of what it
 * has reported: `heard`, `updates`, `statuses` and `errors`.
 */
export function start(t, address, uid,
  { token = () => sign(uid), connectChat = jindou.connectChat, ...options } = {}) {
  const chat = Object.assign(connectChat(address, token, { WebSocket, ...options }),
    { heard: [], updates: [], statuses: [], errors: [] });
  t.after(() => chat.close());
  chat.on('message', (x) => chat.heard.push(x));
  chat.on('update', (x) => chat.updates.push(x));
  chat.on('status', (x) => chat.statuses.push(x));
  chat.on('error', (x) => chat.errors.push(x));
  return chat;
}

/** The same, but waits until the user is online. */
export async function online(...args) {
  const chat = start(...args);
  await becomes(() => chat.status, 'online')
    .catch((cause) => { throw new Error(`${chat.errors.at(-1)}`, { cause }); });
  return chat;
}
