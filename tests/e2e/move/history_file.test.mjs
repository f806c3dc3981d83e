// Tests `jindou-move --from-file` with a real node. JINDOU_SEED chooses the random history.
// Part of `make test`.
import assert from 'node:assert/strict';
import { createServer, request } from 'node:http';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { gzipSync } from 'node:zlib';

import { group } from '../support/api.mjs';
import { at, channel, importItems, item, linesOf, member, message, payloadOf, RandomHistory, reaction, startImport, user, writeItems }
  from '../support/history_file.mjs';
import { NodeProcess } from '../support/node_process.mjs';
import { chatOptions } from '../support/raw_chat.mjs';
import { chooseSeed } from '../support/seed.mjs';
import { onDisk } from '../support/store_file.mjs';

let node, path;

before(async () => {
  node = await NodeProcess.start(...chatOptions);
  path = join(node.dataFolder, 'history.jsonl');
});

after(() => node.discard());

const unreadOf = async (uid) => Object.fromEntries((await node.must('/conversation/sync', { uid, msg_count: 1 }))
  .map((x) => [x.channel_id, x.unread]));

/** Imports a text or items, or only checks them if `to` is null. */
const run = (end, content, to = node) => importItems(to, path, end, content);

const pair = { channel_id: undefined, channel_member_ids: ['cem', 'ben'] };
const club = [
  reaction('m1', 'gone', 'love', 9), reaction('m1', 'ben', 'haha', 8), reaction('m1', 'ben', 'like', 7), reaction('m4', 'ben', 'like', 7),
  message('club', 'm5', 5, { user: 'ben', parent_id: 'm4' }),
  message('club', 'm2', 1, { user: 'gone', parent_id: 'm1', type: 'reply', mentioned_users_ids: ['ann'] }),
  message('club', 'm1', 1, { pinned_at: at(6), pinned_by_id: 'gone' }),
  message('club', 'm3', 3, { text: '{"type":1200}', buttons: [{ id: 'pay' }], poll: { options: ['a', 'b'] }, attachments: [
    { type: 'image', image_url: 'https://files.example.com/a b.jpg', actions: [{ name: 'pay' }] }, { asset_url: 'javascript:1' }] }),
  message('club', 'm4', 4, { text: 'hidden text', type: 'deleted', deleted_at: at(6) }),
  message('club', 'm6', 6, { text: 'hidden text', restricted_visibility: ['ann'] }),
  member('club', 'ann'), member('club', 'ben', { is_moderator: true }), member('club', 'cem', { last_read: at(1) }),
  member('club', 'dan', { banned: true }), member('club', 'eve', { invited: true }),
  channel('club', { name: 'The club', banned_users: ['gone'] }),
  channel('closed', { frozen: true, truncated_at: at(1) }), member('closed', 'dan'),
  message('closed', 'c1', 1, { text: 'hidden text' }), message('closed', 'c2', 2, { pinned_at: at(3), pinned_by_id: 'dan' }),
  channel(undefined, { member_ids: ['ben', 'cem'] }), message('', 'p1', 1, { ...pair, user: 'ben' }),
  user('ann', { name: 'Ann', image: 'https://files.example.com/ann.png', colour: 'red' }), user('ben', { blocked_user_ids: ['dan'] }),
  user('cem'), user('dan'), user('eve'), user('gone', { deactivated_at: at(9) }), item('device')({ id: 'd', user_id: 'ann' })];

async function checkClub() {
  const all = await node.history('ann', 'club', 2);
  assert.deepEqual(all.map((x) => [x.message_seq, x.client_msg_no, x.from_uid, new Date(x.timestamp * 1_000).getUTCMinutes(), x.thread_root_seq]),
    [[1, 'm1', 'ann', 1, undefined], [2, 'm2', 'gone', 1, 1], [3, 'm3', 'ann', 3, undefined], [5, 'm5', 'ben', 5, 4]]);
  assert.deepEqual(all[0].reactions.map((x) => [x.uid, x.emoji]), [['ben', '😂'], ['gone', '❤️']]);
  assert.deepEqual(payloadOf(all[1]), { type: 1, content: 'text of m2', mention: { uids: ['ann'] }, reply: { message_id: all[0].message_idstr,
    message_seq: 1, from_uid: 'ann', from_name: 'Ann', payload: { type: 1, content: 'text of m1' } } });
  assert.deepEqual(payloadOf(all[2]), { type: 1, content: '{"type":1200}\nhttps://files.example.com/a%20b.jpg',
    attachments: [{ type: 'image', url: 'https://files.example.com/a b.jpg' }] });
  assert.equal(payloadOf(all[3]).reply.is_deleted, 1);
  for (const [id, by] of [['club', 'gone'], ['closed', 'dan']])
    assert.deepEqual((await node.must('/message/pins', group(id))).pins.map((x) => x.pinned_by), [by]);
  const { name, owner, admins, members } = await node.must('/channel/describe', group('club'));
  assert.deepEqual({ name, owner, admins, members }, { name: 'The club', owner: 'ann', admins: ['ben'], members: ['ann', 'ben', 'cem', 'dan'] });
  const { channels } = await node.must('/import/state',
    { channels: [group('club'), group('closed'), ...['ben', 'gone'].map((channel_id) => ({ channel_id, channel_type: 1 }))] });
  assert.deepEqual([channels[0].denylist, channels[1].frozen, channels[2].denylist, channels[3].ban], [['dan', 'gone'], 1, ['dan'], 1]);
  assert.deepEqual([await unreadOf('cem'), await unreadOf('dan')], [{ club: 2, ben: 0 }, { club: 0, closed: 0 }]);
}

