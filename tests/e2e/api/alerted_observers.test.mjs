// Tests alert_observers and the assignment with `unread`. The tests of one node run at the same time.
import assert from 'node:assert/strict';
import { after, before, describe, it } from 'node:test';

import { Alerted } from '../support/alerted.mjs';
import { Cluster } from '../support/cluster.mjs';
import { exportedRecords } from '../support/export.mjs';
import { eventually } from '../support/node_process.mjs';
import { explained } from '../support/pushes.mjs';
import { newGroup, statusLine, text } from '../support/raw_chat.mjs';
import { ask } from '../support/shell.mjs';

const redDot = { header: { red_dot: 1 } };
const nothing = [[], []];
const write = (user, content, more) => user.send({ ...text(content), ...more }, { flags: 2 });
const flagsOf = (row) => [row.observer, row.alerted, row.mute];
const unreadChats = async (user) => (await user.api.ok('/conversation/unread')).chats;

/** Makes a ticket of the customer Ann, with the observer Oli. All users have a device. */
async function ticket(world) {
  const { back, ann, ben } = await newGroup(world.node);
  const [oli, new1] = [await back.add('observer'), await back.stranger()];
  await world.register(ben.uid, oli.uid, new1.uid);
  return { back, ann, ben, oli, newcomer: new1,
    alert: (on) => back.ok('/channel/settings', { alert_observers: on }),
    assign: (...users) => back.ok('/channel/subscriber_add', { subscribers: users.map((x) => x.uid), unread: 1 }) };
}

