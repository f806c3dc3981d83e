// Makes each background service throw once, while it has work. The node goes on, the supervisor
// restarts the service, and the work is completed. Each test has a node of its own.
import assert from 'node:assert/strict';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, test } from 'node:test';

import { BackEnd, say } from '../support/back_end.mjs';
import { BackupBucket, safeOffsite } from '../support/backup_bucket.mjs';
import { basesIn, loggedBytes } from '../support/backup_log.mjs';
import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { Cluster } from '../support/cluster.mjs';
import { exportedText } from '../support/export.mjs';
import { send, team, upload } from '../support/file_nodes.mjs';
import { binFolder, eventually, NodeProcess } from '../support/node_process.mjs';
import { planNode, post, startTeam } from '../support/offsite_nodes.mjs';
import { PushProviders } from '../support/push_providers.mjs';
import { peer, say as sayWithRedDot } from '../support/pushes.mjs';
import { reminderFor, remindersOn } from '../support/reminders.mjs';
import { ask } from '../support/shell.mjs';
import { damage } from '../support/verbs.mjs';

/** Chooses the program in which a service throws at the end of a handler if its file exists. */
function allowFaults(node) {
  node.program = join(binFolder, '../tests/failing_services');
  node.env = { JINDOU_MUTANT: 'service-throws', JINDOU_TEST_FAULT: join(node.dataFolder, 'throw-') };
}

async function startNode(t, ...options) {
  const node = new NodeProcess(['--cluster.groups=2', '--storage.reserve-bytes=0', ...options]);
  t.after(() => node.discard());
  allowFaults(node);
  await node.run();
  await node.addUsers('ann', 'ben');
  await node.must('/channel', { ...team, subscribers: ['ann', 'ben'] });
  return node;
}

const servicesOf = async (node) => (await ask(node, 'services', 'look')).rows;
const command = async (client, cmd, channels) => (await client.send(
  JSON.stringify({ type: 99, cmd, param: { channels } }), '____system', 1, { flags: 1 })).reason;
const notice = (client, matches) => eventually(
  () => client.recvs.map((x) => JSON.parse(x.text)).find(matches), String(matches));

