// Tests a whole move from Stream with `jindou-move --from-file`: its export, its files, and a second import.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:https';
import { join } from 'node:path';
import { after, before, test } from 'node:test';

import { base64, group } from '../support/api.mjs';
import { at, channel, importItems, member, message, payloadOf, reaction, user } from '../support/history_file.mjs';
import { NodeProcess } from '../support/node_process.mjs';
import { makeTls } from '../support/push_providers.mjs';
import { chatOptions } from '../support/raw_chat.mjs';

let node, files, host;
const fetched = [], missing = new Set();

before(async () => {
  node = await NodeProcess.start(...chatOptions, '--files.dir=files', '--files.bytes-max=2000');
  files = createServer(makeTls(node.dataFolder), (from, to) => {
    const [path] = from.url.split('?');
    fetched.push(path);
    if (path === '/moved.png')
      to.writeHead(302, { location: '/target.png' }).end();
    else
      to.writeHead(missing.has(path) ? 403 : 200, { 'content-type': path.endsWith('.png') ? 'image/png' : 'application/pdf' })
        .end(path === '/large.png' ? 'x'.repeat(2_001) : `bytes of ${path}`);
  });
  await new Promise((done) => { files.listen(0, '127.0.0.1', done); });
  host = `127.0.0.1:${files.address().port}`;
  process.env.SSL_CERT_FILE = join(node.dataFolder, 'tls.pem');
});

after(() => {
  files.close().closeAllConnections();
  return node.discard();
});

const path = () => join(node.dataFolder, 'history.json');
const run = (end, content, ...more) => importItems(node, path(), end, content, ...more);
const person = (channel_id) => ({ channel_id, channel_type: 1 });
const describe = (id) => node.must('/channel/describe', group(id));
const profileOf = async (id) => (await node.must('/channel/get', { channels: [person(id)] })).channels[0];
const stateOf = async (x) => (await node.must('/import/state', { channels: [x] })).channels[0];
const textsOf = async (id) => (await node.history('', id, 2)).map((x) => payloadOf(x).content);
const chatsOf = async (uid, filter) => (await node.must('/conversation/page', { uid, filter })).conversations.map((x) => x.channel_id);
const users = (...ids) => ids.map((id) => user(id, { name: id.toUpperCase() }));
const members = (id, ...uids) => uids.map((uid) => member(id, uid));

function assertRows(output, title, ...rows) {
  const section = RegExp(`^${title}\n((?: .*\n)*)`, 'm').exec(output)[1];
  for (const row of rows)
    assert.ok(section.includes(` ${row}`), `${row} under ${title} in ${output}`);
}

