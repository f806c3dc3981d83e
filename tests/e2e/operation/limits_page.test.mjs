// Checks that docs/reference/limits.md is up to date. The generator also fails
// if a row names an option or a metric that does not exist.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';

test('the reference of the limits is up to date', () => {
  const script = new URL('../../../scripts/docs/limits-reference.mjs', import.meta.url);
  const { status, stderr } = spawnSync(process.execPath,
    [fileURLToPath(script), '--check'], { encoding: 'utf8' });
  assert.equal(status, 0, stderr);
});
