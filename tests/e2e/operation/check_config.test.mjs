// Tests the checks of --check-config that go beyond the range of one option.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { chmodSync, mkdtempSync, readdirSync, rmSync, writeFileSync }
  from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';

import { binFolder, NodeProcess } from '../support/node_process.mjs';

// The check also looks at the default data directory, which is a relative path.
const cwd = mkdtempSync(join(tmpdir(), 'jindou-check-'));
after(() => rmSync(cwd, { recursive: true }));

const check = (...options) => spawnSync(join(binFolder, 'jindou-node'),
  ['--check-config', ...options], { cwd, encoding: 'utf8' });

test('a credential that only the systemd unit can read is not an error', () => {
  const withFilesIn = (folder) => check('--gateway.tls-addr=127.0.0.1:5110',
    `--gateway.tls-cert-file=${folder}/cert.pem`,
    `--gateway.tls-key-file=${folder}/key.pem`);
  const got = withFilesIn('/run/credentials/jindou-never-started.service');
  assert.equal(got.status, 0);
  assert.match(got.stderr, /warning: .*cert.pem.* not checked/);
  assert.notEqual(withFilesIn(join(binFolder, 'nowhere')).status, 0);
});

test('a wrong webhook address is an error', () => {
  const got = check('--webhook.http-addr=server:6979');
  assert.notEqual(got.status, 0);
  assert.match(got.stderr, /webhook.http-addr must begin with http/);
});

test('six months of retention are not taken for six minutes', () => {
  for (const age of ['6m', '6 M'])
    assert.match(check(`--retention.max-age=${age}`).stderr, /months as days/);
  for (const age of ['6min', '180d'])
    assert.equal(check(`--retention.max-age=${age}`, '--retention.interval=6m')
      .status, 0);
});

/** Returns a node that has not started, and a function for paths in its data. */
function planned(t) {
  const node = new NodeProcess();
  t.after(() => node.discard());
  return [node, (name) => join(node.dataFolder, name)];
}

/** Expects that a check and a start both fail with the same words. */
async function bothReject(node, options, words, startCode = 78) {
  const checked = check(`--node.data-dir=${node.dataFolder}`, ...options);
  assert.ok([2, 78].includes(checked.status), `${options}: ${checked.stdout}`);
  assert.match(checked.stderr, words);
  node.options = options;
  await assert.rejects(node.run(), words);
  assert.equal(node.exit.code, startCode, node.output);
}

// The node never calls this address, because the tests send no message.
const hook = '--webhook.http-addr=https://127.0.0.1:1/';

test('a check and a start reject the same files', async (t) => {
  const [node, at] = planned(t);
  writeFileSync(at('empty'), '', { mode: 0o600 });
  writeFileSync(at('public'), 'secret');
  chmodSync(at('public'), 0o644);
  for (const [words, ...options] of [
    [/readable by others/, `--http.manager-token-file=${at('public')}`],
    [/No such file/, `--http.manager-token-file=${at('no/token')}`],
    [/is empty/, hook, `--webhook.secret-file=${at('empty')}`],
    [/CA file/, hook, `--webhook.ca-file=${at('empty')}`],
    [/log.file/, `--log.file=${at('empty/log')}`],
    [/certificate file/, '--gateway.tls-addr=127.0.0.1:0',
      `--gateway.tls-cert-file=${at('empty')}`,
      `--gateway.tls-key-file=${at('empty')}`]])
    await bothReject(node, options, words);
  assert.deepEqual(readdirSync(node.dataFolder).sort(), ['empty', 'public']);
});

test('a check and a start reject the same stores', async (t) => {
  const [node, at] = planned(t);
  await bothReject(node, ['--storage.free-bytes-min=1024G',
    '--storage.reserve-bytes=64G'], /a new store needs/, 1);
  node.options = [];
  await node.run();
  assert.equal(check(`--node.data-dir=${node.dataFolder}`).status, 0);
  await node.stop();
  await bothReject(node, ['--node.id=2'], /belongs to node 1/);
  await bothReject(node, ['--cluster.id=other'], /belongs to cluster/);
  rmSync(at('store.db'));
  await bothReject(node, [], /a store existed here/, 1);
});

test('a check accepts what a start accepts, and creates nothing', async (t) => {
  const [node, at] = planned(t);
  for (const [name, mode] of [['token', 0o440], ['signing', 0o660]]) {
    writeFileSync(at(name), 'a secret');
    chmodSync(at(name), mode);
  }
  assert.equal(check(`--node.data-dir=${at('new/data')}`).status, 0);
  node.options = [hook, `--http.manager-token-file=${at('token')}`,
    `--webhook.secret-file=${at('signing')}`, `--log.file=${at('new/log')}`,
    `--inspection.secret-dir=${at('nowhere')}`];
  const got = check(`--node.data-dir=${node.dataFolder}`, ...node.options);
  assert.equal(got.status, 0, got.stderr);
  assert.match(got.stderr, /warning: .*jindou-shell cannot connect/);
  assert.deepEqual(readdirSync(node.dataFolder).sort(), ['signing', 'token']);
  await node.run();
});

test('listeners that overlap are an error', () => {
  for (const other of [['--monitor.addr=0.0.0.0:5001'],
    ['--cluster.id=a', '--cluster.members=1@127.0.0.1:5001,2@127.0.0.1:5002']])
    assert.match(check(...other).stderr, /must differ from http.addr/);
});
