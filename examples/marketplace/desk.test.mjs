// Tests the help desk against a real node. `npm test` runs this file.
import assert from 'node:assert/strict';
import { it } from 'node:test';
import { startNode } from '@jindou/server/testing';

import { Desk, listings } from './desk.mjs';

const [bike, , camera] = listings;

async function setUp(t) {
  const { chat, stop } = await startNode(
    { flags: ['--client-api.closed-on=true', '--client-api.tenant-separator=:'] });
  t.after(stop);
  /** Returns `allowed`, or the reason why the user cannot send to a group (2) or a user (1). */
  const rightOf = async (uid, id, type = 2) => (await chat.call('/channel/get',
    { login_uid: uid, channels: [{ channel_id: id, channel_type: type }] })).channels[0].rights.send;
  const badges = () => Promise.all(['wheels:sam', 'wheels:kim']
    .map(async (uid) => (await chat.call('/conversation/unread', { uid })).chats));
  const historyOf = async (group) => {
    const messages = [];
    for await (const x of chat.history({ group }))
      messages.push(x);
    return messages;
  };
  return { chat, desk: new Desk(chat), rightOf, badges, historyOf };
}

it('alerts the staff and then only the agent, and freezes a closed ticket until the buyer asks again', async (t) => {
  const { chat, desk, rightOf, badges } = await setUp(t);
  assert.deepEqual([await desk.find(bike, 'alice'), await desk.find(bike, 'alice')], [undefined, undefined]);
  const group = await desk.open(bike, 'alice');
  const rights = () => Promise.all(['alice', 'wheels:sam', 'wheels:kim'].map((x) => rightOf(x, group)));
  await chat.send({ group, sender: 'alice', text: 'Is it available?' });
  assert.deepEqual([await rights(), await badges()], [['allowed', 'observer', 'observer'], [1, 1]]);

  // Sam has read the ticket, and still gets it unread.
  await chat.call('/conversations/clearUnread', { uid: 'wheels:sam', channel_id: group, channel_type: 2 });
  await desk.assign('wheels', group, 'wheels:sam');
  assert.deepEqual([await rights(), await badges()], [['allowed', 'allowed', 'observer'], [1, 0]]);

  const { notesGroup } = await chat.groups.get(group);
  for (const [shop, id, agent] of [['lens', group, 'lens:joe'], ['wheels', group, 'bob'], ['wheels', notesGroup, 'wheels:kim']])
    assert.equal(await desk.assign(shop, id, agent, 'wheels:sam'), false);
  await desk.assign('wheels', group, 'wheels:kim', 'wheels:sam');
  await desk.change('wheels', group, { closed: true });
  assert.equal(await desk.assign('wheels', group, 'wheels:sam', 'wheels:kim'), false);
  assert.equal(await desk.find(bike, 'alice'), group);
  assert.deepEqual([await rights(), await badges()], [['frozen', 'observer', 'frozen'], [0, 1]]);
  assert.equal(await rightOf('wheels:sam', notesGroup), 'allowed');

  await desk.open(bike, 'alice');
  assert.deepEqual([await rights(), await badges()], [['allowed', 'observer', 'observer'], [1, 1]]);
});

it('lets the first of two agents keep a ticket, and loses no other change', async (t) => {
  const { chat, desk, historyOf } = await setUp(t);
  const [group] = await Promise.all([desk.open(bike, 'alice'), desk.open(bike, 'alice')]);
  const agents = ['wheels:sam', 'wheels:kim', 'wheels:sam'];
  const [, ...taken] = await Promise.all([desk.change('wheels', group, { asked: true }),
    ...agents.map((x) => desk.assign('wheels', group, x))]);
  const { extra } = await chat.groups.get(group);
  assert.deepEqual(new Set(agents.filter((_, i) => taken[i])), new Set([extra.agent]));
  assert.deepEqual([extra.asked, (await historyOf(group)).length], [true, 1]);
});

it('orders once for each key, and alerts all staff of an order in a closed ticket', async (t) => {
  const { chat, desk, badges, historyOf } = await setUp(t);
  const [group] = await Promise.all([desk.order(bike, 'alice', 'a'), desk.order(bike, 'alice', 'a')]);
  assert.equal((await historyOf(group)).length, 1);
  const close = async () => {
    await desk.change('wheels', group, { asked: true, closed: true });
    for (const uid of ['wheels:sam', 'wheels:kim'])
      await chat.call('/conversations/clearUnread', { uid, channel_id: group, channel_type: 2 });
  };
  await desk.assign('wheels', group, 'wheels:sam');
  await close();
  await desk.order(bike, 'alice', 'b');
  assert.deepEqual([await badges(), (await chat.groups.get(group)).labels.at(-1)], [[1, 1], 'waiting']);

  // The staff have read everything, and still notice that the ticket waits again.
  await close();
  await desk.change('wheels', group, { closed: false });
  assert.deepEqual(await badges(), [1, 1]);
});

it('makes one order of an offer, and only for its buyer', async (t) => {
  const { chat, desk, historyOf } = await setUp(t);
  const group = await desk.open(bike, 'alice');
  const history = () => historyOf(group);
  assert.deepEqual([await desk.offer('lens', group), await desk.offer('wheels', group)], [false, true]);
  const [card] = await history();
  for (const [sender, choice] of [['wheels:sam', 'decline'], ['alice', 'free'], ['alice', 'accept'], ['alice', 'decline']])
    await chat.send({ group, sender, text: choice, replyTo: card, payload: { choice, offer: { price: 1 } } });

  const [, ofAgent, forged, accepted, second] = await history();
  for (const x of [ofAgent, forged, second])
    await desk.receive(x);
  await Promise.all([desk.receive(accepted), desk.receive(accepted)]);
  assert.deepEqual((await history()).filter((x) => !x.sender).map((x) => [x.text, x.payload.price]),
    [['€162: accepted', undefined], ['Order: City bike', 162]]);

  // A press on an earlier text makes no order, and the card asks again.
  const newest = async () => (await history()).at(-1);
  await desk.offer('wheels', group);
  const edited = await newest();
  const accept = async (version) => {
    await chat.send({ group, sender: 'alice', text: 'Accept', replyTo: edited,
      payload: { choice: 'accept', card_version: version } });
    await desk.receive(await newest());
    return (await newest()).text;
  };
  await chat.edit(edited, { text: '€162, without the bell', keepPresses: true });
  assert.deepEqual([await accept(0), await accept(2)], ['Accept', 'Order: City bike']);
});

it('keeps the shops apart, and erases only the one that leaves', async (t) => {
  const { chat, desk, rightOf } = await setUp(t);
  assert.deepEqual(await Promise.all(['wheels:kim', 'lens:joe', 'alice'].map((x) => rightOf(x, 'wheels:sam', 1))),
    ['allowed', 'not_on_allow_list', 'not_on_allow_list']);

  const [gone, kept] = [await desk.order(bike, 'alice', 'a'), await desk.order(camera, 'alice', 'b')];
  const { notesGroup } = await chat.groups.get(gone);
  await desk.eraseShop('wheels');
  assert.equal(await chat.groups.get(notesGroup), undefined);
  assert.deepEqual([await chat.groups.get(gone), await rightOf('alice', kept)], [undefined, 'allowed']);
  assert.notEqual(await chat.users.erasureState('wheels:kim'), 'none');
});
