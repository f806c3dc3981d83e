// Tests the pushes and reminders for replies in threads and for status lines.
import assert from 'node:assert/strict';
import { after, before, describe, it } from 'node:test';

import { BackEnd } from '../support/back_end.mjs';
import { NodeProcess } from '../support/node_process.mjs';
import { PushProviders } from '../support/push_providers.mjs';
import { bothKinds, chatOptions, newGroup, replyTo, statusLine, text } from '../support/raw_chat.mjs';
import { attemptsFor, remindersOn, textsIn } from '../support/reminders.mjs';
import { settle } from '../support/settle.mjs';

const redDot = { header: { red_dot: 1 } };
let node, providers, webhook;

before(async () => {
  providers = await PushProviders.start();
  webhook = await BackEnd.start({ after: () => {} });
  node = await NodeProcess.start(...chatOptions, ...remindersOn(webhook, '1s'),
    ...providers.options(['apns'], { delay: '10ms', interval: '0s', 'members-max': 3, 'preview-on': true }));
});

after(async () => {
  await node.discard();
  providers.close();
  webhook.down();
});

async function addPhone(user) {
  user.phone = providers.device('apns');
  await user.api.ok('/push/register', user.phone.registration);
}

/** Takes pairs of a user and the texts of all pushes and reminders for that user. */
async function expectNotified(...pairs) {
  await settle(node, { timersOf: ['push', 'reminders'] });
  for (const [{ phone, uid }, texts] of pairs)
    assert.deepEqual([phone.pushes.map((x) => x.body), attemptsFor(webhook, uid).flatMap(textsIn)], [texts, texts]);
}

/** Ann has written the root, and Ben a reply. Neither has a red dot. */
async function newThread(mute = 1) {
  const { back, ann, ben } = await newGroup(node);
  for (const user of [ann, ben]) {
    await addPhone(user);
    await user.ok('/conversation/settings', { mute });
  }
  const root = await back.send(text(), { from_uid: ann.uid });
  return { back, ann, ben, root, reply: await back.send(replyTo(root), { from_uid: ben.uid }) };
}

describe('pushes and reminders', { concurrency: true }, () => {
  it("reach the root's author and the quoted user in a muted group, without a mention", async () => {
    const { back, ann, ben, reply } = await newThread();
    const payload = replyTo(reply, 'Answer');
    payload.reply.from_uid = ben.uid;
    await back.send(text('Other'), redDot);
    await back.send(payload, redDot);
    await expectNotified([ann, ['Answer']], [ben, ['Answer']]);
    assert.deepEqual([ann.phone.pushes[0].data.mention, (await ann.row()).mentions ?? []], ['1', []]);
  });

  it("reach only the root's author and the writers in a large group", async () => {
    const { back, ann, ben, reply } = await newThread(0);
    const [cem] = [await back.add(), await back.add()];
    await addPhone(cem);
    await back.send(replyTo(reply, 'Answer'), redDot);
    await expectNotified([ann, ['Answer']], [ben, ['Answer']], [cem, []]);
  });

  it("do not follow a forged parent, a blocked sender or the author's own reply", async () => {
    const { back, ann, ben, root } = await newThread();
    await ann.api.ok('/user/block', { target_uid: ben.uid, blocked: 1 });
    await back.send(replyTo(root), { ...redDot, from_uid: ann.uid });
    await back.send(replyTo(root), { ...redDot, from_uid: ben.uid });
    await back.send(replyTo({ ...root, id: '1' }), redDot);
    await expectNotified([ann, []]);
  });

  it('do not reach an author who has left', async () => {
    const { back, ann, root } = await newThread();
    await back.ok('/channel/subscriber_remove', { subscribers: [ann.uid] });
    await back.send(replyTo(root), redDot);
    await expectNotified([ann, []]);
  });

  for (const [kind, newChat] of bothKinds) {
    it(`leave out a status line in ${kind}, even with a red dot`, async () => {
      const { back, ben } = await newChat(node);
      await addPhone(ben);
      await back.send(statusLine(), { ...redDot, from_uid: back.chat.login_uid ?? '', keep_unread: 1 });
      await expectNotified([ben, []]);
      await back.send(text('Hello'), redDot);
      await expectNotified([ben, ['Hello']]);
    });
  }
});
