// A real node, its maintenance commands and the shell, configured only by the
// environment and a wk.yaml.
import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';

import { binFolder, eventually } from '../support/node_process.mjs';

test('the compatibility mode warns once, reloads and hides secrets', async (t) => {
  const home = fs.mkdtempSync(join(tmpdir(), 'jindou-environment-'));
  const yaml = join(home, 'wukongim/wk.yaml');
  fs.mkdirSync(join(home, 'wukongim'));
  fs.writeFileSync(yaml, 'managerToken: s3cret-1\njwt: {secret: s3cret}\n');
  const any = '127.0.0.1:0';
  const env = {
    ...process.env, HOME: home, JINDOU_WUKONGIM: 'true', WK_ADDR: `tcp://${any}`,
    WK_WSADDR: `ws://${any}`, WK_HTTPADDR: any, WK_MANAGER_ADDR: any,
    WK_EXTERNAL_WSADDR: 'im.example:443', JINDOU_INSPECTION_ADDR: any,
    JINDOU_STORAGE_RESERVE_BYTES: '0', JINDOU_RATES_USER_BURST: '7',
  };
  const node = spawn(join(binFolder, 'jindou-node'), { env });
  const closed = once(node, 'close');
  t.after(async () => {
    node.kill('SIGKILL');
    await closed;
    fs.rmSync(home, { recursive: true });
  });
  let output = '';
  for (const stream of [node.stdout, node.stderr])
    stream.on('data', (bytes) => { output += bytes; });
  const printed = (pattern) =>
    eventually(() => pattern.exec(output), `${pattern}`, 60_000);
  const address = async (name) =>
    (await printed(new RegExp(`${name} (127\\.0\\.0\\.1:[1-9]\\d*)\\s`)))[1];
  const run = async (program, more, ...args) => (await promisify(execFile)(
    join(binFolder, program), args, { env: { ...env, ...more } })).stdout;

  const route = await fetch(`http://${await address('http')}/route`,
    { headers: { token: 's3cret-1' } });
  assert.equal((await route.json()).ws_addr, 'im.example:443');
  assert.ok(fs.existsSync(join(home, 'wukongim/jindou/store.db')));

  fs.writeFileSync(yaml, 'managerToken: s3cret-2\nlogger: {level: 1}\n'
    + 'jwt: {secret: s3cret, expire: 1h}\n');
  node.kill('SIGHUP');
  await printed(/node-reloaded/);
  assert.match(output, /option-changed\] .*log\.level = "debug"/);
  assert.match(output, /option-needs-restart\] .*http\.manager-token/);
  assert.doesNotMatch(output, /user-burst/);
  for (const name of ['tokenAuthOn', 'jwt.secret', 'jwt.expire'])
    assert.equal(output.split(`[config-warning] ${name}`).length, 2, name);

  const listed = await run('jindou-shell',
    { JINDOU_INSPECTION_ADDR: await address('shell') },
    '-e', 'config --limit 200');
  assert.match(listed, /rates\.user-burst +7/);
  assert.match(await run('jindou-node', {}, '--check-config'), /good/);
  assert.doesNotMatch(output + listed, /s3cret/);
});
