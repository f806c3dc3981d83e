// Tests groups with final messages, and whom the webhooks and the shell name for an edit or a removal.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { BackEnd } from '../support/back_end.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { chatOptions, newGroup, newPair, text } from '../support/raw_chat.mjs';
import { settle } from '../support/settle.mjs';
import { ask } from '../support/shell.mjs';

it('keeps a record', async (t) => {
  const backEnd = await BackEnd.start(t);
  const node = await NodeProcess.startFor(t, ...chatOptions, ...backEnd.options,
    '--webhook.focus-events=msg.edited,msg.deleted');

  /** Ben is an administrator. */
  async function newTicket() {
    const chat = await newGroup(node);
    await chat.back.ok('/channel/role', { member_uid: chat.ben.uid, role: 2 });
    return chat;
  }

  async function moderate(reporter, { id }) {
    const { report_id } = await reporter.ok('/report/create', { message_id: id, reason: 'spam' });
    await node.must('/report/resolve', { report_ids: [report_id], actions: ['recall'] });
  }

  async function erase({ uid }) {
    await node.post('/user/erase', { uid });
    await eventually(async () => ['erasing', 'done'].includes((await node.must('/user/erase_status', { uid })).state), 'the erasure');
  }

  const named = (x) => `${x.changed_by ?? ''} ${x.operator_uid ?? ''}`.trim();
  const inShell = async ({ chat }, { seq }) => named(await ask(node, `message ${chat.channel_id}/2 ${seq}`, 'look'));

  async function inWebhook(event, { id }) {
    await settle(node);
    return named(backEnd.taken(event).findLast((x) => x.message_idstr === id));
  }

  await t.test('lets no user change a final message', async () => {
    const { back, ann, ben } = await newTicket();
    const early = await ann.send(text('One pallet was damaged'));
    assert.match(await ben.outcome('/channel/settings', { final_messages: 1 }), /^400/);
    await back.ok('/channel/settings', { final_messages: 1 });
    await back.ok('/channel/info', { large: 0 });
    assert.deepEqual([await ann.edit(early, text('In good order')), await ann.recall(early), await ben.recall(early)],
      Array(3).fill('403 final_messages'));
    const [{ final_messages, rights }] = (await ben.api.ok('/channel/get', { channels: [ben.chat] })).channels;
    assert.deepEqual([final_messages, rights.send, rights.edit, rights.recall, rights.recall_any],
      [1, 'allowed', ...Array(3).fill('final_messages')]);

    const [brief, ofBackEnd] = [await ann.send(text(), { expire: 600 }), await back.send(text(), { expire: 600 })];
    assert.deepEqual([(await ann.read(brief)).expire, (await ann.read(ofBackEnd)).expire], [0, 600]);
    assert.deepEqual([await back.edit(early, text('Two pallets')), await back.recall(ofBackEnd)], ['200', '200']);
    await moderate(ben, brief);
    assert.equal((await back.read(brief)).is_deleted, 1);

    await back.ok('/channel/settings', { final_messages: 0 });
    assert.equal(await ann.recall(early), '200');
    assert.equal((await ann.read(await ann.send(text(), { expire: 600 }))).expire, 600);
    assert.equal(await (await newPair(node)).back.outcome('/channel/settings', { final_messages: 1 }), '403 not_allowed');
  });

  await t.test('names who has made each change, but not to users', async () => {
    const { back, ann, ben } = await newTicket();
    for (const [event, change, expected] of [
      ['msg.edited', (x) => ann.edit(x, text('New')), 'author'], ['msg.edited', (x) => back.edit(x, text('New')), 'back_end'],
      ['msg.deleted', (x) => ann.recall(x), 'author'], ['msg.deleted', (x) => ben.recall(x), `administrator ${ben.uid}`],
      ['msg.deleted', (x) => back.recall(x), 'back_end'], ['msg.deleted', (x) => moderate(ben, x), 'moderator']]) {
      const message = await ann.send();
      assert.equal(await inShell(back, message), '');
      await change(message);
      assert.deepEqual([await inWebhook(event, message), await inShell(back, message)], [expected, expected]);
    }
    const seen = [await ann.ok('/channel/messagesync', { limit: 20 }), await ann.ok('/message/extra/sync'),
      await ann.ok('/channel/messageupdates'), (await ann.connect()).events];
    assert.doesNotMatch(JSON.stringify(seen), new RegExp(`changed_by|operator|"${ben.uid}"`));
  });

  await t.test('names an erasure, and forgets an erased administrator', async () => {
    const { back, ann, ben } = await newTicket();
    const [removed, own] = [await ann.send(), await ben.send()];
    assert.deepEqual([await ben.recall(removed), await ben.edit(own, text('New'))], ['200', '200']);
    await erase(ben);
    assert.deepEqual([await inShell(back, removed), await inShell(back, own), await inWebhook('msg.deleted', own)],
      ['administrator', 'erasure', 'erasure']);
  });
});
