// Edits and deletes messages through the HTTP API, on one node and on three.
// Part of `make test`.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { after, before, describe, test } from 'node:test';

import { Api, base64, group, moved, movedId, plain, words } from '../support/api.mjs';
import { Cluster } from '../support/cluster.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { verb } from '../support/verbs.mjs';

const small = ['--cluster.groups=2', '--auth.token-auth-on=false'];
const chat = (login_uid, channel_id) => ({ login_uid, channel_id, channel_type: 1 });
const shown = (rows) => rows.map((x) => x.is_deleted ? `-${x.message_seq}` : plain(x.payload));

let node, api;

before(async () => {
  node = await NodeProcess.start(...small);
  api = await Api.of(node);
});

after(() => node.discard());

const page = (channel, more, at = api) =>
  at.ok('/channel/messagesync', { login_uid: '____system', limit: 100, ...channel, ...more });
const history = async (...args) => (await page(...args)).messages;

/** Sends each text with itself as its number, and returns the whole history. */
async function say(channel, texts, more) {
  for (const text of texts)
    await api.ok('/message/send', { ...channel, from_uid: channel.login_uid ?? 'ann',
      client_msg_no: text, payload: base64(text), header: { red_dot: 1 }, ...more });
  return history(channel);
}

async function newGroup(id, subscribers = ['ann', 'ben']) {
  await api.ok('/channel', { ...group(id), subscribers });
  return group(id);
}

/** Returns the path and the body of an edit. The text is also the request id. */
const edit = (channel, row, text, more) => ['/message/update', { ...channel,
  message_id: row.message_idstr, expected_version: row.version ?? '0',
  expected_content_epoch: '0', request_id: text, payload: base64(text), ...more }];

const feed = (channel, from, more) => ['/channel/messageupdates',
  { login_uid: 'ben', ...channel, update_cursor: from?.next_update_cursor, ...more }];

const remove = async (channel, more, at = api) =>
  (await at.ok('/message/delete', { ...channel, ...more })).data.deleted.map((x) => x.message_seq);

const conversations = (uid, more) => api.ok('/conversation/sync', { uid, msg_count: 1, ...more });

async function fails(expected, call, at = api) {
  const res = await at.call(...call);
  assert.equal(`${res.status} ${res.body.code}`, expected, res.body.msg);
  assert.match(res.epoch, /^\d+$/);
}

