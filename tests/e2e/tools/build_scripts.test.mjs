// The check for replaced system headers, on a small project with a real ninja, and the choice
// of packages for each system.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { test } from 'node:test';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';

const script = fileURLToPath(
  new URL('../../../scripts/clean-if-headers-changed.sh', import.meta.url));

test('a build is repeated only if a package replaced a header that it uses', async (t) => {
  const root = mkdtempSync(`${tmpdir()}/jindou-build-`);
  t.after(() => rmSync(root, { recursive: true }));
  mkdirSync(`${root}/usr`);
  mkdirSync(`${root}/build`);
  writeFileSync(`${root}/build/a.cpp`, '#include <used.h>\n');
  writeFileSync(`${root}/build/build.ninja`, `rule cc
  command = clang++-19 -isystem ${root}/usr -MD -MF $out.d -c $in -o $out
  depfile = $out.d
  deps = gcc
build a.o: cc a.cpp
`);
  // As dpkg does, this gives the file the time at which its package was built.
  async function install(name, text) {
    await pause(20); // file times advance in steps of a few milliseconds
    writeFileSync(`${root}/usr/${name}`, text);
    utimesSync(`${root}/usr/${name}`, 1e9, 1e9);
  }
  function compiles() {
    execFileSync(script, [`${root}/build`, `${root}/usr`]);
    return !execFileSync('ninja', ['-C', `${root}/build`]).includes('no work to do');
  }

  await install('used.h', 'int one;');
  assert.equal(compiles(), true);
  assert.equal(compiles(), false);
  await install('unused.h', 'int other;');
  assert.equal(compiles(), false);
  await install('used.h', 'int two;');
  assert.equal(compiles(), true);
  assert.equal(compiles(), false);
});

/** Runs `install.sh build` on a system that has no packages, and whose apt only prints. */
function installOn(t, release, env = {}) {
  const root = mkdtempSync(`${tmpdir()}/jindou-install-`);
  t.after(() => rmSync(root, { recursive: true }));
  writeFileSync(`${root}/os-release`, release);
  const programs = { 'dpkg-query': 'exit 1', 'apt-get': 'echo apt "$@" >&2', sudo: '"$@"' };
  for (const [name, text] of Object.entries(programs))
    writeFileSync(`${root}/${name}`, `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  return spawnSync(fileURLToPath(new URL('../../../scripts/install.sh', import.meta.url)),
    ['build'], { encoding: 'utf8',
      env: { PATH: `${root}:/usr/bin:/bin`, JINDOU_OS_RELEASE: `${root}/os-release`, ...env } });
}

test('each release of Debian gets the Boost that it has', (t) => {
  assert.match(installOn(t, 'ID=debian\nVERSION_ID="12"\n').stderr, / libboost1\.81-dev /);
  assert.match(installOn(t, 'ID=debian\nVERSION_ID="13"\n').stderr, / libboost-dev /);
});

test('another system is pointed to the image, and nothing is installed', (t) => {
  const release = 'PRETTY_NAME="Ubuntu 24.04 LTS"\nID=ubuntu\nVERSION_ID="24.04"\n';
  const { status, stderr } = installOn(t, release);
  assert.equal(status, 1);
  assert.match(stderr, /This system is Ubuntu 24\.04 LTS.*docker compose up/s);
  assert.doesNotMatch(stderr, /^apt /m);
  const skipped = installOn(t, release, { JINDOU_SKIP_INSTALL: '1' });
  assert.deepEqual([skipped.status, skipped.stderr], [0, '']);
});
