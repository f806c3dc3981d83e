// The node's manager API, and the secrets in its data directory.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const {
  JINDOU_API = 'http://127.0.0.1:5401',
  JINDOU_DATA = fileURLToPath(new URL('data', import.meta.url)),
} = process.env;

/** @param {string} name */
export const secretIn = (name) => readFileSync(join(JINDOU_DATA, name), 'utf8').trim();

/** @param {string} path @param {object} body @returns {Promise<any>} */
export async function call(path, body) {
  const response = await fetch(JINDOU_API + path, {
    method: 'POST',
    headers: { token: secretIn('manager.token') },
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(15_000),
  });
  const text = await response.text();
  if (!response.ok) throw new Error(`${path} has returned status ${response.status}: ${text}`);
  return JSON.parse(text);
}

/** @param {string} id */
export const group = (id) => ({ channel_id: id, channel_type: 2 });

/** @param {string} chat @returns {Promise<string[]>} */
export async function membersOf(chat) {
  /** @type {{ members: { uid: string }[] }} */
  const { members } = await call('/channel/members', group(chat));
  return members.map((x) => x.uid);
}
