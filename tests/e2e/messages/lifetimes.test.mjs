// Tests which messages with `expire` go without `retention.expire-on`.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { exportedRecords } from '../support/export.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { chatOptions, newGroup, newPair, nodeWithoutExpiry, startExpiry, text } from '../support/raw_chat.mjs';
import { ask } from '../support/shell.mjs';

it('removes a new message after its time, and keeps older and final ones', async (t) => {
  const node = await nodeWithoutExpiry(t);
  const [{ back, ann }, record] = [await newGroup(node), await newGroup(node)];
  const older = await ann.send(text('note older'), { expire: 1 });
  await node.stop();
  node.options = node.options.filter((x) => x !== '--node.v2-rules');
  await node.run();

  await record.back.ok('/channel/settings', { final_messages: 1 });
  const final = await record.back.send(text(), { expire: 1 });
  const brief = await ann.send(text('note brief'), { expire: 1 });
  await ann.send(text('note lasting'), { expire: 3_600 });
  await eventually(async () => !await back.read(brief), 'the expiry');
  assert.deepEqual(await ann.search('note'), ['note lasting', 'note older']);
  assert.equal((await exportedRecords(node, ann.uid)).filter((x) => x.type === 'message').length, 2);
  await eventually(async () => await node.metric('jindou_messages_removed_total') > 0, 'the removal');
  assert.ok(await back.read(older) && await record.back.read(final));

  const pair = await newPair(node);
  await pair.ann.send(text(), { expire: 3_600 });
  const isListed = async () => JSON.stringify(await ask(node, 'channels')).includes(pair.ann.uid);
  assert.ok(await isListed());
  await pair.back.ok('/channel/purge');
  assert.ok(!await isListed(), 'a lifetime leaves no trace in an empty chat');

  await startExpiry(node);
  assert.deepEqual([await back.read(older), await back.read(brief), await record.back.read(final)], Array(3).fill(undefined));
});

it('does not show an expired message as recalled after the erasure of its sender', async (t) => {
  const node = await NodeProcess.startFor(t, ...chatOptions.filter((x) => !x.startsWith('--retention.')));
  const { back, ann } = await newGroup(node);
  const [brief, lasting] = [await ann.send(text(), { expire: 1 }), await ann.send(text())];
  await eventually(async () => !await back.read(brief), 'the expiry');
  await node.erase(ann.uid);
  const page = await back.ok('/channel/messagesync', { login_uid: '____system', include_deleted: 1, limit: 10 });
  assert.deepEqual([page.messages.map((x) => x.message_seq), page.missing_seqs], [[lasting.seq], undefined]);
  assert.equal(await back.read(brief), undefined);
});
