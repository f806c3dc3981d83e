// Follows docs/clients/web-chat.md in a folder outside the checkout, with other ports. This also
// tests that the package works after `npm pack`.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { it } from 'node:test';
import { fileURLToPath } from 'node:url';

import { freeAddresses } from '../support/cluster.mjs';
import { launchBrowser } from '../support/console.mjs';
import { NodeProcess } from '../support/node_process.mjs';

const repository = fileURLToPath(new URL('../../..', import.meta.url));

const usage = `import { type ChatSummary, connectChat } from 'jindou-adapter';
export const chats: readonly ChatSummary[] = connectChat('', () => '').chats();
// @ts-expect-error The declarations must not be "any".
chats[0].unknown;
`;

/** Ends by itself only if the adapter and the SDK leave no timer behind. */
const closing = `const { connectChat } = require('jindou-adapter');
const chat = connectChat('', () => new Promise(() => {}));
if (chat.sdk === require('wukongimjssdk').WKSDK.shared())
  chat.close();`;

it('leads from an empty folder to a chat in the browser', async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'jindou-tutorial-'));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  const [api, site] = await freeAddresses(2);
  const [ip, port] = site.split(':');
  const text = readFileSync(join(repository, 'docs/clients/web-chat.md'), 'utf8')
    .replaceAll('127.0.0.1:5002', api).replaceAll('127.0.0.1:8080', site)
    .replace("8080, '127.0.0.1'", `${port}, '${ip}'`);
  const [, install, startNode, serve] = [...text.matchAll(/```sh\n([^]*?)```/g)].map((x) => x[1]);
  const env = { ...process.env, JINDOU: repository, npm_config_prefer_offline: 'true',
    npm_config_audit: 'false', npm_config_update_notifier: 'false' };
  const run = (program, ...args) => execFileSync(program, args,
    { cwd: folder, env, stdio: 'pipe', encoding: 'utf8', timeout: 180_000 });

  run('bash', '-ec', install);
  writeFileSync(join(folder, 'usage.mts'), usage);
  run(join(repository, 'apps/adapter/node_modules/.bin/tsc'), '--noEmit', '--strict',
    '--skipLibCheck', '--module', 'nodenext', 'usage.mts');
  run(process.execPath, '--eval', closing);

  const flags = startNode.match(/--(jwt|client-api)\S+/g)
    .map((x) => x.replace('=jwt.secret', `=${join(folder, 'jwt.secret')}`));
  const node = await NodeProcess.startFor(t, ...flags);
  for (const [, name, code] of text.matchAll(/Save this as `(.*?)`[^]*?```\w+\n([^]*?)```/g))
    writeFileSync(join(folder, name), code);
  const [bundle, startServer] = serve.trim().split('\n');
  run('bash', '-ec', bundle);
  const server = spawn('bash', ['-c', `exec ${startServer}`], { cwd: folder });
  t.after(() => server.kill());
  await once(server.stdout, 'data');

  const browser = await launchBrowser();
  t.after(() => browser.close());
  const errors = [];
  const [alice, bob] = await Promise.all(['alice', 'bob'].map(async (uid) => {
    const page = await browser.newPage();
    page.on('pageerror', (x) => errors.push(x));
    await page.goto(`http://${site}/?user=${uid}`);
    await page.waitForSelector(`text=${uid} is online`);
    return page;
  }));
  const submit = async (page, name, value) => {
    await page.fill(`[name=${name}]`, value);
    await page.press(`[name=${name}]`, 'Enter');
  };
  const sees = (page, list, line) => page.locator(`${list} li`, { hasText: line }).waitFor();

  await submit(alice, 'uid', 'bob');
  await submit(alice, 'text', '<b>hello</b>');
  await sees(bob, '#chats', 'Alice Liddell (1) <b>hello</b>');
  await bob.click('text=Alice Liddell');
  await sees(bob, '#chats', 'Alice Liddell <b>hello</b>');
  await submit(bob, 'text', 'hi');
  await sees(alice, '#messages', 'Bob Cratchit: hi');
  await alice.click('text=Recall');
  await sees(bob, '#messages', 'Alice Liddell: (recalled)');

  await node.stop();
  await submit(alice, 'text', 'later');
  await sees(alice, '#messages', 'later (sending)');
  await node.run();
  await sees(bob, '#messages', 'Alice Liddell: later');
  assert.deepEqual([await bob.locator('#messages li').count(), errors], [3, []]);
});