test('a file keeps its history, and a table says what it has left out', async () => {
  const output = await run(0, club);
  await checkClub();
  assert.deepEqual([onDisk(node, 'text of m2'), onDisk(node, 'hidden text')], [true, false]);
  const [kept, leftOut] = output.split('Left out');
  for (const line of ['messages: 100%', ' 6  messages\n', ' 1  deleted messages', ' 2  reactions', ' 2  replies', ' 2  pins', ' 6  users'])
    assert.ok(output.includes(line) && !leftOut.includes(line.trimEnd() + '\n'), `${line} in ${kept}`);
  for (const line of ['field user.colour', 'field message.buttons', 'field attachment.actions', 'attachments without an address',
    'items of the type device', 'members who have not accepted', 'messages that only some', 'messages of deleted or truncated'])
    assert.ok(leftOut.includes(` 1  ${line}`), `${line} in ${leftOut}`);
  await run(0, club.toReversed());
  await checkClub();
});

test('an accepted invitation and a pin that has not expired are not lost', async () => {
  const pin = (id, pin_expires) => message('guests', id, 1, { pinned_at: at(2), pinned_by_id: 'ann', pin_expires });
  const output = await run(0, [...['ann', 'ben', 'cem', 'dan'].map((id) => user(id)), channel('guests'),
    member('guests', 'ben', { invited: true, invite_accepted_at: at(1) }), member('guests', 'cem', { invited: true, invited_accepted_at: at(1) }),
    member('guests', 'dan', { invited_rejected_at: at(1) }), pin('ended', at(3)), pin('lasts', '9999-12-31T23:59:59Z')]);
  assert.deepEqual((await node.must('/channel/describe', group('guests'))).members, ['ben', 'cem']);
  assert.deepEqual((await node.must('/message/pins', group('guests'))).pins.map((x) => x.message.client_msg_no), ['lasts']);
  assert.match(output, /Left out\n +1 {2}expiry times of pins\n +1 {2}members who have not accepted.*\n +1 {2}pins that have expired/);
});

test('a ban that has expired is not imported', async () => {
  const bans = { freed: { banned: true, ban_expires: at(3) }, held: { banned: true, ban_expires: '9999-12-31T23:59:59Z' } };
  const output = await run(0, [user('ann'), channel('bans'), ...Object.entries(bans).flatMap(([id, x]) => [user(id, x), member('bans', id, x)])]);
  const { channels } = await node.must('/import/state',
    { channels: [group('bans'), ...['freed', 'held'].map((channel_id) => ({ channel_id, channel_type: 1 }))] });
  assert.deepEqual([channels[0].denylist, channels[1].ban ?? 0, channels[2].ban], [['held'], 0, 1]);
  for (const line of ['bans that have expired', 'expiry times of bans'])
    assert.ok(output.includes(` 2  ${line}`), output);
});

test('each bad item is named with its line, and nothing is written', async () => {
  const good = [user('ann'), channel('never'), message('never', 'm', 1)];
  const wrong = [
    [user('ann@example.com'), 'could never log in'], [user('____system'), 'could never log in'], [user('ann'), 'the same user "ann"'],
    [message('never', 'm', 2), 'the same message "m"'], [message('never', 'a', 1, { user: null }), 'message.user is missing'],
    [message('never', 'b', 1, { created_at: '2024-03-01 10:00:00' }), 'with its zone'],
    [message('never', 'c', 1, { created_at: 1_709_287_200 }), 'created_at "1709287200"'],
    [message('never', 'd', 1, { text: { type: 1200 } }), 'message.text must be a string'],
    [message('never', 'e', 1, { type: 'ephemeral' }), 'message.type'], [message('never', 'f', 1, { text: 'x'.repeat(300_000) }), '256 KiB'],
    [message('never', 'g', 1, { attachments: [{ url: `https://example.com/${' '.repeat(261_000)}` }] }), 'too long'],
    [channel('a#b'), 'channel.id'], [channel(undefined), 'either id or member_ids'], [channel('never', { type: 'other' }), 'in line'],
    [item('mesage')({}), '"mesage"'], [{ id: 'ann' }, 'must have the form'], ['text', 'JSON object']];
  const missing = [[message('never', 'a', 1, { user: 'bob' }), 'no user "bob"'], [member('nowhere', 'ann'), 'no channel "team:nowhere"'],
    [reaction('x', 'ann', 'like', 1), 'no message "x"'], [message('never', 'b', 1, { parent_id: 'y' }), 'no message "y"']];
  for (const cases of [wrong, missing]) {
    const faults = (await run(1, [...good, ...cases.map(([x]) => x)])).match(/^fault: .*/gm);
    for (const [i, [, why]] of cases.entries())
      assert.ok(faults.some((x) => x.includes(`line ${i + 4}`) && x.includes(why)), `${why} in ${faults.join('\n')}`);
    assert.equal(faults.length, cases.length);
  }
  assert.equal((await node.must('/channel/describe', group('never'))).exists, 0);
});

