// Tests that a draft which has waited on a device does not replace that of another device.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { row } from './chats.mjs';
import { FakeNode, memory, person } from './fake_node.mjs';

const ben = person('ben');

/** The phone has seen `before`, and types offline. Meanwhile the node gets `other`. */
const cases = [
  { name: 'a newer draft', before: '', typed: 'old', other: 'new', shown: 'new\nold' },
  { name: 'a newer edit', before: 'a', typed: 'a old', other: 'a new', shown: 'a new\na old' },
  { name: 'a draft that goes on', before: '', typed: 'Dear', other: 'Dear Ben', shown: 'Dear Ben' },
  { name: 'a shorter draft', before: '', typed: 'Dear Ben', other: 'Dear', shown: 'Dear Ben' },
  { name: 'a cleared draft', before: 'a', typed: 'a old', other: '', shown: 'a old' },
  { name: 'a newer draft, by clearing', before: 'a', typed: '', other: 'new', shown: 'new' },
  { name: 'a newer draft, by a long one', before: '', typed: 'x'.repeat(5000), other: 'new',
    shown: `new\n${'x'.repeat(5000)}` },
];

for (const listed of [true, false]) {
  async function phoneAfter(t, { before, typed, other }, reloads) {
    const [node, storage] = [new FakeNode(t), memory()];
    if (listed)
      node.rows.set('ben', [row(1)]);
    node.drafts.set('ben', before);
    let phone = await node.start({ storage });
    phone.cut();
    phone.setDraft(ben, typed);
    await node.pass(2000);
    node.drafts.set('ben', other);
    if (reloads) {
      await phone.close();
      phone = node.open({ storage });
    }
    phone.restore();
    await node.pass(3000);
    return { node, phone, view: () => [node.drafts.get('ben'), phone.summary(ben).draft] };
  }
  const where = listed ? 'in a chat' : 'before the first message';

  for (const x of cases) {
    it(`does not replace ${x.name}, ${where}`, async (t) => {
      assert.deepEqual((await phoneAfter(t, x, listed)).view(), [x.other, x.shown]);
    });
  }

  it(`replaces or clears the draft that it has seen, ${where}`, async (t) => {
    const typed = listed ? 'other words' : '';
    const { view } = await phoneAfter(t, { before: 'seen', typed, other: 'seen' }, true);
    assert.deepEqual(view(), [typed, typed]);
  });

  it(`gives the node the text that the user makes of both drafts, ${where}`, async (t) => {
    const { node, phone, view } = await phoneAfter(t, cases[0], !listed);
    phone.setDraft(ben, 'chosen');
    await node.pass(3000);
    assert.deepEqual(view(), ['chosen', 'chosen']);
  });
}

it('does not replace a newer draft after the device has slept', async (t) => {
  const node = new FakeNode(t);
  node.rows.set('ben', [row(1)]);
  const laptop = await node.start();
  laptop.setDraft(ben, 'old');
  node.drafts.set('ben', 'new');
  await node.sleep(3_600_000);
  await node.pass(3000);
  assert.equal(node.drafts.get('ben'), 'new');
});

it('does not take its own unanswered draft for that of another device', async (t) => {
  const node = new FakeNode(t);
  node.rows.set('ben', [row(1)]);
  const phone = await node.start();
  const save = node.routes['/conversation/settings'];
  node.routes['/conversation/settings'] = (x) => {
    save(x);
    phone.cut();
    return Response.json({}, { status: 503 });
  };
  phone.setDraft(ben, 'first');
  await node.pass(2000);
  phone.setDraft(ben, 'second');
  node.routes['/conversation/settings'] = save;
  phone.restore();
  await node.pass(10_000);
  assert.deepEqual([node.drafts.get('ben'), phone.summary(ben).draft], ['second', 'second']);
});

it('keeps the quote of a draft on all devices', async (t) => {
  const [node, storage] = [new FakeNode(t), memory()];
  const { '/conversation/settings': save, '/conversation/sync': sync } = node.routes;
  let stored;
  node.rows.set('ben', [row(1), row(2)]);
  Object.assign(node.routes, {
    '/conversation/settings': (x) => {
      stored = x.draft_reply_seq;
      return save(x);
    },
    '/conversation/sync': () =>
      ({ ...sync(), conversations: [{ ...sync().conversations[0], draft_reply_seq: stored }] }),
  });
  const first = await node.start({ storage });
  first.setDraft(ben, 'Yes', { replySeq: 1, mentioned: ['ann'] });
  await node.pass(3000);
  await first.close();
  const [laptop, phone] = [await node.start({ storage }), await node.start()];
  assert.deepEqual(laptop.summary(ben).draftDetails, { replySeq: 1, mentioned: ['ann'] });
  assert.equal(phone.summary(ben).draftDetails?.replySeq, 1);

  phone.setDraft(ben, 'Yes');
  await node.pass(3000);
  laptop.refresh();
  await node.pass(3000);
  assert.equal(laptop.summary(ben).draftDetails, undefined);
});