test('a second import applies what has changed in the file', async () => {
  const pin = { pinned_at: at(9), pinned_by_id: 'ann' };
  const both = [...users('ann', 'cem', 'dan'), member('staff', 'ann'), message('staff', 's4', 4, { parent_id: 's2' })];
  await run(0, [...both, user('ben', { name: 'Ben', banned: true, blocked_user_ids: ['cem'] }), channel('staff', { name: 'Old' }),
    member('staff', 'ben', { banned: true, last_read: at(1) }), member('staff', 'cem', { is_moderator: true }),
    message('staff', 's1', 1, pin), message('staff', 's2', 2), message('staff', 's3', 3), message('staff', 'gone', 5),
    reaction('s1', 'ben', 'like', 6), reaction('s1', 'cem', 'like', 6)]);
  const second = [...both, user('ben', { name: 'Benjamin', blocked_user_ids: [] }), channel('staff', { name: 'New', frozen: true }),
    member('staff', 'ben', { is_moderator: true, last_read: at(7) }), member('staff', 'dan'),
    message('staff', 's1', 1), message('staff', 's2', 2, { type: 'deleted' }), message('staff', 's3', 3, { text: 'edited', ...pin }),
    message('staff', 's7', 7, { parent_id: 's2' }), message('staff', 's8', 8), reaction('s1', 'ben', 'love', 7), reaction('s3', 'dan', 'clap', 7)];
  const output = await run(0, second);
  assertRows(output, 'Kept', '1  removed members', '3  members', '1  edits', '2  reactions', '1  removed reactions', '2  ended bans');
  assertRows(output, 'Left out', '1  removals of messages that the file no longer has');
  assert.doesNotMatch(await run(0, second), /edits|removed|differ/);
  const { name, members: all, admins, frozen } = await describe('staff');
  assert.deepEqual([name, all, admins, frozen], ['New', ['ann', 'ben', 'dan'], ['ben'], 1]);
  const stored = await node.history('', 'staff', 2);
  assert.deepEqual(stored.map((x) => [payloadOf(x).content, x.reactions?.map((y) => y.uid + y.emoji), payloadOf(x).reply?.is_deleted]),
    [['text of s1', ['ben❤️'], undefined], ['edited', ['dan👏'], undefined], ['text of s4', undefined, 1], ['text of gone', undefined, undefined],
      ['text of s7', undefined, 1], ['text of s8', undefined, undefined]]);
  assert.deepEqual((await node.must('/message/pins', group('staff'))).pins.map((x) => x.message.client_msg_no), ['s3']);
  const ben = await stateOf(person('ben'));
  assert.deepEqual([(await profileOf('ben')).name, ben.ban, ben.denylist, (await stateOf(group('staff'))).denylist],
    ['Benjamin', undefined, undefined, undefined]);
  assert.equal((await node.must('/channel/receipts', group('staff'))).receipts.find((x) => x.uid === 'ben').read_seq, 6);
  assert.deepEqual((await node.must('/conversation/sync', { uid: 'ben', msg_count: 1 })).map((x) => x.unread), [1]);
  // A file that lists no members removes none, and a truncation removes the messages before it.
  await run(0, [user('ann'), channel('staff', { truncated_at: at(6) })]);
  assert.deepEqual([(await describe('staff')).members, await textsOf('staff')], [all, ['text of s7', 'text of s8']]);
  const folder = join(node.dataFolder, 'import');
  assert.doesNotMatch(readFileSync(join(folder, readdirSync(folder)[0]), 'latin1'), /staff|Benjamin|text of/);
});

test('a file without messages adds read positions to an earlier import', async () => {
  const chat = (more) => [user('ann'), user('oli'), channel('added'), member('added', 'ann'), member('added', 'oli', more)];
  await run(0, [...chat(), ...[1, 2, 3].map((i) => message('added', `added-${i}`, i))]);
  await run(0, chat({ last_read: at(2) }));
  assert.deepEqual((await node.must('/conversation/sync', { uid: 'oli', msg_count: 1 })).map((x) => x.unread), [1]);
});

test('a second import undoes no later change on the node', async () => {
  const items = (word) => [user('ann'), user('eve', { name: `Eve ${word}`, banned: true }), ...users('fay', 'zoe'),
    ...['later', 'written', 'erased'].flatMap((id) => [channel(id), ...members(id, 'ann', 'fay', 'zoe'), message(id, `${id}-1`, 1, { text: word })]),
    message('later', 'l2', 2), message('later', 'l3', 3, { user: 'zoe' }), reaction('later-1', 'fay', 'like', 4)];
  await run(0, items('first'));
  const message_id = (await node.history('', 'later', 2))[0].message_idstr;
  await node.must('/message/update', { ...group('later'), message_id, expected_version: '0', expected_content_epoch: '0', request_id: 'r',
    payload: base64('{"type":1,"content":"own"}') });
  await node.must('/reaction/set', { ...group('later'), message_id, member_uid: 'fay', emoji: '' });
  await node.must('/message/delete', { ...group('later'), message_seqs: [2] });
  await node.must('/channel/subscriber_remove', { ...group('later'), subscribers: ['fay'] });
  await node.must('/channel/subscriber_add', { ...group('later'), subscribers: ['new'] });
  await node.must('/channel/flags', { ...person('eve'), ban: 0 });
  await node.must('/channel/profile', { ...person('eve'), name: 'Own' });
  await node.must('/message/send', { ...group('written'), payload: base64('{"content":"live"}') });
  await node.must('/channel/erase', group('erased'));
  await node.erase('zoe');
  const output = await run(1, [...items('second'), message('written', 'w5', 5), message('later', 'l5', 5),
    channel('forgotten'), ...members('forgotten', 'ann', 'zoe'), message('forgotten', 'f1', 1, { user: 'zoe' })]);
  assert.deepEqual(output.match(/^fault: .*/gm).map((x) => /the chat (\w+) lacks 1 .*somebody has written/.exec(x)[1]), ['written']);
  assertRows(output, 'Left out', '1  users whom the node has erased', '2  messages that differ', '1  members that differ', '1  bans that differ');
  assert.deepEqual(await Promise.all(['later', 'written', 'erased', 'forgotten'].map(textsOf)), [['own', 'text of l5'], ['second', 'live'], [], []]);
  assert.deepEqual([(await describe('later')).members, (await describe('forgotten')).members, (await describe('erased')).exists],
    [['ann', 'new'], ['ann'], 0]);
  assert.deepEqual([(await profileOf('zoe')).name, (await profileOf('eve')).name, (await stateOf(person('eve'))).ban], ['', 'Own', undefined]);
  assert.equal((await node.history('', 'later', 2))[0].reactions, undefined);
});

