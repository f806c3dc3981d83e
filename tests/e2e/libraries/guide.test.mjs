// Packs both libraries as a release does, and runs the code of the guide for back ends with them.
// Only addresses are replaced, and pip takes httpx and Flask from the tests' Python, not from a registry.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { it } from 'node:test';
import { promisify } from 'node:util';

import { codeBlock, postWebhook, startAsOn, startProgram, temporaryFolder } from '../support/documented_node.mjs';
import { outcomeOf } from '../support/jwt.mjs';
import { repository } from '../support/libraries.mjs';
import { packedLibraries } from '../support/packed_libraries.mjs';
import { newVenv } from '../support/python.mjs';

const guide = 'docs/back-end/integration.md';
const block = (text) => codeBlock(guide, text);

const env = { ...process.env, JINDOU: repository, PIP_NO_INDEX: '1',
  npm_config_offline: 'true', npm_config_audit: 'false' };

const run = async (cwd, script) =>
  (await promisify(execFile)('bash', ['-ec', script], { cwd, env })).stdout;

/** Returns a folder that has a library where the unpacked archive has it. */
async function releaseWith(t, library) {
  const folder = temporaryFolder(t);
  mkdirSync(join(folder, 'jindou/share/jindou'), { recursive: true });
  symlinkSync(await packedLibraries(library), join(folder, 'jindou/share/jindou/libraries'));
  return folder;
}

const languages = {
  Python: { ending: 'py', program: '.venv/bin/python', library: 'python',
    install: block('-m venv').replace(/.*\n/, () => newVenv),
    client: 'import Jindou', first: 'name="Tess', more: 'with chat.stream', server: 'Flask(' },
  JavaScript: { ending: 'mjs', program: process.execPath, library: 'server',
    install: block('npm install'),
    client: 'new Jindou', first: "name: 'Tess", more: 'await chat.stream', server: 'createServer(' },
};

for (const [name, { ending, program, library, install, client, first, more, server }] of Object.entries(languages)) {
  it(`the ${name} code of the guide works`, async (t) => {
    const [{ node, site }, release] = [await startAsOn(t, guide), await releaseWith(t, library)];
    const cwd = join(release, 'my-app');
    const [host, port] = site.split(':');
    const save = (file, code) => writeFileSync(join(cwd, file), code.replace('127.0.0.1:5001', node.http)
      .replace('port=8000', `"${host}", ${port}`).replace("8000, '127.0.0.1'", `${port}, '${host}'`));
    symlinkSync(node.dataFolder, join(release, 'data'));
    await run(release, block('export LIBRARIES') + install);
    save(`chat.${ending}`, block(client));
    save(`app.${ending}`, block(server));
    save('index.html', block('<jindou-chat'));
    save(`first.${ending}`, block(first));
    assert.equal(await run(cwd, `${program} first.${ending}`), '1 tess No school on Monday\n');

    const app = startProgram(t, program, [`app.${ending}`], { cwd });
    await app.until(() => app.out.includes('Mail to ben Class 7 No school on Monday\n'), 'the reminder');
    assert.match(await (await fetch(`http://${site}/ann/`)).text(), /<jindou-chat/);
    const { token } = await (await fetch(`http://${site}/ann/token`)).json();
    assert.equal(await outcomeOf(node, 'ann', token), 1);
    const remind = (id, uid) => postWebhook(`http://${site}/webhook?event=msg.unread`, node, { id, uid, name: '', chats: [
      { channel_id: 'a', channel_type: 2, name: id, unread: 1, mentioned: 0, messages: [
        { message_idstr: '1', message_seq: 1, timestamp: 1, from_uid: 'ann', from_name: '', text: '**a**', plain_text: 'a\nb' }] }] });
    for (const [id, uid] of [['Again', 'tess'], ['Again', 'tess'], ['Other', 'invented'], ['Last', 'tess']])
      assert.equal((await remind(id, uid)).status, 200);
    await app.until(() => app.out.includes('Last'), 'the last reminder');
    assert.deepEqual(app.out.match(/^Mail to (tess|invented).*/gm), ['Mail to tess Again a b', 'Mail to tess Last a b']);
    assert.equal((await fetch(`http://${site}/webhook?event=msg.unread`, { method: 'POST' })).status, 401);

    save(`first.${ending}`, `${block(first).split('\n')[0]}\n${block(more)}`);
    assert.equal(await run(cwd, `${program} first.${ending}`), `${/ (\d+)\n$/.exec(block(more))[1]}\n`);
    if (name === 'JavaScript')
      return checkPackage(cwd);
    await checkWheel(cwd);
    const printed = await run(cwd, (block('/tokens/set') + block('/message/send').repeat(2)).replace('127.0.0.1:5001', node.http));
    assert.doesNotMatch(printed, /"outcome"/);
    assert.equal(JSON.parse(printed.trim().split('\n').at(-1)).messages.length, 1);
  });
}

/** The installed package can be required, and has its types. */
async function checkPackage(cwd) {
  assert.equal(await run(cwd, `node -p "typeof require('@jindou/server').Jindou"`), 'function\n');
  writeFileSync(join(cwd, 'use.mts'), `import { Jindou } from '@jindou/server';
    export const id: string = await new Jindou('').send({ group: 'team', text: 'hi' });
    // @ts-expect-error A message to one user needs a sender.
    await new Jindou('').send({ to: 'ann', text: 'hi' });`);
  await run(cwd, '"$JINDOU/sdk/node_modules/.bin/tsc" --strict --noEmit --module nodenext --lib es2022,dom --skipDefaultLibCheck use.mts');
}

/** The installed package has its types, and the version of the release. */
async function checkWheel(cwd) {
  const { version } = JSON.parse(readFileSync(join(repository, 'sdk/client/package.json')));
  assert.equal(await run(cwd, `test -f .venv/lib/*/site-packages/jindou/py.typed
    .venv/bin/python -c 'import importlib.metadata as x; print(x.version("jindou"))'`), `${version}\n`);
}
