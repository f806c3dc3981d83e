// Secret files and key sets as operators write them, at the start and at SIGHUP.
import assert from 'node:assert/strict';
import { generateKeyPairSync, sign } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';

import { makeCertificates } from '../support/certificates.mjs';
import { nowInSeconds, outcomeOf, signJwt } from '../support/jwt.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { run, toNode } from '../support/shell.mjs';

const folder = mkdtempSync(join(tmpdir(), 'jindou-secret-files-'));
after(() => rmSync(folder, { recursive: true, force: true }));

const [first, second] = ['hush'.repeat(8), 'calm'.repeat(8)];
const utf16 = (text) => Buffer.from(`\ufeff${text}`, 'utf16le');
const pair = generateKeyPairSync('ec', { namedCurve: 'P-256' });
const loginWith = (node, secret) => outcomeOf(node, 'ann', signJwt(secret, { sub: 'ann' }));

function file(name, content) {
  writeFileSync(join(folder, name), content, { mode: 0o600 });
  return join(folder, name);
}

async function reload(node, line = '[node-reload') {
  const from = node.output.length;
  node.child.kill('SIGHUP');
  await eventually(() => node.output.includes(line, from), line);
}

async function failsToStart(t, cause, ...options) {
  const node = new NodeProcess(options);
  t.after(() => node.discard());
  await assert.rejects(node.run(), cause);
  assert.equal(node.exit.code, 78);
  assert.doesNotMatch(node.output, /hush/);
}

test('a line that is no secret stops the start', async (t) => {
  const key = pair.publicKey.export({ type: 'spki', format: 'der' }).toString('base64');
  for (const [line, cause] of [[`#${first}`, /is a comment/], [key, /key pair/],
    [`"${first}"`, /in quotes/], [`SECRET=${first}`, /NAME=value/],
    [Buffer.from(first, 'utf16le'), /UTF-16/]])
    for (const option of ['jwt.secret-file', 'http.manager-token-file', 'webhook.secret-file'])
      await failsToStart(t, cause, `--${option}=${file('bad', line)}`,
        '--webhook.http-addr=http://127.0.0.1:1');
  makeCertificates(folder, 'ca');
  await failsToStart(t, /UTF-16/, '--gateway.tls-addr=127.0.0.1:0',
    `--gateway.tls-cert-file=${folder}/ca.pem`,
    `--gateway.tls-key-file=${file('tls.key', utf16(readFileSync(join(folder, 'ca.key'))))}`);
});

test('a reload ends a JWT secret that is commented out', async (t) => {
  const node = await NodeProcess.startFor(t,
    `--jwt.secret-file=${file('jwt', `\ufeff${first}\r\nliteral:#${second}\r\n`)}`);
  const outcomes = () => Promise.all([first, `#${second}`, `;${first}`].map((x) => loginWith(node, x)));
  assert.deepEqual(await outcomes(), [1, 1, 2]);
  file('jwt', utf16(`;${first}\r\nliteral:#${second}\r\n`));
  await reload(node, 'line 1 is a comment');
  assert.deepEqual(await outcomes(), [2, 1, 2]);
  file('jwt', `#${second}`);
  await reload(node, 'line 1 is a comment');
  assert.deepEqual(await outcomes(), [2, 2, 2]);
});

test('a comment after a JWT secret causes a warning, and stays a part of the secret', async (t) => {
  const node = await NodeProcess.startFor(t, `--jwt.secret-file=${file('jwt', `${first} # hush\n`)}`);
  await node.says(/\[option-doubtful\] jwt.secret-file: line 1 seems to end with a comment/);
  assert.deepEqual([await loginWith(node, first), await loginWith(node, `${first} # hush`)], [2, 1]);
  file('jwt', `${second}\n${first} ; hush\n`);
  await reload(node, 'line 2 seems to end with a comment');
  assert.doesNotMatch(node.output, /hush/);
});

test('a reload ends a shell secret that is commented out', async (t) => {
  const node = await NodeProcess.startFor(t);
  const shellWith = async (content) => run([...toNode(node).slice(0, -1), file('shell', content),
    '-e', 'version']);
  writeFileSync(join(node.dataFolder, 'operate.secret'), `\ufeff${first}\n`);
  await reload(node);
  assert.equal((await shellWith(utf16(first))).code, 0);
  assert.match((await shellWith(`"${first}"`)).err, /in quotes/);
  writeFileSync(join(node.dataFolder, 'operate.secret'), `#${first}\n`);
  await reload(node, 'is a comment');
  for (const secret of [first, `#${first}`])
    assert.match((await shellWith(secret)).err, /rejected the secret/);
});

test('a key set without usable keys withdraws the earlier ones', async (t) => {
  const good = JSON.stringify({ keys: [pair.publicKey.export({ format: 'jwk' })] });
  const claims = { iss: 'i', aud: 'a', sub: 'ann', iat: nowInSeconds(), exp: nowInSeconds() + 3600 };
  const text = [{ alg: 'ES256' }, claims]
    .map((x) => Buffer.from(JSON.stringify(x)).toString('base64url')).join('.');
  const token = `${text}.${sign('sha256', Buffer.from(text),
    { key: pair.privateKey, dsaEncoding: 'ieee-p1363' }).toString('base64url')}`;
  const path = file('keys', utf16(good));
  const provider = createServer((_, response) => response.end(readFileSync(path))).listen(0, '127.0.0.1');
  t.after(() => provider.close());
  await once(provider, 'listening');
  for (const [option, taken] of [
    [`--jwt.jwks-file=${path}`, '[node-reloaded]'],
    [`--jwt.jwks-url=http://127.0.0.1:${provider.address().port}`, '[jwt-keys-fetched]']]) {
    const node = await NodeProcess.startFor(t, option, '--jwt.issuer=i', '--jwt.audience=a');
    for (const keys of [[], [{ kty: 'OKP', crv: 'Ed25519', x: 'AQ' }]]) {
      await eventually(async () => await outcomeOf(node, 'ann', token) === 1, 'the key');
      file('keys', JSON.stringify({ keys }));
      await reload(node, 'no signing key');
      assert.notEqual(await outcomeOf(node, 'ann', token), 1);
      file('keys', good);
      await reload(node, taken);
    }
  }
});
