// The responses of the catch-up and of /message/extra/sync.
// Part of `make test`.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { after, before, test } from 'node:test';

import { Api } from '../support/api.mjs';
import { NodeProcess } from '../support/node_process.mjs';
import { verb } from '../support/verbs.mjs';

const options = ['--cluster.groups=2', '--storage.reserve-bytes=0'];
const group = (channel_id) => ({ channel_id, channel_type: 2 });
let node;

before(async () => { node = await NodeProcess.start(...options); });
after(() => node.discard());

const sync = (uid, cursor, more, at = node) =>
  at.must('/conversation/sync', { uid, cursor, msg_count: 1, ...more });
const send = async (to, more) =>
  (await node.must('/message/send', { ...to, payload: btoa('{}'), ...more })).data;

test('names what has changed, and the chats that are gone', async () => {
  for (const id of ['quiet', 'read', 'recall', 'left', 'reset', 'deleted']) {
    await node.must('/channel', { ...group(id), subscribers: ['ann', 'ben'] });
    await send(group(id));
  }
  const first = await sync('ann', '');
  assert.deepEqual([first.conversations.length, first.reset, first.more], [6, 1, 0]);
  await node.must('/conversations/clearUnread', { uid: 'ann', ...group('read') });
  await node.must('/conversations/clearUnread', { uid: 'ben', ...group('quiet') });
  await node.must('/message/delete', { ...group('recall'), message_seqs: [1] });
  await node.must('/channel/subscriber_remove', { ...group('left'), subscribers: ['ann'] });
  await node.must('/channel/subscriber_add', { ...group('reset'), subscribers: ['x'], reset: 1 });
  await node.must('/conversations/delete', { uid: 'ann', ...group('deleted') });
  await node.must('/channel', { ...group('empty'), subscribers: ['ann'] });
  await send({ channel_id: 'ann', channel_type: 1, from_uid: 'ben' });
  const next = await sync('ann', first.cursor);
  assert.deepEqual(next.conversations.map((x) => `${x.channel_id} ${x.changes}`),
    ['ben messages,conversation', 'empty members,conversation', 'read conversation',
      'recall messages,extras']);
  assert.deepEqual(next.removed.map((x) => `${x.channel_id} ${x.reason}`),
    ['deleted deleted', 'left left', 'reset left']);
  await send(group('reset'));
  const idle = await sync('ann', next.cursor);
  assert.deepEqual([idle.conversations, idle.removed, idle.reset], [[], [], 0]);
  assert.ok(Array.isArray(await sync('ann')), 'a call without a cursor');
});

test('names new profiles, roles and settings only to those whom they concern', async () => {
  const trip = await node.must('/channel/create',
    { login_uid: 'ida', request_id: 'r', subscribers: ['jon', 'kim'] });
  await send({ channel_id: 'jon', channel_type: 1, from_uid: 'ida' });
  const cursors = {};
  const named = async (uid) => {
    const res = await sync(uid, cursors[uid] ?? '');
    cursors[uid] = res.cursor;
    return res.conversations.map((x) => `${x.channel_type} ${x.changes}`).join();
  };
  const namedByAll = () => Promise.all(['ida', 'jon', 'kim'].map(named));
  await namedByAll();
  for (const [path, body, expected] of [
    ['/channel/profile', { ...trip, name: 'Trip' }, Array(3).fill('2 profile')],
    ['/channel/profile', { ...trip, name: 'Trip' }, ['', '', '']],
    ['/channel/profile', { channel_id: 'ida', channel_type: 1, name: 'Ida' }, ['', '1 profile', '']],
    ['/channel/role', { ...trip, member_uid: 'kim', role: 2 }, Array(3).fill('2 members')],
    ['/conversation/settings', { ...trip, uid: 'jon', mute: 1 }, ['', '2 conversation', '']],
    ['/conversation/settings', { ...trip, uid: 'jon', mute: 0 }, ['', '2 conversation', '']],
    ['/channel/delete', trip, Array(3).fill('2 profile,members')]]) {
    await node.must(path, body);
    assert.deepEqual(await namedByAll(), expected, `${path} ${JSON.stringify(body)}`);
  }
});

test('pages through more chats than one read takes', async () => {
  const ids = Array.from({ length: 140 }, (_, i) => `c${100 + i}`);
  await Promise.all(ids.map((x) => node.must('/channel', { ...group(x), subscribers: ['many'] })));
  let cursor = '';
  async function round(page_size) {
    const named = [];
    for (let more = 1; more;) {
      const res = await sync('many', cursor, { page_size });
      named.push(...[...res.conversations, ...res.removed].map((x) => x.channel_id));
      ({ cursor, more } = res);
    }
    return named.sort();
  }
  assert.deepEqual(await round(128), ids);
  const changed = [0, 127, 128, 129, 139].map((i) => ids[i]);
  for (const [i, x] of changed.entries())
    await (i % 2 ? send(group(x))
      : node.must('/channel/subscriber_remove', { ...group(x), subscribers: ['many'] }));
  assert.deepEqual(await round(2), changed);
});

