// Checks that the tables of rules in docs/wukongim/differences.md are up to date.
// Part of `make test`.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';

test('the tables of the three dialects are up to date', () => {
  const script = new URL('../../../scripts/docs/dialects-table.mjs', import.meta.url);
  const { status, stderr } = spawnSync(process.execPath,
    [fileURLToPath(script), '--check'], { encoding: 'utf8' });
  assert.equal(status, 0, stderr);
});
