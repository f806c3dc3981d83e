// What fails the check with GCC of scripts/lint/lint.sh, on a small project with a real compiler.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';

const script = fileURLToPath(new URL('../../../scripts/lint/gcc-batches.py', import.meta.url));
const header = 'build/gcc/CMakeFiles/headers.dir/all.gch';
const narrows = 'inline short cut(long x) { return x; }\n';

/**
 * Checks the `sources`, each of which has a unit of its own, and its name as checksum. `build` stands for
 * the build of the precompiled headers. The files whose names begin with `older` are of the first release.
 */
function check(t, sources, { build = '', seconds = '', files = {} } = {}) {
  const root = realpathSync(mkdtempSync(`${tmpdir()}/jindou-gcc-`));
  t.after(() => rmSync(root, { recursive: true }));
  const names = Object.keys(sources);
  const unitOf = (name) => `build/gcc/Unity/${name}.cxx`;
  const commands = names.map((x) => ({ file: `${root}/${unitOf(x)}`, command: `g++ -Wconversion -o ${x}.o` }));
  for (const [name, text] of Object.entries({ ...sources, ...files,
    ...Object.fromEntries(names.map((x) => [unitOf(x), `#include "${x}"\n`])),
    'build/gcc/compile_commands.json': JSON.stringify(commands),
    'scripts/build.sh': `#!/bin/sh\n${build}\n`, list: 'older.cpp\nolder.hpp\n', [header]: '' })) {
    mkdirSync(dirname(`${root}/${name}`), { recursive: true });
    writeFileSync(`${root}/${name}`, text, { mode: 0o755 });
  }
  const { status, stdout, stderr } = spawnSync(script, ['1', 'list', seconds],
    { cwd: root, encoding: 'utf8', input: names.map((x) => `${x} ${x}\n`).join('') });
  return { outcome: [status, stdout], stderr, keepsHeader: existsSync(`${root}/${header}`) };
}

test('a warning fails only in a newer file, and the other batches are noted', (t) => {
  const { outcome, stderr } = check(t,
    { 'older.cpp': narrows, 'newer.cpp': narrows, 'user.cpp': '#include "older.hpp"\n' },
    { files: { 'older.hpp': narrows } });
  assert.deepEqual(outcome, [1, 'older.cpp\nuser.cpp\n']);
  assert.match(stderr, /newer\.cpp:1:\d+: warning: .*-Wconversion/);
  assert.doesNotMatch(stderr, /older/);
});

test('an error fails in an older file too', (t) => {
  const { outcome, stderr } = check(t, { 'older.cpp': 'int x = y;\n' });
  assert.deepEqual(outcome, [1, '']);
  assert.match(stderr, /older\.cpp:1:\d+: error: /);
});

test('a precompiled header with a warning fails, and is made again by the next run', (t) => {
  const failed = check(t, { 'a.cpp': '' }, { build: 'echo "$PWD/a.hpp:1:1: warning: unused"' });
  assert.deepEqual([failed.outcome, failed.keepsHeader], [[1, ''], false]);
  const passed = check(t, { 'a.cpp': '' });
  assert.deepEqual([passed.outcome, passed.keepsHeader], [[0, 'a.cpp\n'], true]);
});

test('a lack of time is no failure, and notes no source as good', (t) => {
  const { outcome, stderr } = check(t, { 'a.cpp': narrows }, { build: 'exec tail -f /dev/null', seconds: '2' });
  assert.deepEqual(outcome, [0, '']);
  assert.match(stderr, /accepted 0 of 1 sources, within a limit of 2 s/);
});
