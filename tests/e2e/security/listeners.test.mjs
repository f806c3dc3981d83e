// Checks what callers without any secret can do to the listeners of a node.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';

import { makeCertificates } from '../support/certificates.mjs';
import { NodeProcess, eventually } from '../support/node_process.mjs';
import { run, shellAddress, toNode } from '../support/shell.mjs';

/** Opens `count` connections that send nothing. */
async function silentCallers(t, address, count) {
  const [host, port] = address.split(':');
  const all = [];
  t.after(() => all.forEach((x) => x.destroy()));
  while (all.length < count)
    await new Promise((done) => {
      all.push(connect(Number(port), host, done).on('error', done).resume());
    });
}

test('silent callers on all ports leave descriptors for the node', async (t) => {
  const node = new NodeProcess();
  t.after(() => node.discard());
  const at = (name) => join(node.dataFolder, name);
  makeCertificates(node.dataFolder, 'ca');
  writeFileSync(at('limited'),
    `#!/bin/sh\nulimit -n 1024\nexec '${node.program}' "$@"\n`, { mode: 0o700 });
  node.program = at('limited');
  node.options = [`--inspection.cert-file=${at('ca-me.pem')}`,
    `--inspection.key-file=${at('ca-me.key')}`,
    `--inspection.ca-file=${at('ca.pem')}`];
  await node.run();
  for (const port of [node.http, node.monitor, node.tcp, node.ws])
    await silentCallers(t, port, 600);
  await silentCallers(t, shellAddress(node), 1_100);
  await eventually(async () => (await run([...toNode(node), '-e', 'version',
    '--cert', at('ca-me.pem'), '--key', at('ca-me.key'), '--ca', at('ca.pem')]))
    .code === 0, 'a shell', 30_000);
  assert.equal((await fetch(`http://${node.monitor}/readyz`)).status, 200);
  await node.addUsers('ann');
  assert.ok(readdirSync(`/proc/${node.child.pid}/fd`).length < 900);
  assert.doesNotMatch(node.output, /gateway-no-accept/);
});

test('a published monitor port needs the token for backups', async (t) => {
  const options = ['--http.manager-token-on=false', '--backup.free-bytes-min=0'];
  const node = new NodeProcess(options);
  t.after(() => node.discard());
  node.monitorIp = '0.0.0.0';
  await node.run();
  const monitor = `127.0.0.1:${node.monitor.split(':')[1]}`;
  const dir = join(node.dataFolder, 'copy');
  const res = await fetch(`http://${monitor}/backup`,
    { method: 'POST', body: JSON.stringify({ dir }) });
  assert.equal(res.status, 401);
  assert.ok(!existsSync(dir));
  await node.addUsers('ann'); // The API still needs no token.
  await promisify(execFile)(node.program, [...options, '--backup-to', dir,
    `--node.data-dir=${node.dataFolder}`, `--monitor.addr=${monitor}`]);
  assert.ok(existsSync(join(dir, 'backup.txt')));
});
