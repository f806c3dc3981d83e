// Tests alerted observers, assigned chats, the counts for tabs, and the notes of a ticket.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { group, GroupNode, ids } from './fake_groups.mjs';
import { memory } from './fake_node.mjs';

const one = { unread: 1, last_msg_seq: 1 };

/** It has a full first page of read chats. It stores settings and marks. */
function deskOf(t, others = 0) {
  const node = new GroupNode(t);
  Object.assign(node.routes, {
    '/conversation/settings': ({ channel_id: id, ...fields }) =>
      node.set(id, { ...fields, marks_seq: node.groups.get(id).last_msg_seq }) ?? {},
    '/message/readed': ({ channels }) => channels.filter((x) => x.read_seq)
      .forEach((x) => node.set(x.channel_id, { unread: 0, readed_to_msg_seq: x.read_seq })) ?? {},
  });
  for (let i = 0; i < others; i += 1)
    node.set(`g${i}`);
  return node;
}

function addTicket(node, ticket, notes) {
  node.set('t', { notes_group: 'n', labels: ['open'], ...ticket });
  node.set('n', { notes_of: 't', labels: ['open'], ...notes });
}

const change = (node, chat, id, changes) => Promise.all([chat.changeSettings(group(id), changes), node.pass()]);

it('counts an observed chat while its observers are alerted, also in the stored copy', async (t) => {
  const node = deskOf(t);
  node.set('g', { ...one, labels: ['a'], observer: 1, mute: 1 });
  const options = { keepChats: true, uid: 'me', storage: memory() };
  const chat = await node.start(options);
  const view = (x) => [x.unread(), x.unread({ labels: ['a'] }), ids(x, 'unread'), x.summary(group('g')).mute];
  for (const [fields, expected] of [[{ alerted: 1, mute: 0 }, [1, 1, ['g'], false]], [{ mute: 1 }, [0, 0, ['g'], true]],
    [{ alerted: undefined }, [0, 0, [], true]], [{ alerted: 1, mute: 0 }, [1, 1, ['g'], false]]]) {
    node.set('g', fields);
    await node.notify('syncConversationExtra', 'g');
    assert.deepEqual(view(chat), expected);
  }
  await node.pass(2000);
  await chat.close();
  assert.deepEqual(view(await node.start({ ...options, offline: true })), [1, 1, ['g'], false]);
});

it('takes back the reading of an assigned chat, and reports the next one', async (t) => {
  const node = deskOf(t);
  node.set('g', { ...one, observer: 1, mute: 1 });
  const chat = await node.start();
  async function read() {
    chat.markRead(group('g'));
    await node.pass(3000);
    assert.deepEqual([chat.summary(group('g')).unread, node.groups.get('g').unread], [0, 0]);
  }
  async function unreadAfter(fields) {
    node.set('g', { ...one, readed_to_msg_seq: 0, ...fields });
    await node.notify('conversationUpdate', 'g');
    return chat.summary(group('g')).unread;
  }
  await read();
  assert.equal(await unreadAfter({ observer: undefined, mute: 0 }), 1);
  const respond = node.delay('/conversation/page');
  node.set('g');
  await node.notify('conversationUpdate', 'g');
  await read();
  await respond();
  assert.equal(chat.summary(group('g')).unread, 0, 'a row can be older than the mark');
  assert.equal(await unreadAfter({}), 1, 'the read position can change after the members');
  await read();
});

it('keeps the counts current, also for chats that are not loaded', async (t) => {
  const node = deskOf(t, 60);
  node.set('old', { ...one, labels: ['a'] });
  node.set('older', { labels: ['a'] });
  const chat = await node.start({ paging: true });
  const counts = () => chat.counts([['a'], []]);
  chat.subscribe(counts);
  assert.equal(counts(), undefined);
  node.routes['/conversation/counts'] = ({ sets }) => {
    const classes = [...node.groups.values()].filter((x) => !x.archived).map((x) => ({
      channel_type: 2, channel_ids: [x.channel_id], unread: Math.sign(x.unread),
      sets: sets.flatMap((set, i) => set.every((label) => x.labels?.includes(label)) ? i : []) }));
    const count = (all) => ({ chats: all.length, unread: all.filter((x) => x.unread).length });
    return { classes, counts: sets.map((_, i) => count(classes.filter((x) => x.sets.includes(i)))) };
  };
  async function has(...expected) {
    await node.pass(4000);
    assert.deepEqual(counts().flatMap((x) => [x.chats, x.unread]), expected);
  }
  await has(2, 1, 62, 1);
  node.remove('older');
  await node.notify('conversationUpdate', 'older');
  await has(1, 1, 61, 1);
  node.set('g59', { labels: ['a'] });
  await node.notify('channelUpdate', 'g59');
  await has(2, 1, 61, 1);
  node.set('g1', one);
  await node.pushTo('g1', 1);
  await has(2, 1, 61, 2);
  chat.markRead(group('g1'));
  await has(2, 1, 61, 1);
  await change(node, chat, 'g2', { archived: true });
  await has(2, 1, 60, 1);
  chat.cut();
  node.erase('old');
  chat.restore();
  await has(1, 0, 59, 0);
  assert.deepEqual(chat.errors, []);
});

it('rejects invalid sets of labels', async (t) => {
  const chat = await new GroupNode(t).start();
  for (const sets of [[['a b']], ['a'], Array(9).fill([])])
    assert.throws(() => chat.counts(sets), { code: 'invalid_labels' });
});

