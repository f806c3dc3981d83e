// Checks that a logout reaches every device flag, and that no restore undoes it.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { fileURLToPath } from 'node:url';

import { clientApiOn, ClientApi } from '../support/client_api.mjs';
import { Cluster } from '../support/cluster.mjs';
import { formatOf, loadStore } from '../support/golden_stores.mjs';
import { nowInSeconds, outcomeOf, secretFile, signJwt, tryLogin } from '../support/jwt.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { verb } from '../support/verbs.mjs';

const folder = mkdtempSync(join(tmpdir(), 'jindou-revocation-'));
after(() => rmSync(folder, { recursive: true }));

const { secret, option } = secretFile(folder);
const options = [option, clientApiOn, '--cluster.groups=2'];

// These users are spread over both Raft groups.
const uids = ['u1', 'u2', 'u3', 'u4', 'u5', 'u6'];
const signAll = () => uids.map((sub) => signJwt(secret, { sub }));

/** Asserts that CONNECT and the client API accept all of these tokens, or none. */
async function expectLogins(node, tokens, works) {
  for (const [i, uid] of uids.entries()) {
    assert.equal(await outcomeOf(node, uid, tokens[i]), works ? 1 : 2, uid);
    const api = new ClientApi(node, uid, { authorization: `Bearer ${tokens[i]}` });
    assert.equal((await api.call('/route')).status, works ? 200 : 401, uid);
  }
}

async function maintain(node, ...args) {
  const res = await verb(`--node.data-dir=${node.dataFolder}`, ...args);
  assert.equal(res.code, 0, res.err);
}

async function backUp(node, name) {
  await maintain(node, `--monitor.addr=${node.monitor}`, '--backup-to', join(folder, name));
  return join(folder, name);
}

test('a logout with flag -1 ends the connections and tokens of all flags', async (t) => {
  const cluster = await Cluster.start(...options);
  t.after(() => cluster.discard());
  const jwt = signJwt(secret, { sub: 'ann', iat: nowInSeconds() - 5 });
  await cluster.node(1).must('/user/token', { uid: 'ann', token: 'stored', device_flag: 200 });
  const logins = [[1, jwt, 3], [2, 'stored', 200], [3, jwt, 255]];
  const logIn = () => Promise.all(logins.map(([id, token, deviceFlag]) =>
    tryLogin(cluster.node(id), 'ann', token, { deviceFlag })));
  const clients = await logIn();
  assert.deepEqual(clients.map((x) => x.outcome), [1, 1, 1]);
  await cluster.node(1).must('/user/device_quit', { uid: 'ann', device_flag: -1 });
  await eventually(() => clients.every((x) => x.closed), 'the closes', 60_000);
  assert.deepEqual(clients.map((x) => x.disconnect?.reason), [12, 12, 12]);
  assert.deepEqual((await logIn()).map((x) => x.outcome), [2, 2, 2]);
});

test('a logout holds from its response on, also for the JWTs of other flags', async (t) => {
  const cluster = await Cluster.start(...options);
  t.after(() => cluster.discard());
  for (const nodes of [cluster.nodes, [await NodeProcess.startFor(t, ...options)]]) {
    const [first, last] = [nodes[0], nodes.at(-1)];
    const jwt = signJwt(secret, { sub: 'ann', iat: nowInSeconds() - 5 });
    await first.must('/user/token', { uid: 'ann', token: 'stored', device_flag: 2 });
    const [named, other, stored] = await Promise.all([jwt, jwt, 'stored']
      .map((token, deviceFlag) => tryLogin(last, 'ann', token, { deviceFlag })));
    await first.must('/user/device_quit', { uid: 'ann', device_flag: 0 });
    for (const x of [named, other])
      x.socket.write(x.sendFrame('{"type":1}', 'ben', 1));
    await eventually(() => named.closed && other.closed, 'the closes');
    assert.equal((await stored.send('{"type":1}', 'ben', 1)).seq, 1, 'only the stored token has sent');
  }
});

test('a restore revokes all earlier JWTs of a single node', async (t) => {
  const backup = await backUp(await NodeProcess.startFor(t, ...options), 'single');
  const node = new NodeProcess(options);
  t.after(() => node.discard());
  const earlier = signAll();
  await maintain(node, '--restore-from', backup);
  const later = signAll();
  for (let start = 0; start < 2; ++start) {
    await node.run();
    await expectLogins(node, earlier, false);
    await expectLogins(node, later, true);
    await node.stop();
  }
});

test('a cluster from a backup of an earlier format rejects earlier JWTs', async (t) => {
  const [old, cluster] = [await Cluster.plan(options), await Cluster.plan(options)];
  t.after(() => Promise.all([old.discard(), cluster.discard()]));
  // A member that runs alone keeps its format, and warns that its backup can be behind.
  const member = old.node(1);
  loadStore(fileURLToPath(new URL('../../golden/data-v8/member-1', import.meta.url)), member);
  await member.run();
  const backup = join(folder, 'member');
  const done = await verb(`--node.data-dir=${member.dataFolder}`, `--monitor.addr=${member.monitor}`, '--backup-to', backup);
  assert.match(done.err, /may lack acknowledged messages/);
  assert.equal(formatOf({ dataFolder: backup }), 8);
  await member.kill();

  for (const x of cluster.nodes)
    x.clusterId = 'restored';
  const earlier = signAll();
  await maintain(cluster.node(1), ...cluster.node(1).clusterOptions(), '--restore-from', backup,
    '--alone');
  const later = signAll();
  await cluster.run();
  for (const x of cluster.nodes) {
    await expectLogins(x, earlier, false);
    await expectLogins(x, later, true);
  }
});
