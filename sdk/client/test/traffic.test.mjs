// Tests that the client sends no frame and no mark that the node does not need.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { conversation } from './chats.mjs';
import { FakeNode, person } from './fake_node.mjs';

/** Takes the methods of the frames of each WebSocket message. */
const written = (node) => node.written.splice(0).map((all) => all.map((x) => x.method).join(' '));

async function started(t) {
  const node = new FakeNode(t);
  // A report of a delivery would take the RECVACKs with it.
  node.routes['/features'] = () => ({ receipt_members_max: -1 });
  const chat = await node.start();
  written(node);
  return { node, chat };
}

it('sends RECVACKs with the next frame, or after 2 seconds', async (t) => {
  const { node, chat } = await started(t);
  node.push(1);
  node.push(2);
  chat.sendTyping(person('ben'));
  await node.pass(100);
  assert.deepEqual(written(node), ['recvack recvack send']);
  node.push(3);
  await node.pass(1900);
  node.push(4);
  assert.deepEqual(written(node), []);
  await node.pass(100);
  assert.deepEqual(written(node), ['recvack recvack']);
});

it('acknowledges a command and many messages at once, and a notice never', async (t) => {
  const { node } = await started(t);
  node.push(0, { header: { noPersist: true } });
  node.push(1, { header: { syncOnce: true } });
  for (let seq = 2; seq < 18; seq += 1)
    node.push(seq);
  assert.deepEqual(node.written.map((x) => x.length), [1, 16]);
});

it('sends a PING only after 10 seconds without a SENDACK', async (t) => {
  const { node, chat } = await started(t);
  await node.pass(5000);
  chat.sendTyping(person('ben'));
  await node.pass(9900);
  assert.deepEqual(written(node), ['send']);
  await node.pass(300);
  assert.deepEqual(written(node), ['ping']);
});

/** Returns the chats for which the client has reported a delivery and a reading. */
async function marked(t, features) {
  const node = new FakeNode(t);
  const groups = ['100', '101'].map((id) => ({ channel_id: id, channel_type: 2 }));
  Object.assign(node.routes, {
    '/features': () => features,
    '/message/readed': () => ({}),
    '/channel/get': ({ channels }) => ({ channels: channels.map((x) =>
      ({ ...x, name: '', logo: '', extra: {}, member_count: Number(x.channel_id) })) }),
    '/conversation/sync': () => ({ removed: [], cursor: 'c', more: 0,
      conversations: groups.map((x) => conversation(0, x)) }),
  });
  const chat = await node.start();
  const reported = async (work) => {
    groups.forEach((x) => work({ id: x.channel_id, type: 2 }));
    await node.pass(2500);
    return node.calls.splice(0).filter(([path]) => path === '/message/readed')
      .flatMap(([, body]) => body.channels.map((x) => x.channel_id));
  };
  await reported((x) => chat.summary(x));
  return [await reported((x) => node.push(1, { channelId: x.id, channelType: 2 })),
    await reported((x) => chat.markRead(x))];
}

it('reports no delivery in a group that is too large for receipts', async (t) => {
  assert.deepEqual(await marked(t, { receipt_members_max: 100 }), [['100'], ['100', '101']]);
});
