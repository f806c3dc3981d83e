// Follows the two tutorials for web pages in a folder outside the checkout, with other ports. This
// also tests the packed libraries.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, it } from 'node:test';
import { fileURLToPath } from 'node:url';

import { ChatTab, becomes } from '../support/chat_page.mjs';
import { freeAddresses } from '../support/cluster.mjs';
import { launchBrowser } from '../support/console.mjs';
import { NodeProcess, binFolder, eventually } from '../support/node_process.mjs';
import { packedLibraries } from '../support/packed_libraries.mjs';
import { shellAddress } from '../support/shell.mjs';

const repository = fileURLToPath(new URL('../../..', import.meta.url));
const read = (name) => readFileSync(join(repository, 'docs', name), 'utf8');
const tutorial = 'get-started/getting-started.md';
const blocks = (text, kind = '\\w+') =>
  [...text.matchAll(new RegExp(`\`\`\`${kind}\\n([^]*?)\`\`\``, 'g'))].map((x) => x[1]);

const usage = (name) => `import { type ChatSummary, connectChat } from '${name}';
export const chats: readonly ChatSummary[] = connectChat('', () => '').chats();
// @ts-expect-error The declarations must not be "any".
chats[0].unknown;
`;

/** Ends by itself only if the adapter and the SDK leave no timer behind. */
const closing = `const { connectChat } = require('jindou-adapter');
const chat = connectChat('', () => new Promise(() => {}));
if (chat.sdk === require('wukongimjssdk').WKSDK.shared())
  chat.close();`;

const npmEnv = { ...process.env, npm_config_prefer_offline: 'true', npm_config_audit: 'false',
  npm_config_update_notifier: 'false' };

let browser;
before(async () => { browser = await launchBrowser(); });
after(() => browser.close());

/** Starts a node as step 1 of the first tutorial does, and follows its step 3 in `folder`. */
async function setUp(t) {
  const top = mkdtempSync(join(tmpdir(), 'jindou-tutorial-'));
  t.after(() => rmSync(top, { recursive: true, force: true }));
  const [api, site] = await freeAddresses(2);
  const [ip, port] = site.split(':');
  const [option] = /(?<=jindou-node )--.*/.exec(read(tutorial));
  const node = await NodeProcess.startFor(t, `--client-api.addr=${api}`,
    option.replace('127.0.0.1:5002', api));
  symlinkSync(node.dataFolder, join(top, 'data'));
  const page = (name) => read(name).replaceAll('127.0.0.1:5002', api)
    .replaceAll('127.0.0.1:5001', node.http).replace("8080, '127.0.0.1'", `${port}, '${ip}'`);

  mkdirSync(join(top, 'jindou/share/jindou'), { recursive: true });
  symlinkSync(await packedLibraries('server'), join(top, 'jindou/share/jindou/libraries'));
  execFileSync('bash', ['-ec', blocks(read(tutorial), 'sh').find((x) => x.includes('npm install'))],
    { cwd: top, env: npmEnv, stdio: 'pipe' });
  const folder = join(top, 'my-chat');
  saveFiles(page(tutorial), folder);
  return { folder, node, site, page };
}

function saveFiles(text, folder) {
  for (const [, name, code] of text.matchAll(/Save this as `(.*?)`[^]*?```\w+\n([^]*?)```/g))
    writeFileSync(join(folder, name), code);
}

async function serve(t, command, folder) {
  const server = spawn('bash', ['-c', `exec ${command}`], { cwd: folder });
  t.after(() => server.kill());
  await once(server.stdout, 'data');
}

it('has the same code in the Chinese tutorial', () => {
  assert.deepEqual(blocks(read('get-started/getting-started.zh.md')), blocks(read(tutorial)));
});

it('puts the element into a page', async (t) => {
  const { folder, node, site, page } = await setUp(t);
  const command = (part) => blocks(page(tutorial), 'sh').find((x) => x.includes(part));
  const run = (part) => execFileSync('bash', ['-ec', command(part)
    .replace(/\S+\/jindou-shell/g, `'${binFolder}'/jindou-shell ${shellAddress(node)}`)],
  { cwd: folder, stdio: 'pipe', encoding: 'utf8' });
  assert.match(run('login-link'), /#user=alice&token=[^]*#user=bob&token=/);

  await serve(t, command('server.mjs'), folder);
  const [alice, bob] = await Promise.all(['alice', 'bob'].map(async (uid) => {
    const tab = await ChatTab.open(t, browser);
    await tab.page.goto(`http://${site}/${uid}/`);
    await tab.is('online');
    return tab;
  }));

  await alice.click('New chat');
  await alice.page.locator('dialog').getByRole('textbox').first().fill('bob');
  await alice.page.keyboard.press('Enter');
  await alice.say('hello');
  await becomes(() => bob.page.title(), '(1) Chat');
  await bob.openChat('Alice Liddell');
  await becomes(() => bob.page.title(), 'Chat');
  await bob.say('hi');
  await alice.endsWith('hello', 'hi');

  await node.stop();
  await alice.say('later');
  await node.run();
  await becomes(() => bob.texts(), ['hello', 'hi', 'later']);

  saveFiles(page(tutorial), folder); // The restart has changed the port of the manager API.
  run('team.mjs');
  for (const tab of [alice, bob])
    await tab.page.getByText('hello team').first().waitFor();
  const [, answer] = /The answer is `(.+?)`/.exec(read(tutorial));
  await eventually(() => new RegExp(`^answer +${answer}$`, 'm').test(run('why team/2')), answer);
  assert.deepEqual([...alice.problems, ...bob.problems], []);
});

it('leads from an empty folder to an own interface', async (t) => {
  const { folder, site, page } = await setUp(t);
  const text = page('clients/client.md');
  const [install, start] = blocks(text, 'sh');
  const env = { ...npmEnv, LIBRARIES: await packedLibraries('client', 'adapter') };
  const run = (program, ...args) => execFileSync(program, args,
    { cwd: folder, env, stdio: 'pipe', encoding: 'utf8', timeout: 180_000 });

  run('bash', '-ec', `${install}npm install "$LIBRARIES"/jindou-adapter-*.tgz wukongimjssdk@1.3.5`);
  writeFileSync(join(folder, 'client.mts'), usage('@jindou/client'));
  writeFileSync(join(folder, 'adapter.mts'), usage('jindou-adapter'));
  run(join(repository, 'sdk/node_modules/.bin/tsc'), '--noEmit', '--strict',
    '--skipLibCheck', '--module', 'nodenext', 'client.mts', 'adapter.mts');
  run(process.execPath, '--eval', closing);

  saveFiles(text, folder);
  const [bundle, startServer] = start.trim().split('\n');
  run('bash', '-ec', bundle);
  await serve(t, startServer, folder);

  const errors = [];
  const [alice, bob] = await Promise.all(['alice', 'bob'].map(async (uid) => {
    const tab = await browser.newPage();
    t.after(() => tab.close());
    tab.on('pageerror', (x) => errors.push(x));
    await tab.goto(`http://${site}/${uid}/`);
    await tab.waitForSelector(`text=${uid} is online`);
    return tab;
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
  assert.deepEqual(errors, []);
});
