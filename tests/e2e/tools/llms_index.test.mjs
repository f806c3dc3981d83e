// Checks llms.txt, the index of the manual for coding assistants.
// Part of `make test`.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { existsSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

const root = join(import.meta.dirname, '../../..');

test('llms.txt is up to date', () => {
  const { status, stderr } = spawnSync(process.execPath,
    [join(root, 'scripts/docs/llms-index.mjs'), '--check'], { encoding: 'utf8' });
  assert.equal(status, 0, stderr);
});

test('llms.txt has a line for each English page, and links only to files that exist', () => {
  const lines = readFileSync(join(root, 'llms.txt'), 'utf8').matchAll(/^- \[[^\]]+\]\(([^)#]+)/gm);
  const listed = [...lines].map(([, path]) => path);
  assert.deepEqual(listed.filter((x) => !existsSync(join(root, x))), []);
  const pages = globSync('docs/**/*.md', { cwd: root, exclude: ['docs/README.md', 'docs/adr/0*', '**/*.zh.md'] });
  assert.ok(pages.length > 0);
  assert.deepEqual(pages.filter((x) => !listed.includes(x)), []);
});