test('a new pin takes the room of a later one that the file has removed', async () => {
  const ids = Array.from({ length: 21 }, (_, i) => `board-${i}`);
  const items = (unpinned) => [user('ann'), channel('board'), member('board', 'ann'),
    ...ids.map((id, i) => message('board', id, i + 1, i === unpinned ? {} : { pinned_at: at(30), pinned_by_id: 'ann' }))];
  await run(0, items(0));
  await run(0, items(20));
  const { pins } = await node.must('/message/pins', group('board'));
  assert.deepEqual(pins.map((x) => x.message.client_msg_no).sort(), ids.slice(0, 20).sort());
});

test('without a record, an import changes nothing that exists, and says so', async () => {
  const chat = (id, text, ...uids) => [channel(id, { name: text }), ...members(id, ...uids), message(id, `${id}-1`, 1, { text })];
  await run(0, [...users('ann', 'gus'), ...chat('same', 'old', 'ann'), ...chat('smaller', 'old', 'ann', 'gus')]);
  const output = await run(0, [user('ann'), user('gus', { name: 'New', banned: true }), ...chat('same', 'new', 'ann', 'gus'),
    ...chat('smaller', 'new', 'ann'), message('same', 'a', 2), message('smaller', 'b', 2)], '--work-dir', join(node.dataFolder, 'other'));
  assert.match(output, /leaves out the chat smaller: it has members[^]*already has the chat same, and --work-dir has no record/);
  const { name, members: all } = await describe('same');
  assert.deepEqual([name, all, await textsOf('same'), await textsOf('smaller')], ['old', ['ann'], ['old', 'text of a'], ['old']]);
  assert.deepEqual([(await profileOf('gus')).name, (await stateOf(person('gus'))).ban], ['GUS', undefined]);
});

