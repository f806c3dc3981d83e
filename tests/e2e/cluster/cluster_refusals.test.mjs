// Checks that a cluster rejects nodes that do not belong to it. Both the
// rejected node and the members must log the reason.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, describe, test } from 'node:test';
import { fileURLToPath } from 'node:url';

import { makeCertificates } from '../support/certificates.mjs';
import { Cluster, freeAddresses, Member } from '../support/cluster.mjs';
import { readAll } from '../support/golden_talk.mjs';
import { loginWithRetries } from '../support/login_retries.mjs';
import { eventually } from '../support/node_process.mjs';
import { RawSocket } from '../support/raw_socket.mjs';

const small = ['--cluster.groups=4', '--storage.reserve-bytes=0'];
const folder = mkdtempSync(join(tmpdir(), 'jindou-refusals-'));
const at = (name) => join(folder, name);
after(() => rmSync(folder, { recursive: true }));

function copy(from, to) {
  rmSync(to, { recursive: true, force: true });
  cpSync(from, to, { recursive: true });
}

/** Runs jindou-node with the options of `node` for one maintenance command. */
const call = (node, ...args) => spawnSync(node.program,
  [`--node.data-dir=${node.dataFolder}`, ...node.clusterOptions(), ...args],
  { encoding: 'utf8', timeout: 60_000 });

/**
 * Starts a new node 3, changed by `prepare`, and checks that node 1 rejects it.
 * The log of node 1 must match `words`, and that of the new node `ownWords`.
 */
async function refused(cluster, prepare, words, ownWords = words) {
  const x = new Member(3, cluster.addresses, small);
  try {
    [x.peerAddress] = await freeAddresses(1);
    prepare(x);
    cluster.node(1).output = '';
    await x.run();
    await x.says(ownWords);
    await cluster.node(1).says(words);
    await eventually(async () =>
      ownWords.test(JSON.parse((await x.readiness()).text).reason), '/readyz');
  } finally {
    await x.discard();
  }
}

/** Checks that a message sent at the node `from` can be read at `to`. */
async function replicates(from, to, bytes = 16) {
  const payload = randomBytes(bytes).toString('base64');
  await eventually(async () => (await from.post('/message/send', {
    from_uid: 'a', channel_id: 'b', channel_type: 1, payload,
  })).status === 200, 'a message', 30_000);
  assert.ok((await to.history('a', 'b', 1, 1))[0].payload === payload);
}

function strangers() {
  let c;

  before(async () => {
    c = await Cluster.plan(small);
    await Promise.all([c.node(1).run(), c.node(2).run()]);
    for (const x of [c.node(1), c.node(2)]) {
      await eventually(async () => /a new cluster waits for node 3/
        .test((await x.readiness()).text), 'the reason', 30_000);
      assert.equal((await x.readiness()).status, 503);
    }
    // The configured members must be equal until there is a member list.
    await refused(c, (x) => { x.members = x.members.replace('2@', '4@'); },
      /node 1 has \(1, 2, 3\), node 3 has \(1, 4, 3\)/);
    await c.node(1).stop();
    copy(c.node(1).dataFolder, at('before-founding'));
    await c.run();
    await c.node(3).stop();
    copy(c.node(3).dataFolder, at('third'));
    await c.run();
  });

  after(() => c.discard());

  test('of another cluster', () => refused(c, (x) => { x.clusterId = 'west'; },
    /cluster.id differs: node 1 has "e2e", node 3 has "west"/));

  test('that the member list does not name', () => refused(c, (x) => {
    x.id = 4;
    x.members = x.members.replace('3@', '4@');
  }, /node 4 is no member.*`member add 4 HOST:PORT`/));

  test('with the id of a member', () => refused(c, (x) => { x.id = 2; },
    /node 2 .* another node has its id/));

  test('on a copy of the directory of a member', async () => {
    await refused(c, (x) => copy(at('third'), x.dataFolder),
      /node 3 is linked already: .* a copy of its directory/);
    await assert.rejects(refused(c, (x) => {
      copy(at('third'), x.dataFolder);
      x.id = 2;
    }), /the store belongs to node 3, but node.id is 2/);
  });

  test('with random bytes, or none', async () => {
    const open = () => RawSocket.open(c.addresses[0]);
    const head = (hex) => Buffer.from(hex.padEnd(64, '0'), 'hex');
    // The last two inputs are the header of a 2 GiB handshake and that of an
    // empty one.
    for (const bytes of [randomBytes(99_999), head('010000007f'), head('01')]) {
      const raw = await open();
      raw.write(bytes);
      await raw.end();
    }
    await c.node(1).says(
      /an unidentified peer at .* not the protocol of jindou nodes/);
    const silent = await Promise.all(Array.from({ length: 40 }, open));
    await c.node(1).says(/too many connections/);
    silent.forEach((x) => x.close());
  });

  test('have done no harm so far', async () => {
    assert.doesNotMatch(c.node(3).output, /link-down/);
    await replicates(c.node(1), c.node(3));
  });

  test('in place of a member: its earlier copy, a new disk', async () => {
    await c.node(3).stop();
    await refused(c, (x) => copy(at('third'), x.dataFolder),
      /node 3 was rolled back/);
    await refused(c, () => {}, /node 3 has lost its data.*`member replace 3`/);
    await c.run();
  });

  test('in place of the bootstrap node, which waits', async () => {
    const founder = c.node(1);
    await founder.stop();
    copy(at('before-founding'), founder.dataFolder);
    for (const words of [/node 1 was rolled back/, /node 1 has lost its data/]) {
      await founder.run();
      await founder.says(words);
      await eventually(() => words.test(c.node(2).output + c.node(3).output),
        'the reason at a member');
      assert.equal((await founder.readiness()).status, 503);
      await founder.stop();
      for (const name of ['db', 'db-wal', 'db-shm', 'made'])
        rmSync(join(founder.dataFolder, `store.${name}`), { force: true });
    }
    await replicates(c.node(2), c.node(3));
  });
}

