// Tests how @jindou/client shows the automatic messages of a back end.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { becomes, chatNode, person } from '../support/adapter.mjs';
import { online } from '../support/js_client.mjs';
import { settleChats } from '../support/settle_chats.mjs';

const say = (node, from_uid, channel_id, content, more) => node.must('/message/send',
  { from_uid, channel_id, channel_type: 1, header: { red_dot: true }, payload: { type: 1, content }, ...more });

it('keeps a question unread after an automatic reply, and shows a notice', async (t) => {
  const node = await chatNode('--client-api.closed-on=true');
  t.after(() => node.discard());
  const ben = await online(t, node.url, 'ben');
  await say(node, 'ann', 'ben', 'May I?');
  await becomes(() => ben.unread(), 1);
  await say(node, 'ben', 'ann', 'I am away', { keep_unread: true });
  await settleChats(node, [ben]);
  assert.deepEqual([ben.summary(person('ann')).last?.text, ben.unread()], ['I am away', 1]);
  const later = await online(t, node.url, 'ben');
  await later.open(person('ann'));
  await settleChats(node, [later]);
  assert.equal(later.unread(), 1);
  await say(node, 'ben', 'ann', 'Yes');
  await becomes(() => ben.unread() + later.unread(), 0);

  await node.must('/channel/profile', { channel_id: 'notices', channel_type: 1, name: 'Notices' });
  await say(node, 'notices', 'ben', 'Shipped');
  await becomes(() => ben.chats().find((x) => x.chat.id === 'notices')?.last?.text, 'Shipped');
  await becomes(() => ben.profile('notices').name, 'Notices');
});
