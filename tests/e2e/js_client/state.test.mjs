// Tests the list of chats in pages, the unread badge, the identity of results and custom types.
import assert from 'node:assert/strict';
import { after, before, describe, it } from 'node:test';

import { becomes, chatNode, Line, numbered, online as adapter, person, say, sign, textsOf }
  from '../support/adapter.mjs';
import { sendAs, sendText } from '../support/chat_page.mjs';
import { jindou, online, start } from '../support/js_client.mjs';
import { settle } from '../support/settle.mjs';
import { settleChats } from '../support/settle_chats.mjs';

const idsOf = (chat) => chat.chats().map((x) => x.chat.id);

/** Returns a `fetch` that notes the paths in its member `paths`, and lacks the `missing` ones. */
function counting() {
  const paths = [];
  return Object.assign((url, request) => {
    paths.push(new URL(url).pathname);
    return fetch(url, request);
  }, { paths });
}

describe('the state of a client', { concurrency: true }, () => {
  let node;
  const chatOf = (uid, peer) => ({ uid, channel_id: peer, channel_type: 1 });

  /** Gives `uid` chats with one unread message each. The first three are the oldest. */
  async function fill(uid, count) {
    const peers = numbered(`${uid}-`, count);
    for (const peer of peers.slice(0, 3))
      await sendText(node, peer, uid, 'old');
    for (let i = 3; i < count; i += 50)
      await Promise.all(peers.slice(i, i + 50).map((x) => sendText(node, x, uid, 'hello')));
    await settle(node);
    await becomes(async () => (await node.must('/conversation/unread', { uid })).chats, count);
    return peers;
  }

  before(async () => { node = await chatNode('--client-api.call-burst=1000'); });

  after(() => node.discard());

  it('is online after five calls with 1,000 chats, and knows the badge', async (t) => {
    const [pinned, muted] = await fill('ann', 1000);
    await node.must('/conversation/settings', { ...chatOf('ann', pinned), stick: 1 });
    await node.must('/conversation/settings', { ...chatOf('ann', muted), mute: 1 });
    await settle(node, { timersOf: ['notices'] });
    const badge = counting();
    assert.equal(await jindou.fetchUnread(node.url, () => sign('ann'), { fetch: badge }), 999);
    assert.deepEqual(badge.paths, ['/conversation/unread']);

    const send = counting();
    const ann = start(t, node.url, 'ann', { fetch: send });
    const paths = await new Promise((done) =>
      ann.on('status', (x) => x === 'online' && done([...send.paths])));
    assert.deepEqual(paths.filter((x) => x !== '/message/readed'), ['/route', '/features',
      '/conversation/drafts', '/conversation/page', '/conversation/unread']);
    assert.deepEqual([idsOf(ann).length, idsOf(ann)[0], ann.unread(), ann.hasMoreChats()],
      [50, pinned, 999, true]);
    await Promise.all([ann.loadMoreChats(), ann.loadMoreChats()]);
    assert.deepEqual([idsOf(ann).length, ann.unread()], [100, 999]);
  });

  it('follows the chats that are not loaded, and announces only their new messages', async (t) => {
    const [pushed, missed, read] = await fill('ben', 60);
    await node.must('/conversations/clearUnread', chatOf('ben', missed));
    await settle(node, { timersOf: ['notices'] });
    const line = await Line.to(t, node);
    const ben = await online(t, node.url, 'ben', { socketUrl: line.socketUrl });
    assert.equal(ben.unread(), 59);
    await sendText(node, pushed, 'ben', 'pushed');
    await becomes(() => [textsOf(ben.heard), ben.unread()], [['pushed'], 60]);
    line.cut();
    await becomes(() => ben.status, 'offline');
    await sendText(node, missed, 'ben', 'one');
    await sendText(node, missed, 'ben', 'two');
    await node.must('/conversations/delete', chatOf('ben', read));
    line.restore();
    ben.reconnect();
    await becomes(() => [textsOf(ben.heard), ben.unread()], [['pushed', 'one', 'two'], 61]);
    await ben.loadMoreChats();
    await settleChats(node, [ben]);
    assert.deepEqual([idsOf(ben).length, ben.hasMoreChats(), ben.unread(), ben.heard.length],
      [59, false, 61, 3]);
    assert.equal((await node.must('/conversation/unread', { uid: 'ben' })).unread, 61);
    assert.deepEqual(ben.errors.filter((x) => x.code !== 'network'), []);
  });

  it('loads the row of a chat on a later page when it is named', async (t) => {
    const [opened, shown] = await fill('cem', 60);
    await node.must('/conversation/settings', { ...chatOf('cem', opened), mute: 1 });
    await settle(node, { timersOf: ['notices'] });
    const cem = await online(t, node.url, 'cem');
    await cem.open(person(opened));
    const { mute, unread } = cem.summary(person(opened));
    assert.deepEqual([mute, unread, textsOf(cem.timeline(person(opened)).messages)],
      [true, 1, ['old']]);
    await becomes(() => cem.summary(person(shown)).unread, 1);
    await cem.open(person('nobody'));
    cem.markRead(person(shown));
    assert.deepEqual([cem.unread(), idsOf(cem).length, cem.heard], [58, 52, []]);
  });

  it('finds chats by their names, 50 at a time, and loads only those', async (t) => {
    const [oldest] = await fill('ivy', 60);
    await node.must('/channel/profile', { channel_id: oldest, channel_type: 1, name: 'Zoë' });
    await settle(node, { timersOf: ['notices'] });
    const ivy = await online(t, node.url, 'ivy');
    const { chats: [found], next } = await ivy.findChats('zoe');
    assert.deepEqual([found.name, found.last.text, next, idsOf(ivy).length], ['Zoë', 'old', undefined, 51]);
    const first = await ivy.findChats('ivy');
    const second = await ivy.findChats('ivy', { after: first.next });
    assert.deepEqual([first.chats.length, second.chats.length, second.next], [50, 10, undefined]);
    await assert.rejects(ivy.findChats('ivy', { signal: AbortSignal.abort() }), { code: 'cancelled' });
  });

  it('loads the whole list in the adapter', async (t) => {
    await fill('dan', 101);
    const dan = await adapter(t, node.url, 'dan', {});
    assert.deepEqual([idsOf(dan).length, dan.unread(), dan.hasMoreChats(), dan.errors],
      [101, 101, false, []]);
  });

  it('continues a page that large messages have shortened, and rejects a wrong place', async () => {
    const peers = numbered('eve-', 3);
    for (const peer of peers)
      await sendText(node, peer, 'eve', 'x'.repeat(300_000));
    const page = (more) => node.must('/conversation/page', { uid: 'eve', ...more });
    await becomes(async () => (await page({ preview_bytes: 64 })).conversations.length, 3);
    const first = await page();
    const second = await page({ after: first.next });
    assert.deepEqual([first, second].map((x) => [x.conversations.map((y) => y.channel_id), x.more]),
      [[['eve-3', 'eve-2'], 1], [['eve-1'], 0]]);
    await assert.rejects(page({ after: 'eve-2' }), /after must be/);
  });

  it('replaces only the objects that an event has changed', async (t) => {
    const [fay, gil] = await Promise.all(['fay', 'gil'].map((x) => online(t, node.url, x)));
    await fill('fay', 3);
    const toFay = person('fay');
    const id = person('gil');
    const first = await say(gil, toFay, 'one');
    gil.send(toFay, 'two', { replyTo: first });
    const third = await say(gil, toFay, 'three');
    await fay.open(id);
    const { chats, subscribe } = fay;
    t.after(subscribe(chats));
    chats(); // The first read asks for the profiles.
    await settleChats(node, [fay, gil], { timersOf: ['notices'] });
    assert.deepEqual([fay.timeline(id).messages.length, chats().length, fay.profile('gil').name], [3, 4, 'GIL']);
    const [rows, timeline, typing] = [chats(), fay.timeline(id), fay.typing(person('fay-1'))];
    gil.sendTyping(toFay);
    await becomes(() => fay.typing(id), ['gil']);
    assert.ok(chats() === rows && fay.timeline(id) === timeline);
    assert.equal(fay.typing(person('fay-1')), typing);

    await gil.edit(third, 'edited');
    await becomes(() => fay.summary(id).last.text, 'edited');
    assert.deepEqual(chats().filter((x) => !rows.includes(x)), [fay.summary(id)]);
    assert.deepEqual(fay.timeline(id).messages.map((x, i) => x === timeline.messages[i]),
      [true, true, false]);
  });

  it('sends, edits and previews a custom type', async (t) => {
    const hal = await online(t, node.url, 'hal');
    const order = { type: 3001, content: 'Order 17: paid', state: 'paid', note: 'x'.repeat(200) };
    const sent = await say(hal, person('iva'), order);
    await settle(node);
    const iva = await online(t, node.url, 'iva', { previewBytes: 64 });
    await becomes(() => iva.chats()[0]?.last.payload, { type: 3001, content: order.content });
    await assert.rejects(iva.edit(iva.chats()[0].last, 'text'), /only a preview/);
    await iva.open(person('hal'));
    await hal.edit(sent, { content: 'Order 17: shipped', state: 'shipped' });
    await becomes(() => iva.timeline(person('hal')).messages[0].payload,
      { type: 3001, content: 'Order 17: shipped', state: 'shipped' });
    await becomes(() => iva.chats()[0].last.text, 'Order 17: shipped');
    await sendAs(node, 'hal', 'iva', '{"type":3002}');
    await becomes(() => [iva.chats()[0].last.payload, iva.chats()[0].last.text], [{ type: 3002 }, '']);
  });
});