/** Each case calls `fail(node)` before the work that its service must complete. */
const cases = {
  async 'file-sweeper'(t, fail) {
    const node = await startNode(t, clientApiOn, '--files.dir=files', '--files.delete-delay=1s');
    const [kept, recalled] = [await upload(node, 'ann'), await upload(node, 'ann')];
    await send(node, 'ann', recalled);
    await send(node, 'ann', kept);
    await node.must('/message/delete', { ...team, login_uid: 'ann', message_seqs: [1] });
    fail(node);
    const has = (key) => existsSync(join(node.dataFolder, 'files', key));
    await eventually(() => !has(recalled), 'the deletion', 180_000);
    assert.ok(has(kept));
  },

  async 'message-repair'(t, fail) {
    const cluster = await Cluster.plan(['--cluster.groups=1']);
    t.after(() => cluster.discard());
    const node = cluster.nodes[1];
    allowFaults(node);
    await cluster.run();
    await say(node, 'needle');
    await node.stop();
    damage(node.dataFolder, 'needle');
    await cluster.run();
    fail(node);
    await eventually(async () => (await node.history('ann', 'ben', 1))[0]?.payload === btoa('needle'),
      'the repaired message');
  },

  async 'admin-actions'(t, fail) {
    const node = await startNode(t);
    fail(node);
    await ask(node, 'ban mallory');
    const file = join(node.dataFolder, 'admin-actions');
    await eventually(() => existsSync(file) && readFileSync(file).includes('ban mallory'), 'the file');
  },

  async 'backup-log'(t, fail) {
    const folder = mkdtempSync(join(tmpdir(), 'jindou-backups-'));
    const node = await startNode(t, `--backup.dir=${folder}`, '--backup.free-bytes-min=0');
    t.after(() => rmSync(folder, { recursive: true }));
    await eventually(() => basesIn(folder).length > 0, 'the first backup');
    await say(node, 'before');
    fail(node);
    await node.says(/\[service-failed\]/);
    await say(node, 'after');
    await eventually(() => /before[^]*after/.test(loggedBytes(folder)), 'both messages');
  },

  async backups(t, fail) {
    const folder = mkdtempSync(join(tmpdir(), 'jindou-backups-'));
    const node = await startNode(t, `--backup.dir=${folder}`, '--backup.interval=1s', '--backup.free-bytes-min=0');
    t.after(() => rmSync(folder, { recursive: true }));
    fail(node);
    await node.says(/\[service-failed\]/);
    const before = readdirSync(folder);
    await eventually(() => readdirSync(folder).some(
      (x) => !before.includes(x) && existsSync(join(folder, x, 'backup.txt'))), 'a new backup');
  },

  async 'backup-comparison'(t, fail) {
    const folder = mkdtempSync(join(tmpdir(), 'jindou-backups-'));
    const node = await startNode(t, `--backup.dir=${folder}`, '--backup.free-bytes-min=0');
    t.after(() => rmSync(folder, { recursive: true }));
    fail(node);
    await node.says(/\[service-failed\]/);
    assert.equal(await node.metric('jindou_backup_conflict'), 0);
  },

  async offsite(t, fail) {
    const bucket = await BackupBucket.start(t);
    const node = planNode(t, bucket.options);
    allowFaults(node);
    await safeOffsite(await startTeam(node));
    await post(node, 'hello');
    fail(node);
    await node.says(/\[service-failed\]/);
    await safeOffsite(node);
    assert.equal(bucket.names(/-base-/).length, 1);
  },

  async retention(t, fail) {
    const node = await startNode(t, '--retention.interval=100ms', '--storage.cut-age=20ms', '--storage.fold-age=100ms');
    for (const text of ['a', 'b', 'c'])
      await say(node, text, 'team', 2);
    fail(node);
    await node.must('/channel/purge', team);
    await eventually(async () => (await node.must('/retention/get', team)).removed_to_seq === 3, 'the removal');
  },

  async webhooks(t, fail) {
    const backEnd = await BackEnd.start(t);
    const node = await startNode(t, ...backEnd.options);
    backEnd.answer = () => {
      backEnd.answer = () => 200;
      fail(node);
      return 'hang';
    };
    await say(node, 'first');
    await say(node, 'second');
    await backEnd.hears('msg.notify', 'first', 'second');
  },

  async push(t, fail) {
    const providers = await PushProviders.start();
    t.after(() => providers.close());
    const node = await startNode(t, clientApiOn, ...providers.options(['apns'], { delay: '1s', 'preview-on': true }));
    const device = providers.device('apns');
    await new ClientApi(node, 'ben').ok('/push/register', device.registration);
    await sayWithRedDot(node, 'ann', peer('ben'), 'hello');
    fail(node);
    assert.equal((await device.next()).body, 'hello');
  },

  async reminders(t, fail) {
    const backEnd = await BackEnd.start(t);
    const node = await startNode(t, ...remindersOn(backEnd, '1s'));
    backEnd.answer = () => {
      backEnd.answer = () => 200;
      fail(node);
      return 'hang';
    };
    await sayWithRedDot(node, 'ann', peer('ben'), 'hello');
    assert.equal((await reminderFor(backEnd, 'ben')).id, backEnd.requests[0].body.id);
  },

  async notices(t, fail) {
    const node = await startNode(t, clientApiOn);
    const ben = await node.login('ben');
    fail(node);
    await node.must('/channel/profile', { ...team, name: 'Team' });
    await notice(ben, (x) => x.cmd === 'channelUpdate');
  },

  async marks(t, fail) {
    const node = await startNode(t, clientApiOn);
    await say(node, '{}', 'team', 2);
    const ben = await node.login('ben');
    const mark = () => command(ben, 'markRead', [{ ...team, read_seq: 1 }]);
    fail(node);
    assert.notEqual(await mark(), 1, 'the command in progress gets an error');
    await eventually(async () => await mark() === 1, 'the repeated command');
    const { receipts } = await node.must('/channel/receipts', { ...team, login_uid: 'ann' });
    assert.equal(receipts.find((x) => x.uid === 'ben').read_seq, 1);
  },

  async watching(t, fail) {
    const node = await startNode(t, clientApiOn, '--client-api.presence-interval=0s');
    await say(node, '{}', 'team', 2);
    assert.equal(await command(await node.login('ben'), 'watchPresence', [{ ...team, uid: 'ann' }]), 1);
    fail(node);
    await node.says(/\[service-failed\]/);
    await node.login('ann');
    await notice(node.clients[0], (x) => x.cmd === 'onlineStatus' && x.param.online === 1);
  },

  async search(t, fail) {
    const node = await startNode(t, clientApiOn, '--search.on=true', '--client-api.calls-per-second=0');
    fail(node);
    await sayWithRedDot(node, 'ann', team, 'a needle');
    await node.says(/\[service-failed\]/);
    await eventually(async () => (await new ClientApi(node, 'ben').call('/message/search',
      { payload: { content: 'needle' } })).body.total === 1, 'the hit');
  },

  async 'message-scans'(t, fail) {
    const node = await startNode(t, '--storage.cut-age=20ms');
    await node.must('/message/send', { ...team, from_uid: 'ann', payload: btoa('a'), client_msg_no: 'n1' });
    fail(node);
    const found = async () => (await ask(node, 'find n1').catch(() => {}))?.rows.some((x) => x.kind === 'message');
    await found();
    await eventually(found, 'the repeated scan');
  },

  async erasure(t, fail) {
    const node = await startNode(t, '--retention.interval=100ms', '--storage.cut-age=20ms');
    await say(node, 'private words', 'team', 2);
    const asked = node.post('/user/erase', { uid: 'ann' });
    await eventually(async () => (await node.post('/user/erase_status', { uid: 'ann' })).body.state, 'the job');
    fail(node);
    await asked;
    await eventually(async () => (await node.must('/user/erase_status', { uid: 'ann' })).state === 'done', 'the end');
    assert.ok(!readFileSync(join(node.dataFolder, 'store.db')).includes('private words'));
  },

  async exports(t, fail) {
    const node = await startNode(t);
    await say(node, 'my words', 'team', 2);
    const page = () => node.post('/user/export', { uid: 'ann' });
    fail(node);
    assert.notEqual((await page()).status, 200, 'the request in progress gets an error');
    await eventually(async () => (await page()).status === 200, 'the repeated request');
    assert.ok((await exportedText(node, 'ann')).includes(btoa('my words')));
  },

  async repairs(t, fail) {
    const node = await startNode(t, clientApiOn);
    const crowd = { channel_id: 'crowd', channel_type: 2 };
    const subscribers = Array.from({ length: 4_000 }, (_, i) => `member${i}`);
    const members = async () => (await node.post('/channel/members', { ...crowd, login_uid: 'member0' })).body.members ?? [];
    const ended = node.post('/channel', { ...crowd, subscribers }).catch(() => {});
    await eventually(async () => (await members()).length > 0, 'the first step');
    await node.kill();
    await ended;
    await node.run();
    fail(node);
    for (const { uid } of await members())
      await eventually(async () => (await node.must('/conversation/channels', { uid })).length === 1, uid);
  },

  async alerts(t, fail) {
    const receiver = await BackEnd.start(t);
    const node = await startNode(t, `--alerts.webhook-url=${receiver.url}`);
    fail(node);
    await eventually(() => receiver.requests.some(
      (x) => x.body.begun.some((one) => /JindouService/.test(one.alert))), 'the alert about its own failure');
  },
};

describe('a service that throws once', { concurrency: 4 }, () => {
  for (const [name, run] of Object.entries(cases))
    test(name, async (t) => {
      let node;
      await run(t, (x) => {
        node = x;
        writeFileSync(node.env.JINDOU_TEST_FAULT + name, '');
      });
      const row = await eventually(async () => (await servicesOf(node)).find(
        (x) => x.name === name && x.restarts > 0 && x.state === 'running'), 'the restart');
      assert.match(row.last_error, /\S/);
      assert.match(node.output, new RegExp(`\\[service-failed\\].* ${name} .*a test has asked`));
      assert.equal(await node.metric('jindou_service_failures_total'), 1);
      assert.deepEqual((await servicesOf(node)).map((x) => x.name).sort(), Object.keys(cases).sort());
    });
});
