// A live chat from the side of its viewers: what they get without a call, and what a rude one cannot do.
// Part of `make test`.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, describe, test } from 'node:test';

import { BackEnd } from '../support/back_end.mjs';
import { clientApiOn } from '../support/client_api.mjs';
import { exportedText } from '../support/export.mjs';
import { secretFile } from '../support/jwt.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { say, textPayload } from '../support/pushes.mjs';
import { settle } from '../support/settle.mjs';
import { guestOf, Viewer } from '../support/viewers.mjs';

const folder = mkdtempSync(join(tmpdir(), 'jindou-live-'));
const { secret, option } = secretFile(folder);
const cleanUps = [() => rmSync(folder, { recursive: true })];
const typing = [{ type: 99, cmd: 'typing', param: {} }, { header: { noPersist: true } }];
let node, back;

before(async () => {
  back = await BackEnd.start({ after: (f) => cleanUps.push(f) });
  const veto = await BackEnd.start({ after: (f) => cleanUps.push(f) });
  veto.answer = ({ body }) => body.map((x) => !atob(x.payload).includes('veto') || { allow: false });
  writeFileSync(join(folder, 'words.txt'), 'scam\n');
  node = await NodeProcess.start(clientApiOn, option, ...back.options, '--cluster.groups=2', '--moderation.on=true',
    `--moderation.words-file=${folder}/words.txt`, `--webhook.veto-addr=${veto.url}`, '--webhook.veto-timeout=4s',
    '--client-api.calls-per-second=0', '--rates.user-per-second=0', '--rates.ip-per-second=0', '--retention.interval=200ms');
  cleanUps.unshift(() => node.discard());
});

after(async () => {
  for (const f of cleanUps)
    await f();
});

const user = (t, sub, name) => Viewer.of(t, node, secret, { sub, name });
const guest = (t, group) => Viewer.of(t, node, secret, guestOf(group.channel_id));

/** Makes a public group, and logs in its administrator. */
async function liveChat(t, channel_id, more) {
  await node.must('/channel/set',
    { channel_id, name: 'Spin', admins: [`${channel_id}-coach`], public_read: 1, public_write: 1, ...more });
  return [{ channel_id, channel_type: 2 }, await user(t, `${channel_id}-coach`)];
}

async function watching(group, ...viewers) {
  const all = await Promise.all(viewers);
  for (const x of all)
    assert.equal(await x.watch(group), 1);
  return all;
}

const edit = (x, group, { messageId }, text, version = 0) => x.api.call('/message/update', { ...group,
  message_id: messageId, request_id: text, expected_version: `${version}`, expected_content_epoch: '0',
  payload: textPayload(text) });