describe('one node', { concurrency: true }, () => {
  let world;
  before(async () => { world = await Alerted.start(['--push.members-max=4']); });
  after(() => world.stop());

  it('counts the chat for an observer while the flag is on', async () => {
    const { back, ann, ben, oli, alert } = await ticket(world);
    await alert(1);
    await back.ok('/channel/info');
    await back.ok('/channel', { subscribers: [ann.uid] });
    const message = await write(ann, 'cold');
    await world.settle();
    assert.deepEqual(world.of(oli.uid), [[1], [['cold']]]);
    assert.deepEqual([flagsOf(await oli.row()), await unreadChats(oli), world.pushes(oli.uid)[0].badge],
      [[1, 1, undefined], 1, 1]);
    assert.equal((await oli.api.ok('/conversation/page', { filter: 'unread' })).conversations.length, 1);
    assert.equal((await oli.api.ok('/conversation/search', { keyword: 'group' })).conversations[0].observer, 1);
    const described = async (x) => (await x.api.ok('/channel/get', { channels: [back.chat] })).channels[0];
    assert.deepEqual((await Promise.all([back, oli, ann].map(described))).map((x) => [x.alert_observers, x.alerted, x.mute]),
      [[1, undefined, 0], [1, 1, 0], [undefined, undefined, 0]]);
    assert.deepEqual(world.back.taken('msg.offline').filter((x) => x.channel_id === back.chat.channel_id)
      .map((x) => x.to_uids), [[ben.uid]]);
    assert.equal((await ask(world.node, `channel ${back.chat.channel_id}/2`)).alert_observers, 'yes');

    await alert(0);
    await eventually(() => world.pushes(oli.uid, { updates: true }).some((x) => x.badge === 0), 'the lower badge');
    assert.deepEqual([flagsOf(await oli.row()), await unreadChats(oli)], [[1, undefined, 1], 0]);
    const later = await write(ann, 'still cold');
    await explained(world.node, { ...back.chat, message_id: later.id }, oli.uid, 'observer');
    await explained(world.node, { ...back.chat, message_id: message.id }, oli.uid, 'sent');
  });

  it('announces the words of a person once, however often it is switched', async () => {
    const { back, ann, oli, alert } = await ticket(world);
    const reader = await back.add('observer');
    await world.register(reader.uid);
    const message = await write(ann, 'cold');
    await back.send(text('We will answer soon'), redDot);
    await ann.recall(await write(ann, 'sorry'));
    await back.send(statusLine(), redDot);
    await reader.ok('/conversations/clearUnread');
    await world.settle();
    for (const on of [1, 1, 0, 1, 0, 1]) {
      await alert(on);
      await world.settle();
      assert.deepEqual([world.of(oli.uid), world.of(reader.uid)], [[[1], [['cold', 'We will answer soon']]], nothing]);
    }
    const why = await explained(world.node, { ...back.chat, message_id: message.id }, oli.uid, 'sent');
    assert.equal(why.announced_by, 'alert_observers');
  });

  it('ends a waiting reminder, and sends it when the flag returns', async () => {
    const { ann, oli, alert } = await ticket(world);
    const isHeld = (x) => x.event === 'msg.unread' && x.body.uid === oli.uid;
    world.back.answer = (x) => (isHeld(x) ? 500 : 200);
    await write(ann, 'cold');
    await alert(1);
    await eventually(() => world.back.requests.some(isHeld), 'the first attempt');
    await alert(0);
    await eventually(async () => !(await exportedRecords(world.node, oli.uid)).some((x) => x.type === 'reminder'), 'its end');
    world.back.answer = () => 200;
    assert.deepEqual(world.reminders(oli.uid), []);
    await alert(1);
    await world.settle();
    assert.deepEqual(world.of(oli.uid), [[1], [['cold']]]);
  });

  it('tells only the observers of a switch', async () => {
    const { back, ann, oli, alert } = await ticket(world);
    await write(ann, 'cold');
    const devices = await Promise.all([ann, oli].map((x) => x.connect()));
    const catchUp = (user, cursor = '') => user.api.ok('/conversation/sync', { cursor, msg_count: 1 });
    const known = () => Promise.all([ann.api.ok('/channel/get', { channels: [back.chat] }), ann.ok('/channel/receipts')]);
    for (const on of [1, 0]) {
      await world.settle();
      const [before, cursors] = [await known(), await Promise.all([ann, oli].map((x) => catchUp(x)))];
      devices.forEach((x) => x.recvs.splice(0));
      await alert(on);
      await world.settle();
      assert.deepEqual(devices.map((x) => x.recvs.map((y) => JSON.parse(y.text).cmd)), [[], ['syncConversationExtra']]);
      assert.deepEqual((await catchUp(ann, cursors[0].cursor)).conversations, []);
      assert.deepEqual((await catchUp(oli, cursors[1].cursor)).conversations.map((x) => x.alerted), [on || undefined]);
      await oli.ok('/message/readed', { read_seq: 1 });
      assert.deepEqual(await known(), before);
    }
  });

  it('gives the chat unread to a new observer, and not to a former member', async () => {
    const { back, ann, ben, newcomer, alert } = await ticket(world);
    await back.send(text('cold'), { ...redDot, from_uid: ann.uid });
    await back.send(text('We will answer soon'), redDot);
    await world.settle();
    const earlier = world.of(ben.uid);
    await alert(1);
    for (let retry = 0; retry < 2; ++retry) {
      await back.ok('/channel/observer_add', { observers: [newcomer.uid, ben.uid] });
      await world.settle();
      assert.deepEqual([world.of(newcomer.uid), world.of(ben.uid)], [[[1], [['cold', 'We will answer soon']]], earlier]);
      assert.equal((await newcomer.row()).unread, 2);
    }
  });

  it('treats an observer like a member in a muted chat and in a large group', async () => {
    const { back, ann, oli, alert } = await ticket(world);
    const muted = await back.add('observer');
    await world.register(muted.uid);
    await muted.ok('/conversation/settings', { mute: 1 });
    await alert(1);
    await back.ok('/channel/subscriber_add', { subscribers: ['third', 'fourth'] });
    await write(ann, 'four members');
    await world.settle();
    await back.ok('/channel/subscriber_add', { subscribers: ['fifth'] });
    await back.ok('/channel/role', { member_uid: ann.uid, role: 2 });
    for (const mention of [undefined, { uids: [muted.uid] }, { all: 1 }]) {
      await write(ann, 'five members', { mention });
      await world.settle();
    }
    assert.deepEqual([world.of(oli.uid)[0], world.of(muted.uid)[0], flagsOf(await muted.row())], [[1, 4], [3], [1, 1, 1]]);
  });

  it('assigns a new member, and ignores a retry', async () => {
    const { back, ann, ben, newcomer, assign } = await ticket(world);
    const plain = await back.stranger();
    await world.register(plain.uid);
    const message = await write(ann, 'cold');
    await ben.ok('/conversations/clearUnread');
    await world.settle();
    const earlier = world.of(ben.uid);
    await back.ok('/channel/subscriber_add', { subscribers: [plain.uid] });
    await assign(newcomer, ben);
    await world.settle();
    assert.deepEqual([(await newcomer.row()).unread, world.pushes(newcomer.uid)[0].badge], [1, 1]);
    await newcomer.ok('/conversations/clearUnread');
    await assign(newcomer, ben, plain);
    await world.settle();
    assert.deepEqual([newcomer, ben, plain].map((x) => world.of(x.uid)), [[[1], [['cold']]], earlier, nothing]);
    assert.deepEqual(await Promise.all([newcomer, ben, plain].map(unreadChats)), [0, 0, 0]);
    const why = await explained(world.node, { ...back.chat, message_id: message.id }, newcomer.uid, 'sent');
    assert.equal(why.announced_by, 'assignment');
    await write(newcomer, 'I come');
  });

  it('assigns an observer who was reminded, and has read and archived the chat', async () => {
    const { ann, oli, alert, assign } = await ticket(world);
    await alert(1);
    await write(ann, 'cold');
    await world.settle();
    await oli.ok('/conversations/clearUnread');
    await oli.ok('/conversation/settings', { archived: 1 });
    await assign(oli);
    await world.settle();
    const row = await oli.row();
    assert.deepEqual([row.unread, row.archived, row.observer], [1, undefined, undefined]);
    assert.deepEqual(world.of(oli.uid), [[1, 1], [['cold'], ['cold']]]);
  });

  it('marks the chat for an assigned user who has written last', async () => {
    const { back, ben, assign } = await ticket(world);
    await write(ben, 'Done');
    await back.ok('/channel/observer_add', { observers: [ben.uid] });
    await assign(ben);
    await world.settle();
    assert.deepEqual([(await ben.row()).marked_unread, await unreadChats(ben), world.of(ben.uid)], [1, 1, nothing]);
  });

  it('lets only the back end use both, and only for a group', async () => {
    const { back, ann, newcomer } = await ticket(world);
    await back.ok('/channel/role', { member_uid: ann.uid, role: 1 });
    await back.ok('/channel/settings', { admins_change_members: 1 });
    const subscribers = [newcomer.uid];
    assert.equal(await ann.outcome('/channel/settings', { alert_observers: 1 }), '400 invalid_request');
    await ann.outcome('/channel/subscriber_add', { subscribers, unread: 1 });
    assert.equal(await unreadChats(newcomer), 0);
    assert.equal(await back.outcome('/channel/settings', { channel_id: 'unknown', alert_observers: 1 }), '403 not_allowed');
    for (const more of [{ reset: 1 }, { channel_type: 4 }, { unread: 2 }, { subscribers: Array(501).fill('a') }])
      assert.equal((await world.node.post('/channel/subscriber_add', { ...back.chat, subscribers, unread: 1, ...more })).status, 400);
  });

  it('forgets the flag with an erased group', async () => {
    const { back, ann, oli, alert } = await ticket(world);
    await write(ann, 'cold');
    await alert(1);
    await world.settle();
    await back.recreate(ann);
    await back.ok('/channel/observer_add', { observers: [oli.uid] });
    await write(ann, 'another ticket');
    await world.settle();
    assert.deepEqual([world.of(oli.uid), await unreadChats(oli)], [[[1], [['cold']]], 0]);
  });
});

