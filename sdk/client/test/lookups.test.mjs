// Tests the calls for single chats, which run beside the catch-up.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { row } from './chats.mjs';
import { group, GroupNode, ids } from './fake_groups.mjs';

const one = { unread: 1, last_msg_seq: 1 };

async function start(t, fields) {
  const node = new GroupNode(t);
  node.set('g', fields);
  const chat = await node.start({ paging: true });
  const events = [];
  for (const name of ['assigned', 'excluded'])
    chat.on(name, () => events.push(name));
  node.calls = [];
  return { node, chat, events };
}

/** Records each label that the chat shows. */
function labelsShown(chat) {
  const all = [];
  chat.subscribe(() => {
    const [label] = chat.summary(group('g')).labels;
    if (label !== all.at(-1))
      all.push(label);
  });
  return all;
}

it('does not go back to the row of a slow catch-up', async (t) => {
  const { node, chat } = await start(t, { labels: ['a'] });
  node.set('g', { labels: ['b'] });
  const respond = node.delay('/conversation/sync');
  chat.refresh();
  await node.pass();
  node.set('g', { labels: ['c'] });
  await node.notify('conversationUpdate', 'g');
  const shown = labelsShown(chat);
  await respond();
  assert.deepEqual(shown, ['c']);
});

it('does not go back to the row of a slow lookup', async (t) => {
  const { node, chat } = await start(t, { labels: ['a'] });
  const respond = node.delay('/conversation/page');
  await node.notify('conversationUpdate', 'g');
  node.set('g', { labels: ['b'] });
  chat.refresh();
  await node.pass();
  const shown = labelsShown(chat);
  await respond();
  assert.deepEqual(shown, ['b']);
});

it('keeps a chat that has returned during a slow catch-up', async (t) => {
  const { node, chat, events } = await start(t, {});
  node.remove('g');
  const respond = node.delay('/conversation/sync');
  chat.refresh();
  await node.pass();
  node.set('g');
  await node.notify('conversationUpdate', 'g');
  await respond();
  assert.deepEqual([ids(chat), events], [['g'], []]);
});

it('repeats a lookup that has failed', async (t) => {
  const { node, chat } = await start(t, {});
  const page = node.routes['/conversation/page'];
  node.routes['/conversation/page'] = () => Response.json({ code: 'unavailable' }, { status: 503 });
  node.set('new');
  await node.notify('conversationUpdate', 'new');
  await node.pass(10_000);
  node.routes['/conversation/page'] = page;
  await node.pass(15_000);
  assert.deepEqual([ids(chat).sort(), node.callsOf('/conversation/sync')], [['g', 'new'], []]);
});

it('keeps a first message whose chat has no row yet', async (t) => {
  const { node, chat, events } = await start(t, {});
  node.reasonFor = () => undefined;
  chat.send(group('new'), 'hello');
  await node.notify('memberUpdate', 'new');
  assert.deepEqual([chat.timeline(group('new')).messages.length, events], [1, []]);
});

it('reports the assignment of a waiting ticket that is not loaded', async (t) => {
  const node = new GroupNode(t);
  for (let i = 0; i < 60; i += 1)
    node.set(`other${i}`);
  for (const id of ['taken', 'renamed'])
    node.set(id, { ...one, observer: 1, alerted: 1, labels: ['waiting'] });
  node.routes['/conversation/unread'] = () => ({ conversations: ['taken', 'renamed'].map((x) => node.groups.get(x)) });
  const chat = await node.start({ paging: true });
  const assigned = [];
  chat.on('assigned', (x) => assigned.push(x.id));
  node.set('taken', { observer: undefined, alerted: undefined, labels: ['mine'] });
  await node.notify('memberUpdate', 'taken');
  await node.notify('memberUpdate', 'renamed');
  assert.deepEqual([assigned, chat.unread()], [['taken'], 2]);
});

it('shows the messages of a deleted chat again when it is assigned', async (t) => {
  const { node, chat } = await start(t, { last_msg_seq: 2, deleted_to_seq: 1, readed_to_msg_seq: 2 });
  node.rows.set('g', [row(2)]);
  await chat.open(group('g'));
  node.rows.set('g', [row(1), row(2)]);
  node.set('g', { unread: 2, deleted_to_seq: 0, readed_to_msg_seq: 0 });
  await node.notify('conversationUpdate', 'g');
  assert.deepEqual([chat.unread(), chat.timeline(group('g')).messages.length], [2, 2]);
});

it('reports no assignment for the own changes of the user, or for a muted chat', async (t) => {
  const { node, events } = await start(t, { ...one, mute: 1 });
  for (const fields of [{ mute: 0 }, { marked_unread: 1, marks_seq: 1 }, { observer: 1, mute: 1 }, { observer: undefined }]) {
    node.set('g', fields);
    await node.notify('syncConversationExtra', 'g');
  }
  assert.deepEqual(events, []);
});
