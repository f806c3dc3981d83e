import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';

import { tryLogin } from './jwt.mjs';

const attemptsMax = 5;

/**
 * Like `tryLogin`, but connects again after a close without a CONNACK, as the SDKs do. The node
 * closes so if an election outlasts the login, or if a busy test sends its CONNECT 2 s late.
 */
export async function loginWithRetries(node, uid, token, changes) {
  for (let attempt = 1; ; ++attempt) {
    const client = await tryLogin(node, uid, token, changes);
    if (client.connack)
      return client;
    assert.ok(attempt < attemptsMax, `no login of ${uid} has got a CONNACK`);
    await sleep(1_000);
  }
}
