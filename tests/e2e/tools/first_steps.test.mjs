// Runs the JavaScript example of the SDK page against a real node, and checks
// the output that the page promises. Only addresses and paths are replaced.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync,
  writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';

import { NodeProcess, binFolder, eventually } from '../support/node_process.mjs';
import { shellAddress } from '../support/shell.mjs';

const pathOf = (relative) => fileURLToPath(new URL(relative, import.meta.url));
const sdkPage = readFileSync(pathOf('../../../docs/wukongim/sdks.md'), 'utf8');

/** Returns the first fenced code block that contains `text`, not indented. */
function codeBlock(page, text) {
  const blocks = [...page.matchAll(/^( *)```\w*\n(.*?)^\1```/gms)].map(
    ([, indent, code]) => code.replace(new RegExp(`^${indent}`, 'gm'), ''));
  const found = blocks.find((code) => code.includes(text));
  assert.ok(found, `no code block contains: ${text}`);
  return found;
}

/** Replaces the default addresses and program paths with those of `node`. */
const adapted = (code, node) => code
  .replaceAll('127.0.0.1:5001', node.http)
  .replaceAll('127.0.0.1:5200', node.ws)
  .replace(/jindou-client \w+/g, `$& --addr ${node.tcp}`)
  .replaceAll('jindou-shell', `jindou-shell ${shellAddress(node)}`)
  .replaceAll('build/bin/', `'${binFolder}'/`);

/**
 * Starts a node with the configuration of `make run`, and creates a working
 * folder in which `data` is the node's data directory. `start` runs a shell
 * script in that folder.
 */
async function setUp(t) {
  const node = await NodeProcess.start('--client-api.addr=127.0.0.1:0', '--node.public-url=http://127.0.0.1:5002',
    `--config-file=${pathOf('../../../configs/single.conf')}`);
  const folder = mkdtempSync(join(tmpdir(), 'jindou-first-steps-'));
  const running = new Set();
  t.after(async () => {
    for (const child of running)
      process.kill(-child.pid, 'SIGKILL'); // includes its background jobs
    rmSync(folder, { recursive: true });
    await node.discard();
  });
  symlinkSync(node.dataFolder, join(folder, 'data'));

  function start(script) {
    const child = spawn('bash', ['-ec', adapted(script, node)],
      { cwd: folder, detached: true });
    running.add(child);
    const job = { stdin: child.stdin, stdout: '', stderr: '' };
    child.stdout.on('data', (bytes) => { job.stdout += bytes; });
    child.stderr.on('data', (bytes) => { job.stderr += bytes; });
    child.on('close', (exitCode) => {
      running.delete(child);
      job.exitCode = exitCode;
    });
    /** Waits for a successful exit and returns the standard output. */
    job.output = async () => {
      await eventually(() => !running.has(child), `the end of: ${script}`);
      assert.equal(job.exitCode, 0, job.stdout + job.stderr);
      return job.stdout;
    };
    return job;
  }
  return { node, folder, start };
}

test('the JavaScript example of the SDK page delivers a message', async (t) => {
  const { node, folder, start } = await setUp(t);
  // Use the installed packages instead of running `npm install`.
  const sdkFolder = pathOf('../node_modules/wukongimjssdk5');
  const { version } = JSON.parse(readFileSync(join(sdkFolder, 'package.json')));
  assert.ok(codeBlock(sdkPage, 'npm install').includes(`wukongimjssdk@${version}`));
  mkdirSync(join(folder, 'node_modules'));
  symlinkSync(sdkFolder, join(folder, 'node_modules/wukongimjssdk'));
  symlinkSync(pathOf('../node_modules/ws'), join(folder, 'node_modules/ws'));
  writeFileSync(join(folder, 'chat.cjs'),
    adapted(codeBlock(sdkPage, 'sdk.connect()'), node));

  assert.equal(await start(codeBlock(sdkPage, '/user/token')).output(),
    '{"status":200}'.repeat(2));
  const bob = start(codeBlock(sdkPage, 'node chat.cjs bob'));
  await eventually(() => bob.stdout.includes('bob is connected'), 'bob online');
  const alice = start(codeBlock(sdkPage, 'node chat.cjs alice'));

  assert.equal(await alice.output(), codeBlock(sdkPage, 'alice is connected'));
  assert.equal(await bob.output(), codeBlock(sdkPage, 'bob is connected'));
});
