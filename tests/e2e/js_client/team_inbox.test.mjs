// Alerted observers, assignment, counts and notes, with the real client and a real node.
import assert from 'node:assert/strict';
import { after, before, it } from 'node:test';

import { becomes, chatNode, Line, numbered, say, sign } from '../support/adapter.mjs';
import { within } from '../support/deadline.mjs';
import { jindou, online } from '../support/js_client.mjs';
import { settle } from '../support/settle.mjs';
import { settleChats } from '../support/settle_chats.mjs';

let node;
before(async () => {
  node = await chatNode('--cluster.groups=2', '--search.on', '--client-api.calls-per-second=0');
});
after(() => node.discard());

const { group } = jindou;
const must = (path, id, fields) => node.must(path, { channel_id: id, channel_type: 2, ...fields });
const ids = (chat, which) => chat.chats(which).map((x) => x.chat.id).sort();
const post = (id, from, content) => must('/message/send', id, { from_uid: from, payload: btoa(JSON.stringify({ type: 1, content })) });
const atNode = (uid) => jindou.fetchUnread(node.url, () => sign(uid));

async function ticket(id, agent, labels) {
  await must('/channel', id, { subscribers: ['res', agent] });
  await must('/channel/settings', id, { labels });
}

it('follows the alert of an observer and an assignment, live and after a catch-up', async (t) => {
  await ticket('w1', 'bot', ['waiting']);
  await must('/channel/observer_add', 'w1', { observers: ['obi'] });
  await post('w1', 'res', 'help');
  await settle(node);
  const line = await Line.to(t, node);
  const obi = await online(t, node.url, 'obi', { socketUrl: line.socketUrl });
  const has = (count) => becomes(async () => [obi.unread(), obi.unread({ labels: ['waiting'] }), ids(obi, 'unread').length,
    await atNode('obi')], [count, count, count, count]);
  async function meanwhile(work) {
    line.cut();
    await becomes(() => obi.status, 'offline');
    await work();
    await settle(node);
    line.restore();
    obi.reconnect();
  }
  await has(0);
  await must('/channel/settings', 'w1', { alert_observers: 1 });
  await has(1);
  await meanwhile(() => must('/channel/settings', 'w1', { alert_observers: 0 }));
  await has(0);

  const assign = () => must('/channel/subscriber_add', 'w1', { subscribers: ['obi'], unread: 1 });
  async function read() {
    obi.markRead(group('w1'));
    await settleChats(node, [obi]);
    await has(0);
  }
  await read();
  await assign();
  await has(1);
  await read();
  await meanwhile(async () => {
    await must('/channel/subscriber_remove', 'w1', { subscribers: ['obi'] });
    await assign();
  });
  await has(1);
  await read();
});

it('counts tabs and notes, also among the chats that are not loaded', async (t) => {
  for (const id of ['a1', 'a2', 'a3']) {
    await ticket(id, 'ann', ['open']);
    await must('/channel/observer_add', id, { observers: ['ben'] });
    await must('/channel/notes_set', id, { uids: ['ann', 'ben'] });
  }
  const ben = await online(t, node.url, 'ben');
  const notesOf = (id) => ben.summary(group(id)).notes?.chat;
  await becomes(() => ['a1', 'a2', 'a3'].every(notesOf), true);
  await say(ben, notesOf('a1'), 'call the plumber');
  // These fill the first page.
  await Promise.all(numbered('other', 52).map((x) => ticket(x, 'ann', ['closed']).then(() => post(x, 'ann', 'done'))));
  await settle(node);
  const [ann, phone] = await Promise.all(['ann', 'ann'].map((x) => online(t, node.url, x)));
  const has = (chats, unread, total, alerting = unread) => becomes(async () => [ann.counts([['open']]), ann.unread({ labels: ['open'] }),
    ann.unread() === await atNode('ann')], [[{ chats, unread, alerting, incomplete: false }], total, true]);
  await has(3, 1, 1);
  await say(ben, notesOf('a2'), 'ask for a photo');
  await post('a2', 'res', 'it drips');
  await has(3, 2, 3);
  await must('/channel/settings', 'a1', { labels: ['closed'] });
  await has(2, 1, 2);
  await phone.open(group('a2'));
  phone.markRead(group('a2'));
  await has(2, 1, 1);
  await ann.changeSettings(group('a2'), { archived: true });
  await has(1, 0, 0);
  await say(ben, notesOf('a2'), 'any news?');
  await has(2, 1, 2);
  await ann.changeSettings(group('a2'), { mute: true });
  await has(2, 1, 0, 0);
  await must('/channel/erase', 'a3');
  await has(1, 1, 0, 0);

  const [hit] = (await ann.search('plumber')).messages;
  assert.deepEqual(ann.summary(hit.chat).notesOf, group('a1'));
  assert.deepEqual((await ann.findChats('a1')).chats.map((x) => x.chat.id), ['a1']);
  while (ann.hasMoreChats())
    await ann.loadMoreChats();
  assert.deepEqual(ids(ann).filter((x) => x.startsWith('a')), ['a1', 'a2']);
  await ann.deleteChat(group('a2'));
  await has(0, 0, 0);
  assert.deepEqual([ids(ann, { labels: ['open'] }), ann.errors], [[], []]);
});