describe('an edit', () => {
  test('changes only the payload and the version, in every read', async () => {
    const g = await newGroup('every', ['ann', 'reader']);
    const [first, last] = await say(g, ['one', 'two']);
    const [before] = await conversations('reader');
    const count = await api.counter('messages_edited');
    const { data } = await api.ok(...edit(g, last, 'new'));
    const { updated_at_ms } = data;
    assert.deepEqual(data,
      { message_id: last.message_idstr, message_seq: '2', version: '1', updated_at_ms });
    assert.ok(Math.abs(updated_at_ms - Date.now()) < 60_000);
    const row = { ...last, payload: base64('new'), version: '1', updated_at_ms };
    assert.deepEqual(await history(g), [first, row]);
    assert.deepEqual(await api.last(g), row);
    assert.deepEqual((await api.ok('/messages', { ...g, message_seqs: [2],
      message_ids: [last.message_idstr], client_msg_nos: ['two'] })).messages, [row, row, row]);
    assert.deepEqual(await conversations('reader'), [{ ...before, recents: [row] }]);
    assert.equal(await api.counter('messages_edited'), count + 1);
  });

  test('returns its first result for a retry, and rejects conflicts', async () => {
    const g = await newGroup('retry');
    const [row] = await say(g, ['one']);
    const first = await api.ok(...edit(g, row, 'a'));
    await api.ok(...edit(g, row, 'b', { expected_version: '1' }));
    const count = await api.counter('messages_edited');
    assert.deepEqual(await api.ok(...edit(g, row, 'a')), first);
    assert.equal(await api.counter('messages_edited'), count);
    await fails('409 idempotency_conflict', edit(g, row, 'a', { payload: 'aGk=' }));
    await fails('409 idempotency_conflict', edit(g, row, 'a', { expected_version: '2' }));
    await fails('409 version_conflict', edit(g, row, 'c'));
    await fails('409 content_epoch_conflict', edit(g, row, 'c', { expected_content_epoch: '1' }));
    assert.deepEqual(shown(await history(g)), ['b']);
    await remove(g, { message_seqs: [1] });
    await fails('404 message_not_found', edit(g, row, 'a'));
    assert.deepEqual(await history(g), []);
  });

  test('is rejected for what cannot be edited', async () => {
    const g = await newGroup('rejected');
    await api.stream(g, 'stream');
    const [streamed, row] = await say(g, ['one']);
    await fails('422 message_not_updatable', edit(g, streamed, 'a'));
    await fails('422 message_not_updatable', edit(group('rejected____cmd'), row, 'a'));
    await fails('404 message_not_found', edit(group('unknown'), row, 'a'));
    await fails('404 message_not_found', edit(g, row, 'a', { message_id: '5' }));
    await fails('404 message_not_found', edit(g, row, 'a', { from_uid: 'ben' }));
    await fails('400 invalid_request', edit(g, row, 'a', { expected_version: 0 }));
    await fails('400 invalid_request', edit(g, row, 'a', { more: 'x'.repeat(2 << 20) }));
    await fails('400 invalid_request', ['/message/update', '{']);
  });

  test('has the size limit of a sent message', async () => {
    const g = await newGroup('large');
    const [row] = await say(g, ['one']);
    const sized = (bytes) => ({ payload: Buffer.alloc(bytes, 'x').toString('base64') });
    await fails('400 invalid_request', edit(g, row, 'a', sized(786_367)));
    await api.ok(...edit(g, row, 'a', sized(786_000)));
    assert.equal(plain((await api.last(g)).payload).length, 786_000);
  });

  test('finds an imported message', async () => {
    const g = group('imported');
    await api.ok('/import/messages', { channels: [moved(g, 1, 4)] });
    await api.ok(...edit(g, { message_idstr: `${movedId(2)}` }, 'new'));
    assert.deepEqual(await remove(g, { message_ids: [movedId(3)] }), [3]);
    assert.deepEqual(shown(await history(g)), ['hi', 'new', 'hi']);
  });

  test('of the last message is listed although last_msg_seqs covers it', async () => {
    const c = chat('ann', 'covered');
    const rows = await say(c, ['one', 'two']);
    const covered = (more) =>
      conversations('covered', { last_msg_seqs: 'ann:1:2', msg_count: 5, ...more });
    await api.ok(...edit(c, rows[0], 'a'));
    assert.deepEqual(await covered(), []);
    await api.ok(...edit(c, rows[1], 'b'));
    assert.deepEqual((await covered()).map((x) => shown(x.recents)), [['b']]);
    await api.ok('/conversations/delete', { uid: 'covered', channel_id: 'ann', channel_type: 1 });
    assert.deepEqual(await covered(), []);
  });
});

