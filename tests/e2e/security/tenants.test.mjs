// Tests `client-api.tenant-separator`.
import assert from 'node:assert/strict';
import { after, before, it } from 'node:test';

import { chatChanges, lastChanges, makeCalls, ownChanges, reads, sendFrames } from '../../access/all_requests.mjs';
import { unusedBucket } from '../support/bucket.mjs';
import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { NodeProcess } from '../support/node_process.mjs';
import { peer, say } from '../support/pushes.mjs';
import { ask } from '../support/shell.mjs';

const text = '{"type":1,"content":"Hi"}';
let node, ann;

before(async () => {
  node = await NodeProcess.start(clientApiOn, '--cluster.groups=2', '--client-api.calls-per-second=0',
    '--client-api.closed-on', '--client-api.tenant-separator=:', '--client-api.groups-on', '--moderation.on',
    '--rates.user-per-second=0', ...unusedBucket);
  const uids = ['acme:ann', 'acme:ben', 'acme:cem', 'acme2:bob', 'resident', 'support'];
  await node.addUsers(...uids);
  for (const uid of uids)
    await node.must('/channel/profile', { ...peer(uid), name: 'Known' });
  ann = await node.login('acme:ann');
});
after(() => node?.discard());

const as = (uid) => new ClientApi(node, uid);

/** Returns all that Ann gets when she tries to reach a user, without that uid. */
async function attemptsAt(uid) {
  const api = as('acme:ann');
  const [row] = (await api.ok('/channel/get', { channels: [peer(uid)] })).channels;
  return {
    row: { ...row, channel_id: undefined },
    send: (await ann.send(text, uid, 1, { clientMsgNo: 'first' })).reason,
    upload: await api.outcome('/file/upload', { ...peer(uid), size: 1, content_type: 'image/png' }),
    group: await api.outcome('/channel/create', { request_id: uid, subscribers: [uid] }),
  };
}

const summaryOf = ({ row, send, upload, group }) => [row.name, row.rights.send, send, upload, group];
const reached = ['Known', 'allowed', 1, '200', '200'];

it('lets colleagues reach each other, unless one has blocked the other', async () => {
  assert.deepEqual(summaryOf(await attemptsAt('acme:ben')), reached);
  const { conversations } = await as('acme:ben').ok('/conversation/page');
  assert.ok(conversations.some((x) => x.channel_id === 'acme:ann'));
  await as('acme:cem').ok('/user/block', { target_uid: 'acme:ann', blocked: 1 });
  assert.deepEqual(summaryOf(await attemptsAt('acme:cem')).slice(2), [4, '403 not_allowed', '403 not_allowed']);
});

it('does not reveal whether a user outside the tenant exists', async () => {
  const unknown = await attemptsAt('acme2:nobody');
  assert.deepEqual(summaryOf(unknown), ['', 'not_on_allow_list', 13, '403 not_allowed', '403 not_allowed']);
  for (const uid of ['acme2:bob', 'resident'])
    assert.deepEqual(await attemptsAt(uid), unknown, uid);
  assert.equal((await ask(node, 'why acme:ann@acme2:bob/1 first acme2:bob')).cause, 'other_tenant');
});

it('does not reveal whether a ticket of another tenant exists, whatever its state', async () => {
  const api = as('acme:ann');
  const attemptsIn = async (of, message_id) => {
    const chats = [{ of, message_id, message_seq: 1, streamId: message_id, key: `${'a'.repeat(32)}/`.repeat(3).slice(0, -1) }];
    const calls = await makeCalls(api, { ...reads, ...ownChanges, ...chatChanges, ...lastChanges }, chats, ['acme:ann']);
    const named = calls.filter((x) => JSON.stringify(x.request).includes(of.channel_id) && x.path !== '/conversation/page');
    return JSON.stringify([named.map((x) => [x.path, x.status, x.body]), await sendFrames(ann, chats, [])], null, 1)
      .replaceAll(of.channel_id, 'ID').split('\n');
  };
  const ticket = (name) => ({ channel_id: `acme2:${name}`, channel_type: 2 });
  const unknown = await attemptsIn(ticket('unknown'), '7');
  for (const [name, path, fields, reasonOfMember] of [
    ['disbanded', '/channel/flags', { disband: 1 }, 24], ['banned', '/channel/flags', { ban: 1 }, 19],
    ['denying', '/channel/blacklist_add', { uids: ['acme:ann'] }, 1], ['frozen', '/channel/settings', { frozen: 1 }, 11],
    ['read-only', '/channel/settings', { read_only: 1 }, 13], ['erased', '/channel/erase', {}, 3]]) {
    const of = ticket(name);
    await node.must('/channel', { ...of, subscribers: ['acme2:bob'] });
    const { message_id } = await say(node, 'acme2:bob', of, 'Hi');
    await node.must(path, { ...of, ...fields });
    assert.deepEqual(await attemptsIn(of, message_id), unknown, name);
    const bob = await node.login('acme2:bob');
    assert.equal((await bob.send(text, of.channel_id, 2)).reason, reasonOfMember, name);
    bob.close();
  }
});

it('lets the back end connect anybody', async () => {
  await node.must('/channel/whitelist_add', { ...peer('support'), uids: ['acme:ann'] });
  assert.deepEqual(summaryOf(await attemptsAt('support')), reached);
});
