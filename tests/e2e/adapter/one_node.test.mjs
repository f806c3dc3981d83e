// Tests the adapter with the unmodified SDK against one node. Each test has its own users.
// Part of `make test`.
import assert from 'node:assert/strict';
import { after, before, it } from 'node:test';

import {
  becomes, chatNode, Line, numbered, online, person, say, sign, start, textsOf,
} from '../support/adapter.mjs';
import { eventually } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';
import { settleChats } from '../support/settle_chats.mjs';

let node;

before(async () => {
  node = await chatNode('--search.on=true', '--auth.strict-payloads=false',
    '--auth.client-commands=typing,watchPresence,unreadClear,wave',
    '--jwt.connection-time-min=1s', '--jwt.close-jitter=0s');
});

after(() => node.discard());

const users = (t, ...uids) => Promise.all(uids.map((x) => online(t, node.url, x)));

/** Logs in a user whose connection the test can interrupt, with `cut` and `restore`. */
async function traveller(t, uid) {
  const line = await Line.to(t, node);
  const chat = await online(t, node.url, uid, { socketUrl: line.socketUrl });
  return Object.assign(chat, {
    line,
    async cut() {
      line.cut();
      await becomes(() => chat.status, 'offline');
    },
    async restore() {
      line.restore();
      chat.reconnect();
      await becomes(() => chat.status, 'online');
    },
  });
}

const shown = (chat, id) => chat.timeline(id).messages.map((x) => x.recalled ? null : x.text);

const rows = (chat) => chat.chats().map((x) => [x.name, x.unread, x.last?.text]);

const post = (from, to, bytes, more = {}) => node.must('/message/send', { from_uid: from,
  channel_id: to, channel_type: 1, payload: Buffer.from(bytes).toString('base64'), ...more });

it('shows names, previews, unread counts, typing and replies', async (t) => {
  const [ann, ben, tab] = await users(t, 'ann', 'ben', 'ben');
  assert.equal(ann.send(person('ben'), 'one').state, 'sending');
  await say(ann, person('ben'), 'two');
  await becomes(() => [rows(ann), rows(ben), rows(tab)],
    [[['BEN', 0, 'two']], [['ANN', 2, 'two']], [['ANN', 2, 'two']]]);
  // The list can show a new chat before its messages have been read from the history.
  await becomes(() => textsOf(ben.heard), ['one', 'two']);
  ben.markRead(person('ann'));
  await becomes(() => rows(tab), [['ANN', 0, 'two']]);

  ben.sendTyping(person('ann'));
  await becomes(() => ann.typing(person('ben')), ['ben']);
  ben.send(person('ann'), 'three', { replyTo: ben.heard[0] });
  await becomes(() => ann.heard[2]?.reply, { seq: 1, from: 'ann', text: 'one', recalled: false });
  await becomes(() => textsOf(tab.heard), ['one', 'two', 'three']);
  assert.deepEqual([ann.typing(person('ben')), tab.typing(person('ann'))], [[], []]);

  await ann.changeProfile(person('ann'), { name: 'Ann Lee', logo: 'https://example.org/a.png' });
  await becomes(() => ben.chats().map((x) => [x.name, x.logo]),
    [['Ann Lee', 'https://example.org/a.png']]);
  await ben.changeSettings(person('ann'), { pinned: true, draft: 'so' });
  await becomes(() => tab.chats().map((x) => [x.pinned, x.mute, x.draft]), [[true, false, 'so']]);
  await ben.deleteChat(person('ann'));
  await becomes(() => tab.chats(), []);
  await say(ann, person('ben'), 'four');
  await tab.open(person('ann'));
  await becomes(() => shown(tab, person('ann')), ['four']);
  assert.deepEqual([ann.errors, ben.errors, tab.errors], [[], [], []]);
});

