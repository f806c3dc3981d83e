// Tests the checks of --check-config that go beyond the range of one option.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { test } from 'node:test';

import { binFolder } from './support/node_process.mjs';

const check = (...options) => spawnSync(join(binFolder, 'jindou-node'),
  ['--check-config', ...options], { encoding: 'utf8' });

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
