// Tests `watchGroup`, the events of crowds and slow mode.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { CarriedNames } from '../build/logic/carried_names.js';
import { base64, conversation, row, seqs } from './chats.mjs';
import { FakeNode, jwt, person } from './fake_node.mjs';

const spin = { id: 'spin', type: 2 };
const named = { channel_id: 'spin', channel_type: 2 };
const range = (first, last) => Array.from({ length: last - first + 1 }, (_, i) => first + i);
const settings = { name: 'Spin', member_count: 1, public_read: 1, public_write: 1, slow_seconds: 0 };

function pinnedPoll(chat) {
  const { options, closed } = chat.poll(chat.pins(spin)[0].message);
  return options.map((x) => x.votes + (x.chosen ? '*' : '')).join(' ') + (closed ? ' closed' : '');
}

/** It has the public group `spin`, of which the user is no member. */
class LiveNode extends FakeNode {
  history = [];
  group = { ...named, ...settings, logo: '', extra: {}, role: 0, crowd: 1, watcher: 1,
    rights: { send: 'allowed', react: 'allowed', edit: 'allowed', recall: 'allowed' } };
  subReason = 1;
  subWaitMs;
  sendResult;

  constructor(t) {
    super(t);
    Object.assign(this.routes, {
      '/features': () => ({ drafts: 1, blocks: 1, threads: 1, marks: 1, chats_by_id: 1, uid: 'me',
        receipt_members_max: 200 }),
      '/user/blocks': () => ({ blocks: [], more: 0 }),
      '/channel/get': (x) => ({ channels: x.channels.some((y) => y.channel_id === 'spin') ? [this.group] : [] }),
      '/channel/messagesync': (x) => {
        const older = this.history.filter((y) => y.message_seq <= (x.start_message_seq || Infinity));
        return { more: Number(older.length > x.limit), messages: older.slice(-x.limit) };
      },
      '/messages': (x) => ({ messages: x.message_seqs.map((seq) => this.history[seq - 1]) }),
      '/message/pins': () => ({ pin_version: 1, pins: [{ message: this.history[0], pinned_by: 'host', pinned_at_ms: 1 }] }),
    });
  }

  /** Makes the user a member. */
  list() {
    this.group.watcher = undefined;
    this.routes['/conversation/sync'] = () => ({ removed: [], cursor: 'c', more: 0, conversations: [conversation(0, named)] });
  }

  /** Stores a poll as the first message, and returns its totals. */
  storePoll(totals, terms) {
    const poll = { message_seq: 1, seq: 4, counts: [3, 1], voters: 4, ...totals };
    this.store({ poll, payload: base64(JSON.stringify({ type: 1, content: 'When?', poll: { options: ['a', 'b'], ...terms } })) });
    return poll;
  }

  answer(method, params) {
    if (method === 'subscribe') return { reasonCode: this.subReason, retryAfterMs: this.subWaitMs };
    if (method !== 'send' || params.channelId !== 'spin' || params.header.noPersist) return super.answer(method, params);
    this.attempts.push('spin');
    const seq = !this.sendResult && this.store({ from_uid: 'me', payload: params.payload });
    return this.sendResult ?? { reasonCode: 1, messageId: `70${seq}`, messageSeq: seq };
  }

  store(more) {
    const seq = this.history.length + 1;
    return this.history.push(row(seq, undefined, { from_uid: `u${seq}`, from_name: `Name ${seq}`, ...more }));
  }

  deliver(seq) {
    const x = this.history[seq - 1];
    this.push(seq, { messageId: x.message_idstr, channelId: 'spin', channelType: 2, fromUid: x.from_uid,
      fromName: x.from_name, timestamp: x.timestamp, payload: x.payload });
  }

  say(count, more) {
    range(1, count).forEach(() => this.deliver(this.store(more)));
  }

  event(type, data) {
    this.socket.onmessage({ data: JSON.stringify({ method: 'event', params: { type, data: JSON.stringify({ ...named, ...data }) } }) });
  }

