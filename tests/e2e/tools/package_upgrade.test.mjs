// Runs the package's script for an upgrade, with stand-ins for systemd. `make year` has the real one.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

const script = readFileSync(new URL('../../../configs/debian/postinst', import.meta.url), 'utf8')
  .replace('/run/systemd/system', '/').replaceAll('deb-systemd-', 'deb_systemd_');

/** `failing` is the command of systemctl that fails. */
const upgrade = (failing) => spawnSync('/bin/sh', ['-c', `
  getent() { :; }; install() { :; }; stat() { :; }; journalctl() { :; }; deb_systemd_helper() { :; }
  systemctl() { [ "$2" != ${failing} ]; }
  deb_systemd_invoke() { echo "invoked $1" >&2; }
  ${script}`, 'postinst', 'configure', '0.10.0'], { encoding: 'utf8', env: { PATH: '/nonexistent' } });

test('the package restarts a node only if the new program accepts its configuration', () => {
  for (const failing of ['nothing', 'is-active']) {
    const { status, stderr } = upgrade(failing);
    assert.deepEqual([status, stderr], [0, 'invoked restart\n'], failing);
  }
  const { status, stderr } = upgrade('reload');
  assert.equal(status, 0);
  assert.match(stderr, /^The new jindou-node rejects its configuration, so the old one keeps running\.[^\n]*\n$/);
});