for (const first of ['t', 'n'])
  it(`shows notes in the row of their ticket, if the first page has only "${first}"`, async (t) => {
    const node = deskOf(t);
    for (const id of [first, ...Array.from({ length: 60 }, (_, i) => `g${i}`)])
      node.set(id);
    addTicket(node, one, { unread: 2, last_msg_seq: 2 });
    const chat = node.open({ paging: true });
    const seen = new Set();
    chat.subscribe(() => ids(chat).forEach((x) => seen.add(x)));
    await node.pass(2000);
    const view = () => [chat.summary(group('t')).unread, chat.unread(), chat.unread({ labels: ['open'] }), ids(chat, 'unread')];
    assert.deepEqual([view(), seen.has('n'), chat.summary(group('n')).notesOf], [[3, 3, 3, ['t']], false, group('t')]);
    chat.markRead(group('t'));
    await node.pass();
    assert.deepEqual(view(), [2, 2, 2, ['t']]);
    chat.markRead(chat.summary(group('t')).notes.chat);
    await node.pass();
    assert.deepEqual(view(), [0, 0, 0, []]);
  });

it('counts the notes of a ticket that the user only observes, or has deleted', async (t) => {
  const node = deskOf(t);
  addTicket(node, { ...one, observer: 1, mute: 1 });
  const chat = await node.start();
  assert.deepEqual([chat.unread(), ids(chat, 'unread')], [0, []]);
  await node.pushTo('n', 1);
  assert.deepEqual([chat.unread(), ids(chat, 'unread'), node.callsOf('/conversation/settings')], [1, ['t'], []]);

  node.routes['/conversations/delete'] = (x) => node.set(x.channel_id, { hidden: true }) ?? {};
  await Promise.all([chat.deleteChat(group('t')), node.pass()]);
  assert.deepEqual([chat.unread(), ids(chat)], [0, []]);
  node.set('n', { hidden: false, unread: 1, last_msg_seq: 2, deleted_to_seq: 1 });
  await node.pushTo('n', 2);
  assert.deepEqual([chat.unread(), ids(chat, { labels: ['open'] })], [1, ['t']]);
});

it('mutes and archives notes with their ticket, which a new note brings back', async (t) => {
  const node = deskOf(t);
  addTicket(node, { mute: 1 }, one);
  const chat = await node.start();
  const stored = (field) => ['t', 'n'].map((x) => node.groups.get(x)[field]);
  assert.deepEqual([stored('mute'), chat.unread()], [[1, 1], 0]);
  await change(node, chat, 't', { mute: false });
  assert.deepEqual([stored('mute'), chat.unread()], [[0, 0], 1]);
  await change(node, chat, 't', { archived: true });
  assert.deepEqual([stored('archived'), chat.unread(), ids(chat, 'archived')], [[1, 1], 0, ['t']]);
  await node.pushTo('n', 2);
  assert.deepEqual([stored('archived')[0], chat.unread(), ids(chat, 'inbox')], [0, 2, ['t']]);
});

it('keeps nothing of notes that the user has lost', async (t) => {
  const node = deskOf(t);
  addTicket(node);
  const storage = memory();
  const chat = await node.start({ keepChats: true, uid: 'me', storage });
  const events = [];
  for (const name of ['removed', 'excluded'])
    chat.on(name, () => events.push(name));
  node.push(1, { channelId: 'n', channelType: 2, payload: btoa('{"type":1,"content":"secret note"}') });
  chat.setDraft(group('n'), 'secret draft');
  node.reasonFor = () => undefined;
  chat.send(group('n'), 'secret unsent');
  await node.pass(3000);
  assert.match([...storage.values.values()].join(), /secret/);
  const keys = () => [...storage.values.keys()].filter((x) => /draft|out/.test(x));
  assert.notDeepEqual(keys(), []);
  node.set('t', { notes_group: undefined });
  node.remove('n');
  await node.notify('conversationUpdate', 'n');
  await node.pass(3000);
  assert.doesNotMatch([...storage.values.values()].join(), /secret/);
  assert.deepEqual([chat.summary(group('t')).notes, ids(chat), chat.unread(), events, keys()],
    [undefined, ['t'], 0, ['removed'], []]);
});

for (const reloads of [false, true])
  it(`drops the draft of deleted notes when they are lost${reloads ? ', also after a reload' : ''}`, async (t) => {
    const node = deskOf(t);
    addTicket(node, {}, { hidden: true });
    const options = { keepChats: true, uid: 'me', storage: memory() };
    let chat = await node.start(options);
    chat.summary(group('t'));
    await node.pass();
    chat.setDraft(chat.summary(group('t')).notes.chat, 'secret draft');
    node.routes['/conversation/settings'] = () => { throw new TypeError('no network'); };
    await node.pass(3000);
    const stored = () => [...options.storage.values.values()].join();
    assert.match(stored(), /secret/);
    if (reloads)
      await Promise.all([chat.close(), node.pass(5000)]);
    node.set('t', { notes_group: undefined });
    node.remove('n');
    if (reloads)
      chat = await node.start(options);
    await node.notify('conversationUpdate', 'n');
    await node.pass(3000);
    assert.doesNotMatch(stored(), /secret/);
    assert.equal(chat.summary(group('t')).notes, undefined);
  });
