// Tokens in the shapes that identity providers issue, and the key set that a node stores.
// Part of `make test`.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';

import { SignJWT } from 'jose';

import { clientApiOn, clientCall } from '../support/client_api.mjs';
import { nowInSeconds, outcomeOf, secretFile, signJwt } from '../support/jwt.mjs';
import { binFolder, eventually, NodeProcess } from '../support/node_process.mjs';

const folder = mkdtempSync(join(tmpdir(), 'jindou-providers-'));
const shared = secretFile(folder);
const onCurve = (namedCurve) => generateKeyPairSync('ec', { namedCurve });
const pairs = {
  rsa: generateKeyPairSync('rsa', { modulusLength: 2048 }), ed: generateKeyPairSync('ed25519'),
  p256: onCurve('P-256'), p384: onCurve('P-384'), p521: onCurve('P-521'),
};
const pairOf = { RS256: 'rsa', RS384: 'rsa', RS512: 'rsa', PS256: 'rsa', PS384: 'rsa', PS512: 'rsa',
  ES256: 'p256', ES384: 'p384', ES512: 'p521', EdDSA: 'ed', Ed25519: 'ed' };
const jwkOf = (kid, more) => ({ ...pairs[kid].publicKey.export({ format: 'jwk' }), kid, ...more });
const allKeys = JSON.stringify({ keys: [...Object.keys(pairs).map((x) => jwkOf(x)),
  jwkOf('rsa', { kid: 'pinned', alg: 'RS256' })] });
const parties = { iss: 'https://id.example', azp: 'phone' };
const partyOptions = [`--jwt.issuer=${parties.iss}`, '--jwt.audience=web, phone',
  '--jwt.audience-claim=azp'];

/** The provider dates `iat` five minutes back. */
const sign = (alg, claims, kid = pairOf[alg]) =>
  new SignJWT({ ...parties, iat: nowInSeconds() - 300, exp: nowInSeconds() + 600, ...claims })
    .setProtectedHeader({ alg, kid })
    .sign(pairs[pairOf[alg]]?.privateKey ?? Buffer.from(shared.secret));
const signOwn = (claims, header) => signJwt(shared.secret, { ...parties, ...claims }, header);

let served = allKeys;
const provider = createServer((_, response) => response.writeHead(served ? 200 : 500).end(served));
let node;

before(async () => {
  await once(provider.listen(0, '127.0.0.1'), 'listening');
  node = await NodeProcess.start(shared.option, ...partyOptions, clientApiOn,
    `--jwt.jwks-url=http://127.0.0.1:${provider.address().port}/keys`, '--jwt.iat-backdate=5m',
    '--jwt.token-bytes-max=31744', '--jwt.name-claim=nickname', '--jwt.picture-claim=');
  await node.says(/jwt-keys-fetched/);
});

after(async () => {
  await node?.discard();
  provider.close();
  rmSync(folder, { recursive: true, force: true });
});

const call = async (token, path = '/features', body = {}) =>
  clientCall(node, { authorization: `Bearer ${await token}` }, path, body);

async function fetchAgain(text) {
  served = text;
  const count = () => node.metric('jindou_jwt_key_fetches_total');
  const earlier = await count();
  node.child.kill('SIGHUP');
  await eventually(async () => await count() > earlier, 'the fetch');
}

async function restartWithoutProvider() {
  served = '';
  await node.kill();
  await node.run();
}

test('every algorithm logs in, and a changed payload does not', async () => {
  for (const alg of [...Object.keys(pairOf), 'HS256', 'HS384', 'HS512']) {
    const [ann, bob] = [await sign(alg, { sub: 'ann' }), await sign(alg, { sub: 'bob' })];
    assert.equal(await outcomeOf(node, 'ann', ann), 1, alg);
    const mixed = [...bob.split('.').slice(0, 2), ann.split('.')[2]].join('.');
    assert.equal((await call(mixed)).body.msg, `the signature does not match any key for ${alg}`);
  }
});

test('a numeric uid, another audience and a large token work in both places', async () => {
  const token = await sign('RS256', { sub: 42, azp: ['web'], groups: 'x'.repeat(23_000) });
  assert.equal(await outcomeOf(node, '42', token), 1);
  assert.equal((await call(token)).status, 200);
});