  state(data) {
    this.event('group_state', { ...settings, watchers: 1, pin_version: 0, pinned_seqs: [], ...data });
  }

  notice(cmd, param) {
    this.push(0, { header: { noPersist: true }, fromUid: '', payload: base64(JSON.stringify({ type: 99, cmd, param: { ...named, ...param } })) });
  }

  /** Returns the paths of the calls and the methods of the frames since the last time. */
  traffic() {
    return [...this.calls.splice(0).map(([path]) => path),
      ...this.written.splice(0).flat().map((x) => x.method).filter((x) => x !== 'ping')];
  }

  /** The subscriber reads what a page would show. */
  async watch(options) {
    const chat = Object.assign(this.open(options), { heard: [] });
    const watch = chat.watchGroup(spin);
    chat.on('message', (x) => chat.heard.push(x.seq));
    chat.subscribe(() => chat.timeline(spin).messages.filter((x) => !x.mine).forEach((x) => {
      chat.profile(x.from);
      chat.pins(spin);
      if (x.reply) chat.message(spin, x.reply.seq);
    }));
    await this.pass(2000);
    return { chat, watch, shown: () => seqs(chat.timeline(spin).messages), first: this.traffic() };
  }
}

it('looks behind the lines that a watcher does not get, and takes them for no gap', async (t) => {
  const node = new LiveNode(t);
  range(1, 250).forEach(() => node.store());
  const whole = node.routes['/channel/messagesync'];
  node.routes['/channel/messagesync'] = (x) => {
    const { more, messages } = whole(x);
    const isLine = (y) => y.message_seq > 1 && y.message_seq <= 250;
    return { more, messages: messages.filter((y) => !isLine(y)), missing_seqs: messages.filter(isLine).map((y) => y.message_seq) };
  };
  const { shown } = await node.watch();
  node.say(1);
  await node.pass(100);
  assert.deepEqual([shown(), node.traffic()], [[1, 251], []]);
});

it('shows the newest 100 messages with their names, and neither calls nor acknowledges', async (t) => {
  const node = new LiveNode(t);
  range(1, 40).forEach(() => node.store());
  const { chat, watch, shown } = await node.watch();
  assert.deepEqual([shown(), chat.profile('u40').name], [range(11, 40), 'Name 40']);
  node.say(150);
  node.say(1, { from_name: undefined, payload: base64('{"type":1,"content":"x","reply":{"message_seq":1}}') });
  node.state({ watchers: 1234 });
  chat.markRead(spin);
  chat.sendTyping(spin);
  await node.pass(5000);
  assert.deepEqual([shown(), chat.heard], [range(92, 191), range(41, 191)]);
  assert.deepEqual([chat.profile('u190').name, chat.profile('u191').name], ['Name 190', 'u191']);
  assert.deepEqual(watch.view(), { state: 'watching', watchers: 1234, paused: false, waiting: 0, skips: [] });
  assert.deepEqual([node.traffic(), chat.chats(), chat.unread(), chat.errors], [[], [], 0, []]);
});

it('takes edits, recalls, pins and settings from the events alone', async (t) => {
  const node = new LiveNode(t);
  const { chat } = await node.watch();
  node.say(103);
  node.event('message_updated', { message_seq: '101', version: '1', payload: base64('{"type":1,"content":"new"}') });
  node.event('message_deleted', { message_seq: '102' });
  node.event('message_updated', { message_seq: '2', version: '1' });
  node.state({ pin_version: 1, pinned_seqs: [1, 103], pinned: { ...node.history[0], message_id: '701' }, public_write: 0 });
  await node.pass();
  assert.deepEqual(chat.timeline(spin).messages.slice(-3).map((x) => [x.text, x.edited, x.recalled]),
    [['new', true, false], ['', false, true], ['text 103', false, false]]);
  assert.deepEqual([chat.pins(spin).map((x) => x.message.text), chat.rights(spin).send], [['text 1', 'text 103'], 'not_member']);
  node.state({ pin_version: 1, read_only: 1, readers_react: 1 });
  assert.deepEqual([chat.rights(spin).send, chat.rights(spin).react, node.traffic()], ['read_only', 'allowed', []]);
});

