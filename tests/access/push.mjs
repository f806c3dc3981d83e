// The probes for push registrations. Each runs as the manager and as a client.
import assert from 'node:assert/strict';

import { registrationsOf } from '../e2e/support/push_registrations.mjs';
import { users } from './model.mjs';

const deviceOf = (uid) => ({ provider: 'webhook', token: `token of ${uid}` });
const nextUser = (uid) => users[(users.indexOf(uid) + 1) % users.length];

async function expectRegistrations(node, textsOf) {
  for (const uid of users)
    assert.deepEqual((await registrationsOf(node, uid)).map((x) => x.fallback), textsOf(uid), uid);
}

/** `ask(uid, path, body)` makes a call, and returns its body. The probes run in this order. */
export const pushProbes = {
  async '/push/info'(node, ask, path) {
    assert.deepEqual(await ask(users[0], path, {}), { providers: ['webhook'], web_key: '' });
  },

  /** Each user takes the token of another one, who then no longer has it. */
  async '/push/register'(node, ask, path) {
    await Promise.all(users.map((uid) => ask(uid, path, { ...deviceOf(nextUser(uid)), fallback: 'before' })));
    await Promise.all(users.map((uid) => ask(uid, path, { ...deviceOf(uid), fallback: uid })));
    await expectRegistrations(node, (uid) => [uid]);
  },

  async '/push/unregister'(node, ask, path) {
    await Promise.all(users.map((uid) => ask(uid, path, deviceOf(nextUser(uid)))));
    await expectRegistrations(node, (uid) => [uid]);
    await Promise.all(users.map((uid) => ask(uid, path, deviceOf(uid))));
    await expectRegistrations(node, () => []);
  },
};
