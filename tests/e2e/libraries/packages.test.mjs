// Installs each library of a release from its file alone, in an empty project without a registry.
// JINDOU_LIBRARIES names the folder of a finished release. Without it, the test packs the sources.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { before, it } from 'node:test';
import { promisify } from 'node:util';

import { temporaryFolder } from '../support/documented_node.mjs';
import { python, repository } from '../support/libraries.mjs';
import { packedLibraries } from '../support/packed_libraries.mjs';

const read = (...path) => readFileSync(join(...path), 'utf8');
const [, version] = /project\(\s*jindou\s+VERSION (\S+)/.exec(read(repository, 'CMakeLists.txt'));
const apps = join(repository, 'apps');
const published = JSON.parse(read(apps, 'package.json')).workspaces
  .map((name) => JSON.parse(read(apps, name, 'package.json'))).filter((x) => !x.private);

/** The files that the field `exports` names, at any depth. */
const filesOf = (x) => typeof x === 'string' ? [x] : Object.values(x).flatMap(filesOf);

let libraries;
before(async () => { libraries = process.env.JINDOU_LIBRARIES ?? await packedLibraries(); });

async function run(cwd, script) {
  const env = { ...process.env, LIBRARIES: libraries, npm_config_cache: join(cwd, 'cache') };
  return (await promisify(execFile)('bash', ['-ec', script], { cwd, env })).stdout;
}

for (const { name, exports, peerDependencies } of published) {
  it(`${name} installs from its file, and has all that it exports`, async (t) => {
    const cwd = temporaryFolder(t);
    const file = `${name.replace('@jindou/', 'jindou-')}-${version}.tgz`;
    assert.ok(readdirSync(libraries).includes(file), file);
    // The second flag leaves out wukongimjssdk, without which the adapter cannot be imported.
    await run(cwd, `echo {} >package.json
      npm install --offline --legacy-peer-deps --no-audit "$LIBRARIES/${file}"`);
    const installed = join(cwd, 'node_modules', name);
    assert.deepEqual(filesOf(exports).filter((x) => !existsSync(join(installed, x))), []);
    if (!peerDependencies)
      await run(cwd, `node --input-type=module -e "import '${name}'"`);
  });
}

it('the wheel installs with pip, and has its types', async (t) => {
  const cwd = temporaryFolder(t);
  await run(cwd, `${python} -m venv --system-site-packages --without-pip .venv
    .venv/bin/python -m pip install --no-index "$LIBRARIES/jindou-${version}-py3-none-any.whl"`);
  const folder = await run(cwd, '.venv/bin/python -c "import jindou; print(*jindou.__path__)"');
  assert.ok(folder.includes('/.venv/'), folder);
  assert.ok(existsSync(join(folder.trim(), 'py.typed')));
});