test('rejects a malformed cursor and that of another user', async () => {
  const { cursor } = await sync('ann', '');
  for (const wrong of [{ cursor: 'x' }, { cursor: cursor.slice(4) }, { cursor: 'A'.repeat(1e5) },
    { cursor, uid: 'ben' }]) {
    const { status, body } = await node.post('/conversation/sync', { uid: 'ann', ...wrong });
    assert.deepEqual([status, body.code], [400, 'invalid_cursor']);
    Api.check(body, 'paths', '/conversation/sync', 'post', 'responses', '4XX', 'content', 'application/json');
  }
  for (const wrong of [{ cursor: 5 }, { cursor, page: 2 }, { cursor, only_unread: 1 }])
    assert.equal((await node.post('/conversation/sync', { uid: 'ann', ...wrong })).status, 400);
});

test('starts again in a restored store and in another one', async (t) => {
  await node.must('/channel', { ...group('kept'), subscribers: ['rex'] });
  const { cursor } = await sync('rex', '');
  const backup = join(node.dataFolder, 'backup');
  const [restored, other] = [new NodeProcess(options), new NodeProcess(options)];
  t.after(() => Promise.all([restored.discard(), other.discard()]));
  for (const [of, ...args] of [[node, `--monitor.addr=${node.monitor}`, '--backup-to', backup],
    [restored, '--restore-from', backup]])
    assert.equal((await verb(`--node.data-dir=${of.dataFolder}`, ...args)).code, 0);
  for (const [at, reason, chats] of [[restored, 'content_epoch', 1], [other, 'other_store', 0]]) {
    await at.run();
    const res = await sync('rex', cursor, {}, at);
    assert.deepEqual([res.reset, res.reset_reason, res.conversations.length], [1, reason, chats]);
    assert.equal((await sync('rex', res.cursor, {}, at)).reset, 0);
  }
});

test('lists edits, recalls and finished streams in their order', async () => {
  const g = group('extras');
  await node.must('/channel', { ...g, subscribers: ['ann'] });
  const streamed = await send(g, { is_stream: 1, client_msg_no: 's' });
  const [edited, recalled] = [await send(g), await send(g)];
  let events = 0;
  const event = (event_type, payload, more) => node.must('/message/event',
    { ...g, client_msg_no: 's', event_id: `${++events}`, event_type, payload, ...more });
  await event('stream.delta', { kind: 'text', delta: 'a "long" ' });
  await event('stream.delta', { kind: 'text', delta: 'secret' },
    { event_key: 'thought', visibility: 'private' });
  await node.must('/message/delete', { ...g, message_seqs: [3] });
  await event('stream.delta', { kind: 'text', delta: 'answer' });
  await event('stream.close', { end_reason: 2 });
  await node.must('/message/update', { ...g, message_id: edited.message_idstr, request_id: 'r',
    expected_version: '0', expected_content_epoch: '0', payload: btoa('{"n":1}') });
  const ask = (more) => node.post('/message/extra/sync', { ...g, login_uid: 'ann', ...more });
  const { body } = await ask();
  assert.deepEqual(body.extras.map((x) => [x.message_id, x.revoke ?? atob(x.content_edit)]), [
    [recalled.message_idstr, 1],
    [streamed.message_idstr, JSON.stringify({ type: 1, content: 'a "long" answer' })],
    [edited.message_idstr, '{"n":1}']]);
  assert.deepEqual([body.extras[1].end_reason, body.more, body.extra_version],
    [2, 0, body.extras[2].extra_version]);
  assert.ok(Math.abs(body.extras[1].edited_at - Date.now() / 1_000) < 600);
  assert.deepEqual((await ask({ extra_version: body.extras[0].extra_version, limit: 1 })).body,
    { extras: [body.extras[1]], extra_version: body.extras[1].extra_version, more: 1,
      hidden_to_seq: 0 });
  assert.equal((await ask({ login_uid: 'stranger' })).status, 403);
  await node.must('/channel/purge', g);
  const purged = (await ask()).body;
  assert.deepEqual([purged.extras, purged.hidden_to_seq], [[], 3]);
  assert.ok(purged.extra_version > body.extra_version);
});
