// Tests whom `msg.offline` names among the users who have logged in with a JWT.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';

import { BackEnd, say } from '../support/back_end.mjs';
import { Cluster } from '../support/cluster.mjs';
import { secretFile, signJwt, tryLogin } from '../support/jwt.mjs';

test('a user who is online on any node is named only with the claim device_level 0', async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'jindou-offline-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const [back, secret] = [await BackEnd.start(t), secretFile(folder)];
  const cluster = await Cluster.start(...back.options, secret.option);
  t.after(() => cluster.discard());
  const users = [[1, 'one'], [2, 'two'], [3, 'three'], [1, 'slave', { device_level: 0 }]];
  for (const [id, uid, claims] of users)
    assert.equal((await tryLogin(cluster.node(id), uid, signJwt(secret.secret, { sub: uid, ...claims }))).outcome, 1);
  await cluster.node(1).must('/channel', { channel_id: 'team', channel_type: 2, subscribers: ['away', ...users.map((x) => x[1])] });
  await say(cluster.node(1), 'hello', 'team', 2);
  const [{ to_uids }] = await back.hears('msg.offline', 'hello');
  assert.deepEqual(to_uids.sort(), ['away', 'slave']);
});
