// Starts nodes beside the data of WuKongIM v2, before, during and after a move.
import assert from 'node:assert/strict';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync, statSync,
  symlinkSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, it } from 'node:test';

import { Api, group, moved } from '../support/api.mjs';
import { BackEnd, metricOf, say, textOf } from '../support/back_end.mjs';
import { Client } from '../support/client5.mjs';
import { Cluster } from '../support/cluster.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';
import { verb } from '../support/verbs.mjs';

const receive = '--node.receive-move=true';
const shard = 'data/db/wukongimdb/shard000';
const notMoved = /holds the data of WuKongIM v2, and no move to jindou/;
const unfinished = /did not end with a successful --final/;

/** Creates empty files below `root`, with a time `aheadS` from now. */
function plant(root, names, aheadS = -60) {
  const time = Date.now() / 1000 + aheadS;
  for (const name of names) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), '');
    utimesSync(join(root, name), time, time);
  }
}

/** Makes the node's folder that of v2, and gives the node a subfolder. */
function besideV2(t, node = new NodeProcess()) {
  node.root = node.dataFolder;
  node.dataFolder = join(node.root, 'jindou');
  node.readyStatus = undefined;
  plant(node.root, ['CURRENT', 'OPTIONS-000003', '000002.log']
    .map((x) => `${shard}/${x}`));
  t.after(async () => {
    await node.discard();
    rmSync(node.root, { recursive: true });
  });
  return node;
}

function run(node, ...options) {
  node.options = ['--cluster.groups=2', ...options];
  return node.run();
}

const listing = (root) => readdirSync(root, { recursive: true }).sort()
  .map((x) => `${x} ${statSync(join(root, x)).mtimeMs}`);

/** Expects that a check and a start both fail with `words`. */
async function refused(node, words, ...options) {
  const check = await verb('--check-config',
    `--node.data-dir=${node.dataFolder}`, ...node.clusterOptions?.() ?? [],
    ...options);
  assert.equal(check.code, 78, check.err);
  assert.match(check.err, words);
  await assert.rejects(run(node, ...options), words);
  assert.equal(node.exit.code, 78);
}

async function readiness(node) {
  const res = await fetch(`http://${node.monitor}/readyz`);
  const { reason } = await res.json();
  return reason ? `${res.status} ${reason}` : `${res.status}`;
}

const becomes = (node, state) => eventually(
  async () => await readiness(node) === state, state, 60_000);

const logs = (node, event) =>
  eventually(() => node.output.includes(`[${event}]`), event, 30_000);

async function importMessage(node, seq, channel = 'old') {
  await (await Api.of(node))
    .ok('/import/messages', { channels: [moved(group(channel), seq, 1)] });
}

const complete = (node) => node.must('/import/complete', {});

async function loginReason(node) {
  const client = new Client('ann', 't', { deviceFlag: 1 });
  await client.open(node.tcp);
  client.socket.write(client.connectFrame());
  await eventually(() => client.connack || client.closed, 'a response', 30_000);
  client.close();
  return client.connack?.reason;
}

