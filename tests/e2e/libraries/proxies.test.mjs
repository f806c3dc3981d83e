// The libraries behind a reverse proxy, and beside the proxy of a variable such as HTTP_PROXY.
// JINDOU_RUNTIMES lists further commands that run a JavaScript file, such as "bun,deno run -A".
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { after, before, it } from 'node:test';
import { promisify } from 'node:util';

import { freeAddresses } from '../support/cluster.mjs';
import { libraries, python, pythonEnv, repository } from '../support/libraries.mjs';
import { LossyProxy } from '../support/lossy_proxy.mjs';
import { NodeProcess } from '../support/node_process.mjs';

let node;

before(async () => {
  const [address] = await freeAddresses(1);
  node = await NodeProcess.start('--cluster.groups=4', `--client-api.addr=${address}`, `--node.public-url=http://${address}`);
});

after(() => {
  libraries.forEach((x) => x.close());
  return node.discard();
});

/** In a path, nginx would turn each of these into another id. */
const oddIds = ['x/../secret', '..', 'a%2Fb', 'a+b', 'a?b', 'a\\b', 'a;b'];

for (const library of libraries) {
  it(`${library.name} puts no id into a path, which a proxy can change`, async (t) => {
    const proxy = await LossyProxy.start(t, node.http);
    const chat = await library.open(proxy.url, { token: node.token, timeoutMs: 120_000 });
    const members = ['ann', 'ben'];
    for (const id of [...oddIds, 'class-7.ü']) {
      await chat.groups.set(id, { members });
      assert.deepEqual((await chat.groups.get(id)).members, members);
      await chat.contacts.add(id, `friend of ${id}`);
      assert.deepEqual(await chat.contacts.get(id), [`friend of ${id}`]);
    }
    assert.deepEqual(proxy.requests.filter((x) => !/^\/channel\/\w+(\?|$)/.test(x.path)), []);
  });
}

it('tells a framework not to cache a response', async () => {
  const modes = [];
  const chat = await libraries[0].open(`http://${node.http}`, { token: node.token,
    fetch: (url, init) => modes.push(init.cache) && fetch(url, init) });
  await Promise.all([chat.contacts.get('ann'), chat.users.get('ann')]);
  assert.deepEqual(modes, ['no-store', 'no-store']);
});

/** Runs a program with all variables for proxies. It fails if that proxy gets a connection. */
async function runBesideProxy(t, [program, ...args], more) {
  let connections = 0;
  const proxy = createServer((socket) => { connections += 1; socket.destroy(); });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  t.after(() => proxy.close());
  const variables = ['http_proxy', 'https_proxy', 'all_proxy'].flatMap((x) => [x, x.toUpperCase()])
    .map((x) => [x, `http://127.0.0.1:${proxy.address().port}`]);
  const env = { ...pythonEnv, ...Object.fromEntries(variables), no_proxy: '', NO_PROXY: '',
    DENO_NO_UPDATE_CHECK: '1', NODE_TOKEN: node.token, ...more };
  const { stdout } = await promisify(execFile)(program, args, { env });
  assert.equal(connections, 0);
  return stdout;
}

it('Python ignores the variables for proxies', async (t) => {
  assert.equal(await runBesideProxy(t, [python, '-c', `import asyncio, os, jindou
url, token = "http://${node.http}", os.environ["NODE_TOKEN"]
print(jindou.Jindou(url, token=token).call("/features", {})["once"],
      asyncio.run(jindou.AsyncJindou(url, token=token).call("/features", {}))["once"])`]), '1 1\n');
});

const runtimes = [
  ...['Bun', 'Deno'].map((name) => [`an imitation of ${name}`, [process.execPath], { IMITATE: name }]),
  ['Node.js with NODE_USE_ENV_PROXY', [process.execPath], { IMITATE: 'none', NODE_USE_ENV_PROXY: '1' }],
  ...(process.env.JINDOU_RUNTIMES?.split(',') ?? []).map((x) => [x, x.split(' ')]),
];

for (const [name, command, env] of runtimes) {
  it(`${name} ignores the variables for proxies`, async (t) => {
    const [proxy, [dead]] = [await LossyProxy.start(t, node.http), await freeAddresses(1)];
    const ways = { '/chunks': [200, { text: '好'.repeat(100_000) }], '/lost': 'lose', '/hang': 'hang',
      '/cut': [200, {}, { 'content-length': 3 }], '/moved': [307, '', { location: '/features' }] };
    proxy.rule = ({ path }) => ways[path];
    const script = join(repository, 'tests/e2e/libraries/beside_proxy.mjs');
    const urls = [`http://${dead}`, `http://${node.http}`, proxy.url];
    assert.deepEqual(JSON.parse(await runBesideProxy(t, [...command, script, ...urls], env)), {
      members: ['小明'], file: 8, chunks: 100_000,
      failures: ['unknown no_response', 'unknown no_response', 'unknown no_response', 'final 307'] });
  });
}
