// Lists and erases the groups of a customer, and searches the files of the nodes for their data.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, test } from 'node:test';

import { Api, base64, group } from '../support/api.mjs';
import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { Cluster } from '../support/cluster.mjs';
import { failingWebhook } from '../support/failing_webhook.mjs';
import { NodeProcess, eventually } from '../support/node_process.mjs';
import { ask } from '../support/shell.mjs';

const quick = ['--cluster.groups=3', '--retention.interval=100ms', '--search.on=true', clientApiOn];
const ticket = group('acme:ticket');

const say = (api, channel, content, more) => api.ok('/message/send', { ...channel,
  from_uid: 'acme:ann', payload: base64(JSON.stringify({ type: 1, content })), ...more });

const secretsIn = (node) => [...new Set(readdirSync(node.dataFolder)
  .filter((x) => /^(store|search)\.db(-wal)?$/.test(x)).sort().reverse()
  .map((x) => readFileSync(join(node.dataFolder, x), 'latin1')).join().match(/<secret-\w+>/g))].sort();

const reaches = (api, channel, ...states) => eventually(async () => {
  const { body } = await api.unchecked('/channel/erase_status', channel);
  return states.includes(body.state) && body;
}, states.join(), 60_000);

async function allIds(apis, path, prefix, limit) {
  const ids = [];
  for (let n = 0, after = ''; after !== undefined; ++n) {
    const page = await apis[n % apis.length].ok(path, { prefix, after, limit });
    ids.push(...page.channel_ids ?? page.uids);
    after = page.next;
  }
  return ids;
}

async function fill(api) {
  await api.ok('/channel', { ...ticket, subscribers: ['acme:ann', 'acme:ben', 'acme:former'] });
  await api.ok('/channel/observer_add', { ...ticket, observers: ['acme:olga'] });
  await api.ok('/channel/profile', { ...ticket, name: '<secret-name>' });
  await api.ok('/channel/settings', { ...ticket, labels: ['<secret-label>'] });
  await api.ok('/conversation/settings', { ...ticket, uid: 'acme:former', draft: '<secret-draft>' });
  await api.ok('/channel/subscriber_remove', { ...ticket, subscribers: ['acme:former'] });
  const { data } = await say(api, ticket, '<secret-text>', { client_msg_no: 'first', once: 1 });
  await api.ok('/reaction/set',
    { ...ticket, message_id: data.message_idstr, login_uid: 'acme:ben', emoji: '<secret-emoji>' });
  await say(api, ticket, '<secret-command>', { header: { sync_once: 1 } });
}