it('counts the skipped push and reminder of an observer as not_member', async (t) => {
  const world = await Alerted.start(['--push.members-max=1']);
  t.after(() => world.stop());
  const { ann, oli } = await ticket(world);
  await write(ann, 'cold', { mention: { uids: [oli.uid] } });
  await world.settle();
  for (const name of ['push', 'webhook_unread'])
    assert.equal(await world.node.metric(`jindou_${name}_skipped_total{cause="not_member"}`), 1, name);
});

it('announces no message that since-join hides', async (t) => {
  const world = await Alerted.start(['--client-api.history=since-join']);
  t.after(() => world.stop());
  const { back, ann, newcomer, alert, assign } = await ticket(world);
  await write(ann, 'hidden');
  const [early, late] = [await back.add('observer'), await back.stranger()];
  await world.register(early.uid, late.uid);
  await back.send(text('We will answer soon'), redDot);
  await early.ok('/conversations/clearUnread');
  await alert(1);
  await back.ok('/channel/observer_add', { observers: [late.uid] });
  await world.settle();
  await assign(early, newcomer);
  await world.settle();
  assert.deepEqual([early, late, newcomer].map((x) => world.of(x.uid)), [[[2], [['We will answer soon']]], nothing, nothing]);
  assert.deepEqual(await Promise.all([early, late, newcomer].map(unreadChats)), [1, 0, 0]);
});

it('loses no reminder of an announcement when all nodes of a cluster are killed', async (t) => {
  const world = await Alerted.start([], Cluster);
  t.after(() => world.stop());
  const { back, ann, alert, assign, oli, newcomer } = await ticket(world);
  // Two switches of 500 observers do not fit into one page of the feed.
  const others = Array.from({ length: 499 }, (_, i) => `observer${i}`);
  await back.ok('/channel/observer_add', { observers: others });
  await write(ann, 'cold');
  await world.settle();
  for (const on of [1, 0, 1])
    await alert(on);
  await assign(newcomer);
  await Promise.all(world.target.nodes.map((x) => x.kill()));
  await world.target.run();
  await eventually(() => world.reminders(newcomer.uid).length > 0, 'the last reminder');
  await world.settle();
  for (const uid of [oli.uid, newcomer.uid, ...others])
    assert.deepEqual(world.reminders(uid), [['cold']], uid);
});
