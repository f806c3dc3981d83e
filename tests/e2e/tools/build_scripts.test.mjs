// The check for replaced system headers, on a small project with a real ninja, and the choice
// of packages by what apt offers.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { test } from 'node:test';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';

const script = fileURLToPath(
  new URL('../../../scripts/build/clean-if-headers-changed.sh', import.meta.url));

test('a build is repeated only if a package replaced a header that it uses', async (t) => {
  const root = mkdtempSync(`${tmpdir()}/jindou-build-`);
  t.after(() => rmSync(root, { recursive: true }));
  mkdirSync(`${root}/usr`);
  mkdirSync(`${root}/build`);
  writeFileSync(`${root}/build/a.cpp`, '#include <used.h>\n');
  writeFileSync(`${root}/build/build.ninja`, `rule cc
  command = clang++-22 -isystem ${root}/usr -MD -MF $out.d -c $in -o $out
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

/**
 * Runs `install.sh` with an apt that only prints. `offered` and `installed` map packages
 * to versions, where '*' stands for all other packages and '' for none. `tools` has the output of `--version`.
 */
function installOn(t, { offered = {}, installed = {}, tools = {}, env = {}, group = 'build' }) {
  const root = mkdtempSync(`${tmpdir()}/jindou-install-`);
  t.after(() => rmSync(root, { recursive: true }));
  const lookUp = ({ '*': other = '', ...named }) => `case $name in ${[...Object.entries(named),
    ['*', other]].map(([name, version]) => `${name}) v='${version}';;`).join(' ')} esac`;
  const programs = {
    'dpkg-query': `name=$3; ${lookUp(installed)}; [ "$v" ] && echo "install ok installed $v"`,
    // A new system knows no package before the update.
    'apt-cache': `[ -e ${root}/updated ] || exit 0; shift; for name; do ${lookUp(offered)}
      printf '%s:\\n  Installed: (none)\\n  Candidate: %s\\n' $name "\${v:-(none)}"; done`,
    'apt-get': `touch ${root}/updated; echo apt "$@" >&2`,
    sudo: '"$@"',
  };
  const versions = { cmake: 'cmake version 4.4.0', node: 'v26.0.0', python3: 'Python 3.15.0',
    'g++': 'g++ 16.1.0', ...tools };
  for (const [name, text] of Object.entries(versions))
    programs[name] = text ? `echo ${text}` : 'exit 127';
  for (const [name, text] of Object.entries(programs))
    writeFileSync(`${root}/${name}`, `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  const install = fileURLToPath(new URL('../../../scripts/install.sh', import.meta.url));
  const { status, stderr } = spawnSync('/bin/bash', [install, group],
    { encoding: 'utf8', env: { PATH: `${root}:/usr/bin:/bin`, ...env } });
  return { status, stderr, packages: /^apt install .*recommends (.*)/m.exec(stderr)?.[1].split(' ') };
}

const complete = { '*': '1:2.0-1', 'libcaf-dev': '0.17.6-3.2build1', 'libboost-dev': '1.83.0.1' };
const oldBoost = { ...complete, 'libboost-dev': '1.74.0.3' };

test('any system whose apt offers the packages gets them, with a Boost that is new enough', (t) => {
  const boostOf = (system) => installOn(t, system).packages.filter((x) => x.includes('boost'));
  assert.deepEqual(boostOf({ offered: complete }), ['libboost-dev']);
  assert.deepEqual(boostOf({ offered: oldBoost }), ['libboost1.81-dev']);
  assert.deepEqual(boostOf({ offered: oldBoost, installed: { 'libboost-dev': '1.74.0.3' } }),
    ['libboost1.81-dev']);
});

test('only the missing packages are installed, and apt does not run if none is missing', (t) => {
  assert.deepEqual(installOn(t, { offered: complete, installed: { ...complete, ccache: '' } })
    .packages, ['ccache']);
  for (const installed of [oldBoost, { ...complete, 'libboost1.81-dev': '' }])
    assert.deepEqual(installOn(t, { installed }), { status: 0, stderr: '', packages: undefined });
});

test('Ubuntu gets its own Chromium, and only once', (t) => {
  const offered = { ...complete, 'chromium-headless-shell': '' };
  const packagesFor = (installed, env) => installOn(t, { group: 'test', offered, installed, env }).packages
    ?.filter((x) => x.includes('chromium')) ?? [];
  assert.deepEqual(packagesFor({}), ['chromium-browser']);
  assert.deepEqual(packagesFor(offered), []);
  assert.deepEqual(packagesFor({}, { JINDOU_CHROMIUM: '/opt/chrome' }), []);
});

test('the message names each package that apt lacks, and nothing is installed', (t) => {
  const offered = { ...oldBoost, 'clang-22': '', 'libcaf-dev': '1.0.2-1', 'libboost1.81-dev': '' };
  const { status, stderr, packages } = installOn(t, { offered });
  assert.deepEqual([status, packages], [1, undefined]);
  assert.match(stderr,
    /not offer clang-22, libcaf-dev \(.* 1\.0\.2-1\), libboost-dev \(.* 1\.74\.0\.3\)\.\n/);
  assert.match(stderr, /apt\.llvm\.org.*GCC 16.*docker compose up/s);
});

test('a build with GCC needs no clang, and only that build and the linters need GCC 16', (t) => {
  const offered = { ...complete, 'clang-22': '', 'lld-22': '' };
  assert.ok(installOn(t, { group: 'gcc', offered }).packages.includes('libcaf-dev'));
  const withOldGcc = (group) => installOn(t, { group, installed: complete, tools: { 'g++': 'g++ 12.2.0' } });
  for (const group of ['gcc', 'lint'])
    assert.match(withOldGcc(group).stderr, /needs GCC 16 or later on the PATH, but `g\+\+` has version 12\.2\.0/);
  assert.deepEqual(['build', 'test'].map((x) => withOldGcc(x).status), [0, 0]);
});

test('a tool that is missing or too old is named before anything is installed', (t) => {
  const outcome = (group, tools) => {
    const { status, stderr, packages } = installOn(t, { offered: complete, group, tools });
    return status === 0 ? 'installed' : [stderr.split('\n')[0], packages];
  };
  assert.deepEqual(outcome('build', { cmake: 'cmake version 3.25.1' }),
    ['install.sh: jindou needs CMake 4.4 or later on the PATH, but `cmake` has version 3.25.1.', undefined]);
  assert.deepEqual(outcome('console', { node: '' }), ['install.sh: jindou needs Node.js 26 or later on the PATH.', undefined]);
  assert.match(outcome('test', { python3: 'Python 3.9.2' })[0], /needs Python 3\.15 /);
  assert.equal(outcome('build', { cmake: 'cmake version 4.10.0-rc1', node: '', python3: '' }), 'installed');
  assert.equal(outcome('libraries', { cmake: '', python3: '' }), 'installed');
});

test('a system without apt is pointed to the containers, unless the installation is off', (t) => {
  const PATH = mkdtempSync(`${tmpdir()}/jindou-path-`);
  t.after(() => rmSync(PATH, { recursive: true }));
  symlinkSync('/bin/cat', `${PATH}/cat`);
  const { status, stderr } = installOn(t, { env: { PATH } });
  assert.equal(status, 1);
  assert.match(stderr, /this system has no apt-get.*docker compose up/s);
  const skipped = installOn(t, { env: { PATH, JINDOU_SKIP_INSTALL: '1' } });
  assert.deepEqual([skipped.status, skipped.stderr], [0, '']);
});

test('an npm project is installed again only for development tools that it has', (t) => {
  const root = mkdtempSync(`${tmpdir()}/jindou-npm-`);
  t.after(() => rmSync(root, { recursive: true }));
  const install = `${root}/scripts/build/npm-install.sh`;
  cpSync(fileURLToPath(new URL('../../../scripts/build/npm-install.sh', import.meta.url)), install);
  writeFileSync(`${root}/npm`, `#!/bin/sh
    echo "$2" >&2; mkdir -p node_modules; touch node_modules/.package-lock.json`, { mode: 0o755 });
  function scopesFor(name, content) {
    mkdirSync(`${root}/${name}`);
    writeFileSync(`${root}/${name}/package.json`, JSON.stringify(content));
    return [[name, '--omit=dev'], [name]].map((args) =>
      spawnSync(install, args, { encoding: 'utf8', env: { PATH: `${root}:/usr/bin:/bin` } }).stderr);
  }
  assert.deepEqual(scopesFor('tools', { devDependencies: { eslint: '9' } }), ['--omit=dev\n', '--include=dev\n']);
  assert.deepEqual(scopesFor('plain', {}), ['--omit=dev\n', '']);
});
