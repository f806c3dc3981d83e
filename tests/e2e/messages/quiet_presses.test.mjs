// Tests that a valid press in a large group is unread only for the sender of its card.
import assert from 'node:assert/strict';
import { after, before, it } from 'node:test';

import { base64 } from '../support/api.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { cardWith, chatOptions, newGroup, pressOf, text } from '../support/raw_chat.mjs';
import { settle } from '../support/settle.mjs';

let node;
before(async () => { node = await NodeProcess.start(...chatOptions); });
after(() => node.discard());

/** Returns a group of `size` members with a card of Ann, which they all have read. */
async function vote(size, from) {
  const { back, ann, ben } = await newGroup(node);
  const cat = await back.add();
  const others = Array.from({ length: size - 3 }, (_, i) => `${ann.uid}-${i}`);
  await back.ok('/channel/subscriber_add', { subscribers: others });
  const card = await back.send(cardWith('yes', 'no'), { from_uid: from ?? ann.uid });
  await settle(node);
  await Promise.all([ann, ben, cat].map((x) => x.ok('/conversations/clearUnread')));
  return { back, ann, ben, cat, others, card };
}

/** Returns the unread count, after it has compared all calls that show it. */
async function unreadOf(user) {
  const { unread } = await user.row();
  const ask = (path, body) => user.api.ok(path, body), chats = Math.min(unread, 1);
  assert.deepEqual([(await ask('/conversation/unread')).unread,
    (await ask('/conversation/page', { filter: 'unread' })).conversations.length,
    (await ask('/conversation/sync', { msg_count: 1, only_unread: 1 })).length,
    (await ask('/conversation/counts', { sets: [[]] })).counts[0].unread], [unread, chats, chats, chats]);
  return unread;
}

it('raises only the count of the sender in a vote of 900', async () => {
  const { back, ann, ben, cat, others, card } = await vote(900);
  for (let i = 0; i < others.length; i += 100)
    await Promise.all(others.slice(i, i + 100).map((from_uid) => node.must('/message/send', { ...back.chat, from_uid,
      header: { red_dot: 1 }, keep_unread: 1, payload: base64(JSON.stringify(pressOf(card, 'yes'))) })));
  const devices = await Promise.all([ann, cat].map((x) => x.connect()));
  const last = await ben.send(pressOf(card, 'no'), { flags: 2 });
  assert.deepEqual([await unreadOf(ann), await unreadOf(ben), await unreadOf(cat)], [898, 0, 0]);
  for (const uid of [others[0], others[448], others.at(-1)])
    assert.equal((await node.must('/conversation/unread', { uid })).unread, 1, 'only the card is unread');

  const recvs = await Promise.all(devices.map((x) => eventually(() => x.recvs.find((y) => y.seq === last.seq), 'the press')));
  assert.deepEqual(recvs.map((x) => x.flags & 2), [2, 0], 'only the sender gets redDot');
  assert.deepEqual([(await ann.read(last)).quiet, (await cat.read(last)).quiet], [undefined, 1]);

  await ann.ok('/conversations/setUnread', { unread: 3 });
  assert.equal(await unreadOf(ann), 3);
  assert.equal(await back.recall(last), '200');
  assert.deepEqual([await unreadOf(ann), await unreadOf(cat)], [2, 0]);
});

it('decides by the size of the group at the time of the press', async () => {
  const { back, ben, cat, card } = await vote(10, '');
  await ben.send(pressOf(card, 'yes'));
  const eleventh = await back.add();
  await ben.send(pressOf(card, 'no'));
  assert.equal(await unreadOf(cat), 1);
  await back.ok('/channel/subscriber_remove', { subscribers: [eleventh.uid] });
  assert.equal(await unreadOf(cat), 1);
  await ben.send(pressOf(card, 'no'));
  assert.equal(await unreadOf(cat), 2);
});

it('lets no user pass another message off as a press', async () => {
  const { ben, cat, card } = await vote(11);
  const press = pressOf(card, 'yes');
  const all = [pressOf(card, 'gift'), { ...press, card_version: 7 }, { ...press, content: 'You fool' },
    { ...press, content: 'Label no' }, { ...press, type: 2, url: 'https://shop.example/a.png' },
    { ...press, mention: { uids: [cat.uid] } }, { ...press, reply: { ...press.reply, message_id: '1' } }];
  for (const [i, payload] of all.entries()) {
    const sent = await ben.send(payload);
    assert.deepEqual([(await cat.row()).unread, (await cat.read(sent)).quiet], [i + 1, undefined], JSON.stringify(payload));
  }
  await ben.send(press);
  assert.equal(await unreadOf(cat), all.length);
});

it('brings an archived chat back only for the sender of the card', async () => {
  const { ann, ben, cat, card } = await vote(11);
  const archived = () => Promise.all([ann, cat].map(async (x) => [(await x.row()).archived,
    (await x.api.ok('/conversation/counts', { sets: [[]] })).counts[0].chats]));
  await Promise.all([ann, cat].map((x) => x.ok('/conversation/settings', { archived: 1 })));
  await ben.send(pressOf(card, 'yes'));
  assert.deepEqual(await archived(), [[undefined, 1], [1, 0]]);
  await ben.send(text());
  assert.deepEqual(await archived(), [[undefined, 1], [undefined, 1]]);
});
