// scripts/run.sh with the real programs, but without its build.
import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { after, test } from 'node:test';
import { fileURLToPath } from 'node:url';

import { freeAddresses } from '../support/cluster.mjs';
import { binFolder, eventually } from '../support/node_process.mjs';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const tree = mkdtempSync(`${tmpdir()}/jindou-run-`);
after(() => rmSync(tree, { recursive: true }));
for (const folder of ['scripts', 'scripts/build', 'configs', 'build'])
  mkdirSync(`${tree}/${folder}`);
for (const file of ['scripts/run.sh', 'configs/single.conf'])
  copyFileSync(`${root}/${file}`, `${tree}/${file}`);
writeFileSync(`${tree}/scripts/build/build-with-console.sh`, '#!/bin/sh\n', { mode: 0o755 });
symlinkSync(binFolder, `${tree}/build/bin`);

const settings = { cwd: tree, env: { PATH: process.env.PATH }, encoding: 'utf8' };
const finished = (...flags) => spawnSync('scripts/run.sh', flags, settings);

/** Starts a node on free ports, with its output on a pseudo-terminal or, with `suffix`, in a pipe. */
async function start(t, suffix = '') {
  const [api, shell] = await freeAddresses(2);
  const flags = ['gateway.tcp-addr', 'gateway.ws-addr', 'http.addr', 'monitor.addr']
    .map((x) => `--${x}=127.0.0.1:0`).join(' ');
  const child = spawn('script', ['-qec', `exec scripts/run.sh ${flags} --client-api.addr=${api} \
    --inspection.addr=${shell} --cluster.groups=4 '--node.data-dir=my "data"' ${suffix}`, '/dev/null'], settings);
  const res = { api, shell, screen: '' };
  const closed = once(child, 'close');
  child.stdout.on('data', (bytes) => { res.screen += bytes; });
  res.interrupt = () => child.stdin.write('\x03') && closed;
  t.after(() => child.kill() && closed);
  return res;
}

test('a terminal gets links for alice and bob, and Ctrl-C stops the node', async (t) => {
  const node = await start(t);
  const links = await eventually(() => /^(http\S+&to=bob)\s+(http\S+&token=\S+&to=alice)\s/m.exec(node.screen), 'links');
  for (const link of links.slice(1)) {
    const fields = new URLSearchParams(new URL(link).hash.slice(1));
    assert.ok(link.startsWith(`http://${node.api}/demo/#`));
    const response = await fetch(`http://${node.api}/client/features`,
      { method: 'POST', body: '{}', headers: { Authorization: `Bearer ${fields.get('token')}` } });
    assert.equal((await response.json()).uid, fields.get('user'));
  }
  assert.deepEqual(await node.interrupt(), [0, null]);
});

test('a terminal is told why there are no links', async (t) => {
  const node = await start(t, '--inspection.payloads-on=false');
  await eventually(() => /No login links: .*payloads-on/.test(node.screen), 'the reason');
  await node.interrupt();
});

test('links are not even made if the output is no terminal', () => {
  // This node ends when the job that makes links would have started, and lists such jobs.
  const fake = `${tree}/fake`;
  mkdirSync(`${fake}/build/bin`, { recursive: true });
  for (const folder of ['scripts', 'configs'])
    symlinkSync(`${tree}/${folder}`, `${fake}/${folder}`);
  writeFileSync(`${fake}/build/bin/jindou-node`, `#!/bin/sh
    case "$*" in *--dump-config*) exec '${binFolder}/jindou-node' "$@" ;; esac
    echo "jobs: $(grep -las '${fake}/scripts/ru[n].sh' /proc/[0-9]*/cmdline | wc -l)"`, { mode: 0o755 });
  const jobs = (suffix, env) => spawnSync('script', ['-qec', `exec "$PWD"/scripts/run.sh ${suffix}`, '/dev/null'],
    { ...settings, cwd: fake, env: { ...settings.env, ...env } }).stdout.trim();
  assert.equal(jobs('| cat'), 'jobs: 0');
  assert.equal(jobs('', { CI: 'true' }), 'jobs: 0');
  assert.notEqual(jobs(''), 'jobs: 0');
});

test('the URL follows ARGS, and is left out where it would change their effect', () => {
  const urlWith = (...flags) => /^public-url = "(.*)"/m.exec(finished('--dump-config', ...flags).stdout)[1];
  assert.equal(urlWith(), 'http://127.0.0.1:5002');
  assert.equal(urlWith('--client-api.addr=[::1]:7'), 'http://[::1]:7');
  assert.equal(urlWith('--node.public-url=https://chat.example'), 'https://chat.example');
  for (const flag of ['--node.public-url=', '--client-api.addr=127.0.0.1:0', '--client-api.addr=0.0.0.0:5002',
    '--gateway.ws-addr=0.0.0.0:5200', '--gateway.external-ws-addr=ws://10.0.2.2:5200',
    '--config-file=configs/single.conf'])
    assert.equal(urlWith(flag), '', flag);
  assert.match(finished('--dump-config').stdout, /^data-on = true/m);
  const wrong = finished('--log.levle=debug');
  assert.deepEqual([wrong.status, /log\.levle/.test(wrong.stderr)], [2, true]);
});