it('takes purges, expiries and lost quotes from the events alone', async (t) => {
  const node = new LiveNode(t);
  const { chat, shown } = await node.watch();
  const reply = (more) => base64(JSON.stringify({ type: 1, content: 'So?', reply: { message_seq: 1, ...more } }));
  node.say(4);
  node.say(1, { payload: reply({ payload: { type: 1, content: 'text 1' } }) });
  node.state({ pin_version: 1, pinned_seqs: [2, 3, 4] });
  node.event('messages_hidden', { message_seq: '2' });
  node.event('message_expired', { message_seq: '4' });
  node.event('message_updated', { message_seq: '5', version: '0', payload: reply({ is_deleted: 1 }) });
  await node.pass();
  const { reply: quote, edited } = chat.message(spin, 5);
  assert.deepEqual([shown(), chat.pins(spin).map((x) => x.message.seq), quote.text, edited, node.traffic()],
    [[3, 5], [3], '', false, []]);
});

it('takes the totals of 20,000 votes and reactions from the events alone', async (t) => {
  const node = new LiveNode(t);
  const { chat } = await node.watch();
  node.say(1, { payload: base64('{"type":1,"content":"When?","poll":{"options":["a","b"]}}') });
  for (const seq of [7000, 14_000, 20_000]) {
    node.state({ totals: { after_seq: seq - 7000, seq, polls: [{ message_seq: 1, seq, counts: [seq, 0], voters: seq }],
      counts: [{ message_seq: 1, reaction_seq: seq, reaction_counts: [{ emoji: 'x', count: seq }] }] } });
    await node.pass(3000);
  }
  const [x] = chat.timeline(spin).messages;
  assert.deepEqual([chat.poll(x).voters, chat.reactions(x), node.traffic()], [20_000, [{ emoji: 'x', uids: [], count: 20_000 }], []]);
});

it('reads one page after a reconnect, a skip and a lasting gap, and announces each message once', async (t) => {
  const node = new LiveNode(t);
  const { chat, watch, shown } = await node.watch({ watchOnly: true });
  const pages = () => node.traffic().filter((x) => /subscribe|messagesync|recvack/.test(x));
  node.say(2);
  chat.cut();
  node.store();
  node.history[0].is_deleted = 1;
  chat.restore();
  await node.pass();
  node.deliver(3);
  node.store();
  node.say(1);
  await node.pass();
  assert.deepEqual([chat.heard, chat.message(spin, 1).recalled, pages()], [[1, 2, 3], true, ['/channel/messagesync', 'subscribe']]);
  await node.pass(2000);
  assert.deepEqual([chat.heard, watch.view().skips, pages()], [range(1, 5), [], ['/channel/messagesync']]);

  range(6, 300).forEach(() => node.store());
  node.event('messages_skipped');
  node.say(1);
  await node.pass(5000);
  assert.deepEqual([shown(), chat.heard.slice(5), watch.view().skips, pages()],
    [range(202, 301), range(202, 301), [202], ['/channel/messagesync']]);
});

it('waits for the messages that an own SENDACK has overtaken', async (t) => {
  const node = new LiveNode(t);
  const { chat } = await node.watch();
  node.store();
  chat.send(spin, 'mine');
  assert.deepEqual(chat.chats(), []);
  await node.pass(300);
  node.deliver(1);
  await node.pass(5000);
  assert.deepEqual([chat.heard, node.traffic(), chat.chats()], [[1, 2], ['send'], []]);
});

