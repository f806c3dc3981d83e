// The node's manager API, and the secrets in its data directory.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Jindou } from '@jindou/server';

export const {
  JINDOU_API = 'http://127.0.0.1:5401',
  JINDOU_DATA = fileURLToPath(new URL('data', import.meta.url)),
} = process.env;

/** @param {string} name */
export const secretIn = (name) => readFileSync(join(JINDOU_DATA, name), 'utf8').trim();

export const jindou = new Jindou(JINDOU_API, {
  token: secretIn('manager.token'),
  jwtSecret: secretIn('jwt.secret'),
  webhookSecret: secretIn('webhook.secret'),
  timeoutMs: 10_000,
});
