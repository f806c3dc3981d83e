// Runs the commands of a page against a node that has the options of the page.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { createHmac } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { freeAddresses } from './cluster.mjs';
import { repository } from './libraries.mjs';
import { eventually, NodeProcess } from './node_process.mjs';

/** Returns the code blocks of a page, in one language or in all. */
export function codeBlocks(path, language) {
  const blocks = [...readFileSync(join(repository, path), 'utf8').matchAll(/^( *)```(\w*)\n(.*?)^\1```/gms)];
  return blocks.filter((x) => !language || x[2] === language).map((x) => x[3]);
}

/** Returns the first code block of a page that contains `text`. */
export function codeBlock(path, text) {
  const found = codeBlocks(path).find((x) => x.includes(text));
  assert.ok(found, `no code block of ${path} contains: ${text}`);
  return found;
}

export function temporaryFolder(t) {
  const folder = mkdtempSync(join(tmpdir(), 'jindou-page-'));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** Starts a node with the options of that page. Its webhooks go to the address `site`. */
export async function startAsOn(t, path) {
  const [site, clientApi] = await freeAddresses(2);
  const node = new NodeProcess();
  const options = codeBlock(path, 'bin/jindou-node').replace('127.0.0.1:8000', site).replace('127.0.0.1:5002', clientApi)
    .replace('=data/', `=${node.dataFolder}/`).replace('=10s', '=1s').match(/--\S+/g);
  node.options = ['--cluster.groups=4', `--client-api.addr=${clientApi}`, ...options];
  t.after(() => node.discard());
  await node.run();
  return { node, site };
}

/** Posts `body` with the signature of a node of `startAsOn`. */
export function postWebhook(url, node, body) {
  const [text, time] = [JSON.stringify(body), Math.floor(Date.now() / 1000)];
  const secret = readFileSync(join(node.dataFolder, 'webhook.secret'), 'utf8').trim();
  const mac = createHmac('sha256', secret).update(`${time}.${text}`).digest('hex');
  return fetch(url, { method: 'POST', body: text, headers: { 'x-jindou-signature': `t=${time},v1=${mac}` } });
}

/**
 * Starts a program for the time of a test. `out` and `err` have the text of its two streams. They
 * stay apart, because a log line could otherwise land inside a printed line. `until` waits like
 * `eventually`, but fails as soon as the program ends, and its error has both texts.
 */
export function startProgram(t, program, args, options) {
  const child = spawn(program, args, options);
  t.after(() => child.kill('SIGKILL'));
  let end;
  const res = {
    out: '',
    err: '',
    until: (probe, what) => eventually(() => probe() || (end && assert.fail(`${end} before ${what}`)), what)
      .catch((e) => { throw new Error(`${e.message}\nstdout:\n${res.out}\nstderr:\n${res.err}`); }),
  };
  child.stdout.setEncoding('utf8').on('data', (text) => { res.out += text; });
  child.stderr.setEncoding('utf8').on('data', (text) => { res.err += text; });
  child.on('close', (code, signal) => { end = `the program ended with ${code ?? signal}`; });
  return res;
}
