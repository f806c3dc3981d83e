// Installs the Python library with the manual's line, from a local git repository. pip takes
// httpx and flit_core from the tests' Python instead of a registry.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { it } from 'node:test';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';

import { codeBlock, temporaryFolder } from '../support/documented_node.mjs';
import { repository } from '../support/libraries.mjs';
import { newVenv } from '../support/python.mjs';

const settings = {
  GIT_CONFIG_GLOBAL: '/dev/null',
  PIP_NO_INDEX: '1',
  PIP_NO_BUILD_ISOLATION: '0', // pip inverts this variable, so 0 turns the isolation off.
  PIP_CHECK_BUILD_DEPENDENCIES: '1',
  PIP_NO_CACHE_DIR: '1',
  PYTHONPATH: '',
};

it('pip installs the Python library from a tag of a git repository', async (t) => {
  const cwd = temporaryFolder(t);
  const origin = join(cwd, 'origin');
  // A repository of its own has the uncommitted changes too.
  for (const path of ['.gitignore', 'LICENSE', 'sdk/python'])
    cpSync(join(repository, path), join(origin, path), { recursive: true });
  // A git hook that runs the tests sets variables which lead to the project's own repository.
  const inherited = Object.entries(process.env).filter(([name]) => !name.startsWith('GIT_'));
  const env = { ...Object.fromEntries(inherited), ...settings, REPOSITORY: `${pathToFileURL(origin)}@v1` };
  const run = async (script) => (await promisify(execFile)('bash', ['-ec', script], { cwd, env })).stdout;

  await run(`cd origin
    git init -q
    git add .
    git -c user.name=test -c user.email= commit -qm Release
    git tag v1`);
  await run(`${newVenv}
    . .venv/bin/activate
    ${codeBlock('docs/get-started/installation.md', 'git+')}`);
  assert.match(await run('.venv/bin/python -c "import jindou; jindou.Jindou; print(*jindou.__path__)"'), /\/\.venv\//);
  // The library has a copy of the licence, because flit follows no link out of its folder.
  await run(`cd .venv/lib/*/site-packages
    test -f jindou/py.typed
    cmp "$(find jindou-*.dist-info -name LICENSE)" ../../../../origin/LICENSE`);
});