describe('beside the data of v2', { concurrency: 3 }, () => {
  it('a start without a move is refused and creates nothing', async (t) => {
    const node = besideV2(t);
    const { root } = node;
    symlinkSync(join(root, 'data'), join(root, 'link'));
    const before = listing(root);
    for (const dir of ['jindou', 'a/b/', 'data/jindou', 'link/jindou']) {
      node.dataFolder = join(root, dir);
      await refused(node, notMoved, `--log.file=${root}/logs/jindou.log`);
    }
    assert.match(node.output, /RECEIVE_MOVE=true.*--final.*\/import\/complete/);
    for (const dir of ['.', 'data/', 'link', 'data/cluster', shard]) {
      node.dataFolder = join(root, dir);
      await refused(node, /is a folder of WuKongIM v2/, receive);
    }
    const restore = await verb(`--node.data-dir=${root}`, '--restore-from=x');
    assert.equal(restore.code, 78);
    assert.deepEqual(listing(root), before);

    rmSync(join(root, 'data/db'), { recursive: true });
    plant(root, ['wk.yaml', 'logs/info.log', 'plugins/x.wkp', 'jwt.secret']);
    node.dataFolder = join(root, 'jindou');
    await run(node);
    await becomes(node, '200');
  });

  it("the compatibility mode finds the data in v2's dataDir", async (t) => {
    const node = besideV2(t);
    node.dataFolder = mkdtempSync(join(tmpdir(), 'jindou-e2e-'));
    const config = join(node.root, 'wk.yaml');
    writeFileSync(config, `dataDir: ${node.root}/data\n`);
    await refused(node, notMoved, '--wukongim', `--config=${config}`);
  });

  it('the compatibility mode names each plugin but search', async (t) => {
    const node = besideV2(t);
    rmSync(join(node.root, 'data'), { recursive: true });
    plant(node.root, ['plugins/words.wkp', 'plugins/wk.plugin.search-linux-amd64.wkp']);
    const config = join(node.root, 'wk.yaml');
    writeFileSync(config, `rootDir: ${node.root}
plugin: {install: ["https://example.org/ai.wkp?key=s3cret"]}`);
    const check = (...more) => verb('--check-config', '--wukongim', `--config=${config}`, ...more);
    const { code, out, err } = await check();
    assert.match(`${code} ${err}`, /^78 [^]*may filter messages.*: ai.wkp, words.wkp\./);
    for (const option of ['--webhook.veto-addr=', '--node.receive-move'])
      assert.doesNotMatch((await check(option)).err, /may filter messages/);
    assert.deepEqual([...(out + err).matchAll(/the plugin (\S+) .*veto-addr/g)]
      .map((x) => x[1]), ['ai.wkp', 'words.wkp']);
    assert.doesNotMatch(out + err, /s3cret/);
  });

  it('a receiving node serves nobody until the move is complete', async (t) => {
    const back = await BackEnd.start(t);
    const node = besideV2(t);
    const before = listing(join(node.root, 'data'));
    await run(node, receive, ...back.options);
    assert.deepEqual([node.tcp, node.ws], ['off', 'off']);
    await logs(node, 'receiving-move');
    assert.equal(await readiness(node), '503 receiving-move');
    assert.equal(await metricOf(node, 'jindou_receiving_move'), 1);
    const api = await Api.of(node);
    await api.ok('/health');
    const token = { uid: 'ann', token: 't', device_flag: 1, device_level: 0 };
    for (const [path, body] of [['/route'], ['/user/token/', token],
      ['/message/send', {}], ['/channel/subscriber_add', {}]])
      assert.equal((await api.unchecked(path, body)).status, 503, path);
    const byMover = await fetch(`http://${node.http}/user/token`, {
      method: 'POST', body: JSON.stringify(token),
      headers: { token: node.token, 'user-agent': 'jindou-move' } });
    assert.equal(byMover.status, 200);
    await node.must('/import/conversations', { conversations: [] });
    await importMessage(node, 1);
    await complete(node);
    assert.equal((await node.history('ann', 'old', 2)).length, 1);
    assert.equal(await readiness(node), '503 move-complete');
    await node.kill(); // The mark is only in the log.

    await run(node, ...back.options);
    await becomes(node, '200');
    assert.equal(await loginReason(node), 1);
    await say(node, 'new', 'old', 2);
    await settle(node);
    assert.deepEqual(back.taken('msg.notify').map(textOf), ['new']);
    back.down();
    await say(node, 'pending', 'old', 2);
    await node.stop();

    // The webhook now has a backlog, and a position before the next import.
    await back.up();
    const count = back.requests.length;
    await run(node, receive, ...back.options);
    await importMessage(node, 1, 'older');
    await complete(node);
    await node.stop();
    assert.equal(back.requests.length, count);
    await run(node, ...back.options);
    await say(node, 'newer', 'older', 2);
    await back.hears('msg.notify', 'pending', 'newer');
    await settle(node);
    assert.ok(!back.taken('msg.notify').map(textOf).includes('hi'));
    assert.deepEqual(listing(join(node.root, 'data')), before);
  });

  it('a later run, a lost store and an old backup undo the mark', async (t) => {
    const node = besideV2(t);
    const backUp = async (name) => assert.equal((await verb(
      `--node.data-dir=${node.dataFolder}`, `--monitor.addr=${node.monitor}`,
      `--backup-to=${node.root}/${name}`)).code, 0);
    const restore = async (name) => {
      rmSync(join(node.dataFolder, 'store.db'), { force: true });
      assert.equal((await verb(`--node.data-dir=${node.dataFolder}`,
        `--restore-from=${node.root}/${name}`)).code, 0);
    };
    await run(node, receive);
    await importMessage(node, 1);
    await backUp('early');
    await complete(node);
    await backUp('late');
    await importMessage(node, 2);
    await node.kill();
    await refused(node, unfinished);

    await restore('late');
    await run(node);
    await node.stop();
    for (const x of ['store.db', 'store.made'])
      rmSync(join(node.dataFolder, x));
    await refused(node, notMoved);
    await restore('early');
    await refused(node, unfinished);

    // Without the data of v2, the store itself shows that it is incomplete.
    rmSync(join(node.root, 'data'), { recursive: true });
    await run(node, '--auth.token-auth-on=false');
    await logs(node, 'move-unfinished');
    assert.equal(await readiness(node), '503 move-unfinished');
    assert.notEqual(await loginReason(node), 1);
    assert.equal((await node.post('/message/send', {})).status, 503);
    await complete(node);
    assert.equal(await loginReason(node), 1);
  });

  it('an empty start can be chosen, until v2 is started again', async (t) => {
    const node = besideV2(t);
    await run(node, receive);
    await node.stop();
    await refused(node, notMoved);
    await run(node, receive);
    await complete(node);
    await node.stop();
    plant(node.root, [`${shard}/000002.log`], 600);
    await run(node);
    await logs(node, 'v2-data-nearby');
    await node.stop();
    plant(node.root, [`${shard}/OPTIONS-000003`], 600); // as a copy does
    await run(node);
    await node.stop();
    plant(node.root, [`${shard}/OPTIONS-000009`], 600);
    await refused(node, /v2 was started in .* after the move was complete/);
  });

  it('the store of a release still starts after the upgrade', async (t) => {
    const node = besideV2(t);
    node.dataFolder = join(node.root, 'data');
    cpSync(new URL('../../golden/data-v3/killed', import.meta.url),
      node.dataFolder, { recursive: true });
    for (const format of ['released', 'raised']) {
      await node.run();
      await logs(node, 'v2-data-nearby');
      assert.equal(await readiness(node), '200', format);
      await node.stop();
    }
  });

  it('the mark reaches all members, also one that was down', async (t) => {
    const cluster = await Cluster.plan(['--cluster.groups=2', receive,
      '--auth.token-auth-on=false']);
    t.after(() => cluster.discard());
    const [one, two, three] = cluster.nodes.map((x) => besideV2(t, x));
    const restart = async (node, ...options) => {
      await node.stop();
      node.more = [...node.more.filter((x) => x !== receive), ...options];
      await node.run();
    };
    await Promise.all(cluster.nodes.map((x) => x.run()));
    for (const x of cluster.nodes)
      await becomes(x, '503 receiving-move');
    // Only the node that responds has certainly applied the import.
    await importMessage(three, 1);
    await three.stop();
    await eventually(async () => (await two.post('/import/complete', {}))
      .status === 200, 'the mark', 60_000);
    await one.kill();
    await two.kill();

    for (const x of cluster.nodes)
      x.more = x.more.filter((option) => option !== receive);
    await refused(three, unfinished);
    three.more.push(receive);
    await Promise.all(cluster.nodes.map((x) => x.run()));
    await becomes(three, '503 move-complete');

    // A run at one member would stop the others, so their clients prevent it.
    const client = new Client('ann', 't');
    t.after(() => client.close());
    await becomes(one, '200');
    assert.equal((await client.login(one.tcp)).reason, 1);
    await eventually(async () => (await three.must('/user/onlinestatus',
      ['ann'])).some((x) => x.online), 'the online status', 60_000);
    const { body } = await three.post('/import/events', { events: [] });
    assert.match(body.msg, /clients are connected/);
    client.close();

    await restart(three);
    await becomes(three, '200');
    await eventually(async () => (await three.post('/channel/messagesync',
      { login_uid: '____system', ...group('old'), limit: 9 })).body.messages?.length,
    'the imported message', 60_000);
  });
});
