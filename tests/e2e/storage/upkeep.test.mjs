// Tests scheduled backups, and the metrics for store size, version and
// certificate expiry.
import assert from 'node:assert/strict';
import { X509Certificate } from 'node:crypto';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync,
  rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, describe, test } from 'node:test';

import { makeCertificates } from '../support/certificates.mjs';
import { Cluster } from '../support/cluster.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { ask } from '../support/shell.mjs';
import { damage, exported, say, verb } from '../support/verbs.mjs';

const folder = mkdtempSync(join(tmpdir(), 'jindou-upkeep-'));
const day = (n, node = 1) => `node-${node}-2020-01-0${n}T030000Z`;

after(() => rmSync(folder, { recursive: true }));

/**
 * Creates a backup directory that holds a backup of `node` under each of these
 * names. Returns it together with the node options that use it.
 */
async function series(node, ...names) {
  const dir = mkdtempSync(join(folder, 'series'));
  if (node)
    assert.equal((await verb(`--node.data-dir=${node.dataFolder}`,
      `--monitor.addr=${node.monitor}`, '--backup-to', `${dir}.made`)).code, 0);
  for (const name of names)
    cpSync(`${dir}.made`, join(dir, name), { recursive: true });
  return { dir, list: () => readdirSync(dir).filter((x) => !x.startsWith('log-node-')).sort(),
    options: [`--backup.dir=${dir}`, '--backup.keep=2',
      `--backup.time=${(new Date().getHours() + 12) % 24}:00`] };
}

async function restart(node, options) {
  await node.stop();
  node.options = options;
  await node.run();
}

/**
 * Waits until `wanted` accepts the value of the metric starting with `name`.
 */
const metric = (node, name, wanted) => eventually(async () => {
  await new Promise((done) => setTimeout(done, 100));
  const res = await fetch(`http://${node.monitor}/metrics`,
    { headers: { token: node.token } });
  const line = (await res.text()).split('\n').find((x) => x.startsWith(name));
  return wanted(Number(line?.split(' ').at(-1)));
}, name, 60_000);

const backedUp = (node) =>
  metric(node, 'jindou_backup_age_seconds', (x) => x >= 0 && x < 600);