it('pages through the history, and jumps to a search result', async (t) => {
  const [cat] = await users(t, 'cat');
  const texts = numbered('word', 130);
  await say(cat, person('dan'), ...texts);
  await settle(node);
  const [dan] = await users(t, 'dan');
  const id = person('cat');
  await dan.open(id);
  assert.deepEqual([shown(dan, id), dan.heard, dan.summary(id).unread],
    [texts.slice(-30), [], 130]);
  await Promise.all([dan.loadOlder(id), dan.loadOlder(id)]);
  assert.deepEqual(shown(dan, id), texts.slice(-60));

  await becomes(async () => (await dan.search('word130')).total, 1);
  const { messages: [hit], total } = await dan.search('word17');
  assert.deepEqual([total, hit.chat, hit.seq, hit.text], [1, id, 17, 'word17']);
  await dan.open(id, hit.seq);
  await say(cat, person('dan'), 'last');
  while (dan.timeline(id).hasOlder)
    await dan.loadOlder(id);
  while (dan.timeline(id).hasNewer)
    await dan.loadNewer(id);
  await becomes(() => shown(dan, id), [...texts, 'last']);

  const { Channel, SyncOptions } = dan.library;
  const page = await dan.sdk.chatManager.syncMessages(new Channel('cat', 1),
    Object.assign(new SyncOptions(), { startMessageSeq: 125, limit: 120 }));
  assert.deepEqual(page.map((x) => x.content.text), texts.slice(5, 125));
});

it('follows edits and recalls, also in the preview of the SDK', async (t) => {
  const [eve, fay] = await users(t, 'eve', 'fay');
  const first = await say(eve, person('fay'), 'draft');
  const second = await say(eve, person('fay'), 'secret');
  await Promise.all([fay.open(person('eve')), eve.open(person('fay'))]);
  await eve.edit(first, 'final');
  assert.deepEqual(shown(eve, person('fay')), ['final', 'secret']);
  await assert.rejects(eve.edit(first, 'from an old copy'), { code: 'version_conflict' });
  await assert.rejects(fay.recall(fay.timeline(person('eve')).messages[1]), { name: 'ChatError' });
  await eve.recall(second);
  await becomes(() => [shown(fay, person('eve')), fay.chats()[0].unread], [['final', null], 1]);
  for (const { sdk } of [eve, fay]) {
    await becomes(() => sdk.conversationManager.conversations.map(({ lastMessage: x }) =>
      [x?.content.conversationDigest, x?.remoteExtra.revoke]), [['final', false]]);
  }
  const extras = await fay.sdk.chatManager.syncMessageExtras(new fay.library.Channel('eve', 1), 0);
  assert.deepEqual(extras.map((x) => [x.messageID, x.revoke, x.contentEdit?.text]),
    [[first.id, false, 'final'], [second.id, true, undefined]]);
});

it('manages a group, and keeps the caches of the SDK current', async (t) => {
  const [gil, hal, ida] = await users(t, 'gil', 'hal', 'ida');
  const team = await gil.createGroup('Team', ['hal']);
  await becomes(() => rows(hal), [['Team', 0, undefined]]);
  const { channelManager: manager, conversationManager } = hal.sdk;
  const channel = new hal.library.Channel(team.id, 2);
  await Promise.all([manager.fetchChannelInfo(channel), manager.syncSubscribes(channel)]);
  assert.deepEqual((await conversationManager.sync()).map((x) => x.channelInfo.title), ['Team']);

  await say(gil, team, 'before');
  await gil.addMembers(team, ['ida']);
  await gil.changeRole(team, 'hal', 'admin');
  await hal.changeProfile(team, { name: 'Crew' });
  await becomes(() => ida.members(team).map((x) => [x.name, x.role]),
    [['GIL', 'owner'], ['HAL', 'admin'], ['IDA', 'member']]);
  await say(gil, team, 'after');
  await becomes(() => [rows(ida), textsOf(ida.heard)], [[['Crew', 1, 'after']], ['after']]);
  await assert.rejects(ida.removeMembers(team, ['hal']), { status: 403 });
  await hal.removeMembers(team, ['ida']);
  await gil.leave(team);
  await becomes(() => [ida.chats(), gil.chats(), manager.getChannelInfo(channel).title,
    manager.getSubscribes(channel).map((x) => [x.uid, x.role])], [[], [], 'Crew', [['hal', 1]]]);
});

