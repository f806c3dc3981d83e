// Runs the unit tests of @jindou/client, and a chat through a real node, on Hermes.
import { transformSync } from '@babel/core';
import { build } from 'esbuild';
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { it } from 'node:test';

import { chatNode, repository, sign } from '../e2e/support/adapter.mjs';

const here = join(repository, 'tests/hermes');
const client = join(repository, 'sdk/client');

const ascii = (text) =>
  text.replace(/[^ -~]/g, (x) => `\\u${x.charCodeAt(0).toString(16).padStart(4, '0')}`);

/** Bundles a test file. Like React Native, it then replaces the syntax that Hermes lacks. */
async function scriptOf(file, define) {
  const { outputFiles: [{ text }] } = await build({
    stdin: { resolveDir: here,
      contents: `import { runTests } from 'node:test'; import '${file}'; runTests();` },
    bundle: true, target: 'es2016', write: false, ignoreAnnotations: true, define,
    plugins: [{ name: 'sources', setup({ onResolve }) {
      onResolve({ filter: /^node:(test|assert)/ }, () => ({ path: join(here, 'stand_ins.mjs') }));
      onResolve({ filter: /^\.\.\/build\// },
        ({ path }) => ({ path: join(client, path.replace(/^\.\.\/build(.*)js$/, 'src$1ts')) }));
    } }],
  });
  return transformSync(text, { cwd: here, compact: true,
    plugins: ['@babel/transform-classes', '@babel/transform-block-scoping'] }).code;
}

/** Runs a script in the shell of Hermes, and serves its requests. See guest.mjs. */
async function run(t, script) {
  const hermes = spawn(join(here, 'node_modules/hermes-engine-cli/linux64-bin/hermes'), ['-w']);
  const handles = new Map();
  const type = (name, ...values) => hermes.stdin.writable
    && hermes.stdin.write(`void ${name}(${ascii(JSON.stringify(values).slice(1, -1))})\n`);
  const answer = (...values) => type('answer', ...values);
  const services = {
    setTimeout: (id, ms) => handles.set(id, setTimeout(answer, ms, id)),
    setInterval: (id, ms) => handles.set(id, setInterval(answer, ms, id)),
    forget: (id) => handles.get(id).close(),
    send: (id, text) => handles.get(id).send(text),
    connect: (id, url) => handles.set(id, Object.assign(new WebSocket(url), {
      onopen: () => answer(id, 'open'), onclose: () => answer(id, 'close'), onerror() {},
      onmessage: ({ data }) => answer(id, 'message', data) })),
    fetch: (id, url, request) => fetch(url, request).then(async (x) => answer(id, await x.text(),
      { status: x.status, headers: Object.fromEntries(x.headers) })).catch(() => {}),
    result: (name, failure) => t.test(name, () => assert.ifError(failure)),
  };
  t.after(() => {
    hermes.stdin.end();
    handles.forEach((x) => x.close());
  });
  type('eval', script);
  for await (const line of createInterface(hermes.stdout)) {
    assert.doesNotMatch(line, /^(>> )*Uncaught/);
    const [what, ...values] = JSON.parse(line.match(/@@(.*)/)?.[1] ?? '[]');
    if (what === 'end')
      return assert.ok(values[0] > 0, 'no test has run');
    const served = services[what]?.(...values);
    if (what === 'result')
      await served;
  }
  assert.fail('Hermes has ended early');
}

/** True if a test file, or a helper that it imports, needs more of Node.js than stand_ins.mjs has. */
function needsNode(file) {
  const text = readFileSync(file, 'utf8');
  return /\bt\.mock|'node:(?!test|assert)|\bBlob\b/.test(text)
    || [...text.matchAll(/ from '(\..*\.mjs)'/g)].some(([, path]) => needsNode(join(dirname(file), path)));
}

for (const name of readdirSync(join(client, 'test')).filter((x) => x.endsWith('.test.mjs'))) {
  const file = join(client, 'test', name);
  if (!needsNode(file))
    it(name, { timeout: 120_000 }, async (t) => run(t, await scriptOf(file)));
}

it('a chat through a real node', { timeout: 120_000 }, async (t) => {
  const node = await chatNode();
  t.after(() => node.discard());
  const NODE = JSON.stringify({ url: node.url, ann: sign('ann'), ben: sign('ben') });
  await run(t, await scriptOf(join(here, 'chat.mjs'), { NODE }));
});
