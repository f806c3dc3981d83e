// Checks that docs/reference/shell-commands.md is up to date.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';

test('the reference of the shell commands is up to date', () => {
  const script = new URL('../../../scripts/docs/shell-reference.mjs', import.meta.url);
  const { status, stderr } = spawnSync(process.execPath,
    [fileURLToPath(script), '--check'], { encoding: 'utf8' });
  assert.equal(status, 0, stderr);
});
