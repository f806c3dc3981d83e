// Who may send and who receives, type by type as in v2, with everybody on
// line.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { Client } from '../support/client5.mjs';
import { NodeProcess } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';

const visitor = 'guest___vstr'; // auth.visitors-suffix
const people = ['member', 'staff', 'agent', 'stranger', visitor];
const all = {};
let node;

async function login(uid, token) {
  const c = new Client(uid, token, { deviceFlag: 1 });
  const ack = await c.login(node.tcp);
  return [c, ack.reason];
}

before(async () => {
  node = await NodeProcess.start('--auth.visitors-on');
  await node.addUsers(...people.filter((x) => x !== visitor));
  for (const uid of people) {
    const [c, reason] = await login(uid, uid === visitor ? '' : `${uid}-token`);
    assert.equal(reason, 1);
    all[uid] = c;
  }
});

after(async () => {
  for (const c of Object.values(all))
    c.close();
  await node.discard();
});

const received = (uid, text) => all[uid].recvs.find((m) => m.text === text);

/** Asserts that only the users `due` get `text`. */
async function reaches(text, due) {
  await settle(node);
  assert.deepEqual(people.filter((uid) => received(uid, text)).sort(), due.toSorted(), text);
}

/** Sends by HTTP; `to` is a channel or a list. */
const post = (text, to, header) => node.must('/message/send', { header,
  from_uid: 'backend', payload: Buffer.from(text).toString('base64'), ...to });

test('a visitor logs in without a token, nobody else does', async () => {
  assert.equal((await login('member', ''))[1], 2);
  assert.equal((await login(`${visitor}x`, ''))[1], 2);
});

// Reasons of SENDs: 1 success, 3 no subscriber, 4 denied, 11 not a channel of the visitor.
for (const { what, type, id, subscribers, reasons, receive } of [
  { what: 'customer service', type: 3, id: `${visitor}|desk`,
    subscribers: ['staff'], receive: ['staff', visitor],
    reasons: { staff: 1, [visitor]: 1, stranger: 1 } },
  { what: 'community', type: 4, id: 'town',
    subscribers: ['member', 'staff'], receive: ['member', 'staff'],
    reasons: { member: 1, stranger: 3, [visitor]: 11 } },
  { what: 'info', type: 6, id: 'news',
    subscribers: ['member'], receive: ['member'],
    reasons: { member: 1, stranger: 1, [visitor]: 11 } },
  { what: 'live', type: 9, id: 'show',
    subscribers: ['member', 'staff'], receive: ['member', 'staff'],
    reasons: { member: 1, stranger: 3 } },
  { what: 'visitors', type: 10, id: visitor,
    subscribers: ['staff'], receive: ['staff', visitor],
    reasons: { staff: 1, [visitor]: 1, stranger: 3 } },
  { what: 'agent', type: 11, id: 'agent', receive: ['agent'],
    reasons: { member: 1, stranger: 1 } },
])
  test(`${what}: its senders and receivers`, async () => {
    if (subscribers)
      await node.must('/channel',
        { channel_id: id, channel_type: type, subscribers });
    for (const [uid, reason] of Object.entries(reasons)) {
      const text = `${what} from ${uid}`;
      assert.equal((await all[uid].send(text, id, type)).reason, reason, text);
      const due = reason === 1 ? receive.filter((x) => x !== uid) : [];
      await reaches(text, due);
      for (const m of due.map((x) => received(x, text)))
        assert.deepEqual([m.channelId, m.channelType, m.fromUid],
          [id, type, uid]);
    }
  });

test('an agent answers over HTTP into the channel of its user', async () => {
  await post('reply', { channel_id: 'member@agent', channel_type: 11,
    from_uid: 'agent' }, {});
  await reaches('reply', ['member', 'agent']);
});

test('a list of receivers is a temporary channel of its own', async () => {
  const stored = { sync_once: 1 };
  for (const header of [stored, { ...stored, no_persist: 1 }]) {
    const text = `list ${JSON.stringify(header)}`;
    await post(text, { subscribers: ['staff', visitor] }, header);
    await reaches(text, ['staff', visitor]);
    const m = received('staff', text);
    assert.equal(m.channelType, 8);
    assert.match(m.channelId, header.no_persist ? /^systemcmdonline$/
      : /^\d+____cmd$/);
    assert.equal((await all.stranger.send('x', m.channelId, 8)).reason, 3);
  }
});

test('a command goes to the members, beside the messages', async () => {
  const group = { channel_id: 'crew', channel_type: 2 };
  await node.must('/channel', { ...group, subscribers: ['member', visitor] });
  await post('order', group, { sync_once: 1 });
  await reaches('order', ['member', visitor]);
  const m = received('member', 'order');
  assert.deepEqual([m.channelId, m.channelType, m.flags & 4], ['crew', 2, 4]);
  assert.deepEqual(await node.history('member', 'crew', 2), []);
  const stored = await node.history('member', 'crew____cmd', 2);
  assert.deepEqual(stored.map((x) => x.message_seq), [1]);
  assert.equal((await all.stranger.send('x', 'crew____cmd', 2)).reason, 3);
});
