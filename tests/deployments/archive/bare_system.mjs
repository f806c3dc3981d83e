// A chroot that has only BusyBox, and no library. Its commands run as a user without root.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';

import { eventually } from '../../e2e/support/eventually.mjs';

export const root = process.env.ROOT;
assert.ok(root, 'run scripts/checks/archive-test.sh');

/** The command that runs its arguments in the chroot. */
export const enter = ['/usr/sbin/chroot', '--userspec=1000:1000', '--groups=', root];

/** Writes a file of the chroot as root. */
export function write(path, text) {
  mkdirSync(dirname(root + path), { recursive: true });
  writeFileSync(root + path, text);
}

export function createSystem() {
  process.umask(0o022);
  execFileSync('sh', ['-ec', `chmod 0755 .
    mkdir -p bin dev proc srv/ann
    chown 1000:1000 srv/ann
    cp /bin/busybox bin/
    chroot . /bin/busybox --install -s /bin
    mount -t proc proc proc
    touch dev/null
    mount --bind /dev/null dev/null`], { cwd: root });
  write('/etc/passwd', 'ann:x:1000:1000::/srv/ann:/bin/sh\n');
  cpSync(process.env.ARCHIVE, `${root}/archive.tar.gz`);
}

export const environment = { PATH: '/srv/ann/bin:/bin', HOME: '/srv/ann' };

/** Starts shell commands. `text` grows with their output, and `ended` gives the exit code. */
export function start(lines, env = {}) {
  const child = spawn(enter[0], [...enter.slice(1), '/bin/sh', '-ec', `exec 2>&1; cd\n${lines}`],
    { env: { ...environment, ...env }, stdio: ['ignore', 'pipe', 'inherit'] });
  const job = { child, text: '', ended: once(child, 'close').then(([code]) => code) };
  child.stdout.setEncoding('utf8').on('data', (x) => { job.text += x; });
  return job;
}

/** Runs shell commands that must succeed, and returns their output. */
export async function run(lines, env) {
  const job = start(lines, env);
  assert.equal(await job.ended, 0, `${lines}\n${job.text}`);
  return job.text;
}

/** Starts a node on the default ports until the test `t` ends. `call` uses its manager API. */
export async function startNode(t, flags = '', env = {}) {
  const node = start(`rm -rf data
    exec jindou-node --storage.free-bytes-min=0 --storage.reserve-bytes=0 ${flags}`, env);
  node.stop = async () => {
    node.child.kill();
    assert.equal(await node.ended, 0, node.text);
  };
  t.after(node.stop);
  await eventually(() => {
    assert.equal(node.child.exitCode, null, node.text);
    return node.text.includes(' is ready ');
  }, 'the node');
  const token = (await run('cat data/manager.token')).trim();
  node.call = (path, body) => run(`wget -q -O - --header 'token: ${token}' \\
    --post-data '${JSON.stringify(body)}' http://127.0.0.1:5001${path}`);
  return node;
}