describe('the feed', () => {
  test('lists each message once, at its latest change, page by page', async () => {
    const g = await newGroup('feed');
    const rows = await say(g, ['one', 'two', 'three', 'four']);
    await api.ok(...edit(g, rows[3], 'early'));
    const start = await api.ok(...feed(g));
    assert.deepEqual([start.updates, start.more, start.reset_required], [[], false, true]);
    for (const [i, text] of [[0, 'a'], [1, 'b'], [2, 'c']])
      await api.ok(...edit(g, rows[i], text));
    await api.ok(...edit(g, rows[0], 'd', { expected_version: '1' }));
    await remove(g, { message_seqs: [3] });
    const one = await api.ok(...feed(g, start, { limit: 1 }));
    assert.deepEqual([shown(one.updates), one.more, one.reset_required], [['b'], true, false]);
    const two = await api.ok(...feed(g, one));
    assert.deepEqual(two.updates, [{ ...(await history(g))[0],
      message_id: rows[0].message_idstr, message_seq: '1' }]);
    assert.deepEqual([two.more, two.deletions], [false, undefined]);
    assert.deepEqual((await api.ok(...feed(g, two))).updates, []);
    const all = await api.ok(...feed(g, start, { include_deleted: 1 }));
    assert.deepEqual([shown(all.updates), shown(all.deletions)], [['b', 'd'], ['-3']]);
    await api.ok('/channel/purge', g);
    const purged = await api.ok(...feed(g, start, { include_deleted: 1 }));
    assert.deepEqual([purged.updates, purged.hidden_to_seq], [[], '4']);
  });

  test('is only for members, and is reset when their view changes', async () => {
    const g = await newGroup('members', ['ann', 'be', 'bem', 'ben', 'benn']);
    await say(g, ['one']);
    const resets = async (from) => (await api.ok(...feed(g, from))).reset_required;
    let from = await api.ok(...feed(g));
    await fails('400 invalid_request', feed(g, from, { login_uid: 'ann' }));
    await fails('400 invalid_request', feed(group('other'), from));
    await fails('422 message_not_updatable', feed(group('members____cmd')));
    await fails('403 channel_not_accessible', feed(chat('cem', 'ann@ben')));
    await api.ok('/channel/subscriber_add', { ...g, subscribers: ['cem'] });
    assert.equal(await resets(from), false);
    await api.ok('/conversations/delete', { ...g, uid: 'ben' });
    assert.equal(await resets(from), true);
    await api.ok('/channel/subscriber_remove', { ...g, subscribers: ['ben'] });
    await fails('403 channel_not_accessible', feed(g, from));
    await api.ok('/channel/subscriber_add', { ...g, subscribers: ['ben'] });
    assert.equal(await resets(from), true);
    from = await api.ok(...feed(g));
    await api.ok('/channel/delete', g);
    await fails('403 channel_not_accessible', feed(g, from));
  });
});

