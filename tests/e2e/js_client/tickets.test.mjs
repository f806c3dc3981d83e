// Labels, observers, frozen and erased groups, with the real client and a real node.
import assert from 'node:assert/strict';
import { after, before, it } from 'node:test';

import { becomes, chatNode, Line, numbered, say, sign, textsOf } from '../support/adapter.mjs';
import { jindou, online } from '../support/js_client.mjs';
import { settle } from '../support/settle.mjs';
import { settleChats } from '../support/settle_chats.mjs';

let node;
before(async () => {
  node = await chatNode('--cluster.groups=2', '--search.on', '--client-api.calls-per-second=0');
});
after(() => node.discard());

const { group } = jindou;
const named = (id) => ({ channel_id: id, channel_type: 2 });
const settings = (id, fields) => node.must('/channel/settings', { ...named(id), ...fields });
const ids = (chat, which) => chat.chats(which).map((x) => x.chat.id).sort();

const post = (id, content) => node.must('/message/send',
  { ...named(id), from_uid: 'res', payload: btoa(JSON.stringify({ type: 1, content })) });

async function ticket(id, agent, labels) {
  await node.must('/channel', { ...named(id), subscribers: ['res', agent] });
  await settings(id, { labels });
  await post(id, `leak in ${id}`);
}

it('lists, counts and searches by labels, also among the chats that are not loaded', async (t) => {
  for (const id of ['a1', 'a2', 'a3'])
    await ticket(id, 'ann', ['open', 'b:7']);
  await ticket('a4', 'ann', ['open']);
  // These fill the first page.
  await Promise.all(numbered('other', 52).map((x) => ticket(x, 'ann', ['b:8'])));
  await settle(node);
  const [ann, phone, res] = await Promise.all(['ann', 'ann', 'res'].map((x) => online(t, node.url, x)));
  const which = { labels: ['open', 'b:7'] };
  await becomes(() => [ann.unread(which), [...ann.unreadByLabel()]], [3, [['b:7', 3], ['b:8', 52], ['open', 4]]]);

  const recalled = await say(res, group('a1'), 'oops');
  await becomes(() => ann.unread(which), 4);
  await res.recall(recalled);
  await becomes(() => ann.unread(which), 3);
  await phone.open(group('a2'));
  phone.markRead(group('a2'));
  await becomes(() => ann.unread(which), 2);

  const has = (...expected) => becomes(() => [ann.unread(which), ...ids(ann, which)], expected);
  await has(2, 'a1', 'a2', 'a3');
  await settings('a4', { labels: ['open', 'b:7'] });
  await settings('a3', { labels: ['closed', 'b:7'] });
  await ticket('a5', 'ann', ['open', 'b:7']);
  await ticket('a6', 'ann', ['open']);
  await has(3, 'a1', 'a2', 'a4', 'a5');
  await settleChats(node, [ann]);
  const found = async () => textsOf((await ann.search('leak', which)).messages).sort();
  await becomes(found, ['a1', 'a2', 'a4', 'a5'].map((x) => `leak in ${x}`));
  assert.deepEqual([(await ann.findChats('a', { labels: ['closed'] })).chats.map((x) => x.chat.id),
    await jindou.fetchUnread(node.url, () => sign('ann'), which), ann.unread(which), ann.errors], [['a3'], 3, 3, []]);
});

it('makes no call that the node rejects for an observer, who can then take over', async (t) => {
  const id = group('o1');
  await ticket('o1', 'ben', ['open']);
  await node.must('/channel/observer_add', { ...named('o1'), observers: ['obi'] });
  await settle(node);
  const rejected = [];
  const obi = await online(t, node.url, 'obi', { async fetch(url, request) {
    const response = await fetch(url, request);
    if (!response.ok)
      rejected.push(url);
    return response;
  } });
  await obi.open(id);
  await post('o1', 'still cold');
  const view = () => [obi.summary(id).unread, obi.unread(), obi.rights(id).send, obi.members(id).length];
  await becomes(view, [1, 0, 'observer', 2]);
  assert.deepEqual([await obi.loadObservers(id), obi.pins(id)], [['obi'], []]);
  await node.must('/channel/subscriber_add', { ...named('o1'), subscribers: ['obi'] });
  await becomes(view, [1, 1, 'allowed', 3]);
  const own = await say(obi, id, 'on my way');
  await node.must('/channel/observer_add', { ...named('o1'), observers: ['obi'] });
  await post('o1', 'thanks');
  await becomes(view, [1, 0, 'observer', 2]);
  obi.receipt(own);
  obi.markRead(id);
  await settleChats(node, [obi]);
  assert.deepEqual([textsOf(obi.timeline(id).messages), rejected, obi.errors],
    [['leak in o1', 'still cold', 'on my way', 'thanks'], [], []]);
});

it('fails a waiting message for a frozen group, and drops it for an erased one', async (t) => {
  const [frozen, erased] = [group('f1'), group('e1')];
  await Promise.all(['f1', 'e1'].map((x) => ticket(x, 'cem', [])));
  await settle(node);
  const line = await Line.to(t, node);
  const cem = await online(t, node.url, 'cem', { socketUrl: line.socketUrl });
  await Promise.all([frozen, erased].map((x) => cem.open(x)));
  line.cut();
  await becomes(() => cem.status, 'offline');
  cem.send(frozen, 'one more thing');
  cem.send(erased, 'for the old ticket');
  cem.setDraft(erased, 'old draft');
  await settings('f1', { frozen: 1 });
  await node.must('/channel/erase', named('e1'));
  await becomes(async () => (await node.must('/channel/erase_status', named('e1'))).state !== 'hiding', true);
  await node.must('/channel', { ...named('e1'), subscribers: ['res', 'cem'] });
  await post('e1', 'a new ticket');
  line.isOpen = true;
  cem.reconnect();
  await becomes(() => cem.timeline(frozen).messages.map((x) => [x.text, x.state, x.cause ?? '']),
    [['leak in f1', 'sent', ''], ['one more thing', 'failed', 'frozen']]);
  await cem.open(erased);
  await settleChats(node, [cem]);
  assert.deepEqual([textsOf(cem.timeline(erased).messages), cem.summary(erased).draft], [['a new ticket'], '']);

  await node.must('/channel/erase', named('f1'));
  await becomes(() => [ids(cem), cem.timeline(frozen).messages], [['e1'], []]);
});