test('a rejection names the claim or the algorithm', async () => {
  for (const [words, token] of [
    [/names ES256K, which is not supported/, signOwn({ sub: 'ann' }, { alg: 'ES256K' })],
    [/alg is missing or names no/, signOwn({ sub: 'ann' }, { alg: 'a\nb' })],
    [/names PS256, which is not an algorithm of/, sign('PS256', { sub: 'ann' }, 'pinned')],
    [/names ES384, which is not an algorithm of/, sign('ES384', { sub: 'ann' }, 'p256')],
    [/claim azp is missing/, signOwn({ sub: 'ann', azp: undefined, aud: 'web' })],
    [/claim azp does not name/, signOwn({ sub: 'ann', azp: '' })],
    [/lacks the claim iat/, signOwn({ sub: 'ann', iat: undefined })],
    [/lacks the claim sub/, signOwn({})],
    [/claim sub is not a valid uid/, signOwn({ sub: 1.5 })],
    [/claim nbf is not a number/, signOwn({ sub: 'ann', nbf: 'now' })],
    [/token-bytes-max is 31744/, signOwn({ sub: 'ann', groups: 'x'.repeat(24_000) })],
  ]) {
    const { status, body } = await call(token);
    assert.equal(status, 401, words);
    assert.match(body.msg, words);
  }
  await node.says(/jwt-rejected.*ES256K/);
});

test('a logout revokes a backdated token by its real time', async () => {
  const earlier = [await sign('RS256', { sub: 'fay', iat: nowInSeconds() - 301 }),
    signOwn({ sub: 'fay', iat: nowInSeconds() - 1 })];
  await node.must('/user/device_quit', { uid: 'fay', device_flag: -1 });
  for (const token of earlier)
    assert.match((await call(token)).body.msg, /before a logout/);
  assert.equal(await outcomeOf(node, 'fay', await sign('RS256', { sub: 'fay' })), 1);
  const notBackdated = sign('RS256', { sub: 'fay', iat: nowInSeconds() });
  assert.match((await call(notBackdated)).body.msg, /jwt.iat-backdate/);
});

test('the options choose the claims of the profile', async () => {
  const token = signOwn({ sub: 'gus', name: 'gus@example.com', nickname: 'Gus',
    picture: 'https://example.com/gus.png' });
  const { body } = await call(token, '/channel/get',
    { channels: [{ channel_id: 'gus', channel_type: 1 }] });
  assert.match(JSON.stringify(body), /"name":"Gus"/);
  assert.doesNotMatch(JSON.stringify(body), /example\.com/);
});

test('a token with login_only does not open the client API, also from the cache', async () => {
  const token = signOwn({ sub: 'hal', login_only: true });
  for (let i = 0; i < 2; ++i) {
    const { status, body } = await call(token);
    assert.deepEqual([status, /login_only/.test(body.msg)], [401, true]);
    assert.equal(await outcomeOf(node, 'hal', token), 1);
  }
  assert.equal((await call(signOwn({ sub: 'hal', login_only: false }))).status, 200);
});

test('the last key set survives a restart, and failing fetches raise an alert', async () => {
  await fetchAgain('{"error":"busy"}');
  await restartWithoutProvider();
  assert.equal(await outcomeOf(node, 'ann', await sign('EdDSA', { sub: 'ann' })), 1);
  await eventually(() => node.metric('jindou_jwt_key_fetches_failing'), 'the first failure');
  await fetchAgain('');
  await fetchAgain('');
  await node.says(/JindouJwtFetchFailing/);
  await fetchAgain('{"keys":[]}');
  assert.equal(await node.metric('jindou_jwt_key_fetches_failing'), 0);
  await restartWithoutProvider();
  assert.equal(await node.metric('jindou_jwt_keys'), 1); // The secret.
});

test('neither a backup nor another URL gets the stored key set', async () => {
  await fetchAgain(allKeys);
  execFileSync(join(binFolder, 'jindou-node'), [`--node.data-dir=${node.dataFolder}`,
    `--monitor.addr=${node.monitor}`, `--backup-to=${folder}/backup`], { stdio: 'pipe' });
  await node.stop();
  assert.ok(existsSync(join(node.dataFolder, 'jwt-key-set')));
  assert.ok(!readdirSync(`${folder}/backup`).includes('jwt-key-set'));
  served = '';
  node.options = node.options.map((x) => x.replace(/\/keys$/, '/other'));
  await node.run();
  assert.equal(await node.metric('jindou_jwt_keys'), 1);
});

test('jwt.jwks-file takes keys in PEM', async (t) => {
  const pem = (name, type = 'spki') => pairs[name].publicKey.export({ format: 'pem', type });
  const file = join(folder, 'keys.pem');
  writeFileSync(file, pem('rsa', 'pkcs1').replaceAll('\n', '\r\n') + pem('ed')
    + pem('p384').replaceAll('\n', '\\n'));
  const at = await NodeProcess.startFor(t, `--jwt.jwks-file=${file}`, ...partyOptions);
  for (const [alg, outcome] of [['RS512', 1], ['EdDSA', 1], ['ES384', 1], ['ES256', 2]])
    assert.equal(await outcomeOf(at, 'ann', await sign(alg, { sub: 'ann' })), outcome, alg);
});
