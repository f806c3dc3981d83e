// Exports and erases users, and searches the files of the nodes for their data.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, test } from 'node:test';

import { Api, base64, group, moved, plain, words } from '../support/api.mjs';
import { Client } from '../support/client5.mjs';
import { Cluster } from '../support/cluster.mjs';
import { failingWebhook } from '../support/failing_webhook.mjs';
import { NodeProcess, eventually } from '../support/node_process.mjs';
import { ask } from '../support/shell.mjs';

const quick = ['--cluster.groups=3', '--retention.interval=100ms'];
const ann = { uid: 'ann' };
const person = (channel_id) => ({ channel_id, channel_type: 1 });
const until = (probe, what) => eventually(probe, what, 60_000);

const say = (api, from_uid, channel, text, more) => api.ok('/message/send',
  { ...channel, from_uid, payload: base64(text), ...more });

const secretsIn = (node) => new Set(['store.db-wal', 'store.db']
  .map((x) => readFileSync(join(node.dataFolder, x), 'latin1')).join()
  .match(/<secret [\w ]+>/g));

async function login(t, node, uid, token) {
  const client = new Client(uid, token);
  t.after(() => client.close());
  return Object.assign(client, await client.login(node.tcp));
}

/** Reads all pages of an export, from each of `apis` in turn. */
async function exportOf(apis, uid, limit) {
  const lines = [];
  for (let page = 0, cursor; ; ++page) {
    const text = await apis[page % apis.length].ok('/user/export',
      { uid, limit, cursor });
    lines.push(...text.trimEnd().split('\n').map((x) => JSON.parse(x)));
    ({ cursor } = lines.pop());
    if (!cursor)
      return lines;
  }
}

async function reaches(api, ...states) {
  let last;
  await until(async () => {
    last = await api.unchecked('/user/erase_status', ann);
    return states.includes(last.body.state);
  }, states.join());
  return last.body;
}

/** Stores a present and a replaced value of ann's reaction, draft and profile. */
async function fillFeatures(api, message) {
  for (const age of ['old ', '']) {
    await api.ok('/reaction/set', { ...message, login_uid: 'ann', emoji: `<secret ${age}reaction>` });
    await api.ok('/conversation/settings', { ...group('team'), ...ann, draft: `<secret ${age}draft>` });
    await api.ok('/channel/profile', { ...person('ann'), name: `<secret ${age}name>` });
  }
  await api.ok('/reaction/set', { ...message, login_uid: 'ben', emoji: 'kept' });
}

/** Stores 7 messages that the erasure of ann deletes, and 2 that it keeps. */
async function fill(api) {
  for (const token of ['<secret old token>', '<secret token>'])
    await api.ok('/user/token', { ...ann, token });
  await api.ok('/import/messages', { channels: [moved(group('old'), 1, 1,
    { payload: base64('<secret import>') })] });
  await api.ok('/channel', { ...group('team'), subscribers: ['ann', 'ben'] });
  await api.ok('/channel/blacklist_add', { ...person('ann'), uids: ['eve'] });
  const { data } = await say(api, 'ben', group('team'), 'kept');
  await fillFeatures(api, { ...group('team'), message_id: data.message_idstr });
  await say(api, 'ann', group('team'), '<secret group>');
  await say(api, 'ann', group('team'), '<secret command>',
    { header: { sync_once: 1 } });
  const event = await api.stream(group('team'), 'streamed', 'ann');
  await api.ok(...event('delta', words('<secret stream>')));
  await say(api, 'ann', person('ben'), '<secret question>');
  await say(api, 'ben', person('ann'), '<secret reply>');
  await say(api, 'ben', person('ann'), '<secret chat command>',
    { header: { sync_once: 1 } });
  await say(api, 'ben', person('cem'), 'kept');
}

const chatsOf = async (api, uid) => (await api.ok('/conversation/sync',
  { uid, msg_count: 1 })).map((x) => x.channel_id).sort();

async function expectHidden(api) {
  assert.deepEqual(await exportOf([api], 'ann'), []);
  assert.deepEqual((await api.node.history('ben', 'team', 2))
    .map((x) => [x.from_uid, x.reactions.map((one) => one.uid)]), [['ben', ['ben']]]);
  assert.deepEqual(await api.node.history('ben', 'ann', 1), []);
  assert.deepEqual(await chatsOf(api, 'ben'), ['cem', 'team']);
}