function overTls() {
  const tls = (by, ca) => [`--cluster.tls-cert-file=${at(`${by}-me.pem`)}`,
    `--cluster.tls-key-file=${at(`${by}-me.key`)}`,
    `--cluster.tls-ca-file=${at(`${ca}.pem`)}`];
  const mine = /it refuses the certificate .*unknown ca/;
  const theirs = /its certificate is refused/;
  let c;

  before(async () => {
    makeCertificates(folder, 'ca', 'other');
    c = await Cluster.start(...small, ...tls('ca', 'ca'));
  });

  after(() => c.discard());

  test('replicate what is longer than a frame', () =>
    replicates(c.node(3), c.node(2), 700_000));

  test('reject other certificates, and none', async () => {
    await refused(c, (x) => x.more.push(...tls('other', 'ca')), theirs, mine);
    await refused(c, (x) => x.more.push(...tls('ca', 'other')), mine, theirs);
    await refused(c, () => {}, /it does not speak TLS/, /does it want TLS/);
    // On a slow machine, the node can end a handshake for its time limit instead.
    await eventually(async () => {
      const raw = await RawSocket.open(c.addresses[0], { rejectUnauthorized: false });
      await raw.end();
      assert.equal(raw.text, '');
      return /did not return a certificate/.test(c.node(1).output);
    }, 'the line about the missing certificate');
  });

  test('have their files read by --check-config and by SIGHUP', async () => {
    const check = (...x) => call(c.node(1), '--check-config', ...tls(...x));
    assert.equal(check('ca', 'ca').stderr, '');
    assert.match(check('other', 'ca').stderr, /warning: .* will reject the cert/);
    assert.match(check('ca', 'gone').stderr, /cluster.tls-ca-file: CA file/);
    cpSync(at('ca.pem'), at('former.pem'));
    cpSync(at('other.pem'), at('ca.pem'));
    c.node(1).child.kill('SIGHUP');
    await c.node(1).says(/node-reloaded/);
    await refused(c, (x) => x.more.push(...tls('ca', 'former')), theirs, mine);
  });
}

async function releasedDirectory(t) {
  const golden = fileURLToPath(new URL('../../golden/data-v3', import.meta.url));
  const read = JSON.parse(readFileSync(join(golden, 'read.json'))).read.killed;
  const c = await Cluster.plan(small);
  t.after(() => c.discard());
  const [first, ...others] = c.nodes;
  cpSync(join(golden, 'killed'), first.dataFolder, { recursive: true });
  await assert.rejects(first.run());
  await first.says(/belongs to cluster/);
  assert.doesNotMatch(first.output, /store-upgraded/);
  for (const x of c.nodes)
    x.clusterId = first.address(/belongs to cluster (\S+),/);
  await first.run();
  await first.ready();
  await first.stop();
  copy(first.dataFolder, at('alone'));
  await first.run();
  await first.ready();
  const done = [
    call(first, `--http.addr=${first.http}`, `--monitor.addr=${first.monitor}`,
      `--backup-to=${at('backup')}`),
    ...others.map((x) => call(x, `--restore-from=${at('backup')}`))];
  done.forEach((x) => assert.equal(x.status, 0, x.stderr));
  await c.run();
  await first.stop();
  assert.deepEqual(await readAll(c.node(3)), read);
  const cem = await loginWithRetries(c.node(2), 'cem', 'cem-0');
  assert.equal(cem.outcome, 1);
  assert.equal((await cem.send('good morning', 'ann')).seq,
    read.messages['ann and cem'].length + 1);
  // In this copy the first node is the only voter, so it would serve alone.
  copy(at('alone'), first.dataFolder);
  await first.run().catch(() => {});
  await first.says(/\[founder-rolled-back\]/);
  assert.equal((await first.ended).code, 78);
}

// These tests run in parallel, because each has its own cluster and mostly
// waits.
describe('members', { concurrency: true }, () => {
  describe('reject nodes', { concurrency: false }, strangers);
  describe('over TLS', { concurrency: false }, overTls);
  test('begin with a directory of store format 3 and its copies',
    releasedDirectory);
});