it('keeps its messages during a pause, but not a recalled one', async (t) => {
  const node = new LiveNode(t);
  range(1, 40).forEach(() => node.store());
  const { chat, watch, shown } = await node.watch();
  watch.pause();
  node.say(200);
  await chat.loadOlder(spin);
  node.event('message_deleted', { message_seq: '3' });
  await node.pass();
  assert.deepEqual([shown(), watch.view().waiting, chat.message(spin, 3).recalled], [range(1, 40), 200, true]);
  watch.resume();
  await node.pass();
  node.say(1);
  assert.deepEqual([shown(), watch.view().skips, chat.heard], [range(142, 241), [], range(41, 241)]);
});

it('keeps nothing after the end, and seldom asks again after a bar', async (t) => {
  const node = new LiveNode(t);
  const { chat, watch, shown } = await node.watch();
  node.say(2);
  node.subReason = 4;
  node.event('watch_ended', { reason: 4 });
  await node.pass(5000);
  assert.deepEqual([watch.view().state, shown(), node.traffic()], ['ended', [], []]);
  watch.resume();
  await node.pass(5000);
  assert.deepEqual([watch.view().state, node.traffic()], ['ended', ['subscribe']]);
  node.subReason = 1;
  watch.resume();
  await node.pass();
  assert.deepEqual([watch.view().state, shown(), chat.heard], ['watching', [1, 2], [1, 2]]);

  node.traffic();
  const second = chat.watchGroup(spin);
  watch.close();
  watch.close();
  assert.deepEqual([second.view().state, node.traffic()], ['watching', []]);
  second.close();
  node.say(1);
  await node.pass();
  assert.deepEqual([shown(), node.traffic(), chat.chats()], [[], ['unsubscribe'], []]);
});

it('begins to watch when the group has become public', async (t) => {
  const node = new LiveNode(t);
  node.subReason = 3;
  const { watch } = await node.watch();
  assert.equal(watch.view().state, 'ended');
  node.subReason = 1;
  await node.pass(5500);
  assert.equal(watch.view().state, 'watching');
  node.event('watch_ended', { reason: 3 });
  watch.close();
  await node.pass();
  node.traffic();
  await node.pass(6000);
  assert.deepEqual(node.traffic(), []);
});

for (const isMember of [false, true]) {
  it(`tells a ${isMember ? 'member' : 'watcher'} of a silence and of its end`, async (t) => {
    const node = new LiveNode(t);
    if (isMember) node.list();
    const { chat } = await node.watch();
    for (const send of ['silenced', 'allowed']) {
      node.group = { ...node.group, rights: { ...node.group.rights, send } };
      node.notice('channelUpdate', { own_rights: 1 });
      await node.pass();
      assert.equal(chat.rights(spin).send, send);
    }
  });

  it(`asks once for the wait that an earlier page of a ${isMember ? 'member' : 'watcher'} has begun`, async (t) => {
    const node = new LiveNode(t);
    Object.assign(node, { subWaitMs: 40_000 }).group.slow_seconds = 60;
    if (isMember) node.list();
    const chat = node.open();
    if (!isMember) chat.watchGroup(spin);
    chat.summary(spin);
    chat.subscribe(() => chat.sendableAt(spin));
    await node.pass(2000);
    assert.deepEqual([Math.round((chat.sendableAt(spin) - Date.now()) / 1000), node.traffic().filter((x) => /subscribe/.test(x))],
      [38, isMember ? ['subscribe', 'unsubscribe'] : ['subscribe']]);
  });
}

it('sends a file, and the text behind it, after the waits of slow mode', async (t) => {
  const node = new LiveNode(t);
  const { chat } = await node.watch();
  node.sendResult = { reasonCode: 11, retryAfterMs: 3000 };
  chat.send(spin, { type: 8, content: '', url: ['a', 'b', 'c'].map((x) => x.repeat(32)).join('/'), name: 'a.pdf', size: 1 });
  chat.send(spin, 'behind');
  await node.pass(4000);
  assert.deepEqual([chat.unsent().map((x) => x.state), node.attempts.length], [['sending', 'sending'], 2]);
  node.sendResult = undefined;
  await node.pass(3000);
  assert.deepEqual([chat.unsent(), chat.heard], [[], [1, 2]]);
});

