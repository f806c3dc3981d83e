// Logs in to real nodes with tokens of the library jose, which shares no code with the node.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';

import { exportJWK, exportSPKI, generateKeyPair, SignJWT, UnsecuredJWT } from 'jose';

import { makeCertificates } from '../support/certificates.mjs';
import { Cluster } from '../support/cluster.mjs';
import { JsonClient } from '../support/json_client.mjs';
import { nowInSeconds, outcomeOf, secretFile, signJwt, tryLogin } from '../support/jwt.mjs';
import { binFolder, eventually, NodeProcess } from '../support/node_process.mjs';

const folder = mkdtempSync(join(tmpdir(), 'jindou-jwt-'));
const shared = secretFile(folder);
const keySetFile = join(folder, 'keys.json');
const parties = { iss: 'https://id.example', aud: 'chat' };
const partyOptions = [`--jwt.issuer=${parties.iss}`, `--jwt.audience=${parties.aud}`];

async function newKey(alg, kid) {
  const { publicKey, privateKey } = await generateKeyPair(alg);
  return { header: { alg, kid }, publicKey, privateKey, jwk: { ...await exportJWK(publicKey), kid } };
}

const asSecret = (text) => ({ header: { alg: 'HS256' }, privateKey: Buffer.from(text) });
const [hs, rs, es, otherEs] = [asSecret(shared.secret), ...await Promise.all(
  [newKey('RS256', 'r'), newKey('ES256', 'e'), newKey('ES256', 'e2')])];
const keySetOf = (...keys) => JSON.stringify({ keys: keys.map((x) => x.jwk) });

const claimsOf = (sub, more) =>
  ({ ...parties, sub, iat: nowInSeconds() - 5, exp: nowInSeconds() + 600, ...more });
const sign = (key, sub, more, header) => new SignJWT(claimsOf(sub, more))
  .setProtectedHeader({ ...key.header, ...header }).sign(key.privateKey);

let node;

before(async () => {
  writeFileSync(keySetFile, keySetOf(rs, es));
  node = await NodeProcess.start(shared.option, `--jwt.jwks-file=${keySetFile}`, ...partyOptions,
    '--jwt.connection-time-min=1s', '--jwt.close-jitter=0s');
});

after(async () => {
  await node?.discard();
  rmSync(folder, { recursive: true, force: true });
});

/** Asserts that a login fails with `cause`, and that the client sees `outcome`. */
async function rejects(cause, uid, token, { at = node, outcome = 2 } = {}) {
  const count = () => at.metric(`jindou_jwt_rejections_total{cause="${cause}"}`);
  const earlier = await count();
  assert.equal(await outcomeOf(at, uid, await token), outcome, cause);
  assert.equal(await count(), earlier + 1, cause);
}

async function reload(at, line) {
  const from = at.output.length;
  at.child.kill('SIGHUP');
  await eventually(() => at.output.includes(line, from), line);
}

test('every algorithm logs in over both protocols, and is verified once', async () => {
  const earlier = await node.metric('jindou_jwt_verifications_total');
  for (const key of [hs, rs, es]) {
    const token = await sign(key, '小明', { aud: ['other', 'chat'], roles: 'x'.repeat(5_500) });
    assert.equal(await outcomeOf(node, '小明', token), 1);
    for (const url of [`ws://${node.ws}`, `tcp://${node.tcp}`]) {
      const client = new JsonClient(url, '小明', token);
      node.clients.push(client);
      assert.equal((await client.connect()).reasonCode, 1);
    }
    assert.ok(!node.output.includes(token.slice(-20)));
  }
  assert.equal(await node.metric('jindou_jwt_verifications_total'), earlier + 3);
  const wrong = new JsonClient(`ws://${node.ws}`, 'ann', await sign(hs, 'bob'));
  await assert.rejects(wrong.connect(), /reasonCode 2$/);
});