test('visibility, system lines and private settings keep their meaning', async () => {
  const live = (id, more) => channel(id, { type: 'livestream', ...more });
  const items = [user('ann'), user('ida', { name: 'Ida', invisible: true, privacy_settings: { read_receipts: { enabled: false } }, channel_mutes: ['team:plain', 'team:elsewhere'] }),
    user('jon', { name: 'Jon\n' }), live('show'), live('inside', { team: 'red' }), channel('off', { disabled: true }), member('off', 'jon'), member('inside', 'ann', { channel_type: 'livestream', banned: true }),
    message('off', 'o1', 1), channel('plain'), member('plain', 'ida', { last_read: at(5) }), member('plain', 'jon', { archived_at: at(5), last_read: at(5) }),
    message('plain', 'p3', 1, { created_at: '2024-03-01T10:01:00.0002Z', text: '**b**' }),
    message('plain', 'p2', 1, { created_at: '2024-03-01T10:01:00.00011Z', type: 'system', text: 'Jon joined' })];
  const output = await run(0, items);
  assertRows(output, 'Kept', '1  public groups', '1  system lines', '1  mutes', '1  archived chats', '1  invisible users');
  assert.match(output, /the chat show is public/);
  assertRows(output, 'Left out', '1  mutes of channels');
  const [show, inside, off, plain] = await Promise.all(['show', 'inside', 'off', 'plain'].map(describe));
  assert.deepEqual([show.public_read, show.public_write, inside.public_read, off.members, plain.name, plain.labels],
    [1, 1, 0, [], '', ['named-by-members']]);
  assert.deepEqual((await node.history('', 'plain', 2)).map((x) => [x.from_uid, payloadOf(x)]), [
    ['', { type: 1100, action: 'status', content: 'Jon joined' }], ['ann', { type: 1, content: '**b**', format: 'markdown', typed: true }]]);
  assert.deepEqual((await node.must('/channel/receipts', group('plain'))).receipts.map((x) => [x.uid, x.read_seq]), [['ida', 0], ['jon', 2]]);
  const { channels: [own] } = await node.must('/channel/get', { login_uid: 'ida', channels: [group('plain')] });
  assert.deepEqual([(await profileOf('ida')).hide_presence, own.mute, await chatsOf('jon', 'archived')], [1, 1, ['plain']]);
  assert.doesNotMatch(await run(0, [...items, message('plain', 'p4', 6)]), /differ/);
  assert.deepEqual(await chatsOf('jon', 'archived'), ['plain']);
  await node.must('/conversation/settings', { ...group('plain'), uid: 'jon', archived: 0 });
  await run(0, [...items, message('plain', 'p4', 6), message('plain', 'p5', 7)]);
  assert.deepEqual(await chatsOf('jon', 'archived'), []);
});

test("Stream's export is read at any size", async () => {
  const whole = (id) => ({ id, name: id.toUpperCase(), role: 'user', online: false, created_at: at(0) });
  const post = (id, more) => ({ id, text: id, html: `<p>${id}</p>`, type: 'regular', user: whole('kim'), created_at: at(1), reply_count: 0,
    latest_reactions: [], mentioned_users: [], pinned_by: null, ...more });
  const chat = (id, messages, more) => ({ channel: { id, type: 'messaging', created_by: whole('kim'), member_count: 2, config: { name: 'x' }, ...more },
    messages, members: ['kim', 'lea'].map((user_id) => ({ user_id, user: whole(user_id), channel_role: 'channel_member', archived_at: null })) });
  const large = chat('large', Array.from({ length: 300 }, (_, i) => post(`n${i}`, { html: 'x'.repeat(1_000) })), { member_count: 3 });
  const pair = chat('!members-abc', [post('e1', { reaction_counts: { like: 3 }, latest_reactions: [{ type: 'like', user: whole('lea') }] }),
    post('e2', { parent_id: 'not exported', mentioned_users: [whole('max')] })]);
  const output = await run(0, JSON.stringify([large, pair]));
  assertRows(output, 'Kept', '302  messages', '3  users', '1  one-to-one chats');
  assertRows(output, 'Left out', '2  reactions that the export counts', '1  links of replies');
  assert.match(output, /lists only some members of the chat large/);
  assert.doesNotMatch(output, / field /);
  assert.deepEqual((await node.history('kim', 'lea', 1)).map((x) => [x.from_uid, x.reactions?.[0].uid, payloadOf(x).mention?.uids]),
    [['kim', 'lea', undefined], ['kim', undefined, ['max']]]);
  const check = (end, content) => importItems(null, path(), end, content);
  const expected = await check(0, JSON.stringify(large));
  for (const content of [JSON.stringify(large, null, 1), JSON.stringify({ messages: large.messages.map((x) => ({ ...x, cid: 'messaging:large' })),
    members: large.members, channel: large.channel })])
    assert.equal(/Kept[^]*/.exec(await check(0, content))[0], /Kept[^]*/.exec(expected)[0]);
  assert.match(await check(1, JSON.stringify(chat('bad', [post('a'), post('b', { user: null })]))), /line 1: item 3 \(id "b"\): message.user is missing/);
  assert.match(await check(1, JSON.stringify(pair).slice(0, -1)), /ends before the \}/);
});