it('loses the reactions that were removed while it was offline', async (t) => {
  const node = new LiveNode(t);
  node.store({ reactions: ['ann', 'ben'].map((uid, i) => ({ message_seq: 1, uid, emoji: 'x', seq: i + 1 })) });
  const { chat } = await node.watch();
  const reactions = () => chat.reactions(chat.timeline(spin).messages[0]);
  assert.deepEqual(reactions(), [{ emoji: 'x', uids: ['ann', 'ben'] }]);
  chat.cut();
  node.history[0].reactions.shift();
  chat.restore();
  await node.pass(2000);
  assert.deepEqual(reactions(), [{ emoji: 'x', uids: ['ben'] }]);
});

it('has the totals of a pinned poll outside of the page, also after a reconnect', async (t) => {
  const node = new LiveNode(t);
  const poll = node.storePoll({ own: [0] });
  Object.assign(node.history[0], { reaction_seq: 2, reaction_counts: [{ emoji: 'x', count: 2 }] });
  range(1, 120).forEach(() => node.store());
  const { chat } = await node.watch();
  node.state({ pin_version: 1, pinned_seqs: [1] });
  await node.pass();
  assert.deepEqual([pinnedPoll(chat), chat.reactions(chat.pins(spin)[0].message)[0].count], ['3* 1', 2]);
  chat.cut();
  Object.assign(poll, { seq: 9, counts: [3, 5], closed: 1 });
  chat.restore();
  await node.pass(2000);
  assert.equal(pinnedPoll(chat), '3* 5 closed');
});

for (const cameLater of [false, true]) {
  it(`shows the own vote when an old poll is pinned, and calls ${cameLater ? 'if it has never had' : 'not if it has had'} the poll`, async (t) => {
    const node = new LiveNode(t);
    const poll = node.storePoll({ own: [0] });
    range(1, cameLater ? 40 : 1).forEach(() => node.store());
    const { chat } = await node.watch();
    node.say(120);
    await node.pass();
    node.state({ pin_version: 1, pinned_seqs: [1], pinned: { ...node.history[0], message_id: '701', poll: { ...poll, own: undefined } } });
    await node.pass();
    assert.deepEqual([pinnedPoll(chat), node.traffic()], ['3* 1', cameLater ? ['/message/pins'] : []]);
  });
}

it('keeps the choices of another tab in a poll with several answers', async (t) => {
  const node = new LiveNode(t);
  const poll = node.storePoll({ own: [] }, { multiple: true });
  node.routes['/poll/vote'] = (x) => ({ poll: Object.assign(poll, { own: x.options }) });
  const { chat } = await node.watch();
  const [message] = chat.timeline(spin).messages;
  poll.own = [0];
  await chat.choose(message, 1, true);
  assert.deepEqual(poll.own, [0, 1]);
  await chat.choose(message, 0, false);
  assert.deepEqual(poll.own, [1]);
});

it('loads the totals of a poll that a search has found', async (t) => {
  const node = new LiveNode(t);
  node.list();
  node.storePoll();
  node.routes['/message/search'] = () => ({ total: 1, messages: [{ ...node.history[0], ...named, poll: undefined }] });
  const chat = await node.start();
  const { messages: [hit] } = await chat.search('when');
  chat.poll(hit);
  await node.pass();
  assert.equal(chat.poll(hit).voters, 4);
});

