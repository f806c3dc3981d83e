// Searches messages on one node and on three, and searches the index's files
// for removed text.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';

import { Api, base64, group, moved, plain, words } from '../support/api.mjs';
import { Cluster } from '../support/cluster.mjs';
import { eventually, NodeProcess, retryIfLate } from '../support/node_process.mjs';
import { ask } from '../support/shell.mjs';

const route = '/plugins/wk.plugin.search/usersearch';
const options = ['--search.on=true', '--cluster.groups=4',
  '--retention.expire-on=true'];
const json = (x) => base64(JSON.stringify(x));

let node, api;

before(async () => {
  node = await NodeProcess.start(...options);
  api = await Api.of(node);
});

after(() => node.discard());

const send = (to, channel, content, more) => to.ok('/message/send',
  { ...channel, from_uid: 'ann', payload: json({ type: 1, content }), ...more });

/** A search waits up to 3 s for the index, so only a late one may be incomplete. */
const search = (at, uid, content, more) => retryIfLate(3_000, async () => {
  const res = await at.ok(route, { uid, payload: { content }, ...more });
  assert.equal(res.incomplete, undefined);
  return res;
});

/** Returns the contents of the hits, and checks that they are all hits. */
async function contents(...args) {
  const { total, messages } = await search(...args);
  assert.equal(total, messages.length);
  return messages.map((x) => JSON.parse(plain(x.payload)).content);
}

async function room(at, id, ...subscribers) {
  await at.ok('/channel', { ...group(id), subscribers: ['ann', ...subscribers] });
  return group(id);
}

async function edit(at, channel, seq, content) {
  const { messages } = await at.ok('/channel/messagesync',
    { ...channel, login_uid: 'ann', limit: 100 });
  const { epoch } = await at.unchecked('/channel/messagesync',
    { ...channel, login_uid: 'ann', limit: 1 });
  await at.ok('/message/update', { ...channel, login_uid: 'ann',
    message_id: messages.find((x) => x.message_seq === seq).message_idstr,
    expected_version: '0', expected_content_epoch: epoch,
    request_id: `edit-${seq}`, payload: json({ type: 1, content }) });
}

const indexFiles = (of) => readdirSync(of.dataFolder)
  .filter((x) => x.startsWith('search')).map((x) => join(of.dataFolder, x));
const holds = (of, text) =>
  indexFiles(of).some((x) => readFileSync(x).includes(text));

test('a hit has the fields of the plugin, with escaped highlights', async () => {
  const payload = { type: 1, content: '<b>Meet</b> 在北京大学', extra: [1] };
  await send(api, { channel_id: 'bea', channel_type: 1 }, '',
    { payload: json(payload), client_msg_no: 'n1' });
  const { messages: [hit], ...rest } = await search(api, 'bea', '京大 mee',
    { highlights: ['payload.content'], payload_types: null, limit: 5000 });
  assert.deepEqual({ ...rest, cost: 0 }, { cost: 0, total: 1, limit: 20, page: 1 });
  assert.deepEqual(JSON.parse(plain(hit.payload)), { ...payload,
    content: '&lt;b&gt;<mark>Mee</mark>t&lt;/b&gt; 在北<mark>京大</mark>学' });
  assert.deepEqual([hit.channel_id, hit.channel_type, hit.from_uid,
    hit.message_seq, hit.client_msg_no, hit.payload_json],
  ['ann', 1, 'ann', 1, 'n1', JSON.stringify(payload)]);
  const chat = { channel_id: 'bea', channel_type: 1 };
  assert.equal((await search(api, 'ann', '', chat)).messages[0].channel_id, 'bea');
  assert.equal((await search(api, 'eve', '北京', chat)).total, 0);
});

