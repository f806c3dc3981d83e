// Tests what an agent with many old tickets needs: the badge, single chats by their ids, the list of the
// counted chats, and the allowance for long lists. The tests share one node, and run in this order.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { Alerted } from '../support/alerted.mjs';
import { group } from '../support/api.mjs';
import { ClientApi } from '../support/client_api.mjs';
import { eventually } from '../support/eventually.mjs';
import { peer, say } from '../support/pushes.mjs';
import { settle } from '../support/settle.mjs';

const oldTickets = 1_050;
let world, node, mara;

const save = (channel_id, fields) => node.must('/channel/set', { channel_id, members: ['rita'], ...fields });
const write = (id) => say(node, 'rita', group(id), 'It is cold', { header: { red_dot: 0 } });
const extraCalls = () => node.metric('jindou_client_api_extra_calls_total');

before(async () => {
  world = await Alerted.start(['--client-api.calls-per-second=1000', '--client-api.call-burst=1000',
    '--webhook.focus-events=msg.push', '--push.interval=0s']);
  ({ node } = world);
  await node.addUsers('mara', 'omar');
  mara = new ClientApi(node, 'mara');
  await world.register('mara');
  const left = Array.from({ length: oldTickets }).keys();
  await Promise.all(Array.from({ length: 64 }, async () => {
    for (const i of left)
      await save(`old${i}`, { observers: ['mara'], notes: ['mara'], labels: ['closed'] });
  }));
});
after(() => world.stop());

/** Returns the badge of a new push, without the chat of that push. */
async function badge() {
  await settle(node);
  await say(node, 'bell', peer('mara'), 'Hello');
  await settle(node, { timersOf: ['push'] });
  const res = world.pushes('mara').at(-1).badge - 1;
  assert.equal(res, (await mara.ok('/conversation/unread')).chats - 1);
  return res;
}

test('the badge follows each way in which a chat of a long list begins or ends to count', async () => {
  await save('waiting', { observers: ['mara'], alert_observers: 1 });
  await Promise.all(['waiting', 'old7', 'old8'].map(write));
  assert.equal(await badge(), 1);
  const steps = [
    [2, () => say(node, 'omar', peer('mara'), 'Lunch?', { header: { red_dot: 0 } })],
    [3, () => save('old7', { alert_observers: 1, alert_again: 1 })],
    [4, () => save('old8', { members: ['rita', 'mara'] })],
    [5, async () => write((await save('old9')).group.notes_group)],
    [6, () => save('old10', { members: ['rita', 'mara'] })
      .then(() => mara.ok('/conversation/settings', { ...group('old10'), marked_unread: 1 }))],
    [5, () => save('waiting', { alert_observers: 0 })],
    [4, () => mara.ok('/conversations/delete', group('old8'))],
    [5, () => write('old8')],
  ];
  for (const [expected, step] of steps) {
    await step();
    assert.equal(await badge(), expected, String(step));
  }
});

test('a page with channels says which of them are not in the list, and reveals no foreign chat', async () => {
  await save('foreign');
  await save('lost', { observers: ['mara'] });
  await Promise.all(['foreign', 'lost', 'old11'].map(write));
  await save('lost', { observers: [] });
  await mara.ok('/conversations/delete', group('old11'));
  const channels = [...['old7', 'old12', 'old11', 'lost', 'foreign', 'unknown'].map(group), peer('omar'), peer('nobody')];
  const ids = async (more) => {
    const { conversations, removed } = await mara.ok('/conversation/page', { channels, ...more });
    return [conversations.map((x) => x.channel_id).sort(), removed?.map((x) => `${x.channel_id} ${x.reason}`).sort()];
  };
  const removed = ['foreign left', 'lost left', 'nobody left', 'old11 deleted', 'unknown left'];
  assert.deepEqual(await ids(), [['old12', 'old7', 'omar'], removed]);
  assert.deepEqual(await ids({ limit: 1 }), [['omar'], removed]);
  assert.deepEqual(await ids({ labels: ['closed'], filter: 'alerting' }), [['old7'], undefined]);
});

test('the counts name their chats', async () => {
  const { counts, classes } = await mara.ok('/conversation/counts', { sets: [['closed'], []], per_chat: 1 });
  assert.deepEqual(counts, [{ chats: oldTickets - 1, unread: 4, alerting: 4 }, { chats: oldTickets + 2, unread: 7, alerting: 6 }]);
  assert.deepEqual(classes.map(({ channel_ids: ids, ...x }) => ({ ...x, ids: ids.length > 9 ? ids.length : ids.sort() })), [
    { sets: [0, 1], channel_type: 2, ids: oldTickets - 5 },
    { sets: [0, 1], channel_type: 2, unread: 1, alerting: 1, ids: ['old10', 'old7', 'old8', 'old9'] },
    { sets: [1], channel_type: 1, unread: 1, alerting: 1, ids: ['bell', 'omar'] },
    { sets: [1], channel_type: 2, unread: 1, ids: ['waiting'] }]);
  assert.deepEqual((await new ClientApi(node, 'omar').ok('/conversation/counts', { sets: [['closed']], per_chat: 1 })).classes, []);
});

test('reading the long list has used up no further calls', async () => {
  await mara.ok('/conversation/sync', { cursor: (await mara.ok('/conversation/page')).cursor, msg_count: 1 });
  assert.equal(await extraCalls(), 0);
});

test('a page with channels names a group once while its user is removed and added', async () => {
  await save('changing', { members: ['rita', 'omar'] });
  await write('changing');
  for (let round = 0; round < 40; round += 1) {
    let isChanging = true;
    const change = node.must(`/channel/subscriber_${round % 2 ? 'add' : 'remove'}`, { ...group('changing'), subscribers: ['omar'] })
      .finally(() => { isChanging = false; });
    const lookUp = async () => {
      while (isChanging) {
        const page = await node.must('/conversation/page', { uid: 'omar', channels: [group('changing')] });
        assert.equal(page.conversations.length + page.removed.length, 1, JSON.stringify(page));
      }
    };
    await Promise.all([change, lookUp(), lookUp()]);
  }
});

test('a page with channels names a deleted chat once while a message brings it back', async () => {
  await save('returning', { members: ['rita', 'omar'] });
  await write('returning');
  const owner = { uid: 'omar', ...group('returning') };
  const lookUp = () => node.must('/conversation/page', { uid: 'omar', channels: [group('returning')] });
  await eventually(async () => (await lookUp()).conversations.length > 0, 'the first row');
  for (let round = 0; round < 40; round += 1) {
    await node.must('/conversations/delete', owner);
    const readUntilListed = async () => {
      for (let page; !page?.conversations.length;) {
        page = await lookUp();
        assert.equal(page.conversations.length + page.removed.length, 1, JSON.stringify(page));
      }
    };
    await Promise.all([...Array.from({ length: 4 }, readUntilListed), write('returning')]);
  }
});
