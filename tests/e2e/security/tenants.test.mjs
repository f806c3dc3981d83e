// Tests `client-api.tenant-separator`.
import assert from 'node:assert/strict';
import { after, before, it } from 'node:test';

import { unusedBucket } from '../support/bucket.mjs';
import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { NodeProcess } from '../support/node_process.mjs';
import { peer } from '../support/pushes.mjs';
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

it('lets the back end connect anybody', async () => {
  await node.must('/channel/whitelist_add', { ...peer('support'), uids: ['acme:ann'] });
  assert.deepEqual(summaryOf(await attemptsAt('support')), reached);
});