describe('erasing users', { concurrency: true }, () => {
  test('a node exports a user, erases it, and leaves a new one alone', async (t) => {
    const node = await NodeProcess.startFor(t, ...quick, await failingWebhook(t));
    const api = await Api.of(node);
    await fill(api);
    const lines = await exportOf([api], 'ann');
    const all = (type) => lines.filter((x) => x.type === type);
    assert.deepEqual(all('message').map((x) => plain(x.stream_data ?? x.payload))
      .sort(), ['chat command', 'command', 'group', 'import', 'question',
      'reply', 'stream'].map((x) => `<secret ${x}>`));
    assert.deepEqual(['user', 'device', 'conversation', 'membership',
      'list_entry'].map((x) => all(x).length), [1, 1, 4, 1, 1]);
    assert.doesNotMatch(JSON.stringify(lines), /secret token/);
    await api.refuses(/cursor/, '/user/export', { ...ann, cursor: 'x' });
    await api.refuses(/system/, '/user/erase', { uid: '____system' });
    assert.equal((await api.ok('/user/erase_status', ann)).state, 'none');
    assert.deepEqual([all('reaction')[0].emoji, all('conversation_settings')[0].draft,
      all('profile')[0].name], ['reaction', 'draft', 'name'].map((x) => `<secret ${x}>`));
    // A replaced value can leave the files at any time.
    assert.equal([...secretsIn(node)].filter((x) => !x.includes('old ')).length, 11);

    await api.ok('/user/erase', ann);
    const { messages, chats, memberships } = await reaches(api, 'done');
    assert.deepEqual([messages, chats, memberships], [7, 1, 1]);
    assert.deepEqual([...secretsIn(node)], []);
    assert.doesNotMatch(node.output, /user.*\bann\b/);
    await expectHidden(api);

    await api.ok('/user/token', { ...ann, token: 'new' });
    await say(api, 'ben', person('ann'), 'new', { header: { sync_once: 1 } });
    assert.equal((await api.ok('/message/sync', { ...ann, limit: 9 })).length, 1);
    await say(api, 'ben', person('ann'), 'new');
    assert.deepEqual(await chatsOf(api, 'ann'), ['ben']);
    await node.erase('cem');
    assert.equal((await login(t, node, 'ann', 'new')).reason, 1);
    assert.equal((await node.history('ann', 'ben', 1)).length, 1);
  });

  test('a job survives a killed leader and waits for that member', async (t) => {
    // At this rate, the import below keeps the job busy for about 6 seconds.
    const cluster = await Cluster.start(...quick, '--retention.rate=100',
      '--retention.delete-rate=1000');
    t.after(() => cluster.discard());
    const apis = await Promise.all(cluster.nodes.map((x) => Api.of(x)));
    await fill(apis[0]);
    await apis[0].ok('/import/messages', { channels: [moved(group('big'), 1,
      1_600, { payload: base64('<secret of many>') })] });
    const lines = await exportOf([apis[1]], 'ann');
    assert.equal(lines.filter((x) => x.type === 'message').length, 1_607);
    assert.deepEqual(await exportOf(apis, 'ann', 100), lines);
    const client = await login(t, cluster.node(3), 'ann', '<secret token>');
    assert.equal(client.reason, 1);

    const { status, body } = await apis[1].call('/user/erase', ann);
    assert.deepEqual([status, body.state], [202, 'hiding']);
    await until(() => client.closed, 'the end of the session');
    assert.notEqual((await login(t, cluster.node(1), 'ann', '<secret token>'))
      .reason, 1);
    const deleted = await Promise.all(apis.map((x) =>
      x.counter('messages_deleted')));
    const away = deleted.indexOf(Math.max(...deleted)) + 1;
    await cluster.kill(away);
    const other = apis[away % 3];
    assert.ok((await reaches(other, 'erasing')).pending_nodes.includes(away));
    await expectHidden(other);

    await cluster.restart(away);
    assert.deepEqual((await reaches(other, 'done')).pending_nodes, []);
    for (const node of cluster.nodes)
      assert.deepEqual([...secretsIn(node)], []);
    await expectHidden(apis[away - 1]);
  });
});