test('forged tokens get reason 2', async () => {
  await rejects('wrong_algorithm', 'ann', new UnsecuredJWT(claimsOf('ann')).encode());
  await rejects('wrong_algorithm', 'ann', sign(es, 'ann', {}, { kid: 'r' }));
  await rejects('bad_signature', 'ann',
    sign(asSecret(await exportSPKI(rs.publicKey)), 'ann', {}, { kid: 'r' }));
  await rejects('bad_signature', 'ann', sign(otherEs, 'ann', {}, { kid: 'e', jwk: otherEs.jwk }));
  await rejects('unknown_key', 'ann', sign(otherEs, 'ann'));
  await rejects('critical_header', 'ann', sign(hs, 'ann', {}, { crit: ['b64'], b64: true }));
  await rejects('too_large', 'ann', sign(hs, 'ann', { roles: 'x'.repeat(6_200) }));
  await rejects('wrong_audience', 'ann', sign(rs, 'ann', { aud: 'mail' }));
  await rejects('wrong_uid', 'ann', sign(rs, 'bob'));
  await node.says(/\[jwt-rejected\] a login from 127.0.0.1 .* wrong_audience/);
});

test('visitors, the manager, system accounts and banned users cannot log in', async () => {
  await rejects('malformed', 'guest___vstr', '');
  await rejects('reserved_uid', '____manager', sign(hs, '____manager'));
  await rejects('reserved_uid', '____system', sign(hs, '____system'));
  const [bot, troll] = [await sign(hs, 'bot'), await sign(hs, 'troll')];
  assert.deepEqual([await outcomeOf(node, 'bot', bot), await outcomeOf(node, 'troll', troll)], [1, 1]);
  await node.must('/user/systemuids_add', { uids: ['bot'] });
  await node.must('/channel/info', { channel_id: 'troll', channel_type: 1, ban: 1 });
  await rejects('reserved_uid', 'bot', bot);
  await rejects('banned', 'troll', troll, { outcome: 19 });
});

test('a stored token comes first, also if it is a foreign JWT', async () => {
  const token = await sign(otherEs, 'somebody', { exp: 1 });
  await node.must('/user/token', { uid: 'tgo', token, device_flag: 0, device_level: 0 });
  assert.equal(await outcomeOf(node, 'tgo', token), 1);
  assert.equal(await outcomeOf(node, 'tgo', await sign(hs, 'tgo')), 1);
});

test('only the claim device_level makes a master device', async () => {
  const first = await tryLogin(node, 'dan', await sign(hs, 'dan'));
  await tryLogin(node, 'dan', await sign(hs, 'dan'));
  assert.equal((await first.send('still here', 'ann')).reason, 1);
  assert.equal(first.disconnect, undefined);
  await tryLogin(node, 'dan', await sign(hs, 'dan', { device_level: 1 }));
  assert.equal((await eventually(() => first.disconnect, 'DISCONNECT')).reason, 12);
});

test('a connection closes without a DISCONNECT after its token has expired', async () => {
  const lasting = await tryLogin(node, 'eve', await sign(hs, 'eve'));
  const began = Date.now();
  const expired = await tryLogin(node, 'eve', await sign(hs, 'eve', { exp: nowInSeconds() - 1 }));
  assert.equal(expired.outcome, 1);
  await eventually(() => expired.closed, 'the close');
  assert.ok(Date.now() - began >= 990);
  assert.equal(expired.disconnect, undefined);
  assert.equal((await lasting.send('still here', 'ann')).reason, 1);
  assert.equal(await node.metric('jindou_jwt_connections_expired_total'), 1);
});

