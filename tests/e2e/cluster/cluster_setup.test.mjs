// Tests members whose options or certificates are wrong, and the choice of a
// store after the majority is lost.
import assert from 'node:assert/strict';
import { copyFileSync, mkdtempSync, readdirSync, readFileSync, rmSync,
  writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';

import { BackEnd } from '../support/back_end.mjs';
import { makeCertificates } from '../support/certificates.mjs';
import { Cluster } from '../support/cluster.mjs';
import { eventually } from '../support/node_process.mjs';
import { ask, run, toNode } from '../support/shell.mjs';
import { say, verb } from '../support/verbs.mjs';

const folder = mkdtempSync(join(tmpdir(), 'jindou-setup-'));
after(() => rmSync(folder, { recursive: true }));

const shell = (node, line) => run([...toNode(node), '-e', line]);

test('a member without [webhook] is named, and the others send its webhooks', async (t) => {
  const back = await BackEnd.start(t);
  const url = `--webhook.http-addr=${back.url}?key=s3cret`;
  const cluster = await Cluster.start('--cluster.groups=3', url, back.options[1]);
  t.after(() => cluster.discard());
  const texts = Array.from({ length: 12 }, (_, i) => `to${i}`);
  back.answer = () => 503;
  await Promise.all(texts.map((x) => say(cluster.node(1), x, x)));

  cluster.node(3).more = ['--cluster.groups=3', '--webhook.http-addr='];
  await cluster.restart(3);
  await cluster.node(3).says(/JindouOptionsDiffer.*webhook\.http-addr.*node 1.*node 2/);
  assert.doesNotMatch(cluster.node(3).output, /s3cret/);
  const differs = (x) => cluster.node(1).metric(`jindou_cluster_option_differs{option="${x}"}`);
  await eventually(() => differs('webhook.http-addr'), 'the metric');
  assert.equal(await differs('search.on'), 0);

  // After their restarts, the others know the backlog only from the saved positions.
  await cluster.restart(1);
  await cluster.restart(2);
  back.answer = () => 200;
  await back.hears('msg.notify', ...texts);
});

test('the CA changes without a restart, and can-stop rejects a wrong order', async (t) => {
  makeCertificates(folder, 'old', 'new');
  const at = (name) => join(folder, name);
  const trust = (...names) => writeFileSync(at('ca.pem'),
    names.map((x) => readFileSync(at(`${x}.pem`), 'utf8')).join(''));
  const install = (ca) => ['pem', 'key'].forEach((x) =>
    copyFileSync(at(`${ca}-me.${x}`), at(`node.${x}`)));
  trust('old');
  install('old');
  const cluster = await Cluster.start('--cluster.groups=1', `--cluster.tls-ca-file=${at('ca.pem')}`,
    `--cluster.tls-cert-file=${at('node.pem')}`, `--cluster.tls-key-file=${at('node.key')}`);
  t.after(() => cluster.discard());
  const reloadAll = () => Promise.all(cluster.nodes.map((x) => {
    x.output = '';
    x.child.kill('SIGHUP');
    return x.says(/node-reloaded/);
  }));
  const answer = (code, pattern) => eventually(async () => {
    const got = await shell(cluster.node(1), 'member can-stop');
    return got.code === code && pattern.test(got.out + got.err);
  }, pattern, 30_000);

  trust('old', 'new');
  install('new');
  await answer(5, /could not return.*Rotate the CA/s);
  install('old');
  await reloadAll();
  install('new');
  await reloadAll();
  trust('new');
  await reloadAll();
  await answer(0, /yes/);
  await cluster.restart(1);
});

test('a recovery rejects a member that was still joining, and names the best', async (t) => {
  const cluster = await Cluster.start('--cluster.groups=1');
  t.after(() => cluster.discard());
  const [one, two, three] = cluster.nodes;
  // A log of more than 1,024 entries is sent as a snapshot.
  for (let i = 0; i < 11; ++i)
    await Promise.all(Array.from({ length: 100 }, () => say(one, 'x'.repeat(1_000))));
  await three.kill();
  for (const name of readdirSync(three.dataFolder).filter((x) => x.startsWith('store.')))
    rmSync(join(three.dataFolder, name));
  await eventually(() => ask(two, 'member replace 3').catch(() => false), 'the job', 30_000);
  three.more.push('--cluster.snapshot-rate=10000');
  await three.run();
  await three.says(/snapshot-started/);
  await Promise.all([one.kill(), two.kill()]);
  const backup = join(folder, 'rescue');
  await verb(`--node.data-dir=${three.dataFolder}`, `--monitor.addr=${three.monitor}`,
    ...three.clusterOptions(), '--backup-to', backup);
  await three.kill();

  const both = await verb('--compare-stores', three.dataFolder, two.dataFolder);
  assert.equal(both.code, 0, both.err);
  assert.match(both.out, /node 3 of cluster e2e, incomplete in/);
  assert.ok(both.out.endsWith(`best: ${two.dataFolder}\n`), both.out);
  assert.equal((await verb('--compare-stores', three.dataFolder)).code, 65);
  assert.notEqual((await verb('--compare-stores', two.dataFolder, join(folder, 'no'))).code, 0);

  const restore = (...more) => verb(`--node.data-dir=${join(folder, 'restored')}`,
    '--node.id=3', '--restore-from', backup, '--alone', ...more);
  const rejected = await restore();
  assert.notEqual(rejected.code, 0);
  assert.match(rejected.err, /the backup is incomplete/);
  assert.equal((await restore('--accept-incomplete')).code, 0);
});