test('a command with subscribers is exported and erased, and no chat is listed', async (t) => {
  const node = await NodeProcess.start(...quick);
  t.after(() => node.discard());
  const api = await Api.of(node);
  const command = (text, ...subscribers) =>
    say(api, 'shop', {}, text, { subscribers, header: { sync_once: 1 } });
  const texts = async (uid) => (await exportOf([api], uid, 1))
    .filter((x) => x.type === 'message').map((x) => plain(x.payload)).sort();
  await command('alone', 'ann');
  await command('both', 'ann', 'ben');
  await say(api, 'ann', person('cem'), 'chat');
  await say(api, 'ann', person('cem'), 'command', { header: { sync_once: 1 } });
  assert.deepEqual(await texts('ann'), ['alone', 'both', 'chat', 'command']);
  const names = async () => JSON.stringify(await ask(node, 'channels'));
  assert.match(await names(), /ann(?!el)/);
  await api.unchecked('/user/erase', ann);
  assert.equal((await reaches(api, 'erasing', 'done')).messages, 3);
  assert.deepEqual([await texts('ann'), await texts('ben')], [[], ['both']]);
  assert.doesNotMatch(await names(), /ann(?!el)/);
});

test('jobs that share their scans each erase only their own user', async (t) => {
  const node = await NodeProcess.startFor(t, ...quick);
  const leavers = Array.from({ length: 12 }, (_, i) => `leaver${i}`);
  const send = (from_uid, channel) =>
    node.must('/message/send', { ...channel, from_uid, payload: base64(from_uid) });
  await node.must('/channel', { ...group('team'), subscribers: [...leavers, 'stayer'] });
  for (const uid of [...leavers, 'stayer'])
    await Promise.all([send(uid, group('team')), send(uid, person('friend'))]);
  await Promise.all(leavers.map((uid) => node.post('/user/erase', { uid })));
  for (const uid of leavers) {
    const { messages, chats, memberships } = await until(async () => {
      const status = await node.must('/user/erase_status', { uid });
      return status.state !== 'hiding' && status;
    }, uid);
    assert.deepEqual([messages, chats, memberships], [2, 1, 1], uid);
  }
  const senders = (await node.history('stayer', 'team', 2)).map((x) => x.from_uid);
  assert.deepEqual(senders.filter(Boolean), ['stayer']);
  const chats = await node.must('/conversation/sync', { uid: 'friend', msg_count: 1 });
  assert.deepEqual(chats.map((x) => x.channel_id), ['stayer']);
});

test('a cluster takes hundreds of jobs at once, and finishes them after a kill', async (t) => {
  const cluster = await Cluster.start('--cluster.groups=6', '--retention.interval=100ms');
  t.after(() => cluster.discard());
  const [one] = cluster.nodes;
  const leavers = Array.from({ length: 150 }, (_, i) => `leaver${i}`);
  // A node can reject a call while it elects a leader.
  const call = (path, body) => until(async () => {
    const got = await one.post(path, body);
    return got.status < 400 && got.body;
  }, path);
  await call('/channel', { ...group('team'), subscribers: [...leavers, 'stayer'] });
  await Promise.all([...leavers, 'stayer'].map((uid) => call('/message/send',
    { ...group('team'), from_uid: uid, client_msg_no: uid, payload: base64(`<secret of ${uid}>`) })));
  // No job can end without this member, so all of them run at the same time.
  await cluster.kill(3);
  await Promise.all(leavers.map((uid) => call('/user/erase', { uid })));
  await cluster.restart(3);
  for (const uid of leavers)
    await eventually(async () => (await call('/user/erase_status', { uid })).state === 'done', uid, 180_000);
  for (const node of cluster.nodes)
    assert.deepEqual([...secretsIn(node)], ['<secret of stayer>']);
  const senders = (await one.history('stayer', 'team', 2)).map((x) => x.from_uid);
  assert.deepEqual(senders.filter(Boolean), ['stayer']);
});