test('a logout and an erasure revoke earlier tokens, also after a restart', async () => {
  const tokens = {};
  for (const uid of ['fay', 'gus', 'hal']) {
    tokens[uid] = await sign(hs, uid);
    assert.equal(await outcomeOf(node, uid, tokens[uid]), 1);
  }
  await node.must('/user/device_quit', { uid: 'fay', device_flag: 2 });
  await node.erase('gus');
  for (const restarts of [false, true]) {
    if (restarts)
      await node.kill().then(() => node.run());
    for (const uid of ['fay', 'gus']) {
      await rejects('revoked', uid, tokens[uid]);
      assert.equal(await outcomeOf(node, uid, await sign(hs, uid, { iat: nowInSeconds() })), 1);
    }
    assert.equal(await outcomeOf(node, 'hal', tokens.hal), 1);
  }
});

test('SIGHUP rotates secrets and keys, and keeps those of an invalid file', async () => {
  const fresh = 'f'.repeat(32);
  const tokens = await Promise.all([hs, asSecret(fresh), es, otherEs].map((x) => sign(x, 'ivy')));
  const outcomes = () => Promise.all(tokens.map((x) => outcomeOf(node, 'ivy', x)));
  writeFileSync(shared.path, `${fresh}\r\n${shared.secret}\n`);
  await reload(node, '[node-reloaded]');
  assert.deepEqual(await outcomes(), [1, 1, 1, 2]);
  writeFileSync(shared.path, 'short\n');
  writeFileSync(keySetFile, keySetOf(otherEs));
  await reload(node, '[node-reload-failed]');
  assert.deepEqual(await outcomes(), [1, 1, 2, 1]);
  writeFileSync(shared.path, `${shared.secret}\n`);
  await reload(node, '[node-reloaded]');
  assert.deepEqual(await outcomes(), [1, 2, 2, 1]);
});

test('a key set is fetched over TLS, and an unknown key is a temporary failure', async (t) => {
  makeCertificates(folder, 'ca');
  spawnSync('openssl', ['req', '-x509', '-key', 'ca.key', '-subj', '/CN=id', '-addext',
    'subjectAltName=IP:127.0.0.1', '-out', 'id.pem'], { cwd: folder });
  let [served, requests] = [keySetOf(rs), 0];
  const provider = createServer({ key: readFileSync(join(folder, 'ca.key')),
    cert: readFileSync(join(folder, 'id.pem')) }, (_, response) => {
    ++requests;
    response.writeHead(served ? 200 : 500).end(served);
  }).listen(0, '127.0.0.1');
  t.after(() => provider.close());
  await once(provider, 'listening');
  const at = await NodeProcess.startFor(t, ...partyOptions, `--jwt.ca-file=${folder}/id.pem`,
    `--jwt.jwks-url=https://127.0.0.1:${provider.address().port}/keys`);
  await eventually(() => at.output.includes('[jwt-keys-fetched]'), 'the first fetch');
  const old = await sign(rs, 'ann');
  assert.equal(await outcomeOf(at, 'ann', old), 1);
  served = keySetOf(es);
  const fresh = await sign(es, 'ann');
  // The first login succeeds, unless the fetch takes more than two seconds.
  await eventually(async () => await outcomeOf(at, 'ann', fresh) === 1, 'the new key');
  await rejects('keys_unavailable', 'ann', old, { at, outcome: 'closed' });
  await assert.rejects(new JsonClient(`ws://${at.ws}`, 'ann', old).connect(), /reasonCode 15$/);
  assert.equal(requests, 2);
  assert.doesNotMatch(await at.metrics(), /^jindou_handler_errors_total.* [1-9]\d*$/m,
    'a token with an invented key raises JindouHandlerErrors');
  served = '';
  await reload(at, '[jwt-keys-failed]');
  assert.equal(await outcomeOf(at, 'bob', await sign(es, 'bob')), 1);
});

