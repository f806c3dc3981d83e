// Tests who gets the pushes and reminders of replies and presses, and when a user ends the day of silence.
import assert from 'node:assert/strict';
import { after, before, it } from 'node:test';

import { Alerted } from '../support/alerted.mjs';
import { base64 } from '../support/api.mjs';
import { explained, say } from '../support/pushes.mjs';
import { cardWith, newGroup, pressOf, replyTo, text } from '../support/raw_chat.mjs';
import { reminderFor } from '../support/reminders.mjs';
import { settle } from '../support/settle.mjs';

const redDot = { header: { red_dot: 1 } };
let world;
before(async () => { world = await Alerted.start(); });
after(() => world.stop());

/** Removes the requests of the back end, and returns the sorted uids of their pushes and reminders. */
function takeNotified({ back }) {
  const res = [back.taken('msg.push').filter((x) => !x.data.update).map((x) => x.token).sort(),
    back.taken('msg.unread').map((x) => x.uid).filter((x) => !x.startsWith('marker')).sort()];
  back.requests.splice(0);
  return res;
}

/** Runs `work`, and returns the uids of the pushes and of the reminders that it causes. */
async function notifiedBy(work) {
  await world.settle();
  takeNotified(world);
  await work();
  await world.settle();
  return takeNotified(world);
}

let markers = 0;

/**
 * The same for hundreds of chats in their day of silence. `settle` has no time to check them all, and then
 * says that a reminder can still come. So this waits for the reminders of two later messages. After the
 * first, all earlier messages are noted. After the second, their reminders are due.
 */
async function notifiedInCrowd(crowd, work) {
  await work();
  for (const uid of [`marker${++markers}`, `marker${++markers}`]) {
    await say(crowd.node, 'clock', { channel_id: uid, channel_type: 1 }, 'Tick');
    await reminderFor(crowd.back, uid);
    await settle(crowd.node, { timersOf: ['push'] });
  }
  return takeNotified(crowd);
}

it('ends the silence after a reminder of the back end once, at the message of a user', async () => {
  const { back, ann, ben } = await newGroup(world.node);
  await back.send(text('Welcome'), redDot);
  await world.settle();
  await back.send(text('We will answer soon'), redDot);
  await world.settle();
  assert.deepEqual(world.reminders(ben.uid), [['Welcome']]);
  const sent = [];
  for (const content of ['urgent', 'rude', 'ruder']) {
    sent.push(await ann.send(text(content), { flags: 2 }));
    await back.send(text('Noted'), redDot);
    await world.settle();
    // The greeting is still unread, so a recall gives its sender no further reminder.
    await ann.recall(sent.at(-1));
  }
  assert.deepEqual(world.reminders(ben.uid), [['Welcome'], ['We will answer soon', 'urgent', 'Noted']]);
});

it('causes no storm in a group of 900', async (t) => {
  // The node keeps checking the silent chats, which would slow down the other tests.
  const crowd = await Alerted.start();
  t.after(() => crowd.stop());
  const { back, ann, ben } = await newGroup(crowd.node);
  const others = Array.from({ length: 898 }, (_, i) => `member${String(i).padStart(3, '0')}`);
  await back.ok('/channel/subscriber_add', { subscribers: others });
  await crowd.register(ann.uid, ben.uid, ...others);
  const post = (from_uid, payload, more = redDot) => crowd.node.must('/message/send',
    { ...back.chat, from_uid, keep_unread: 1, payload: base64(JSON.stringify(payload)), ...more });
  // These messages have no redDot, so they notify nobody.
  const card = await back.send(cardWith('yes', 'no'), { from_uid: ann.uid });
  for (const uid of others.slice(0, 12))
    await post(uid, replyTo(card, 'I wonder'), {});

  let press;
  const [pushes, reminders] = await notifiedInCrowd(crowd, async () => {
    for (let i = 0; i < others.length; i += 100)
      await Promise.all(others.slice(i, i + 100).map((uid) => post(uid, pressOf(card, 'yes'))));
    press = await ben.send(pressOf(card, 'no'), { flags: 2 });
  });
  assert.deepEqual([[...new Set(pushes)], [...new Set(reminders)]], [[ann.uid], [ann.uid]]);
  assert.ok(reminders.length <= 2);
  await explained(crowd.node, { ...back.chat, message_id: press.id }, others[0], 'quiet_press');

  const [rung, reminded] = await notifiedInCrowd(crowd, () => post('bot', text('The vote ends soon')));
  assert.deepEqual([rung.length, new Set(rung).size, reminded.length], [900, 900, 899]);
  assert.equal((await notifiedInCrowd(crowd, () => ben.send(text('Hurry'), { flags: 2 })))[1].length, 898);
  assert.deepEqual((await notifiedInCrowd(crowd, () => ben.send(text('Hurry up'), { flags: 2 })))[1], []);

  // In the silence, only a mention causes a reminder. Ann has had hers.
  const [, writers] = await notifiedInCrowd(crowd, () => ben.send(replyTo(card, 'Why?'), { flags: 2 }));
  assert.deepEqual(writers, others.slice(2, 12));
});

it('keeps quiet presses out of the badges, also after erasures', async () => {
  const { back, ann, ben } = await newGroup(world.node);
  const cat = await back.add(), stranger = await back.stranger();
  await back.ok('/channel/subscriber_add', { subscribers: Array.from({ length: 10 }, (_, i) => `voter${i}`) });
  await world.register(ann.uid, cat.uid);
  const card = await back.send(cardWith('yes', 'no'), { from_uid: ann.uid });
  await world.settle();
  await cat.ok('/conversations/clearUnread');
  await ben.send(pressOf(card, 'yes'), { flags: 2 });
  /** Returns the unread count of the vote, and the badge of a push from another chat. */
  const countsOf = async (user) => {
    await say(world.node, stranger.uid, { channel_id: user.uid, channel_type: 1 }, 'Hello');
    await world.settle();
    return [(await user.row()).unread, world.pushes(user.uid).at(-1).badge];
  };
  assert.deepEqual([await countsOf(ann), await countsOf(cat)], [[1, 2], [0, 1]]);
  await world.node.erase(ben.uid);
  assert.deepEqual([await countsOf(ann), await countsOf(cat)], [[0, 1], [0, 1]]);
  await back.send(pressOf(card, 'no'), { ...redDot, from_uid: 'voter1' });
  await world.node.erase(ann.uid);
  assert.deepEqual(await countsOf(cat), [0, 1]);
  await back.send(text('The vote has ended'), redDot);
  assert.deepEqual(await countsOf(cat), [1, 2]);
});

it('lets a reply reach the muted writers of its thread, and a press none of them', async () => {
  const { back, ann, ben } = await newGroup(world.node);
  const [cat, dan] = [await back.add(), await back.add()];
  await world.register(ann.uid, cat.uid, dan.uid);
  for (const user of [ann, cat, dan])
    await user.ok('/conversation/settings', { mute: 1 });
  const card = await back.send(cardWith('yes', 'no'), { from_uid: ann.uid });
  await cat.send(replyTo(card, 'I wonder'), { flags: 0 });
  await dan.send(pressOf(card, 'yes'), { flags: 0 });
  assert.deepEqual((await notifiedBy(() => ben.send(pressOf(card, 'no'), { flags: 2 })))[0], [ann.uid]);
  assert.deepEqual((await notifiedBy(() => ben.send(replyTo(card, 'Why?'), { flags: 2 })))[0], [ann.uid, cat.uid].sort());
});
