// Installs each library of a release from its file alone, in an empty project without a registry.
// JINDOU_LIBRARIES names the folder of a finished release. Without it, the test packs the sources.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { existsSync, readFileSync, readdirSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { before, it } from 'node:test';
import { promisify } from 'node:util';

import { codeBlock, temporaryFolder } from '../support/documented_node.mjs';
import { repository } from '../support/libraries.mjs';
import { packedLibraries } from '../support/packed_libraries.mjs';
import { newVenv } from '../support/python.mjs';

const read = (...path) => readFileSync(join(...path), 'utf8');
const [, version] = /project\(\s*jindou\s+VERSION (\S+)/.exec(read(repository, 'CMakeLists.txt'));
const sdk = join(repository, 'sdk');
const published = JSON.parse(read(sdk, 'package.json')).workspaces
  .map((name) => JSON.parse(read(sdk, name, 'package.json'))).filter((x) => !x.private);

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
    // The second flag leaves out the peer dependencies, without which a package cannot be imported.
    await run(cwd, `echo {} >package.json
      npm install --offline --legacy-peer-deps --no-audit "$LIBRARIES/${file}"`);
    const installed = join(cwd, 'node_modules', name);
    assert.deepEqual(filesOf(exports).filter((x) => !existsSync(join(installed, x))), []);
    if (!peerDependencies)
      await run(cwd, `node --input-type=module -e "import '${name}'"`);
  });
}

it('the command of the manual upgrades a project that still has the file of an earlier release', async (t) => {
  const cwd = temporaryFolder(t);
  const [install] = codeBlock('docs/get-started/installation.md', 'npm install').split('\n');
  // Of two files of one package, npm installs the one that it finishes reading last. Here that is the old one.
  await run(cwd, `mkdir package
    echo '{"name":"@jindou/server","version":"0.9.0"}' >package/package.json
    touch package/file{1..500}
    tar -czf jindou-server-0.9.0.tgz package
    echo {} >package.json
    export npm_config_offline=true npm_config_audit=false
    npm install ./jindou-server-0.9.0.tgz
    ${install}`);
  assert.equal(JSON.parse(read(cwd, 'node_modules/@jindou/server/package.json')).version, version);
});

it('TypeScript with node16 imports each npm package, from CommonJS and from an ES module', async (t) => {
  const cwd = temporaryFolder(t);
  await run(cwd, `echo {} >package.json
    npm install --offline --legacy-peer-deps --no-audit "$LIBRARIES"/*.tgz`);
  symlinkSync(join(sdk, 'node_modules/wukongimjssdk'), join(cwd, 'node_modules/wukongimjssdk'));
  const code = `import { Jindou } from '@jindou/server';
    import { startNode } from '@jindou/server/testing';
    import * as client from '@jindou/client';
    import { miniOptions } from '@jindou/client/mini';
    import { WebPush } from '@jindou/client/push';
    import '@jindou/element';
    import type { JindouChatElement } from '@jindou/element';
    import { connectChat } from 'jindou-adapter';
    export const element = (): JindouChatElement => document.createElement('jindou-chat');
    export const chat = async (): Promise<Jindou> => (await startNode()).chat;
    // @ts-expect-error The types are not \`any\`.
    export const wrong: number[] = [Jindou];
    console.log([Jindou, startNode, client.ChatError, miniOptions, WebPush, connectChat].map((x) => typeof x).join());`;
  for (const name of ['use.cts', 'use.mts'])
    writeFileSync(join(cwd, name), code);
  await run(cwd, `${join(sdk, 'node_modules/.bin/tsc')} --strict --module node16 --lib es2022,dom \
    --skipDefaultLibCheck use.cts use.mts >&2`);
  // Node.js can require an ES module, which would hide a missing CommonJS file. Jest needs that file.
  assert.equal(await run(cwd, 'node --no-require-module use.cjs'), `${Array(6).fill('function')}\n`);
});

it('the hosts for apps are beside the packages, and have the lines that the manual quotes', () => {
  const hosts = { kotlin: 'JindouChatView.kt', swift: 'JindouChatController.swift', dart: 'jindou_chat.dart' };
  const blocks = read(repository, 'docs/clients/phones.md').split('```').map((x) => x.split('\n'));
  for (const [language, name] of Object.entries(hosts)) {
    const [, ...quoted] = blocks.find(([x]) => x === language);
    assert.deepEqual(quoted.filter((x) => !read(libraries, name).includes(x)), []);
  }
});

it('every user can read the wheel', () => {
  assert.equal(statSync(join(libraries, `jindou-${version}-py3-none-any.whl`)).mode & 0o444, 0o444);
});

it('the wheel installs with pip, and has its types and its licence', async (t) => {
  const cwd = temporaryFolder(t);
  await run(cwd, `${newVenv}
    .venv/bin/python -m pip install --no-index "$LIBRARIES/jindou-${version}-py3-none-any.whl"`);
  const folder = await run(cwd, '.venv/bin/python -c "import jindou; print(*jindou.__path__)"');
  assert.ok(folder.includes('/.venv/'), folder);
  assert.ok(existsSync(join(folder.trim(), 'py.typed')));
  const facts = join(folder.trim(), `../jindou-${version}.dist-info`);
  assert.match(read(facts, 'METADATA'), /^Classifier: License :: .* Apache/m);
  const licence = readdirSync(facts, { recursive: true }).find((x) => x.endsWith('LICENSE'));
  assert.equal(read(facts, licence), read(repository, 'LICENSE'));
});
