// Makes JWTs with node:crypto alone, and tries logins with them.
import { createHmac, randomBytes } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { Client } from './client5.mjs';
import { eventually } from './eventually.mjs';

export const nowInSeconds = () => Math.floor(Date.now() / 1000);

/** Writes a new secret into `folder`. Returns { secret, path, option }. */
export function secretFile(folder) {
  const [secret, path] = [randomBytes(32).toString('hex'), join(folder, 'jwt.secret')];
  writeFileSync(path, `${secret}\n`, { mode: 0o600 });
  return { secret, path, option: `--jwt.secret-file=${path}` };
}

/** Returns an HS256 token. Unless `claims` says otherwise, it lasts from now for an hour. */
export function signJwt(secret, claims, header = {}) {
  const now = nowInSeconds();
  const text = [{ alg: 'HS256', ...header }, { iat: now, exp: now + 3600, ...claims }]
    .map((x) => Buffer.from(JSON.stringify(x)).toString('base64url')).join('.');
  return `${text}.${createHmac('sha256', secret).update(text).digest('base64url')}`;
}

/**
 * Sends a binary CONNECT, and returns the client. Its `outcome` is the reason in the CONNACK, or
 * 'closed' if the node has closed the connection without one.
 */
export async function tryLogin(node, uid, token, changes = {}) {
  const client = new Client(uid, token, changes);
  node.clients.push(client);
  await client.open(node.tcp);
  client.socket.write(client.connectFrame());
  await eventually(() => client.connack ?? client.closed, `the end of the login of ${uid}`);
  client.outcome = client.connack?.reason ?? 'closed';
  return client;
}

export const outcomeOf = async (...args) => (await tryLogin(...args)).outcome;