describe('erasing groups', { concurrency: true }, () => {
  test('a node erases a group, and its id begins a new generation', async (t) => {
    const node = await NodeProcess.startFor(t, ...quick, await failingWebhook(t));
    const api = await Api.of(node);
    await node.addUsers('acme:ben');
    await fill(api);
    const ben = new ClientApi(node, 'acme:ben');
    const session = await node.login('acme:ben');
    t.after(() => session.close());
    const { cursor } = await ben.ok('/conversation/sync', { cursor: '' });
    assert.equal((await api.ok('/channel/erase_status', ticket)).state, 'none');
    assert.deepEqual(await allIds([api], '/user/list', 'acme:', 3),
      ['acme:ann', 'acme:ben', 'acme:former', 'acme:olga']);
    assert.equal(secretsIn(node).length, 6);

    await api.ok('/channel/erase', ticket);
    assert.deepEqual(await node.history('acme:ben', ticket.channel_id, 2), []);
    assert.deepEqual((await ben.ok('/channel/get', { channels: [ticket] })).channels, []);
    assert.deepEqual(await allIds([api], '/channel/list', ''), []);
    const { generation, files_pending } = await reaches(api, ticket, 'done');
    assert.deepEqual([generation, files_pending, secretsIn(node)], [1, 0, []]);
    assert.deepEqual(await allIds([api], '/user/list', 'acme:'), ['acme:ben']);
    await eventually(() => session.recvs.some((x) => x.text.includes('conversationUpdate')), 'the notice');

    await api.ok('/channel', { ...ticket, subscribers: ['acme:ann', 'acme:ben'] });
    await say(api, ticket, '<secret-text>', { client_msg_no: 'first', once: 1 });
    const page = await ben.ok('/conversation/sync', { cursor });
    assert.equal(page.reset_reason, 'too_old');
    assert.deepEqual(page.conversations.map((x) => [x.generation, x.hidden_to_seq, x.last_msg_seq, x.unread]),
      [[1, 1, 2, 1]]);
    const [row] = (await ben.ok('/channel/get', { channels: [ticket] })).channels;
    assert.deepEqual([row.generation, row.name, row.labels], [1, '', undefined]);

    await ask(node, 'erase-group acme:ticket');
    assert.equal((await api.ok('/channel/erase_status', ticket)).generation, 2);
    assert.match(JSON.stringify(await ask(node, 'recent actions')), /erase the group acme:ticket/);
  });

  test('an erased user and an erased ticket leave nothing in its notes', async (t) => {
    const node = await NodeProcess.startFor(t, ...quick);
    const api = await Api.of(node);
    const [leaver, member] = ['<secret-observer>', '<secret-member>'];
    await api.ok('/channel', { ...ticket, subscribers: ['acme:ann', member] });
    await api.ok('/channel/observer_add', { ...ticket, observers: [leaver] });
    await api.ok('/channel/profile', { ...ticket, name: '<secret-name>' });
    await api.ok('/channel/notes_set', { ...ticket, uids: ['acme:ann', member, leaver] });
    const notes = group((await api.ok('/channel/get', { channels: [ticket] })).channels[0].notes_group);
    await api.ok('/conversation/settings', { ...notes, uid: member, draft: '<secret-draft>' });
    await say(api, notes, '<secret-text>');
    await say(api, notes, '<secret-command>', { header: { sync_once: 1 } });
    await say(api, notes, '<secret-own>', { from_uid: leaver });
    assert.equal(secretsIn(node).length, 7);

    await node.post('/user/erase', { uid: leaver });
    await eventually(async () => (await api.ok('/user/erase_status', { uid: leaver })).state === 'done',
      'the erasure', 60_000);
    assert.deepEqual(secretsIn(node), ['command', 'draft', 'member', 'name', 'text'].map((x) => `<secret-${x}>`));
    await api.ok('/channel/erase', ticket);
    await reaches(api, ticket, 'done');
    assert.deepEqual(secretsIn(node), []);
  });

  test('an erased group leaves no note and no uid in any Raft group, and support does not find it', async (t) => {
    const node = await NodeProcess.startFor(t, '--retention.interval=100ms', '--storage.fold-age=1h', '--moderation.on', clientApiOn);
    const api = await Api.of(node);
    await api.ok('/channel', { ...ticket, subscribers: ['acme:ann', 'acme:ben', '<secret-sender>'] });
    await api.ok('/channel/blacklist_add', { ...ticket, uids: ['<secret-denied1>', '<secret-denied2>'] });
    const { data } = await say(api, ticket, 'Hi', { from_uid: 'acme:ben' });
    await say(api, ticket, 'Hello', { from_uid: '<secret-sender>' });
    const { report_id } = await api.ok('/report/create',
      { ...ticket, login_uid: 'acme:ann', reason: 'spam', note: '<secret-note>', message_id: data.message_idstr });
    await api.ok('/report/resolve', { report_ids: [report_id], actions: [], note: '<secret-verdict>' });
    const seenBySupport = async () => [(await ask(node, 'channel acme:ticket/2')).exists,
      (await ask(node, 'channel acme:ticket/2 members')).exists,
      JSON.stringify(await ask(node, 'find acme:ticket')).includes('acme:ticket/2')];
    assert.deepEqual(await seenBySupport(), ['yes', 'yes', true]);

    await api.ok('/channel/erase', ticket);
    assert.deepEqual(await seenBySupport(), ['no', 'no', false]);
    await reaches(api, ticket, 'done');
    assert.deepEqual(secretsIn(node), []);
    await api.ok('/channel', ticket);
    assert.deepEqual(await seenBySupport(), ['yes', 'yes', true]);
  });

  test('the jobs of a customer survive a killed leader and wait for that member', async (t) => {
    const cluster = await Cluster.start(...quick);
    t.after(() => cluster.discard());
    const apis = await Promise.all(cluster.nodes.map((x) => Api.of(x)));
    await fill(apis[0]);
    const ids = Array.from({ length: 40 }, (_, i) => `acme:t${100 + i}`);
    await Promise.all([...ids, 'acme2:t'].map((id) =>
      apis[1].ok('/channel', { ...group(id), subscribers: ['acme:ann'] })));
    const listed = await allIds(apis, '/channel/list', 'acme:', 7);
    assert.deepEqual(listed, [...ids, ticket.channel_id]);

    await Promise.all(listed.map((id) => apis[1].ok('/channel/erase', group(id))));
    await cluster.kill(1);
    assert.ok((await reaches(apis[2], ticket, 'erasing')).pending_nodes.includes(1));
    await cluster.restart(1);
    for (const id of listed)
      await reaches(apis[2], group(id), 'done');
    for (const node of cluster.nodes)
      assert.deepEqual(secretsIn(node), []);
    assert.deepEqual(await allIds(apis, '/channel/list', 'acme'), ['acme2:t']);
    const { conversations } = await apis[0].ok('/conversation/sync', { uid: 'acme:ann', cursor: '' });
    assert.deepEqual(conversations.map((x) => x.channel_id), ['acme2:t']);
  });
});