it('lets a guest watch with ever new uids, but not become a user', async (t) => {
  const node = new LiveNode(t);
  const subs = ['guest#1', 'guest#2', 'me'];
  const { chat, shown, first } = await node.watch({ token: () => jwt({ sub: subs.shift() ?? 'me' }) });
  assert.deepEqual([chat.isGuest, chat.status, first.filter((x) => x.startsWith('/')).sort()],
    [true, 'online', ['/channel/get', '/channel/messagesync', '/features', '/route']]);
  const expire = async () => {
    node.socket.onmessage({ data: JSON.stringify({ method: 'disconnect', params: { reasonCode: 2 } }) });
    await node.pass(5000);
  };
  await expire();
  node.say(1);
  assert.deepEqual([node.logins.map((x) => x.uid), shown()], [['guest#1', 'guest#2'], [1]]);
  await expire();
  assert.equal(chat.status, 'other_user');
});

it('makes no call for the joins and the senders of a large group, unless its events end', async (t) => {
  const node = new LiveNode(t);
  Object.assign(node.group, { watcher: undefined, public_read: 0, member_count: 2000 });
  node.routes['/conversation/sync'] = () => ({ removed: [], cursor: 'c', more: 0, conversations: [conversation(0, named)] });
  const chat = await node.start();
  chat.summary(spin);
  await chat.open(spin);
  await node.pass();
  assert.ok(node.traffic().includes('event'));
  node.notice('memberUpdate');
  node.state({ public_read: 0, member_count: 2001 });
  node.say(1);
  chat.sendTyping(spin);
  assert.deepEqual([chat.profile('u1').name, chat.summary(spin).memberCount, chat.unread()], ['Name 1', 2001, 1]);
  await node.pass(12_000);
  assert.deepEqual(node.traffic().filter((x) => x !== 'send'), ['recvack']);

  Object.assign(node.group, { crowd: undefined, member_count: 1000 });
  node.notice('memberUpdate');
  await node.pass(12_000);
  assert.equal(chat.summary(spin).memberCount, 1000);
});

it('learns from a bare reaction notice that a group is a crowd, and then makes no call', async (t) => {
  const node = new LiveNode(t);
  node.group.watcher = undefined;
  node.routes['/conversation/sync'] = () => ({ removed: [], cursor: 'c', more: 0, conversations: [conversation(0, named)] });
  const chat = await node.start();
  await chat.open(spin);
  await node.pass();
  node.traffic();
  node.notice('syncMessageReaction');
  await node.pass(2000);
  assert.ok(node.traffic().includes('/channel/get'));
  node.notice('syncMessageReaction');
  await node.pass(2000);
  assert.deepEqual(node.traffic(), []);
});

it('fails a message of slow mode once, names the wait, and delays no other chat', async (t) => {
  const node = new LiveNode(t);
  node.group.slow_seconds = 10;
  const { chat } = await node.watch();
  const wait = () => Math.max(0, Math.round((chat.sendableAt(spin) - Date.now()) / 1000));
  chat.send(spin, 'first');
  await node.pass(1000);
  assert.equal(wait(), 9);
  node.sendResult = { reasonCode: 11, retryAfterMs: 7000 };
  chat.send(spin, 'second');
  await node.pass(50);
  chat.send(person('ann'), 'one');
  chat.send({ id: 'bob', type: 1 }, 'two');
  assert.deepEqual(node.stored, ['one', 'two']);
  await node.pass(1000);
  const { state, cause } = chat.timeline(spin).messages.at(-1);
  assert.deepEqual([state, cause, wait(), node.attempts.filter((x) => x === 'spin').length], ['failed', 'slow_mode', 6, 2]);
  node.state({ slow_seconds: 0 });
  assert.equal(wait(), 0);
});

it('keeps 2,000 carried names, and that of the newest message', () => {
  const names = new CarriedNames();
  const note = (uid, name, time) => names.note(uid, name, time, () => ({ name }));
  note('ann', 'New', 2);
  note('ann', 'Old', 1);
  range(1, 1999).forEach((i) => note(`u${i}`, 'x', 1));
  note('ann', 'Old', 1);
  note('ben', 'Ben', 1);
  assert.deepEqual(['ann', 'u1', 'u2'].map((x) => names.of(x)?.name), ['New', undefined, 'x']);
});