test('the usual forms of a file give the same result, and a broken one names its line', async () => {
  const lines = linesOf(club), array = JSON.stringify(club, null, 2);
  const table = async (content) => /Kept[^]*valid/.exec(await run(0, content, null))[0];
  const expected = await table(lines);
  for (const content of [`\ufeff${lines}\n`, lines.replaceAll('\n', '\r\n\r\n'), array, JSON.stringify(club),
    lines.replaceAll(/T(\S{8})Z/g, ' $1.000000+00'), lines.replaceAll(/T10(\S{6})Z/g, 'T18$1+08:00'), lines.replaceAll('"m1"', '1'),
    lines.replaceAll('"data":', '"item":'), lines.replaceAll('"type":"member"', '"type":"channel_member"')])
    assert.equal(await table(content), expected);
  for (const [content, why] of [[array.slice(0, -2), /ends before the \]/], [lines.slice(0, -2), RegExp(`line ${club.length}: .*not valid JSON`)],
    ['[\n\n{"type": "user",\n"item": {}}]', /line 3: user.id is missing/], ['\n', /no items/], [gzipSync(lines), /compressed/],
    [JSON.stringify([...club, message('club', 'late', 9, { user: null })]), RegExp(`line 1: item ${club.length + 1} \\(id "late"\\): message.user`)],
    [Buffer.from(`\ufeff${lines}`, 'utf16le'), /UTF-16/], [Buffer.from(linesOf([user('Jürgen')]), 'latin1'), /line 1: .*not UTF-8/]])
    assert.match(await run(1, content, null), why);
});

test('another format gets one line with its name', async () => {
  const many = (x) => Array.from({ length: 5_000 }, (_, id) => ({ id, text: 'x'.repeat(60), ...x }));
  for (const [name, content] of [['Slack', many({ type: 'message', ts: '1.2' })],
    ['Telegram', { name: 'Club', type: 'private_group', id: 1, messages: many() }],
    ['Discord', { guild: {}, channel: { id: '1' }, messages: many() }],
    ['Mattermost', linesOf([{ type: 'version', version: 1 }, ...many({ type: 'post' })])],
    ['version 2', linesOf(many({ cid: 'team:club' }))], ['JSON', 'id,text\n1,Hello\n2,Bye\n']])
    assert.match(await run(1, typeof content === 'string' ? content : JSON.stringify(content), null),
      RegExp(`^fault: line 1: .*${name}.*#other-formats\nNothing was written`, 'm'));
});

test('a random history is complete after a kill and a repeat', async (t) => {
  const history = new RandomHistory(3_800, chooseSeed());
  await writeItems(path, history.items());
  // The kill comes when the node has stored the first request with messages.
  const proxy = createServer((from, to) => from.pipe(request(`http://${node.http}${from.url}`, { method: 'POST', headers: from.headers },
    (res) => (from.url === '/import/messages' ? first.child.kill('SIGKILL') : res.pipe(to.writeHead(res.statusCode))))));
  await new Promise((done) => { proxy.listen(0, '127.0.0.1', done); });
  t.after(() => proxy.close().closeAllConnections());
  const first = startImport({ http: `127.0.0.1:${proxy.address().port}`, dataFolder: node.dataFolder }, path);
  assert.equal((await first.ended).end, 'SIGKILL');
  const { end, output } = await startImport(node, path).ended;
  assert.equal(end, 0, output);
  const expected = new Map();
  for (let i = 0; i < history.count; ++i) {
    const { id, members } = history.chat(i), x = history.message(i);
    const key = JSON.stringify(id ? ['', id, 2] : [...members, 1]);
    expected.set(key, expected.get(key) ?? []);
    if (!x.deleted_at)
      expected.get(key).push([x.id, x.user, x.text, !!x.parent_id, history.reactions(i).length]);
  }
  for (const [key, messages] of expected)
    assert.deepEqual((await node.history(...JSON.parse(key))).map((x) => [x.client_msg_no, x.from_uid,
      payloadOf(x).content.split('\n')[0], !!x.thread_root_seq, x.reactions?.length ?? 0]), messages, key);
});
