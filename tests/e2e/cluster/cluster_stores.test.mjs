// Tests the stores of a cluster: a bootstrap from old data, joining with an
// empty directory, and the repair of corrupt messages.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, test } from 'node:test';
import { fileURLToPath } from 'node:url';

import { Client } from '../support/client5.mjs';
import { Cluster } from '../support/cluster.mjs';
import { readAll } from '../support/golden_talk.mjs';
import { NodeProcess, eventually } from '../support/node_process.mjs';
import { StoreFile } from '../support/store_file.mjs';

const golden = fileURLToPath(new URL('../../golden/data-v3', import.meta.url));
const small = ['--cluster.groups=2', '--auth.token-auth-on=false'];
const patience = 60_000;

const maintain = (node, ...args) => new Promise((done) => {
  execFile(node.program, [`--node.data-dir=${node.dataFolder}`, ...args],
    (error, _, stderr) => done({ status: error ? error.code : 0, stderr }));
});

async function backUp(node, status = 0) {
  const dir = join(node.dataFolder, 'backup');
  const res = await maintain(node, `--monitor.addr=${node.monitor}`,
    '--backup-to', dir);
  assert.equal(res.status, status, res.stderr);
  return { dir, said: res.stderr };
}

/**
 * Sends the texts from user a to user b, each with its text as the client
 * message number. Returns the last sequence number.
 */
async function say(node, ...texts) {
  const client = new Client('a', '');
  try {
    assert.equal((await client.login(node.tcp)).reason, 1);
    let ack;
    for (const text of texts) {
      ack = await client.send(text, 'b', 1, { clientMsgNo: text });
      assert.equal(ack.reason, 1);
    }
    return ack.seq;
  } finally {
    client.close();
  }
}

const said = async (node) => (await node.history('a', 'b', 1))
  .map((x) => Buffer.from(x.payload, 'base64').toString());

const logs = (node, words) =>
  eventually(() => words.test(node.output), String(words), patience);

/**
 * Restarts a node with a flipped bit in the message `text`. The clean stop puts
 * that message into a state checkpoint first.
 */
async function damage(node, text) {
  await node.stop();
  const file = new StoreFile(node.dataFolder);
  file.find(Buffer.from(text)).forEach((at) => file.flip(at));
  await node.run();
  await node.ready();
}

function withCluster(options, body) {
  return async () => {
    const cluster = await Cluster.plan(options);
    try {
      await body(cluster, ...cluster.nodes);
    } finally {
      await cluster.discard();
    }
  };
}

describe('stores of a cluster', { concurrency: true }, () => {
  test('data of store format 3 bootstraps, and empty nodes join',
    withCluster([], async (cluster, one, two, three) => {
      cpSync(join(golden, 'killed'), one.dataFolder, { recursive: true });
      await assert.rejects(one.run());
      await logs(one, /but cluster\.id is e2e/);
      for (const node of cluster.nodes)
        [, node.clusterId] = /belongs to cluster (\w+)/.exec(one.output);
      await one.run();
      await one.ready();
      const groups = /keeps the (\d+) groups/.exec(one.output)?.[1] ?? 32;
      two.more = three.more = [`--cluster.groups=${groups}`];
      await cluster.run();
      const { read } = JSON.parse(readFileSync(join(golden, 'read.json')));
      assert.deepEqual(await readAll(three), read.killed);
    }));

  test('a corrupt message is repaired, and the last member continues alone',
    withCluster(small, async (cluster, one, two, three) => {
      const texts = ['first', 'needle', 'third'];
      await cluster.run();
      await say(two, ...texts);
      await damage(two, 'needle');
      await said(two);
      await logs(two, /\[message-repaired\]/);
      // The node writes that line before it takes the message off its list.
      await eventually(async () => await two.metric('jindou_messages_damaged') === 0,
        'the end of the repair');
      assert.deepEqual(await said(two), texts);
      const shown = await two.metrics();
      assert.match(shown, /^jindou_messages_repaired_total 1$/m);
      assert.match(shown, /^jindou_groups_damaged 0$/m);
      assert.doesNotMatch(shown, /^jindou_messages_damaged 1$/m);

      await Promise.all([one.kill(), three.kill()]);
      await eventually(async () => (await two.readiness()).status !== 200,
        'the loss of the majority', patience);
      const copy = await backUp(two, 65);
      assert.match(copy.said, /may lack acknowledged messages/);
      const last = new NodeProcess(small);
      try {
        const restore = (...more) =>
          maintain(last, '--restore-from', copy.dir, ...more);
        assert.match((await restore()).stderr, /--alone/);
        assert.equal((await restore('--alone')).status, 0);
        await last.run();
        assert.equal(await say(last, 'needle', 'fourth'), 4);
        assert.deepEqual(await said(last), [...texts, 'fourth']);
      } finally {
        await last.discard();
      }
    }));

  test('empty nodes join a single node that lacks a message',
    withCluster(small, async (cluster, one, two, three) => {
      const single = await NodeProcess.start(...small, '--cluster.id=e2e');
      try {
        await say(single, 'first', 'needle', 'third');
        await single.stop();
        cpSync(join(single.dataFolder, 'store.db'),
          join(one.dataFolder, 'store.db'));
      } finally {
        await single.discard();
      }
      await one.run();
      await one.ready();
      await damage(one, 'needle');
      assert.deepEqual(await said(one), ['first', 'third']);
      await cluster.run();
      assert.equal(await say(three, 'third', 'fourth'), 4);
      assert.deepEqual(await said(two), ['first', 'third', 'fourth']);
    }));

  test('a single node follows its options on duplicates', async () => {
    const node = await NodeProcess.start(...small);
    try {
      assert.equal(await say(node, 'again', 'again'), 1);
      await node.stop();
      node.options = [...small, '--storage.dedupe-age=1s'];
      await node.run();
      await eventually(async () => await say(node, 'again') === 2,
        'the end of the window', patience);
    } finally {
      await node.discard();
    }
  });
});