describe('a live chat', { concurrency: true }, () => {
  test('gives its viewers names, edits, recalls, pins and totals', async (t) => {
    const [group, coach] = await liveChat(t, 'class');
    await node.must('/channel/profile', { channel_id: 'ann', channel_type: 1, name: 'Ann' });
    const [ann, viewer] = await watching(group, user(t, 'ann'), guest(t, group), coach);
    const hello = await ann.say(group, 'Hello');
    const rules = await coach.say(group, 'Rules');
    const [first, second] = [await viewer.hears('Hello'), await viewer.hears('Rules')];
    assert.deepEqual([first.fromName, first.fromRole, second.fromRole], ['Ann', undefined, 2]);
    const { messages } = await viewer.api.ok('/channel/messagesync', { ...group, limit: 9 });
    assert.deepEqual(messages.map((x) => [x.from_name, x.from_role]), [['Ann', undefined], ['', 2]]);

    assert.equal((await edit(ann, group, hello, 'Hi')).status, 200);
    assert.equal((await viewer.gets('message_updated')).payload, textPayload('Hi'));
    await ann.api.ok('/reaction/set', { ...group, message_id: rules.messageId, emoji: '👍' });
    await coach.api.ok('/message/pin', { ...group, message_id: rules.messageId });
    await coach.api.ok('/message/delete', { ...group, message_ids: [hello.messageId] });
    assert.equal((await viewer.gets('message_deleted')).message_id, hello.messageId);
    const state = await viewer.gets('group_state', (x) => x.pinned);
    assert.deepEqual([state.watchers, state.member_count, state.name, state.pinned_seqs, state.pinned.payload],
      [3, 1, 'Spin', [rules.messageSeq], textPayload('Rules')]);
    assert.deepEqual([state.pinned.reaction_total, state.pinned.reaction_seq], [1, 1]);
    assert.equal((await viewer.gets('group_state', (x) => x.totals)).totals.counts[0].reaction_total, 1);

    ann.close();
    await viewer.gets('group_state', (x) => x.watchers === 2 && x.pin_version > 0);
    assert.deepEqual(coach.texts(group), ['Hello'], 'a member who watches gets each message once');
    assert.ok(viewer.recvs.every((x) => x.channelId === 'class'), 'a watcher gets no notice');
  });

  test('stores nothing for a watcher who writes, reacts and is mentioned', async (t) => {
    const [group, coach] = await liveChat(t, 'quiet');
    const [bea, viewer] = await watching(group, user(t, 'bea'), guest(t, group));
    const { messageId, messageSeq } = await bea.say(group, 'Question');
    await bea.api.ok('/reaction/set', { ...group, message_id: messageId, emoji: '👍' });
    await coach.say(group, { type: 1, content: 'Answer', mention: { uids: ['bea'] },
      reply: { message_id: messageId, message_seq: messageSeq } });
    await bea.hears('Answer');
    assert.equal(await bea.api.outcome('/message/readed', { ...group, read_seq: 2 }), '403 channel_not_accessible');
    await settle(node);
    assert.deepEqual(await node.must('/conversation/sync', { uid: 'bea', msg_count: 9 }), []);
    assert.doesNotMatch(await exportedText(node, 'bea'), /"type":"(conversation|membership|receipt|join_position|reminder)/);
    assert.doesNotMatch(await exportedText(node, viewer.uid), /"type":"(profile|last_seen)/);
    await eventually(() => JSON.stringify(back.taken('user.onlinestatus')).includes('bea'), 'the login of a user');
    assert.doesNotMatch(JSON.stringify(back.requests.map((x) => x.body)), /guest#/);
  });

  test('gives the members of a large group names and totals, and no typing', async (t) => {
    const group = { channel_id: 'large', channel_type: 2 };
    await node.must('/channel/set', { channel_id: 'large', members: Array.from({ length: 1_001 }, (_, i) => `u${i}`) });
    await node.must('/channel/profile', { channel_id: 'u1', channel_type: 1, name: 'One' });
    const [one, two, stranger] = await Promise.all(['u1', 'u2', 'stranger'].map((x) => user(t, x)));
    assert.equal(await stranger.watch(group), 3);
    assert.equal((await one.say(group, ...typing)).reasonCode, 1);
    await one.say(group, 'Large');
    assert.equal((await two.hears('Large')).fromName, 'One');
    assert.deepEqual(two.texts(group), ['Large']);
    await node.must('/channel/subscriber_add', { ...group, subscribers: ['new'] });
    await two.gets('group_state', (x) => x.member_count === 1_002);
    assert.deepEqual(stranger.dataOf('group_state'), []);
  });

  test('slows a rude viewer down, in every way of writing', async (t) => {
    const [group, coach] = await liveChat(t, 'slow', { slow_seconds: 3_600 });
    const [rude, viewer] = await watching(group, user(t, 'rude'), guest(t, group));
    for (const text of ['a scam', 'veto'])
      assert.deepEqual(await rude.say(group, text).then((x) => [x.reasonCode, x.retryAfterMs]), [11, undefined]);
    await rude.say(group, ...typing);
    const [first, ...rest] = await Promise.all(['1', '2', '3'].map((x) => rude.say(group, x, { clientMsgNo: x })));
    assert.equal(first.reasonCode, 1);
    rest.push(await rude.say(group, 'other text', { clientMsgNo: '1' }),
      await rude.say(group, '1', { clientMsgNo: '1', header: { noPersist: true } }),
      await (await user(t, 'rude')).say(group, 'second device'));
    for (const x of rest)
      assert.ok(x.reasonCode === 11 && x.retryAfterMs > 0 && x.retryAfterMs <= 3_600_000, JSON.stringify(x));
    const waitOf = async (x) => (await (await x).subscribe(group)).retryAfterMs;
    assert.deepEqual([await waitOf(user(t, 'rude')) > 0, await waitOf(user(t, 'calm'))], [true, undefined]);
    assert.equal((await rude.say(group, '1', { clientMsgNo: '1' })).messageId, first.messageId);
    const { body, headers } = await edit(rude, group, first, 'edited');
    assert.deepEqual([body.code, Number(headers['retry-after']) > 1], ['slow_mode', true]);
    assert.equal((await viewer.say(group, 'as a guest')).reasonCode, 11);

    await coach.say(group, 'A');
    await coach.say(group, 'B');
    await say(node, 'rude', group, 'C');
    await coach.api.ok('/channel/settings', { ...group, slow_seconds: 0 });
    await rude.say(group, 'D');
    await viewer.hears('D');
    assert.deepEqual(viewer.texts(group), ['1', 'A', 'B', 'C', 'D']);
  });

  test('lets an administrator silence and bar an author who is no member', async (t) => {
    const [group, coach] = await liveChat(t, 'bars');
    const [troll, fan] = await watching(group, user(t, 'troll'), user(t, 'fan'));
    const target = { ...group, member_uid: 'troll' };
    const { messageId } = await troll.say(group, 'Boo');
    await fan.api.ok('/report/create', { ...group, message_id: messageId, reason: 'spam' });
    await coach.api.ok('/channel/silence', { ...target, silenced: 1 });
    assert.equal((await troll.say(group, 'Boo')).reasonCode, 4);
    await coach.say(group, 'Silenced');
    await troll.hears('Silenced');
    const noticesOf = (x) => x.recvs.filter((y) => y.channelId !== 'bars' && /own_rights/.test(JSON.stringify(y.content)));
    await settle(node);
    assert.deepEqual([troll, fan, coach].map((x) => noticesOf(x).length), [1, 0, 0]);

    await coach.api.ok('/channel/bar', { ...target, barred: 1 });
    assert.deepEqual(await troll.gets('watch_ended'), { ...group, reason: 4 });
    assert.deepEqual(await coach.api.ok('/channel/bars', group),
      { barred: ['troll'], silenced: ['troll'], barred_by_back_end: [], silenced_by_back_end: [] });
    await coach.api.ok('/channel/silence', { ...target, silenced: 0 });
    assert.deepEqual([await troll.watch(group), (await troll.say(group, 'Boo')).reasonCode], [4, 4]);
    await coach.say(group, 'Barred');
    await fan.hears('Barred');

    await coach.api.ok('/channel/bar', { ...target, barred: 0 });
    await watching(group, troll);
    await coach.say(group, 'Back');
    await troll.hears('Back');
    assert.deepEqual(troll.texts(group), ['Silenced', 'Back']);
    assert.deepEqual(await node.must('/conversation/sync', { uid: 'troll', msg_count: 9 }), []);
  });

  test('tells members and watchers of an expiry and of a purge', async (t) => {
    const [group, coach] = await liveChat(t, 'brief');
    const [viewer, rude] = await watching(group, guest(t, group), user(t, 'brief-rude'));
    // The node removes no message that a webhook has not reported.
    back.answer = ({ text }) => text.includes('"brief"') ? 400 : 200;
    await coach.say(group, 'Stays');
    const { messageId } = await rude.say(group, 'Insult', { expire: 1 });
    const { expiresAtMs, timestamp } = await viewer.hears('Insult');
    assert.equal(Math.floor(expiresAtMs / 1000), timestamp + 1);
    await eventually(async () => (await viewer.api.ok('/channel/messagesync', group)).messages.length === 1, 'the expiry');
    await coach.api.ok('/report/create', { ...group, message_id: messageId, reason: 'harassment' });
    back.answer = () => 200;
    for (const x of [viewer, coach])
      assert.deepEqual(await x.gets('message_expired'), { ...group, message_id: messageId, message_seq: '2' });

    await rude.say(group, 'Later', { expire: 3_600 });
    const rows = (await viewer.api.ok('/channel/messagesync', group)).messages;
    assert.deepEqual(rows.map((x) => x.expires_at_ms), [undefined, (await viewer.hears('Later')).expiresAtMs]);
    await node.must('/channel/purge', group);
    for (const x of [viewer, coach])
      assert.deepEqual(await x.gets('messages_hidden'), { ...group, message_seq: '3' });
  });

  test('purges a watcher in all live chats', async (t) => {
    const [[first, coach], [second]] = [await liveChat(t, 'spam-1'), await liveChat(t, 'spam-2')];
    const [viewer] = await watching(second, guest(t, second));
    const spammer = await user(t, 'spammer');
    const [reported, other] = [await spammer.say(first, 'Buy'), await spammer.say(second, 'Buy')];
    const { report_id } = await coach.api.ok('/report/create', { ...first, message_id: reported.messageId, reason: 'spam' });
    await node.must('/report/resolve', { report_ids: [report_id], actions: ['purge'] });
    assert.equal((await viewer.gets('message_deleted')).message_id, other.messageId);
    assert.match(await exportedText(node, 'spammer'), /"watcher_chat"/);
  });

  test('ends the watching with its flag', async (t) => {
    const [group, coach] = await liveChat(t, 'ends');
    const [viewer] = await watching(group, guest(t, group), coach);
    await node.must('/channel/settings', { ...group, public_read: 0 });
    await say(node, 'host', group, 'Private');
    assert.deepEqual(await viewer.gets('watch_ended'), { ...group, reason: 3 });
    await coach.hears('Private');
    await settle(node);
    assert.deepEqual([viewer.texts(group), coach.dataOf('watch_ended')], [[], []]);
    assert.equal(await viewer.api.outcome('/channel/messagesync', group), '403 channel_not_accessible');
  });
});

test('guests leave half of the connections to the users', async (t) => {
  const small = await NodeProcess.startFor(t, clientApiOn, option, '--cluster.groups=2', '--gateway.connections-max=6');
  const login = (claims) => Viewer.of(t, small, secret, claims);
  const guests = [await login(guestOf('a')), await login(guestOf('a')), await login(guestOf('a'))];
  await assert.rejects(login(guestOf('a')), /reasonCode 22/);
  await login({ sub: 'ann' });
  guests[0].close();
  await eventually(() => login(guestOf('a')).catch(() => false), 'the place of a guest who has left');
});
