// Tests that a write waits until a node can no longer execute an earlier, unanswered one.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { ClientApi } from '../build/api.js';
import { WriteOrder } from '../build/logic/write_order.js';

const group = { channel_id: 'g', channel_type: 2 };
const eve = { ...group, subscribers: ['eve'] };

/** Returns a function that makes a call and resolves to the time at which it was sent. */
function writer() {
  let now = 1;
  const order = new WriteOrder(() => now, async (ms) => { now += ms; });
  return (path, body, answered = true) => order.run(path, body, async (onUnanswered) => {
    if (!answered)
      onUnanswered();
    return now - 1;
  });
}

it('waits out the deadline before another write to the same thing', async () => {
  const marks = { channels: [{ ...group, read_seq: 3 }] };
  for (const [first, later] of [
    [['/channel/subscriber_add', eve], ['/channel/subscriber_remove', eve]],
    [['/channel/subscriber_remove', eve], ['/channel/role', { ...group, member_uid: 'eve' }]],
    [['/conversation/settings', { ...group, draft: 'a' }], ['/conversation/settings', group]],
    [['/reaction/set', { ...group, message_id: '1', emoji: 'a' }],
      ['/reaction/set', { ...group, message_id: '1', emoji: '' }]],
    [['/message/readed', marks], ['/conversations/setUnread', group]],
  ]) {
    const write = writer();
    assert.deepEqual(await Promise.all([write(...first, false), write(...later)]), [0, 6000]);
  }
});

it('lets a retry, a read, further marks and other things pass', async () => {
  const write = writer();
  await write('/channel/subscriber_add', eve, false);
  await write('/message/readed', { channels: [{ ...group, read_seq: 3 }] }, false);
  assert.equal(await write('/channel/subscriber_add', eve), 0);
  assert.equal(await write('/channel/members', group), 0);
  assert.equal(await write('/message/readed', { channels: [{ ...group, read_seq: 4 }] }), 0);
  assert.equal(await write('/channel/subscriber_remove', { ...group, subscribers: ['ben'] }), 0);
  assert.equal(await write('/channel/subscriber_remove', eve), 6000, 'despite the retry');
});

it('does not wait after a write that was answered', async () => {
  const write = writer();
  await write('/channel/subscriber_add', eve);
  assert.equal(await write('/channel/subscriber_remove', eve), 0);
});

for (const [name, fail] of Object.entries({
  'a broken connection': () => Promise.reject(new Error('reset')),
  'status 504': async () => new Response('', { status: 504 }),
}))
  it(`holds a write back after ${name}, until the chat is closed`, async () => {
    const sent = [];
    const fetch = async (url) => {
      sent.push(url);
      return sent.length === 1 ? fail() : new Response('{}');
    };
    const api = new ClientApi(['a', 'b'], () => 'token', { uid: 'ann', fetch });
    await api.call('/channel/subscriber_add', eve);
    const held = api.call('/channel/subscriber_remove', eve);
    await api.call('/channel/members', group);
    api.close();
    await assert.rejects(held, { code: 'closed' });
    assert.deepEqual(sent,
      ['a/channel/subscriber_add', 'b/channel/subscriber_add', 'b/channel/members']);
  });
