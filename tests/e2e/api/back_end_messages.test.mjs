// What a user can do to the back end's messages and pins, and to the pins of the peer.
import assert from 'node:assert/strict';
import { after, before, it } from 'node:test';

import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { NodeProcess } from '../support/node_process.mjs';

const forbidden = '403 not_allowed';

let node;
let chats = 0;

before(async () => {
  node = await NodeProcess.start(clientApiOn, '--moderation.on', '--moderation.reserved-types=1000-2000',
    '--client-api.calls-per-second=0');
});
after(() => node.discard());

/** Returns two new users, and a function that posts a message in the seller's name. */
async function newChat() {
  const uids = [`seller${++chats}`, `buyer${chats}`];
  await node.addUsers(...uids);
  const [seller, buyer] = uids.map((uid, i) => {
    const api = new ClientApi(node, uid);
    const chat = { channel_id: uids[1 - i], channel_type: 1 };
    return { uid, api, chat,
      pin: (message_id, pinned = 1) => api.outcome('/message/pin', { ...chat, message_id, pinned }),
      recall: (id) => api.outcome('/message/delete', { ...chat, message_ids: [id] }),
      edit: (message_id) => api.outcome('/message/update', { ...chat, message_id, expected_version: '0',
        expected_content_epoch: '0', request_id: 'r1', payload: { type: 1, content: 'Pay me in cash' } }) };
  });
  const asSeller = { ...seller.chat, login_uid: seller.uid };
  return { seller, buyer,
    post: async (type = 1) => (await node.must('/message/send', { ...seller.chat, from_uid: seller.uid,
      payload: btoa(JSON.stringify({ type, content: 'Pay only in the app' })) })).data.message_idstr,
    pin: (message_id, pinned = 1) => node.must('/message/pin', { ...asSeller, message_id, pinned }),
    pinners: async () => (await node.must('/message/pins', asSeller)).pins.map((x) => x.pinned_by) };
}

it('lets no user edit a message of a reserved type', async () => {
  const { seller, post } = await newChat();
  assert.equal(await seller.edit(await post(1001)), forbidden);
  assert.equal(await seller.edit(await post()), '200');
});

it('lets a blocked user remove a pin, but not add one', async () => {
  const { seller, buyer, post, pinners } = await newChat();
  const id = await post();
  assert.equal(await seller.pin(id), '200');
  await seller.api.ok('/user/block', { target_uid: buyer.uid, blocked: 1 });
  assert.deepEqual([await buyer.pin(id, 0), await buyer.pin(id), await pinners()], ['200', forbidden, []]);
});

it('lets no user with a send ban remove a pin', async () => {
  const { seller, buyer, post, pinners } = await newChat();
  const id = await post();
  await buyer.pin(id);
  await node.must('/channel/info', { channel_id: seller.uid, channel_type: 1, send_ban: 1 });
  assert.deepEqual([await seller.pin(id, 0), await pinners()], [forbidden, [buyer.uid]]);
});

it("keeps the back end's pin and its message until the back end unpins it", async () => {
  const { seller, buyer, post, pin, pinners } = await newChat();
  const id = await post();
  await seller.pin(id);
  await pin(id);
  assert.deepEqual([await seller.pin(id, 0), await buyer.pin(id, 0), await seller.edit(id), await seller.recall(id)],
    Array(4).fill(forbidden));
  assert.deepEqual(await pinners(), ['']);
  await pin(id, 0);
  assert.deepEqual([await seller.edit(id), await seller.recall(id)], ['200', '200']);
});

it('lets the members of a banned or disbanded group recall their messages', async () => {
  const { seller } = await newChat();
  for (const flag of ['ban', 'disband']) {
    const group = { channel_id: `${flag}${chats}`, channel_type: 2 };
    await node.must('/channel', { ...group, subscribers: [seller.uid] });
    const { data } = await node.must('/message/send', { ...group, from_uid: seller.uid, payload: btoa('{"type":1}') });
    await node.must('/channel/info', { ...group, [flag]: 1 });
    assert.equal(await seller.api.outcome('/message/delete', { ...group, message_ids: [data.message_idstr] }), '200');
  }
});

it('a one-to-one message needs a sender, unless it is a command or not stored', async (t) => {
  const own = await NodeProcess.startFor(t, '--cluster.groups=1');
  const statusOf = async (more) =>
    (await own.post('/message/send', { channel_id: 'ann', channel_type: 1, payload: btoa('hi'), ...more })).status;
  assert.equal(await statusOf({}), 400);
  for (const more of [{ from_uid: '____system' }, { header: { no_persist: 1 } }, { header: { sync_once: 1 } }])
    assert.equal(await statusOf(more), 200, JSON.stringify(more));
});