test('failed logins block their address, and no manager login is open', async (t) => {
  const at = await NodeProcess.startFor(t, shared.option, '--jwt.failures-per-minute=2',
    '--http.manager-token-on=false');
  await at.addUsers('bob');
  const known = await sign(hs, 'ann');
  assert.equal(await outcomeOf(at, 'ann', known), 1);
  await rejects('malformed', '____manager', '', { at });
  await rejects('bad_signature', 'ann', sign(asSecret('x'.repeat(32)), 'ann'), { at });
  await rejects('too_many_failures', 'cat', sign(hs, 'cat'), { at, outcome: 'closed' });
  assert.equal(await outcomeOf(at, 'bob', 'bob-token', { deviceFlag: 1 }), 'closed');
  assert.equal(await outcomeOf(at, 'ann', known), 1);
});

test('a secret of the group and visitors are accepted', async (t) => {
  assert.doesNotMatch(node.output, /option-doubtful/);
  const ofGroup = join(folder, 'group.secret');
  writeFileSync(ofGroup, shared.secret);
  chmodSync(ofGroup, 0o440);
  const at = await NodeProcess.startFor(t, `--jwt.secret-file=${ofGroup}`, '--auth.visitors-on');
  assert.equal(await outcomeOf(at, 'guest___vstr', ''), 1);
});

test('unsafe options stop the start', () => {
  const readable = join(folder, 'readable.secret');
  writeFileSync(readable, shared.secret);
  chmodSync(readable, 0o644);
  const run = (...options) => spawnSync(join(binFolder, 'jindou-node'),
    [`--node.data-dir=${folder}/data`, ...options], { encoding: 'utf8' });
  for (const [words, ...options] of [
    [/auth.token-auth-on must be true/, shared.option, '--auth.token-auth-on=false'],
    [/jwt.audience must be given/, `--jwt.jwks-file=${keySetFile}`, partyOptions[0]],
    [/jwt.issuer must be given/, '--jwt.jwks-url=https://127.0.0.1/', partyOptions[1]],
    [/jwt.iat-backdate applies only/, shared.option, '--jwt.iat-backdate=5m'],
    [/jwt.jwks-url: /, '--jwt.jwks-url=file:///keys', ...partyOptions],
    [/jwt.secret-file: .* key pair/, `--jwt.secret-file=${keySetFile}`],
    [/jwt.secret-file: .* readable by others/, `--jwt.secret-file=${readable}`],
    [/jwt.secret-file: /, `--jwt.secret-file=${folder}/missing`],
  ]) {
    const res = run('--check-config', ...options);
    assert.ok([2, 78].includes(res.status)); // A wrong flag, or a missing option.
    assert.match(res.stderr, words);
  }
});

test('a logout and an erasure on one node revoke tokens on all three, which compare keys', async (t) => {
  const cluster = await Cluster.start(shared.option, '--cluster.groups=2');
  t.after(() => cluster.discard());
  const outcomes = (uid, token) => Promise.all(cluster.nodes.map((x) => outcomeOf(x, uid, token)));
  for (const [uid, path] of [['ann', '/user/device_quit'], ['bob', '/user/erase']]) {
    const token = await sign(hs, uid);
    assert.deepEqual(await outcomes(uid, token), [1, 1, 1]);
    const client = await tryLogin(cluster.node(3), uid, token);
    assert.equal(client.outcome, 1);
    await cluster.node(1).post(path, { uid, device_flag: 0 });
    assert.deepEqual(await outcomes(uid, token), [2, 2, 2]);
    await eventually(() => client.closed, 'the close');
    assert.equal(client.disconnect?.reason, 12);
  }
  assert.deepEqual(await outcomes('ann', signJwt(shared.secret, { sub: 'ann' })), [1, 1, 1]);

  const differs = () => cluster.node(1)
    .metric('jindou_cluster_jwt_keys_differ{option="jwt.secret-file"}');
  assert.equal(await differs(), 0);
  writeFileSync(shared.path, `${'n'.repeat(32)}\n`);
  await reload(cluster.node(3), '[node-reloaded]');
  await eventually(differs, 'that node 1 notices the other secret');
});
