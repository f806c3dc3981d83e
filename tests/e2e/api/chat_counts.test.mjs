// Tests /conversation/counts. The tests share one node, and each has its own users.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { group } from '../support/api.mjs';
import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { NodeProcess } from '../support/node_process.mjs';
import { peer, say } from '../support/pushes.mjs';
import { settle } from '../support/settle.mjs';

let node;
before(async () => {
  node = await NodeProcess.start('--cluster.groups=4', clientApiOn, '--client-api.calls-per-second=0',
    '--client-api.history=since-join');
});
after(() => node.discard());

async function user(uid) {
  await node.addUsers(uid);
  return new ClientApi(node, uid);
}

/** Makes a group with one unread message. `list` says how the user is in it. */
async function ticket(id, uid, labels, list = 'subscriber') {
  await node.must('/channel', { ...group(id), subscribers: ['resident'] });
  await node.must(`/channel/${list}_add`, { ...group(id), [`${list}s`]: [uid] });
  await node.must('/channel/settings', { ...group(id), labels });
  await say(node, 'resident', group(id), 'cold heating');
}

/** Returns "unread/chats" for each set. */
const countsOf = async (api, ...sets) =>
  (await api.ok('/conversation/counts', { sets })).counts.map((x) => `${x.unread}/${x.chats}`);

test('counts the chats of the inbox for each set of labels', async () => {
  const mara = await user('mara');
  const names = ['new', 'read', 'answered', 'marked', 'muted', 'archived', 'buried', 'back', 'deleted', 'left'];
  for (const id of names)
    await ticket(id, 'mara', ['open', id]);
  await ticket('observed', 'mara', ['waiting', 'open'], 'observer');
  await ticket('joined', 'tom', ['joined']);
  await node.must('/channel/subscriber_add', { ...group('joined'), subscribers: ['mara'] });
  await say(node, 'tom', peer('mara'), 'hello');
  await settle(node);
  await say(node, 'mara', group('answered'), 'on my way');
  for (const id of ['read', 'marked'])
    await mara.ok('/conversations/clearUnread', group(id));
  for (const [id, settings] of Object.entries({ marked: { marked_unread: 1 }, muted: { mute: 1 },
    archived: { archived: 1 }, buried: { archived: 1, mute: 1 }, back: { archived: 1 } }))
    await mara.ok('/conversation/settings', { ...group(id), ...settings });
  for (const id of ['buried', 'back'])
    await say(node, 'resident', group(id), 'still cold');
  await mara.ok('/conversations/delete', group('deleted'));
  await node.must('/channel/subscriber_remove', { ...group('left'), subscribers: ['mara'] });

  const each = {};
  for (const label of [...names, 'joined'])
    [each[label]] = await countsOf(mara, [label]);
  assert.deepEqual(each, { new: '1/1', read: '0/1', answered: '0/1', marked: '1/1', muted: '1/1', archived: '0/0',
    buried: '0/0', back: '1/1', deleted: '0/0', left: '0/0', joined: '0/1' });
  assert.deepEqual(await countsOf(mara, ['waiting', 'open'], ['open'], [], ['new', 'read'], ['open']),
    ['1/1', '5/7', '6/9', '0/0', '5/7']);
  assert.equal((await mara.ok('/conversation/page', { filter: 'inbox' })).conversations.length, 9);
  assert.deepEqual(await node.must('/conversation/counts', { uid: 'mara', sets: [['open']] }),
    { counts: [{ chats: 7, unread: 5 }] });
  assert.deepEqual(await countsOf(await user('stranger'), ['open'], []), ['0/0', '0/0']);
});

test('counts unread notes for their ticket, and only for the staff', async () => {
  const [ann, ben] = [await user('ann'), await user('ben')];
  await ticket('t1', 'ann', ['open']);
  await node.must('/channel/subscriber_add', { ...group('t1'), subscribers: ['ben', 'cat'] });
  await node.must('/channel/notes_set', { ...group('t1'), uids: ['ann', 'cat'] });
  const notes = group((await node.must('/channel/get', { channels: [group('t1')] })).channels[0].notes_group);
  await say(node, 'cat', notes, 'the third time');
  await settle(node);
  assert.deepEqual(await countsOf(ann, ['open'], []), ['1/1', '1/1']);
  await ann.ok('/conversations/clearUnread', group('t1'));
  assert.deepEqual([await countsOf(ann, ['open'], []), await countsOf(ben, [])], [['1/1', '1/1'], ['0/1']]);
  await ann.ok('/conversations/clearUnread', notes);
  assert.deepEqual(await countsOf(ann, ['open'], []), ['0/1', '0/1']);
});

test('rejects bad sets, and the uid of another user', async () => {
  const dan = await user('dan');
  for (const sets of [undefined, [], Array(9).fill([]), [[...'abcde']], ['open'], [{ a: 'open' }], [['']], [[' ']],
    [['a b']], [[7]], [[['a']]], [['x'.repeat(65)]]]) {
    assert.equal(await dan.outcome('/conversation/counts', { sets }), '400 invalid_request', JSON.stringify(sets));
    assert.equal((await node.post('/conversation/counts', { uid: 'dan', sets })).status, 400, JSON.stringify(sets));
  }
  assert.equal((await dan.call('/conversation/counts', { uid: 'mara', sets: [[]] })).status, 400);
  assert.equal((await countsOf(dan, ...Array(8).fill([...'abcd']))).length, 8);
});