test('files are copied only from the listed hosts, and each failure is named', async () => {
  const picture = (url) => ({ type: 'image', image_url: url });
  const items = (signature) => {
    const signed = (name) => `https://${host}/${name}?Expires=1&Signature=${signature}`;
    const pair = { channel_id: undefined, channel_member_ids: ['ann', 'ned'] };
    return [user('ann'), user('ned', { image: signed('ned.png') }), channel('album', { image: signed('album.png') }), member('album', 'ann'),
      message('album', 'a1', 1, { attachments: [picture(signed('one.png')), { type: 'file', asset_url: signed('two.pdf'), title: 'Plan.pdf' }] }),
      ...[signed('late.png'), signed('moved.png'), signed('large.png'), `http://${host}/plain.png`, `https://${host.replace('127.0.0.1', 'localhost')}/other.png`]
        .map((url, i) => message('album', `b${i}`, 2 + i, { attachments: [picture(url)] })),
      channel(undefined, { member_ids: ['ann', 'ned'] }), message('', 'c1', 1, { ...pair, attachments: [picture(signed('pair.png'))] })];
  };
  const hosts = ['--file-hosts', host], allowed = [...hosts, '--file-networks', '127.0.0.1'];
  const bytesOf = async (chat, key) => (await fetch((await node.must('/file/link', { ...chat, keys: [key] })).files[0].url)).text();
  assert.match(await importItems(null, path(), 0, items('a'), ...allowed), /note: the addresses of some files end/);
  assert.match(await run(1, items('a'), ...hosts), /fault: the chat album: cannot copy \S+one.png: its host has a private address/);
  assert.deepEqual(fetched, []);
  missing.add('/late.png');
  const output = await run(1, items('b'), ...allowed);
  assert.deepEqual(output.match(/(?<=cannot copy \S+\/)\w+\.png.*/g),
    ['large.png: it is larger than files.bytes-max', 'late.png: HTTP status 403', 'moved.png: HTTP status 302']);
  assertRows(output, 'Kept', '3  copied files', '2  copied pictures');
  assert.deepEqual(fetched.splice(0).sort(), ['/album.png', '/large.png', '/late.png', '/moved.png', '/ned.png', '/one.png', '/pair.png', '/two.pdf']);
  missing.clear();
  await run(1, items('c'), ...allowed);
  assert.deepEqual(fetched.splice(0).sort(), ['/large.png', '/late.png', '/moved.png']);
  await run(0, items('d'));
  const [one, two, late, moved] = (await node.history('', 'album', 2)).map(payloadOf);
  assert.deepEqual([one.type, one.content, two.type, two.name, moved.type], [2, 'text of a1', 8, 'Plan.pdf', 1]);
  assert.deepEqual(await Promise.all([one, two, late].map((x) => bytesOf(group('album'), x.url))),
    ['bytes of /one.png', 'bytes of /two.pdf', 'bytes of /late.png']);
  assert.equal(await bytesOf({ ...person('ned'), login_uid: 'ann' }, payloadOf((await node.history('ann', 'ned', 1))[0]).url), 'bytes of /pair.png');
  assert.equal(await (await fetch((await profileOf('ned')).logo_url)).text(), 'bytes of /ned.png');
  // A deleted message takes its further files with it, and a new message gets its copy at once.
  await run(0, [user('ann'), channel('album'), message('album', 'a1', 1, { type: 'deleted' }),
    message('album', 'new', 9, { attachments: [picture(`https://${host}/new.png`)] })], ...allowed);
  const left = await node.history('', 'album', 2);
  assert.deepEqual([left[0].client_msg_no, left.at(-1).version, await bytesOf(group('album'), payloadOf(left.at(-1)).url)],
    ['b0', undefined, 'bytes of /new.png']);
});
