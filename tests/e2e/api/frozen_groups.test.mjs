// Tests `frozen` of /channel/settings through the APIs. tests/unit/tables has the rules of the replicas.
import assert from 'node:assert/strict';
import { after, before, it } from 'node:test';

import { unusedBucket } from '../support/bucket.mjs';
import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { NodeProcess } from '../support/node_process.mjs';
import { say, textPayload } from '../support/pushes.mjs';
import { settle } from '../support/settle.mjs';
import { ask } from '../support/shell.mjs';

const text = '{"type":1,"content":"Quote"}';
let node;

before(async () => {
  node = await NodeProcess.start(clientApiOn, '--cluster.groups=2', '--client-api.calls-per-second=0',
    '--client-api.groups-on', '--moderation.on', '--rates.user-per-second=0', ...unusedBucket);
  await node.addUsers('ann', 'ben', 'eve');
});
after(() => node?.discard());

const as = (uid) => new ClientApi(node, uid);
const freeze = (g, frozen = 1) => node.must('/channel/settings', { ...g, frozen });
const rowOf = async (uid, g) => (await as(uid).ok('/channel/get', { channels: [g] })).channels[0];
const send = (client, g, options) => client.send(text, g.channel_id, 2, options);

/** Makes a group of Ann and Ben. Ann owns it, and has sent its first message. */
async function ticket(request_id) {
  const { channel_id } = await as('ann').ok('/channel/create', { request_id, subscribers: ['ben'] });
  const g = { channel_id, channel_type: 2 };
  const ann = await node.login('ann');
  const message_id = String((await send(ann, g)).id);
  return { g, ann, message_id };
}

it('rejects every change of a user, and takes the same calls after it is lifted', async () => {
  const { g, ann, message_id } = await ticket('changes');
  const changes = [
    ['/message/update', { message_id, expected_version: '0', request_id: 'e', payload: textPayload('Less'),
      expected_content_epoch: '0' }],
    ['/reaction/set', { message_id, emoji: '👍' }],
    ['/message/pin', { message_id, pinned: 1 }],
    ['/file/upload', { size: 1, content_type: 'image/png' }],
    ['/message/delete', { message_seqs: [1] }],
    ['/channel/profile', { name: 'Mine' }],
    ['/channel/subscriber_add', { subscribers: ['eve'] }],
    ['/channel/subscriber_remove', { subscribers: ['eve'] }],
    ['/channel/silence', { member_uid: 'ben', silenced: 1 }],
    ['/channel/role', { member_uid: 'ben', role: 2 }],
    ['/channel/settings', { read_only: 1 }],
    ['/channel/delete', {}]];
  await freeze(g);
  for (const [path, body] of changes)
    assert.equal(await as('ann').outcome(path, { ...g, ...body }), '403 channel_frozen', path);
  assert.equal(await as('ben').outcome('/channel/subscriber_remove', { ...g, subscribers: ['ben'] }),
    '403 channel_frozen');
  assert.equal(await as('ann').outcome('/channel/settings', { ...g, frozen: 0 }), '400 invalid_request');
  assert.equal(await as('eve').outcome('/message/delete', { ...g, message_seqs: [1] }),
    '403 channel_not_accessible', 'a stranger learns nothing');
  assert.equal((await send(ann, g, { clientMsgNo: 'late' })).reason, 11);
  const why = await ask(node, `why ${g.channel_id}/2 late ben`);
  assert.deepEqual([why.reason, why.cause], ['frozen', 'frozen']);
  const row = await rowOf('ann', g);
  assert.deepEqual([row.frozen, ...new Set(Object.values(row.rights))], [1, 'frozen']);

  await freeze(g, 0);
  assert.equal((await rowOf('ann', g)).frozen, undefined);
  assert.equal((await send(ann, g)).reason, 1);
  for (const [path, body] of changes)
    await as('ann').ok(path, { ...g, ...body });
});

it('notifies the members, and lets them and the back end do the rest', async () => {
  const { g, ann, message_id } = await ticket('rest');
  const notices = async () => {
    await settle(node, { timersOf: ['notices'] });
    return ann.recvs.map((x) => JSON.parse(x.text))
      .filter((x) => x.cmd === 'channelUpdate' && x.param.channel_id === g.channel_id).length;
  };
  const known = await notices();
  await freeze(g);
  assert.ok(await notices() > known);

  await as('ben').ok('/conversations/clearUnread', g);
  await as('ben').ok('/conversation/settings', { ...g, mute: 1, archived: 1 });
  await as('ben').ok('/report/create', { ...g, message_id, reason: 'spam' });
  await say(node, 'ann', g, 'Closed');
  await node.must('/message/delete', { ...g, message_seqs: [1] });
  await node.must('/channel', { ...g, subscribers: ['ann', 'ben'] });
  await node.must('/channel/info', g);
  await node.must('/channel/flags', { ...g, ban: 0 });
  assert.equal((await send(ann, g)).reason, 11, 'the other calls leave the flag');
  assert.equal((await ask(node, `channel ${g.channel_id}/2`)).frozen, 'yes');
});