it('catches up on everything after a reconnect', async (t) => {
  const [jon, kim, tab] = await users(t, 'jon', 'kim', 'lea');
  const lea = await traveller(t, 'lea');
  const old = await jon.createGroup('Old', ['lea']);
  const edited = await say(jon, person('lea'), 'a');
  const recalled = await say(jon, person('lea'), 'b');
  await lea.open(person('jon'));
  await becomes(() => [lea.chats().length, textsOf(lea.heard)], [2, ['a', 'b']]);
  await lea.cut();

  const texts = numbered('m', 150);
  await say(jon, person('lea'), ...texts);
  await Promise.all([jon.edit(edited, 'A'), jon.recall(recalled), jon.removeMembers(old, ['lea'])]);
  await say(jon, await jon.createGroup('New', ['lea']), 'g1', 'g2');
  await say(kim, person('lea'), 'k1', 'k2');
  await tab.call('/conversations/clearUnread', { channel_id: 'kim', channel_type: 1 });
  const live = numbered('live', 30);
  await Promise.all([lea.restore(), say(jon, person('lea'), ...live)]);

  await becomes(() => shown(lea, person('jon')), ['A', null, ...texts, ...live]);
  await becomes(() => rows(lea).sort(),
    [['JON', 181, 'live30'], ['KIM', 0, 'k2'], ['New', 2, 'g2']]);
  await settleChats(node, [lea]);
  assert.equal(lea.heard.length, 186);
  const fromJon = lea.bySdk.filter((x) => x.channel.channelID === 'jon');
  assert.deepEqual(fromJon.map((x) => x.content.text), ['a', 'b', ...texts, ...live]);
  assert.equal(lea.bySdk.length, 186);
});

it('leaves unread what has come after a chat was read offline', async (t) => {
  const [yan, tab] = await users(t, 'yan', 'zoe');
  const zoe = await traveller(t, 'zoe');
  await say(yan, person('zoe'), 'seen');
  await becomes(() => rows(zoe), [['YAN', 1, 'seen']]);
  await zoe.cut();
  zoe.markRead(person('yan'));
  await say(yan, person('zoe'), 'new', '😀 新');
  await becomes(() => rows(tab), [['YAN', 3, '😀 新']]);
  await zoe.restore();
  await becomes(() => [rows(zoe), rows(tab)], [[['YAN', 2, '😀 新']], [['YAN', 2, '😀 新']]]);
});

it('stores each message once and in order if SENDACKs are lost', async (t) => {
  const max = await traveller(t, 'max');
  const { Channel, MessageText } = max.library;
  const acks = [];
  max.sdk.chatManager.addMessageStatusListener((x) => acks.push([x.messageSeq, x.reasonCode]));
  max.line.losesReplies = true;
  const texts = numbered('m', 25);
  const send = (x) => max.sdk.chatManager.send(new MessageText(x), new Channel('ned', 1));
  texts.slice(0, 12).forEach(send);
  await eventually(async () => (await node.history('max', 'ned', 1)).length > 0, 'the first');
  await max.cut();
  texts.slice(12).forEach(send);
  assert.deepEqual(max.timeline(person('ned')).messages.map((x) => x.state),
    texts.map(() => 'sending'));
  await max.restore();
  await becomes(() => [acks, textsOf(max.heard)], [texts.map((_, i) => [i + 1, 1]), texts]);
  await settleChats(node, [max]);
  const stored = await node.history('max', 'ned', 1);
  assert.deepEqual(stored.map((x) => JSON.parse(atob(x.payload)).content), texts);
  assert.deepEqual(max.bySdk.map((x) => x.content.text), texts);
});

it('announces the first messages of a new group if a response overtakes the SENDACK', async (t) => {
  const eager = await traveller(t, 'eager');
  eager.line.losesReplies = true;
  await node.must('/channel', { channel_id: 'fresh', channel_type: 2, subscribers: ['eager'] });
  const team = { id: 'fresh', type: 2 };
  ['one', 'two'].forEach((x) => eager.send(team, x));
  await eventually(async () => (await node.history('eager', team.id, 2)).length > 0, 'the first');
  await eager.open(team);
  await eager.cut();
  await eager.restore();
  await becomes(() => [textsOf(eager.heard), textsOf(eager.timeline(team).messages)],
    [['one', 'two'], ['one', 'two']]);
});

it('marks a rejected message as failed, and sends it again', async (t) => {
  const [oli] = await users(t, 'oli');
  const id = person('pam');
  const list = { channel_id: 'pam', channel_type: 1, uids: ['oli'] };
  await node.must('/channel/blacklist_add', list);
  await oli.open(id);
  const [denied, huge] = ['hello', 'x'.repeat(70_000)].map((x) => oli.send(id, x));
  const states = () => oli.timeline(id).messages.map((x) => [x.state, x.reason]);
  await becomes(states, [['failed', 4], ['failed', 9]]);
  await node.must('/channel/blacklist_remove', list);
  oli.discard(huge);
  oli.resend(denied);
  await becomes(states, [['sent', undefined]]);
  await say(oli, id, 'x'.repeat(65_000));
});