describe('a node', { concurrency: true }, () => {
  test('makes up for a missed backup, once, and removes its own', async (t) => {
    const node = await NodeProcess.startFor(t);
    const { dir, list, options } =
      await series(node, 'mine', day(1), day(2), `${day(1)}.keep`, day(1, 2));
    mkdirSync(join(dir, day(3))); // an unfinished backup
    await restart(node, options);
    await backedUp(node);
    await eventually(() => !list().includes(day(1)), 'the oldest to go');
    const names = list();
    assert.deepEqual(names,
      ['mine', `${day(1)}.keep`, day(2), names[3], day(1, 2)]);
    await node.stop();
    await node.run();
    await backedUp(node);
    await metric(node, 'jindou_backup_missing', (x) => x === 0);
    assert.deepEqual(list(), names);
  });

  test('has the secrets of its first start in its first backup', async (t) => {
    const { dir, list, options } = await series();
    const node = new NodeProcess();
    t.after(() => node.discard());
    node.options = [...options, '--webhook.http-addr=http://127.0.0.1:1/',
      `--webhook.secret-file=${join(node.dataFolder, 'signing')}`];
    await node.run();
    await backedUp(node);
    assert.equal(readFileSync(join(dir, list()[0], 'secrets.txt'), 'utf8'),
      'look.secret\nmanager.token\nmoderate.secret\noperate.secret\nsigning\n');
  });

  test('keeps its old backups and alerts if the disk is too full', async (t) => {
    const node = await NodeProcess.startFor(t);
    const { list, options } = await series(node, day(1), day(2));
    await restart(node, [...options, '--backup.free-bytes-min=1048576G']);
    await eventually(() => /backup-failed.*backup.free-bytes-min/
      .test(node.output) && /JindouBackupMissing/.test(node.output)
      && list().length === 2, 'the alert', 60_000);
    assert.deepEqual(list(), [day(1), day(2)]);
  });

  test('never replaces a good backup with a corrupt one', async (t) => {
    const node = await NodeProcess.startFor(t);
    const { list, options } = await series(node, day(1), day(2),
      `${day(3)}.doubtful`, `${day(4)}.doubtful`);
    await say(node, 'precious');
    await node.stop();
    damage(node.dataFolder, 'precious');
    await node.run();
    await node.history('ann', 'ben', 1);
    await restart(node, options);
    await eventually(() => list()[2] === `${day(4)}.doubtful`, 'it', 60_000);
    assert.deepEqual(list().slice(0, 2), [day(1), day(2)]);
    assert.match(list()[3], /doubtful$/);
    await metric(node, 'jindou_backup_missing', (x) => x === 1);
  });

  test('keeps a sound backup, and notices corrupt and lost ones', async (t) => {
    const node = await NodeProcess.startFor(t);
    await say(node, 'precious');
    const { dir, list, options } = await series(node, day(1), day(2), day(3));
    damage(join(dir, day(3)), 'precious');
    await restart(node, options);
    await eventually(() => !list().includes(day(1)), 'the rotation', 60_000);
    assert.deepEqual(list().slice(0, 2), [day(2), day(3)]);
    await eventually(() =>
      node.output.includes(`backup ${join(dir, day(3))} is corrupt`), 'the line');
    await metric(node, 'jindou_backups{state="corrupt"', (x) => x === 1);
    await metric(node, 'jindou_backup_missing', (x) => x === 1);
    const [status] = (await ask(node, 'backups', 'look')).rows;
    assert.deepEqual([status.state, status.last, status.corrupt],
      ['problem', 'good', 1]);
    const { rows } = await ask(node, 'backups list', 'look');
    assert.deepEqual(rows.slice(0, 3).map((x) => x.state),
      ['good', 'corrupt', 'good']);
    assert.equal(rows[1].path, join(dir, day(3)));
    renameSync(dir, `${dir}.away`);
    await eventually(() => /backup-gone/.test(node.output), 'the warning');
    await eventually(async () => (await ask(node, 'backups list', 'look')).rows.map((x) => x.state).join() === 'good',
      'the next backup', 60_000);
    await metric(node, 'jindou_backup_missing', (x) => x === 1);
  });

  test('that began empty displaces no backup, a restored one does', async (t) => {
    const { dir, list, options } = await series();
    const node = new NodeProcess([options[0], options[2], '--backup.keep=1',
      '--cluster.id=same', '--cluster.groups=1', '--storage.reserve-bytes=0']);
    t.after(() => node.discard());
    /**
     * Deletes the node's data and optionally restores `backup`. Then it starts
     * the node and lets it make the backup of day `n`.
     */
    const beginAnew = async (n, backup) => {
      rmSync(node.dataFolder, { recursive: true });
      if (backup)
        assert.equal((await verb(`--node.data-dir=${node.dataFolder}`,
          '--restore-from', join(dir, backup))).code, 0);
      if (n === 2) {
        // Only a store that already has data starts beside the backups of another one.
        const given = node.options;
        node.options = given.filter((x) => !x.startsWith('--backup.'));
        await node.run();
        await node.addUsers('ann');
        await node.stop();
        node.options = given;
      }
      await node.run();
      if (n !== 2)
        await backedUp(node);
      await eventually(() => backup ? !list().includes(backup)
        : n === 1 || /backup-foreign/.test(node.output), `the end of day ${n}`);
      await metric(node, 'jindou_backup_missing', (x) => x === Number(n === 2));
      await node.stop();
      const made = list().at(-1);
      renameSync(join(dir, made), join(dir, made.replace(/.*Z/, day(n))));
    };
    await beginAnew(1);
    await beginAnew(2);
    assert.deepEqual(list(), [day(1), `${day(2)}.doubtful`]);
    assert.ok(node.output.includes(`[backup-foreign] ${join(dir, day(1))} `));
    await beginAnew(3, day(1));
    await beginAnew(4, day(3));
    assert.deepEqual(list(), [`${day(2)}.doubtful`, day(4)]);
  });

  test('of three backs up what came while it was away', async (t) => {
    const { dir, list, options } = await series();
    const cluster = await Cluster.start('--cluster.groups=2');
    t.after(() => cluster.discard());
    await cluster.node(3).stop();
    await say(cluster.node(1), 'meanwhile');
    cluster.node(3).more.push(...options);
    await cluster.restart(3);
    await backedUp(cluster.node(3));
    assert.deepEqual((await exported(join(dir, list()[0]))).texts,
      ['1 meanwhile']);
  });

  test('keeps making good backups after `member replace`', async (t) => {
    const { dir, list, options } = await series();
    const cluster = await Cluster.start('--cluster.groups=1');
    t.after(() => cluster.discard());
    const three = cluster.node(3);
    three.more.push(...options);
    await cluster.restart(3);
    await backedUp(three);
    await three.kill();
    renameSync(join(dir, list()[0]), join(dir, day(1, 3)));
    for (const name of readdirSync(three.dataFolder).filter((x) => x.startsWith('store.')))
      rmSync(join(three.dataFolder, name));
    await eventually(() => ask(cluster.node(1), 'member replace 3').catch(() => false),
      'the job', 30_000);
    await three.run();
    assert.doesNotMatch(await eventually(() => list()[1], 'a backup', 60_000), /doubtful/);
  });

  test('shows size, versions and the certificate that it uses', async (t) => {
    const at = (name) => join(folder, name);
    const end = (name) =>
      Date.parse(new X509Certificate(readFileSync(at(name))).validTo) / 1000;
    makeCertificates(folder, 'a');
    const first = end('a.pem');
    const node = await NodeProcess.startFor(t, '--gateway.tls-addr=127.0.0.1:0',
      `--gateway.tls-cert-file=${at('a.pem')}`,
      `--gateway.tls-key-file=${at('a.key')}`, '--storage.reserve-bytes=1M');
    await metric(node, 'jindou_store_bytes{kind="used"', (x) => x > 100_000);
    await metric(node, 'jindou_store_bytes{kind="res', (x) => x === 1 << 20);
    await metric(node, 'jindou_build_info{', (x) => x === 1);
    await eventually(() => {
      makeCertificates(folder, 'b');
      return end('b.pem') > first;
    }, 'a later end');
    for (const kind of ['pem', 'key'])
      cpSync(at(`b.${kind}`), at(`a.${kind}`));
    await metric(node, 'jindou_certificate_end', (x) => x === first);
    node.child.kill('SIGHUP');
    await metric(node, 'jindou_certificate_end', (x) => x === end('b.pem'));
  });
});
