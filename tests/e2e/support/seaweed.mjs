// A real SeaweedFS on loopback, with the interface of `BackupBucket`. It needs `weed` in PATH.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { backupKey } from './backup_bucket.mjs';
import { keyId, secret } from './bucket.mjs';
import { freeAddresses } from './cluster.mjs';
import { eventually } from './node_process.mjs';

/** @param {import('node:test').TestContext} t Stops the server at its end. */
export async function startSeaweed(t) {
  const folder = mkdtempSync(join(tmpdir(), 'jindou-seaweed-'));
  const ip = (await freeAddresses(1))[0].split(':')[0];
  const server = spawn('weed', ['server', '-s3', `-dir=${folder}`, `-ip=${ip}`, `-ip.bind=${ip}`, '-volume.max=100',
    '-master.volumeSizeLimitMB=64', '-master.telemetry=false'],
  { cwd: folder, stdio: 'ignore', env: { ...process.env, AWS_ACCESS_KEY_ID: keyId, AWS_SECRET_ACCESS_KEY: secret } });
  await once(server, 'spawn');
  const ended = once(server, 'exit');
  t.after(async () => {
    server.kill('SIGKILL');
    await ended;
    rmSync(folder, { recursive: true });
  });
  await eventually(() => fetch(`http://${ip}:8333/status`).then((x) => x.ok, () => false), 'SeaweedFS', 300_000);
  execFileSync('weed', ['shell', `-master=${ip}:9333`],
    { input: 's3.bucket.create -name backups\n', stdio: 'pipe', timeout: 120_000 });
  const url = `http://${ip}:8333/backups`;
  const accessOptions = [`--backup.key-file=${backupKey(folder)}`, `--backup.access-key-id=${keyId}`,
    `--backup.secret-access-key=${secret}`];
  return {
    url, accessOptions, options: [`--backup.url=${url}`, ...accessOptions],
    /** @param {string | undefined} kind With any kind, the server hangs. */
    set outage(kind) { server.kill(kind ? 'SIGSTOP' : 'SIGCONT'); },
  };
}