it('survives any payload, and passes on no forged notice', async (t) => {
  const [quin, rex] = await users(t, 'quin', 'rex');
  const commands = [];
  rex.sdk.chatManager.addCMDListener((x) => x.fromUID && commands.push(x.content.cmd));
  await say(quin, person('rex'), 'first');
  const large = 'y'.repeat(400_000);
  for (const x of ['plain', [0xff, 0xfe], 'null', '{"type":1000,"extra":[null]}',
    '{"type":1,"content":{},"reply":{"payload":1}}', JSON.stringify({ type: 1, content: large })])
    await post('quin', 'rex', x);
  const param = { channel_id: 'quin', channel_type: 1, unread: 0 };
  const forged = { type: 99, cmd: 'unreadClear', param };
  await post('quin', 'rex', JSON.stringify(forged), { header: { no_persist: 1 } });
  quin.send(person('rex'), forged);
  quin.send(person('rex'), { type: 99, cmd: 'wave' });
  await say(quin, person('rex'), 'last');
  await becomes(() => textsOf(rex.heard).map((x) => x === large || x),
    ['first', 'plain', '', 'null', '', '', true, 'last']);
  await settleChats(node, [quin, rex]);
  assert.ok(rex.bySdk.every((x) => typeof x.content.conversationDigest === 'string'));
  assert.deepEqual([commands, rex.statuses, rex.errors], [['wave'], ['online'], []]);
});

it('completes a streamed answer across a reconnect', async (t) => {
  const sam = await traveller(t, 'sam');
  const id = person('ai');
  const event = (type, fields) => node.must('/message/event', { channel_id: 'sam', channel_type: 1,
    from_uid: 'ai', client_msg_no: 's1', event_id: type, event_type: type, ...fields });
  const append = (delta) => event('stream.delta', { payload: { kind: 'text', delta } });
  const last = () => [sam.summary(id).last?.text, sam.timeline(id).messages[0]?.stream];
  await sam.open(id);
  await post('ai', 'sam', '{"type":1,"content":""}', { is_stream: 1, client_msg_no: 's1' });
  await append('你好');
  await becomes(last, ['你好', 'open']);
  await sam.cut();
  await append(', ');
  await Promise.all([sam.restore(), append('世')]);
  await append('界');
  await becomes(last, ['你好, 世界', 'open']);
  await event('stream.close');
  await becomes(last, ['你好, 世界', 'closed']);
  await settleChats(node, [sam]);
  assert.deepEqual([sam.heard.length, sam.updates.at(-1).text], [1, '你好, 世界']);
});

it('logs in with a new token after the old one has expired', async (t) => {
  let loggedIn = false;
  const lasting = sign('tom');
  const tom = start(t, node.url, 'tom', { token: () => loggedIn ? lasting : sign('tom', 1) });
  const { connectManager: manager } = tom.sdk;
  manager.addConnectStatusListener(() => { loggedIn ||= manager.connected(); });
  await becomes(() => [tom.status, tom.sdk.config.token], ['online', lasting]);
  await say(tom, person('uma'), 'still here');
  assert.ok(tom.statuses.includes('offline'));
});

it('gives up on tokens that are always wrong, and after a logout or a ban', async (t) => {
  let key = 'another secret';
  const token = () => sign('val', 3600, key);
  // With a given address, the token is first shown in CONNECT instead of `/route`.
  const both = [{ token }, { token, socketUrl: `ws://${node.ws}` }]
    .map((x) => start(t, node.url, 'val', x));
  const all = (status) => becomes(() => both.map((x) => x.status), [status, status]);
  await all('rejected');
  key = undefined;
  both.forEach((x) => x.reconnect());
  await all('online');
  await node.must('/user/device_quit', { uid: 'val', device_flag: 1 });
  await all('kicked');
  both.forEach((x) => x.reconnect());
  await all('online');
  await node.must('/channel/info', { channel_id: 'val', channel_type: 1, ban: 1 });
  await all('banned');
  const late = start(t, node.url, 'val');
  await becomes(() => late.status, 'banned');
});

it('works with a stored token', async (t) => {
  await node.addUsers('温');
  const wen = await online(t, node.url, '温', { token: () => '温-token', uid: '温' });
  assert.equal((await say(wen, person('xia'), 'hello')).from, '温');
});

it('knows the time of the node on a device whose clock is ahead', async (t) => {
  const { getTime } = Date.prototype;
  const aheadMs = 86_400_000;
  // The SDK writes this time into its CONNECT.
  t.mock.method(Date.prototype, 'getTime', function () { return getTime.call(this) + aheadMs; });
  const [chat] = await users(t, 'early');
  assert.equal(Math.round(chat.nodeTime(0) / aheadMs), -1);
});
