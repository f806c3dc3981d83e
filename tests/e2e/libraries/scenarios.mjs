// What the libraries promise. Each scenario gets:
//   chat   a client of the library
//   node   a node of a closed service, which the test calls directly
//   login  logs a user in with a token of the library
//   named  makes an id that no other run uses
import assert from 'node:assert/strict';

import { all } from '../support/libraries.mjs';
import { loginWithRetries } from '../support/login_retries.mjs';
import { eventually } from '../support/node_process.mjs';

const reason = { ok: 1, authFail: 2, denied: 4, frozen: 11, notAllowed: 13, banned: 19, silenced: 25 };
const outcomeOf = async (...args) => (await loginWithRetries(...args)).outcome;
const says = async (client, id, type = 2) => (await client.send('{"type":1,"content":"hi"}', id, type)).reason;
const textsOf = async (history) => (await all(history)).map((x) => x.text);
const range = (from, to) => Array.from({ length: to - from + 1 }, (_, i) => from + i);

export const scenarios = {
  async 'signs tokens that log in and set the profile'({ chat, node, named }) {
    const uid = named('小明');
    const token = await chat.token(uid, { name: 'Ming 🚲', expiresIn: 90, claims: { device_level: 1 } });
    const { iat, exp, device_level: level } = JSON.parse(Buffer.from(token.split('.')[1], 'base64url'));
    assert.deepEqual([exp - iat, level], [90, 1]);
    assert.equal(await outcomeOf(node, uid, token), reason.ok);
    await eventually(async () => (await chat.users.get(uid)).name === 'Ming 🚲', 'the name');
  },

  async 'changes only the given fields of a profile'({ chat, named }) {
    const [ann, extra] = [named('ann'), { b: [1, { d: true, c: null }], a: 'é' }];
    assert.equal(await chat.users.set(ann, { name: 'Ann\n', picture: 'https://a.example/a.png', extra }), true);
    assert.equal(await chat.users.set(ann, { name: 'Ann\n', extra: { a: 'é', b: extra.b } }), false);
    assert.equal(await chat.users.set(ann, { picture: '' }), true);
    assert.deepEqual(await chat.users.get(ann), { name: 'Ann', picture: '', extra });
  },

  async 'stores each send once, with an exact id'({ chat, node, named }) {
    const [group, ann, ben] = ['team', 'ann', 'ben'].map(named);
    await chat.groups.set(group, { members: [ann, ben] });
    const keyed = { group, text: '你好', payload: { order: 7 }, idempotencyKey: 'k', redDot: false };
    const ids = [await chat.send({ group, sender: ann, text: 'same' }),
      await chat.send({ group, sender: ann, text: 'same' }), await chat.send(keyed)];
    assert.equal(await chat.send(keyed), ids[2]);
    const rows = await node.history(ann, group, 2);
    assert.deepEqual(rows.map((x) => [x.message_idstr, x.header.red_dot]), [[ids[0], 1], [ids[1], 1], [ids[2], 0]]);
    const { raw, time, poll, ...last } = (await all(chat.history({ group }))).at(-1);
    assert.equal(poll, undefined);
    assert.deepEqual(last, { id: ids[2], seq: 3, group, to: undefined, sender: undefined, text: '你好',
      payload: { type: 1, content: '你好', order: 7 }, idempotencyKey: 'k', streaming: false, stopped: false, steps: [],
      threadRoot: undefined, replyCount: 0, notesOf: undefined, pressVerdict: undefined });
    assert.deepEqual([time.getTime(), raw.message_idstr], [rows[2].timestamp * 1000, ids[2]]);
  },

  async 'sends to one user, and can leave the question unread'({ chat, node, named }) {
    const [ann, ben] = ['ann', 'ben'].map(named);
    const unread = async () => (await node.must('/conversation/unread', { uid: ben })).unread;
    await chat.send({ sender: ann, to: ben, text: 'Are you there?' });
    await chat.send({ sender: ben, to: ann, text: 'I am away.', keepUnread: true });
    assert.equal(await unread(), 1);
    await chat.send({ sender: ben, to: ann, payload: { type: 1500 } });
    assert.equal(await unread(), 0);
    assert.deepEqual((await all(chat.history({ between: [ben, ann] }))).map((x) => [x.sender, x.to, x.text]),
      [[ann, ben, 'Are you there?'], [ben, ann, 'I am away.'], [ben, ann, '']]);
  },

  async 'sets a group, and then writes only what differs'({ chat, login, named }) {
    const [id, tess, tom, ann, ben] = ['class 7/ü?', 'tess', 'tom', 'ann', 'ben'].map(named);
    const state = async () => {
      const { name, members, admins, owner, readOnly } = await chat.groups.get(id);
      return [name, members.sort(), admins, owner, readOnly];
    };
    assert.equal(await chat.groups.get(id), undefined);
    const wanted = { name: 'Class 7', members: [ben, ann, ann], admins: [tess], readOnly: true, membersLeave: true };
    assert.deepEqual([await chat.groups.set(id, wanted), await chat.groups.set(id, wanted)], [true, false]);
    assert.deepEqual(await state(), ['Class 7', [ann, ben, tess], [tess], undefined, true]);
    assert.equal((await chat.groups.get(id)).raw.members_leave, 1);
    const [teacher, student] = [await login(tess), await login(ann)];
    assert.deepEqual([await says(teacher, id), await says(student, id)], [reason.ok, reason.notAllowed]);

    await chat.groups.set(id, { members: [ann], admins: [tom] });
    assert.deepEqual(await state(), ['Class 7', [ann, tom], [tom], undefined, true]);
    await chat.groups.set(id, { owner: tom, admins: [ann, tom], readOnly: false });
    assert.deepEqual(await state(), ['Class 7', [ann, tom], [ann], tom, false]);
    await chat.groups.set(id, { owner: ben, admins: [tom] });
    assert.deepEqual(await state(), ['Class 7', [ann, ben, tom], [tom], ben, false]);
    await chat.groups.set(id, { owner: '' });
    assert.deepEqual(await state(), ['Class 7', [ann, ben, tom], [tom], undefined, false]);
    await chat.groups.set(id, { members: [] });
    assert.deepEqual(await state(), ['Class 7', [], [], undefined, false]);
  },

  async 'sets the labels and the observers of a ticket, and freezes it'({ chat, node, login, named }) {
    const [id, rita, mara, omar] = ['ticket', 'rita', 'mara', 'omar'].map(named);
    const state = async () => {
      const { members, observers, labels, frozen } = await chat.groups.get(id);
      return [members.sort(), observers, labels, frozen];
    };
    const wanted = { members: [rita, mara], observers: [omar, mara], labels: ['open', '楼:7', 'open', 'a'], frozen: false };
    assert.deepEqual([await chat.groups.set(id, wanted), await chat.groups.set(id, wanted)], [true, false]);
    assert.deepEqual(await state(), [[mara, rita], [omar], ['a', 'open', '楼:7'], false]);
    assert.equal(await chat.groups.set(id, { members: [rita, mara] }), false);
    assert.equal(await chat.groups.set(id, { observers: [omar, mara] }), false);
    const resident = await login(rita);
    assert.equal(await says(resident, id), reason.ok);

    // A user who was removed and added again would have nothing unread.
    const unreadOf = async (uid) => (await node.must('/conversation/page', { uid })).conversations.map((x) => x.unread);
    await chat.groups.set(id, { members: [rita, omar], observers: [omar, mara], labels: [], frozen: true });
    assert.deepEqual(await state(), [[omar, rita], [mara], [], true]);
    assert.deepEqual([await unreadOf(mara), await unreadOf(omar)], [[1], [1]]);
    assert.equal(await says(resident, id), reason.frozen);
  },

  async 'lets a ticket wait, assigns it, and keeps its notes'({ chat, node, named }) {
    const [id, rita, ...team] = ['ticket', 'rita', 'mara', 'omar'].map(named);
    const unread = () => Promise.all(team.map(async (uid) => (await node.must('/conversation/unread', { uid })).unread));
    const waiting = { members: [rita], observers: team, notes: team, alertObservers: true };
    assert.deepEqual([await chat.groups.set(id, waiting), await chat.groups.set(id, waiting)], [true, false]);
    await chat.send({ group: id, sender: rita, text: 'It is cold' });
    assert.deepEqual(await unread(), [1, 1]);
    const ticket = await chat.groups.get(id);
    const notes = await chat.groups.get(ticket.notesGroup);
    assert.deepEqual([ticket.alertObservers, ticket.notes, ticket.notesOf], [true, team, undefined]);
    assert.deepEqual([notes.alertObservers, notes.notes, notes.notesGroup, notes.notesOf], [false, [], undefined, id]);

    await chat.groups.set(id, { alertObservers: false });
    await chat.groups.add(id, [team[0]], { unread: true });
    assert.deepEqual(await unread(), [1, 0]);
    assert.deepEqual(await all(chat.groups.list(id)), [id, notes.id]);
    await Promise.all([id, notes.id].map((x) => chat.groups.erase(x)));
    assert.deepEqual([await chat.groups.get(id), await chat.groups.get(notes.id)], [undefined, undefined]);
  },

  async 'writes nothing if a label is invalid'({ chat, named }) {
    const set = (labels) => chat.groups.set(named('ticket'), { name: 'A', frozen: true, labels });
    for (const label of ['Main Street', 'a\u00a0b', 'a\nb', '楼'.repeat(22)])
      await assert.rejects(set(['open', label]), (x) => x.message.includes(`${JSON.stringify(label)} is no label`));
    await assert.rejects(set([...'abcdefghijk']), /at most 10 labels/);
    assert.ok(!await chat.groups.get(named('ticket')));
    assert.equal(await set([...'abcdefghi', 'x'.repeat(64)]), true);
  },

  async 'lists groups and users by a prefix, and erases a group'({ chat, named }) {
    const [first, second, other] = ['acme:1', 'acme:2', 'acme2:1'].map(named);
    await Promise.all([first, second, other].map((id) => chat.groups.add(id, [`${id}-user`])));
    await chat.send({ group: first, text: 'private' });
    assert.deepEqual(await all(chat.groups.list(named('acme:'))), [first, second]);
    assert.deepEqual(await all(chat.users.list(named('acme:'))), [`${first}-user`, `${second}-user`]);
    assert.ok((await all(chat.groups.list(''))).includes(other));

    assert.equal(await chat.groups.erasureState(first), 'none');
    assert.match(await chat.groups.erase(first), /hiding|erasing|done/);
    assert.deepEqual([await chat.groups.get(first), await all(chat.groups.list(named('acme:')))], [undefined, [second]]);
    // The node rejects this call until the state has left `hiding`.
    await chat.groups.set(first);
    assert.match(await chat.groups.erasureState(first), /erasing|done/);
    assert.deepEqual([(await chat.groups.get(first)).members, await all(chat.history({ group: first }))], [[], []]);
  },

  async 'writes a system line for a new name, but not for the first'({ chat, named }) {
    const group = named('club');
    await chat.groups.set(group, { name: 'Dune', members: [named('ann')], systemLines: true });
    await chat.groups.set(group, { name: 'Emma' });
    assert.deepEqual((await all(chat.history({ group }))).map((x) => x.payload.action),
      ['members_added', 'profile_changed']);
  },

  async 'sets a group of many members, and keeps its ban'({ chat, node, named }) {
    const [id, members] = [named('large'), range(1000, 2001).map((i) => `u${i}`)];
    const flags = (more) => node.must('/channel/flags', { channel_id: id, channel_type: 2, ...more });
    await flags({ ban: 1 });
    await chat.groups.set(id, { members });
    assert.equal(await chat.groups.set(id, { members }), false);
    assert.equal((await flags()).data.ban, 1);
  },

  async 'signs the tokens of guests, and bars a watcher'({ chat, node, login, named }) {
    const [group, other, ann] = ['live', 'other', 'ann'].map(named);
    for (const channel_id of [group, other])
      await node.must('/channel/set', { channel_id, public_read: 1, public_write: 1 });
    const tokens = [await chat.guestToken([group], { expiresIn: 90 }), await chat.guestToken([group])];
    const [one, two] = tokens.map((x) => JSON.parse(Buffer.from(x.split('.')[1], 'base64url')));
    assert.deepEqual([one.guest_of, one.exp - one.iat, one.sub === two.sub], [[group], 90, false]);
    const guest = await loginWithRetries(node, one.sub, tokens[0]);
    assert.equal((await guest.subscribe(group, 2)).reason, reason.ok);
    assert.notEqual((await guest.subscribe(other, 2)).reason, reason.ok);
    for (const wrong of [[], group, range(0, 20).map(String)])
      await assert.rejects(async () => chat.guestToken(wrong), { name: /^(TypeError|ValueError)$/ });

    const client = await login(ann);
    await chat.groups.bar(group, ann);
    assert.equal(await says(client, group), reason.denied);
    assert.deepEqual(await chat.groups.add(group, [ann, named('ben')]), [ann]);
    await chat.groups.unbar(group, ann);
    assert.equal(await says(client, group), reason.ok);
  },

  async 'adds, silences and removes members, and disbands a group'({ chat, login, named }) {
    const [group, ann, ben] = ['team', 'ann', 'ben'].map(named);
    await chat.groups.add(group, [ann, ben]);
    await chat.groups.remove(group, [ben]);
    const client = await login(ann);
    await chat.groups.silence(group, ann);
    assert.equal(await says(client, group), reason.denied);
    await chat.groups.unsilence(group, ann);
    assert.equal(await says(client, group), reason.ok);
    await chat.groups.disband(group);
    const { members, disbanded } = await chat.groups.get(group);
    assert.deepEqual([members, disbanded], [[ann], true]);
    await assert.rejects(chat.send({ group, text: 'late' }), { code: 'channel_disbanded', status: 403 });
    await assert.rejects(chat.groups.set(group, { name: 'x' }), { code: 'channel_disbanded', outcome: 'final' });
  },

  async 'iterates over a history with gaps and odd payloads'({ chat, node, named }) {
    const group = named('long');
    const channel = { channel_id: group, channel_type: 2 };
    const odd = ['\xff', 'null', '[]', '{"content":7}', '['.repeat(20_000)];
    await node.must('/import/messages', { channels: [{ ...channel, messages: range(1, 330).map((seq) => ({
      message_seq: seq, message_id: `${seq}`, timestamp: Math.floor(Date.now() / 1000), from_uid: 'ann',
      payload: btoa(odd[seq - 1] ?? `{"content":"${seq}"}`) })) }] });
    await node.must('/message/delete', { ...channel, message_seqs: range(95, 235) });
    const seqs = async (options) => (await all(chat.history({ group, ...options }))).map((x) => x.seq);
    const kept = [...range(1, 94), ...range(236, 330)];
    assert.deepEqual(await seqs(), kept);
    assert.deepEqual(await seqs({ newestFirst: true }), kept.reverse());
    assert.deepEqual(await seqs({ after: 92, before: 238 }), [93, 94, 236, 237]);
    assert.deepEqual(await seqs({ newestFirst: true, after: 327 }), [330, 329, 328]);
    assert.deepEqual(await seqs({ newestFirst: true, before: 101, limit: 2 }), [94, 93]);
    assert.deepEqual(await seqs({ newestFirst: true, before: 340, limit: 2 }), [330, 329]);
    assert.deepEqual([await seqs({ newestFirst: true, before: 1 }), await seqs({ after: 330 })], [[], []]);
    assert.deepEqual(await textsOf(chat.history({ group, limit: 6 })), ['', '', '', '', '', '6']);
    assert.deepEqual(await all(chat.history({ group: named('unknown') })), []);
  },

  async 'streams a text, and resumes a stream'({ chat, login, named }) {
    const [ann, bot] = ['ann', 'bot'].map(named);
    const [client, between] = [await login(ann), [ann, bot]];
    const first = await chat.stream({ sender: bot, to: ann });
    for (const piece of ['你好, ', '', '🚲', '🚲'])
      await first.write(piece);
    await first.close();
    await eventually(() => client.events.some((x) => x.type === 'stream.close'), 'the end');
    assert.deepEqual(client.events.filter((x) => x.type === 'stream.delta').map((x) => JSON.parse(x.data).payload.delta).join(''),
      '你好, 🚲🚲');

    const second = await chat.stream({ sender: bot, to: ann });
    await second.write('wrong');
    await second.write('');
    await second.replace('');
    assert.deepEqual(await textsOf(chat.history({ between })), ['你好, 🚲🚲', '']);
    await second.write('é');
    await second.write('');
    const [done, open] = await all(chat.history({ between }));
    assert.deepEqual([done.id, done.streaming, open.streaming], [first.id, false, true]);
    const resumed = await chat.resumeStream(open);
    await resumed.write('!');
    await resumed.fail();
    const [, failed] = await all(chat.history({ between }));
    assert.deepEqual([failed.text, failed.streaming, failed.raw.event_meta.events[0].status], ['é!', false, 'error']);
  },

  async 'uploads, sends and links files'({ chat, named, download }) {
    const [group, ann, ben] = ['team', 'ann', 'ben'].map(named);
    await chat.groups.set(group, { members: [ann] });
    await chat.contacts.add(ann, ben);
    for (const [target, reader, contentType, type] of [
      [{ group }, { group }, 'application/pdf', 8],
      [{ sender: ann, to: ben }, { between: [ben, ann] }, 'image/png', 2]]) {
      const payload = await chat.files.upload(Buffer.from(contentType), { ...target, name: '计划', contentType });
      assert.deepEqual([payload.type, payload.name, payload.size], [type, '计划', contentType.length]);
      await chat.send({ ...target, payload });
      await chat.send({ ...target, text: 'no file', payload: { url: 'https://a.example/' } });
      const [file, text] = await all(chat.history(reader));
      assert.equal(await download(await chat.files.link(file)), contentType);
      assert.equal(await chat.files.link(text), undefined);
    }
  },

  async 'decides who may talk to whom'({ chat, login, named }) {
    const [ann, ben] = ['ann', 'ben'].map(named);
    const [a, b] = [await login(ann), await login(ben)];
    const both = async () => [await says(a, ben, 1), await says(b, ann, 1)];
    await chat.contacts.add(ann, ben);
    assert.deepEqual([await both(), await chat.contacts.get(ann)], [[reason.ok, reason.ok], [ben]]);
    await chat.users.block(ann, ben);
    assert.deepEqual(await both(), [reason.ok, reason.denied]);
    await chat.users.unblock(ann, ben);
    await chat.contacts.remove(ben, ann);
    assert.deepEqual(await both(), [reason.notAllowed, reason.notAllowed]);
  },

  async 'bans and silences a user, each without the other'({ chat, node, login, named }) {
    const [group, ann] = ['team', 'ann'].map(named);
    await chat.groups.add(group, [ann]);
    await chat.users.silence(ann);
    await chat.users.ban(ann);
    assert.equal(await outcomeOf(node, ann, await chat.token(ann)), reason.banned);
    await chat.users.unban(ann);
    const client = await login(ann);
    assert.equal(await says(client, group), reason.silenced);
    await chat.users.unsilence(ann);
    assert.equal(await says(client, group), reason.ok);
  },

  async 'logs out and erases a user, whose newest token then fails'({ chat, node, named }) {
    const [group, ann, ben] = ['team', 'ann', 'ben'].map(named);
    await chat.groups.set(group, { members: [ann, ben] });
    await chat.send({ group, sender: ann, text: 'private' });
    assert.equal(await chat.users.erasureState(ann), 'none');
    const tokens = [await chat.token(ann), await chat.token(ben)];
    await Promise.all([chat.users.erase(ann, { keepReports: true }), chat.users.logOut(ben)]);
    assert.deepEqual([await outcomeOf(node, ann, tokens[0]), await outcomeOf(node, ben, tokens[1])],
      [reason.authFail, reason.authFail]);
    await eventually(async () => /erasing|done/.test(await chat.users.erasureState(ann)), 'the erasure');
    assert.deepEqual([await all(chat.history({ group })), (await chat.groups.get(group)).members], [[], [ben]]);
  },

  async 'keeps the ban of an erased user until unban'({ chat, node, named }) {
    const users = ['kept', 'lifted'].map(named);
    await Promise.all(users.map((x) => chat.users.ban(x)));
    await Promise.all([chat.users.erase(users[0]), chat.users.erase(users[1], { keepBan: false })]);
    for (const uid of users)
      await eventually(async () => await chat.users.erasureState(uid) !== 'hiding', 'the erasure');
    const logIn = async (uid) => outcomeOf(node, uid, await chat.token(uid));
    assert.deepEqual(await Promise.all(users.map(logIn)), [reason.banned, reason.ok]);
    await chat.users.unban(users[0]);
    assert.equal(await logIn(users[0]), reason.ok);
  },

  async 'makes any other call'({ chat, named }) {
    const [group, ann] = ['team', 'ann'].map(named);
    await assert.rejects(chat.send({ group, text: 'early' }), { code: 'channel_not_found', status: 404 });
    await chat.groups.add(group, [ann]);
    const id = await chat.send({ group, sender: ann, text: 'hi' });
    const query = `channel_id=${encodeURIComponent(group)}&channel_type=2`;
    assert.equal((await chat.call(`/channel/last_message?${query}`)).message_idstr, id);
    const body = { channel_id: group, channel_type: 2, message_ids: [id] };
    await chat.call('/message/delete', body, { repeatable: true });
    assert.deepEqual(await all(chat.history({ group })), []);
    await assert.rejects(chat.call('/nothing'), { name: 'JindouError', status: 404, outcome: 'final' });
  },
};
