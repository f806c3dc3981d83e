// Runs the package `@jindou/client` as it is published.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { becomes, repository, sign } from './adapter.mjs';

export const bundleFolder = join(repository, 'sdk/client/build/bundle');
execFileSync(process.execPath, [join(repository, 'sdk/client/tools/bundle.mjs')]);

/** A script that defines the variable `jindou`. */
export const script = `var jindou = ((module) => {
${readFileSync(join(bundleFolder, 'index.cjs'), 'utf8')}
return module.exports; })({});`;

export const jindou = await import(join(bundleFolder, 'index.js'));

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