describe('a deletion', () => {
  test('names messages by id, seq and number, and can be retried', async () => {
    const c = chat('ann', 'named');
    const rows = await say(c, ['one', 'two', 'three', 'four', 'five']);
    const count = await api.counter('messages_deleted');
    const which = { message_seqs: [4, 1, 99], client_msg_nos: ['three', 'none'],
      message_ids: [rows[0].message_idstr, BigInt(rows[1].message_idstr)] };
    assert.deepEqual(await remove(c, { ...which, from_uid: 'named' }), []);
    assert.deepEqual(await remove(chat('named', 'ann'), which), [1, 2, 3, 4]);
    assert.deepEqual(await remove(c, which), []);
    assert.deepEqual(await history(c), [rows[4]]);
    assert.deepEqual((await api.ok('/messages', { ...c, ...which })).messages, []);
    const { messages } = await api.ok('/messages', { ...c, ...which, include_deleted: 1 });
    assert.deepEqual(shown(messages), ['-4', '-1', '-1', '-2']);
    const { deleted_at_ms } = messages[0];
    assert.ok(Math.abs(deleted_at_ms - Date.now()) < 60_000);
    assert.deepEqual(messages[0], { ...rows[3], header: { ...rows[3].header, red_dot: 0 },
      client_msg_no: '', payload: '', version: '1', is_deleted: 1, deleted_at_ms });
    assert.equal(await api.counter('messages_deleted'), count + 4);
    await eventually(() => /delete messages of channel \S+ \(type 1\), 4 deleted/.test(node.output),
      'the log line');
  });

  test('needs the sender if several have used a number', async () => {
    const g = await newGroup('shared');
    await say(g, ['a', 'b'], { client_msg_no: 'n' });
    await say(g, ['c'], { client_msg_no: 'n', from_uid: 'ben' });
    await api.refuses(/from_uid/, '/message/delete', { ...g, client_msg_nos: ['n'] });
    assert.deepEqual(await remove(g, { client_msg_nos: ['n'], from_uid: 'ann' }), [1, 2]);
    assert.deepEqual(shown(await history(g)), ['c']);
  });

  test('of 1,000 messages leaves paging right, with and without tombstones', async () => {
    const g = group('paged');
    await api.ok('/import/messages', { channels: [moved(g, 1, 1_007)] });
    const all = Array.from({ length: 1_007 }, (_, i) => i + 1);
    const kept = [2, 3, 500, 998, 1_000, 1_004, 1_005];
    const gone = all.filter((x) => !kept.includes(x));
    await api.refuses(/at most 1000/, '/message/delete', { ...g, message_seqs: all });
    assert.deepEqual(await remove(g, { message_seqs: gone }), gone);
    async function walk(pull_mode, start_message_seq, more) {
      const got = await page(g, { pull_mode, start_message_seq, ...more });
      const seqs = got.messages.map((x) => x.message_seq);
      const next = pull_mode ? seqs.at(-1) + 1 : seqs[0] - 1;
      const rest = got.more && next > 0 ? await walk(pull_mode, next, more) : [];
      return pull_mode ? [...seqs, ...rest] : [...rest, ...seqs];
    }
    for (const [mode, start] of [[1, 1], [0, 0], [0, 1_007]]) {
      assert.deepEqual(await walk(mode, start, { limit: 2 }), kept);
      assert.deepEqual(await walk(mode, start, { limit: 400, include_deleted: 1 }), all);
    }
    // This page begins beyond the end of the channel.
    const seqs = (await history(g, { start_message_seq: 1_010, limit: 6, include_deleted: 1 }))
      .map((x) => x.message_seq);
    assert.deepEqual(seqs, [1_005, 1_006, 1_007]);
  });

  test('leaves the unread count and the last message right', async () => {
    const c = chat('ann', 'unread');
    await say(c, ['one', 'two', 'three', 'four']);
    const listed = async (more) => (await conversations('unread', more))
      .map((x) => [x.unread, x.last_msg_seq, x.last_client_msg_no, ...shown(x.recents)]);
    await remove(c, { message_seqs: [2] });
    assert.deepEqual(await listed(), [[3, 4, 'four', 'four']]);
    await remove(c, { message_seqs: [4] });
    assert.deepEqual(await listed(), [[2, 3, 'three', 'three']]);
    assert.deepEqual(await listed({ last_msg_seqs: 'ann:1:3' }), []);
    assert.equal((await api.last(c)).message_seq, 3);
    await remove(c, { message_seqs: [1, 3] });
    assert.deepEqual(await listed(), []);
    assert.deepEqual(await api.last(c), { status: 404 });
    await say(c, ['five']);
    assert.deepEqual(await listed({ last_msg_seqs: 'ann:1:4' }), [[1, 5, 'five', 'five']]);
  });

  test('of a command keeps it out of /message/sync', async () => {
    await say(chat('ann', 'commanded'), ['one', 'two', 'three'], { header: { sync_once: 1 } });
    assert.deepEqual(
      await remove(chat('ann', 'commanded____cmd'), { client_msg_nos: ['one', 'three'] }), [1, 3]);
    assert.deepEqual(shown(await api.ok('/message/sync', { uid: 'commanded' })), ['two']);
    await api.ok('/message/syncack', { uid: 'commanded', last_message_seq: 2 });
    assert.deepEqual(await api.ok('/message/sync', { uid: 'commanded' }), []);
  });

  test('of a streamed message removes and ends its streams', async () => {
    const g = await newGroup('streamed');
    const event = await api.stream(g, 's');
    await api.ok(...event('delta', words('secret')));
    assert.deepEqual(await remove(g, { client_msg_nos: ['s'] }), [1]);
    assert.equal((await api.call(...event('delta', words('more')))).status, 400);
    const events = await api.call('/message/eventsync', { ...g, client_msg_no: 's' });
    assert.doesNotMatch(JSON.stringify(events.body), /secret/);
    assert.equal((await history(g, { include_deleted: 1 }))[0].stream_data, undefined);
  });
});

