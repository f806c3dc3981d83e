// Checks that docs/reference/metrics.md is up to date and lists all metrics.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const modules = ['actors', 'apps', 'cluster', 'configs', 'messages', 'storage'];

/** Returns the paths of the C++ sources in `folder` and its subfolders. */
function sourcesIn(folder) {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory())
      return sourcesIn(path);
    return /\.(cpp|hpp|def)$/.test(entry.name) ? [path] : [];
  });
}

/** Returns all matches of `pattern`, sorted and without duplicates. */
const namesIn = (text, pattern) => [...new Set(text.match(pattern))].sort();

test('the metrics reference is up to date', () => {
  const { status, stderr } = spawnSync(process.execPath,
    [join(root, 'scripts/docs/metrics-reference.mjs'), '--check'],
    { encoding: 'utf8' });
  assert.equal(status, 0, stderr);
});

test('the metrics reference lists every metric that the sources name', () => {
  const code = modules.flatMap((x) => sourcesIn(join(root, x)))
    .map((x) => readFileSync(x, 'utf8')).join('\n');
  const page = readFileSync(join(root, 'docs/reference/metrics.md'), 'utf8');
  // The cookie of the web console, Android's channel for silent pushes, and a field
  // that jindou-move reads from v2.
  const others = ['jindou_session', 'jindou_updates', 'app_version'];
  const inCode = namesIn(code, /(?<=")(jindou|app|process)_\w+(?=")/g)
    .filter((x) => !others.includes(x));
  const onPage = namesIn(page, /(?<=^\| `)\w+(?=` \|)/gm);
  const missing = inCode.filter((x) => !onPage.includes(x));
  assert.deepEqual(missing, [], `The page lacks ${missing.join(', ')}. Run `
    + '"make docs". If a metric needs an option, first extend "setups" in '
    + 'scripts/docs/metrics-reference.mjs.');
  // This fails if the search above no longer finds the names in the sources.
  assert.deepEqual(inCode, onPage);
});