test('all conditions must hold, and imported messages count', async () => {
  const old = group('old');
  await api.ok('/import/messages', { channels: [moved(old, 1, 3,
    { payload: json({ type: 1, content: 'plan' }), topic: 'past' })] });
  await api.ok('/import/conversations', { conversations: [{ uid: 'cid', ...old }] });
  assert.equal((await search(api, 'cid', 'plan')).total, 0, 'not a subscriber');
  await api.ok('/channel', { ...old, subscribers: ['cid'] });
  const team = await room(api, 'team', 'cid');
  await send(api, team, 'plan b', { from_uid: 'cid' });
  await send(api, team, '', { payload: json({ type: 8, name: 'Plan.pdf' }) });
  await send(api, team, '', { payload: base64('plan without JSON') });
  await send(api, team, 'plan command', { header: { sync_once: 1 } });
  const total = async (more) => (await search(api, 'cid', 'plan', more)).total;
  const both = { payload: { content: 'plan', name: 'plan' } };
  assert.deepEqual([await total(), await total(both), await total(team),
    await total({ ...both, payload_types: [8, 9] }), await total({ topic: 'past' }),
    await total({ from_uid: 'cid' }), await total({ payload: null }),
    await total({ start_time: 1_700_000_002, end_time: 1_700_000_003 }),
    await total({ payload: { other: 'plan' } })], [4, 5, 1, 1, 3, 1, 5, 2, 0]);
  assert.deepEqual((await search(api, 'cid', 'plan', { limit: 3, page: 2 }))
    .messages.map((x) => x.timestamp), [1_700_000_001]);
  for (const [why, more] of [[/uid/, { uid: '' }], [/object/, { payload: [] }],
    ...[7, ['plan'], true, {}].map((content) => [/strings/, { payload: { content } }]),
    [/1024 bytes/, { payload: { content: 'x'.repeat(1025) } }],
    [/100000/, { page: 5001 }]])
    await api.refuses(why, route, { uid: 'cid', ...more });
});

test('a user finds nothing after leaving or deleting a chat', async () => {
  const club = await room(api, 'club', 'dan', 'eli');
  await send(api, club, 'club one');
  assert.deepEqual(await contents(api, 'dan', 'club'), ['club one']);
  await api.ok('/channel/subscriber_remove', { ...club, subscribers: ['dan'] });
  await api.ok('/conversations/delete', { ...club, uid: 'eli' });
  await send(api, club, 'club two');
  assert.deepEqual(await contents(api, 'dan', 'club', club), []);
  assert.deepEqual(await contents(api, 'eli', 'club'), ['club two']);
});

test('the text of a stream is found when it has ended', async () => {
  const desk = await room(api, 'desk', 'bot', 'fay');
  const event = await api.stream(desk, 'answer');
  await api.ok(...event('delta', words('The refund ')));
  await api.ok(...event('delta', words('is paid')));
  assert.deepEqual(await contents(api, 'fay', 'refund'), []);
  await api.ok(...event('close'));
  assert.deepEqual(await contents(api, 'fay', 'refund'), ['The refund is paid']);
});

test('large messages and requests give the same results', async () => {
  const hall = await room(api, 'hall', 'ida');
  const padding = 'x'.repeat(600_000);
  for (const word of ['Straße', 'STRASSE'])
    await send(api, hall, `${padding} ${word}`);
  const found = await contents(api, 'ida', 'strasse',
    { highlights: ['payload.content'], padding });
  assert.deepEqual(found.map((x) => /<mark>(.*)<\/mark>$/.exec(x)[1]), ['STRASSE', 'Straße']);
  await api.refuses(/uid/, route, { padding });
  const [{ recents }] = await api.ok('/conversation/sync', { uid: 'ida', msg_count: 2 });
  assert.deepEqual(recents.map((x) => plain(x.payload).slice(-5)), ['SSE"}', 'aße"}']);
  await api.ok('/channel/purge', hall);
});

