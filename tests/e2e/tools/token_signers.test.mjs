// Runs the token signers of examples/ against a real node.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { fileURLToPath } from 'node:url';

import { httpCall } from '../support/http_call.mjs';
import { outcomeOf, secretFile } from '../support/jwt.mjs';
import { python, pythonEnv, repository } from '../support/libraries.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';

const folder = mkdtempSync(join(tmpdir(), 'jindou-signer-'));
const shared = secretFile(folder);
const env = { ...pythonEnv, JWT_SECRET_FILE: shared.path };
const managerToken = join(folder, 'manager.token');
writeFileSync(managerToken, 'wrong\n');
symlinkSync(join(repository, 'examples/token-signer/node_modules'), join(folder, 'node_modules'));
let node;

before(async () => { node = await NodeProcess.start(shared.option); });

after(async () => {
  await node?.discard();
  rmSync(folder, { recursive: true, force: true });
});

/**
 * The signers listen only on 127.0.0.1, which all tests share. The other tests get their ports
 * from the kernel, and by default those begin at 32768.
 */
const unusedPort = () => eventually(() => new Promise((done) => {
  const port = randomInt(20_000, 32_768);
  const server = createServer().on('error', () => done(false))
    .listen(port, '127.0.0.1', () => server.close(() => done(port)));
}), 'an unused port');

/**
 * Starts a signer, and returns its response to a caller who claims to be `root`. `more` gets a
 * function that returns the status of a further request.
 */
async function askSigner(program, path, more) {
  const port = await unusedPort();
  const child = spawn(program, [path], { stdio: ['ignore', 'ignore', 'inherit'], env: { ...env, PORT: port,
    JINDOU_API: `http://${node.http}`, MANAGER_TOKEN_FILE: managerToken } });
  const ask = (target) => httpCall(`127.0.0.1:${port}`, target,
    { headers: { cookie: 'uid=root', 'x-uid': 'root' } });
  try {
    const res = await eventually(() => ask('/token').catch(() => false), 'the signer');
    assert.ok(!(await ask('/token?uid=root')).text.includes('root'));
    await more?.(async (method, target) =>
      (await fetch(`http://127.0.0.1:${port}${target}`, { method })).status);
    return res;
  } finally {
    child.kill();
  }
}

for (const [program, name, ...ownSession] of [
  [process.execPath, 'signer.mjs', 'async () => undefined', 'async () => "ann"'],
  [python, 'signer.py', /"""Replace this.*/, 'return "ann"'],
]) {
  const path = fileURLToPath(new URL(`../../../examples/token-signer/${name}`, import.meta.url));
  const source = readFileSync(path, 'utf8');

  test(`${name} is short, and prints a token that logs in`, async () => {
    assert.ok(source.trimEnd().split('\n').length < 60);
    const token = execFileSync(program, [path, '小明'], { env, encoding: 'utf8' }).trim();
    assert.equal(await outcomeOf(node, '小明', token), 1);
  });

  test(`${name} signs only for the user of the session`, async () => {
    const noDeletion = async (statusOf) => assert.equal(await statusOf('DELETE', '/account'), 401);
    assert.equal((await askSigner(program, path, noDeletion)).status, 401);
    writeFileSync(join(folder, name), source.replace(...ownSession));
    const { uid, token } = JSON.parse((await askSigner(program, join(folder, name))).text);
    assert.equal(uid, 'ann');
    assert.equal(await outcomeOf(node, uid, token), 1);
  });

  test(`${name} keeps running if the user of a session cannot log in`, async () => {
    writeFileSync(join(folder, name), source.replace(...ownSession).replace('"ann"', '"ann@a.example"'));
    await askSigner(program, join(folder, name), async (statusOf) => assert.equal(await statusOf('GET', '/token'), 500));
  });

  test(`${name} deletes an account, also after a failed attempt`, async () => {
    writeFileSync(join(folder, name), source.replace(...ownSession).replace('"ann"', `"${name}"`));
    writeFileSync(managerToken, 'wrong\n');
    const { text } = await askSigner(program, join(folder, name), async (statusOf) => {
      assert.equal(await statusOf('GET', '/account'), 401);
      assert.equal(await statusOf('DELETE', '/account'), 502);
      assert.equal(await statusOf('GET', '/token'), 401);
    });
    writeFileSync(managerToken, `${node.token}\n`);
    await askSigner(program, join(folder, name), async (statusOf) =>
      assert.equal(await statusOf('DELETE', '/account'), 200));
    assert.notEqual((await node.must('/user/erase_status', { uid: name })).state, 'none');
    assert.equal(await outcomeOf(node, name, JSON.parse(text).token), 2);
  });
}
