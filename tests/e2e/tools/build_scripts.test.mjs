// The check for replaced system headers, on a small project with a real ninja.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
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
