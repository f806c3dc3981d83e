// Tests the status lines of the back end.
import assert from 'node:assert/strict';
import { after, before, it } from 'node:test';

import { clientApiOn } from '../support/client_api.mjs';
import { NodeProcess } from '../support/node_process.mjs';
import { bothKinds, chatOptions, newGroup, newPair, nodeWithoutReservedTypes, restartedAndRestored, statusLine, text }
  from '../support/raw_chat.mjs';

let node;

before(async () => { node = await NodeProcess.start(...chatOptions); });
after(() => node.discard());

const sendLine = (back, red_dot = 0) =>
  back.send(statusLine(), { from_uid: back.chat.login_uid ?? '', keep_unread: 1, header: { red_dot } });

async function expectUnread(user, count) {
  assert.deepEqual([(await user.row()).unread, (await user.api.ok('/conversation/unread')).unread,
    (await user.api.ok('/conversation/page', { filter: 'unread' })).conversations.length],
  [count, count, Math.min(count, 1)]);
}

for (const [kind, newChat] of bothKinds) {
  it(`counts a line in ${kind} only if it has a red dot`, async () => {
    const { back, ann, ben } = await newChat(node);
    assert.equal((await ann.api.ok('/features')).lines, 1);
    await sendLine(back);
    await expectUnread(ann, 0);
    await expectUnread(ben, 0);
    await ben.send();
    const quiet = await sendLine(back);
    await expectUnread(ann, 1);
    await expectUnread(ben, 0);
    const counted = await sendLine(back, 1);
    await expectUnread(ben, 1);
    assert.equal(await back.edit(quiet, statusLine('The order is sent')), '200');
    await expectUnread(ben, 1);
    await back.recall(quiet);
    await expectUnread(ben, 1);
    await back.recall(counted);
    await expectUnread(ann, 1);
    await expectUnread(ben, 0);
  });

  it(`lets no plain member of ${kind} send, edit or recall a line`, async () => {
    const { back, ann, ben } = await newChat(node);
    assert.equal((await ann.attempt(statusLine())).reason, 11);
    assert.match(await ann.edit(await ann.send(), statusLine()), /^4/);
    for (const line of [await sendLine(back), await sendLine(back, 1)]) {
      for (const user of [ann, ben])
        assert.deepEqual([await user.edit(line, text()), await user.recall(line)], Array(2).fill('403 not_allowed'));
      assert.deepEqual(JSON.parse(atob((await ben.read(line)).payload)), statusLine());
    }
  });
}

it('knows a line in any order of its keys, and with white space', async () => {
  const spellings = ['{"action":"status","content":"Paid","type":1100}', JSON.stringify(statusLine(), null, 2),
    ' { "content" : "Paid", "extra": {"type": 1}, "type" : 1100, "\\u0061ction" : "status" }\n'];
  for (const [newChat, from_uid] of [[newGroup, ''], [newGroup, '____system'], [newPair]]) {
    const { back, ann, ben } = await newChat(node);
    for (const payload of spellings) {
      const line = await back.send(payload, { from_uid: from_uid ?? back.sender, keep_unread: 1 });
      assert.equal(await back.edit(line, spellings[0].replace('Paid', 'Sent')), '200');
      await expectUnread(ben, 0);
      assert.deepEqual([await ann.edit(line, text()), await ann.recall(line)], Array(2).fill('403 not_allowed'));
    }
    await back.send('{"extra":{"type":1100,"action":"status"},"type":1,"content":"No line"}');
    await expectUnread(ben, 1);
  }
});

it('lets the owner of a group recall a line, but not edit it', async () => {
  const { back, ann } = await newGroup(node);
  await back.ok('/channel/role', { member_uid: ann.uid, role: 1 });
  const line = await sendLine(back);
  assert.deepEqual([await ann.edit(line, text()), await ann.recall(line)], ['403 not_allowed', '200']);
});

it('takes a chat out of the archive only for a line with a red dot', async () => {
  for (const { back, ann, ben } of [await newGroup(node), await newPair(node)]) {
    await ann.send();
    await ben.ok('/conversation/settings', { archived: 1 });
    for (const redDot of [0, 1]) {
      await sendLine(back, redDot);
      assert.equal((await ben.api.ok('/conversation/page', { filter: 'inbox' })).conversations.length, redDot);
    }
  }
});

it("counts the back end's other messages of that type", async () => {
  const { back, ben } = await newPair(node);
  for (const payload of [{ type: 1100, content: 'Own' }, { ...statusLine(), action: 'status2' }])
    await back.send(payload);
  await expectUnread(ben, 2);
});

it('takes no line from a user where the type is not reserved', async (t) => {
  const open = await nodeWithoutReservedTypes(t);
  const { back, ann, ben } = await newPair(open);
  const [forged, real] = [await ann.send(statusLine()), await sendLine(back)];
  await open.stop();
  open.options.push(clientApiOn);
  await open.run();
  await expectUnread(ben, 1);
  assert.deepEqual([await ann.recall(forged), await ann.recall(real), await ann.edit(real, text())],
    ['200', '403 not_allowed', '403 not_allowed']);
});

it('counts no line after a kill, or in a backup', async (t) => {
  const { back, ann, ben } = await newPair(node);
  await ann.send();
  await sendLine(back);
  for (const x of await restartedAndRestored(t, node))
    await expectUnread(ben.at(x), 1);
});