test('peer_channel_id names a one-to-one chat after the peer of the reader', async () => {
  await say(chat('ann', 'peer'), ['one']);
  const c = chat('peer', 'ann');
  const ids = async (more) => [
    (await history(c, more))[0],
    (await api.ok('/messages', { ...c, message_seqs: [1], ...more })).messages[0],
    await api.ok('/message', { ...c, client_msg_no: 'one', ...more }),
    await api.last({ ...c, ...more }),
    (await conversations('peer', more))[0].recents[0],
    (await api.ok('/conversation/syncByChannels', { uid: 'peer', channels: [c], ...more }))[0]
      .recents[0],
  ].map((x) => x.channel_id);
  assert.deepEqual(await ids(), Array(6).fill('peer'));
  assert.deepEqual(await ids({ peer_channel_id: 1 }), Array(6).fill('ann'));
});

test('each restore raises the epoch, and new members have the same', async (t) => {
  const g = await newGroup('restored');
  const [row] = await say(g, ['one', 'two']);
  const from = await api.ok(...feed(g));
  const backup = join(node.dataFolder, 'backup');
  const run = async (of, ...args) => {
    const res = await verb(`--node.data-dir=${of.dataFolder}`, ...args);
    assert.equal(res.code, 0, res.err);
  };
  await run(node, `--monitor.addr=${node.monitor}`, '--backup-to', backup);
  async function epochOf(at) {
    const all = await Promise.all([feed(g), ['/messages', g], ['/conversation/sync', { uid: 'a' }],
      ['/channel/messagesync', { ...g, login_uid: 'ann' }]].map((x) => at.call(...x)));
    assert.equal(new Set(all.map((x) => x.epoch)).size, 1);
    return all[0].epoch;
  }
  assert.equal(await epochOf(api), '0');

  const single = new NodeProcess(small);
  t.after(() => single.discard());
  await run(single, '--restore-from', backup);
  await single.run();
  const first = await epochOf(await Api.of(single));
  assert.ok(Number(first) > 0);
  await single.stop();
  await single.run();
  assert.equal(await epochOf(await Api.of(single)), first);

  const cluster = await Cluster.plan(small);
  t.after(() => cluster.discard());
  await run(cluster.node(1), ...cluster.node(1).clusterOptions(), '--restore-from', backup,
    '--alone');
  await cluster.run();
  const [one, two, three] = await Promise.all(cluster.nodes.map(Api.of));
  const epoch = await epochOf(three);
  assert.ok(Number(epoch) > Number(first));
  assert.deepEqual([await epochOf(one), await epochOf(two)], [epoch, epoch]);
  await eventually(async () => (await two.call(...edit(g, row, 'a'))).status !== 503, 'level 2');
  await fails('409 content_epoch_conflict', edit(g, row, 'a'), two);
  const reset = await two.ok(...feed(g, from));
  assert.equal(reset.reset_required, true);

  // Each change is made on one node and read at once on another.
  const call = edit(g, row, 'a', { expected_content_epoch: epoch });
  const done = await two.ok(...call);
  assert.deepEqual(shown(await history(g, {}, three)), ['a', 'two']);
  await eventually(async () => (await three.call(...call)).status !== 503, 'level 2');
  assert.deepEqual(await remove(g, { client_msg_nos: ['two'] }, three), [2]);
  const changes = await one.ok(...feed(g, reset, { include_deleted: 1 }));
  assert.deepEqual([shown(changes.updates), shown(changes.deletions)], [['a'], ['-2']]);
  await cluster.node(1).stop();
  await cluster.ready();
  assert.deepEqual(await three.ok(...call), done);
  assert.equal(await epochOf(two), epoch);
});