it('does not take an observed chat out of the archive if the observer has muted it', async (t) => {
  for (const [id, mute] of [['m1', 1], ['m2', 0]]) {
    await ticket(id, 'bot', []);
    await must('/channel/observer_add', id, { observers: ['mia'] });
    await post(id, 'res', 'help');
    await settle(node);
    await must('/conversation/settings', id, { uid: 'mia', mute, archived: 1 });
  }
  await settle(node, { timersOf: ['notices'] });
  const mia = await online(t, node.url, 'mia');
  await settleChats(node, [mia]);
  assert.deepEqual(ids(mia, 'archived'), ['m1', 'm2']);
  await Promise.all(['m1', 'm2'].map((id) => post(id, 'res', 'still there?')));
  await settleChats(node, [mia]);
  assert.deepEqual([ids(mia, 'archived'), ids(mia, 'inbox')], [['m1'], ['m2']]);
});

for (const [uid, path] of [['lea', '/channel/subscriber_remove'], ['leo', '/channel/erase']]) {
  it(`does not keep a group of a later page if ${path} follows a push at once`, async (t) => {
    const [lost, ...others] = numbered(uid, 4);
    for (const id of [lost, ...others]) {
      await ticket(id, uid, []);
      await post(id, 'res', 'help');
    }
    await settle(node);
    // The first page has only this chat.
    await must('/conversation/settings', others[0], { uid, stick: 1 });
    await settle(node, { timersOf: ['notices'] });
    const [asked, removed] = [Promise.withResolvers(), Promise.withResolvers()];
    const chat = await online(t, node.url, uid, { async fetch(url, init) {
      if (url.endsWith('/conversation/page') && init.body.includes(`"${lost}"`)) {
        asked.resolve();
        await removed.promise;
      }
      return fetch(url, { ...init, body: init.body?.replace('"limit":50', '"limit":1') });
    } });
    await settleChats(node, [chat]);
    await post(lost, 'res', 'still there?');
    await within(asked.promise, 'the lookup of the group');
    await must(path, lost, { subscribers: [uid] });
    removed.resolve();
    await settleChats(node, [chat], { timersOf: ['notices'] });
    assert.deepEqual(ids(chat), [others[0]]);
  });
}

it('does not keep a recalled text in the row if the history brings the recall first', async (t) => {
  await ticket('r1', 'rea', []);
  await post('r1', 'res', 'help');
  const { data } = await post('r1', 'res', 'my password');
  await settle(node);
  const line = await Line.to(t, node);
  const rea = await online(t, node.url, 'rea', { socketUrl: line.socketUrl });
  await settleChats(node, [rea]);
  line.cut();
  await becomes(() => rea.status, 'offline');
  await must('/message/delete', 'r1', { message_ids: [data.message_idstr] });
  await rea.open(group('r1'));
  line.restore();
  rea.reconnect();
  await becomes(() => rea.status, 'online');
  await settleChats(node, [rea]);
  assert.equal(rea.summary(group('r1')).last.text, 'help');
});