test('removed text is not found, and leaves the files', async () => {
  const [kept, gone] = [await room(api, 'kept', 'gus'), await room(api, 'gone-room', 'gus')];
  const removed = ['zqedited', 'zqdeleted', 'zqexpired', 'zqpurged', 'gone-room'];
  await send(api, kept, 'zqedited');
  await send(api, kept, 'zqdeleted');
  await send(api, gone, 'zqpurged');
  assert.equal((await search(api, 'gus', 'zq')).total, 3);
  await send(api, kept, 'zqexpired', { expire: 1 });
  await edit(api, kept, 1, 'zqlatest');
  await api.ok('/message/delete', { ...kept, message_seqs: [2] });
  await api.ok('/channel/purge', gone);
  assert.deepEqual((await contents(api, 'gus', 'zq')).filter((x) => x !== 'zqexpired'),
    ['zqlatest']);
  await eventually(async () => (await contents(api, 'gus', 'zq')).length === 1
    && holds(node, 'zqlatest') && !removed.some((x) => holds(node, x)), 'the erasure');
});

test('a keyword without accents finds them, and marks the original text', async () => {
  const channel = await room(api, 'accents', 'ivo');
  for (const text of ['Résumé', 'resume'])
    await send(api, channel, text);
  assert.deepEqual(await contents(api, 'ivo', 'resum', { highlights: ['payload.content'] }),
    ['<mark>resum</mark>e', '<mark>Résum</mark>é']);
  assert.deepEqual(await contents(api, 'ivo', 'résumé'), ['Résumé']);
});

test('the index is rebuilt, and deleted when search is off', async () => {
  const restart = async (change) => {
    await node.stop();
    change();
    await node.run();
  };
  await restart(() => indexFiles(node).forEach((x) => writeFileSync(x, 'x'.repeat(9999))));
  await eventually(async () => (await ask(node, 'search')).state === 'complete',
    'the rebuild');
  assert.match(node.output, /\[search-rebuilding\]/);
  assert.deepEqual(await contents(api, 'gus', 'zq'), ['zqlatest']);
  assert.deepEqual(await contents(api, 'fay', 'refund'), ['The refund is paid']);
  assert.match(await api.ok('/metrics'), /^jindou_search_incomplete 0$/m);

  await restart(() => node.options.shift());
  assert.deepEqual(indexFiles(node), []);
  const { status, body } = await api.call(route, { uid: 'gus' });
  assert.deepEqual([status, body.status], [400, 404]);
  assert.match(body.msg, /search\.on/);
});

test('three nodes give the same pages right after each change', async (t) => {
  const cluster = await Cluster.start(...options);
  t.after(() => cluster.discard());
  const all = await Promise.all(cluster.nodes.map(Api.of));
  const rooms = [];
  for (let i = 0; i < 4; ++i)
    rooms.push(await room(all[0], `r${i}`, 'hal'));
  const agree = async (total, nodes = all) => {
    const pages = await Promise.all(nodes.map(async (x) =>
      ({ ...await search(x, 'hal', '消息', { limit: 3, page: 2 }), cost: 0 })));
    assert.equal(pages[0].total, total);
    assert.equal(pages[0].messages.length, Math.max(0, Math.min(3, total - 3)));
    pages.forEach((x) => assert.deepEqual(x, pages[0]));
  };
  for (let i = 0; i < 12; ++i) {
    await send(all[i % 3], rooms[i % 4], `第${i}条消息`);
    await agree(i + 1);
  }
  await edit(all[1], rooms[0], 1, 'other');
  await agree(11);
  await all[2].ok('/channel/purge', rooms[1]);
  await agree(8);

  await cluster.node(3).stop();
  await all[0].ok('/message/delete', { ...rooms[2], message_seqs: [1] });
  await all[1].ok('/channel/purge', rooms[3]);
  await agree(4, all.slice(0, 2));
  assert.ok(holds(cluster.node(3), '第2条'));
  await cluster.restart(3);
  await agree(4);
  await eventually(() => cluster.nodes.every((x) => holds(x, '第4条')
    && ![0, 1, 2, 3].some((i) => holds(x, `第${i}条`))), 'the erasure');
});
