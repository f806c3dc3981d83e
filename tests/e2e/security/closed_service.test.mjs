// Tests `client-api.closed-on`. Every name and text of the customer Acme has the mark, and Mal is a
// user of another customer.
import assert from 'node:assert/strict';
import { after, before, it } from 'node:test';

import { unusedBucket } from '../support/bucket.mjs';
import { ClientApi, clientApiOn, clientDescription } from '../support/client_api.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { PushProviders } from '../support/push_providers.mjs';
import { peer, say, textPayload } from '../support/pushes.mjs';
import { completeSearch } from '../support/search.mjs';
import { settle } from '../support/settle.mjs';

const mark = 'Zanzibar';
const group = (id) => ({ channel_id: id, channel_type: 2 });
const [acme, other] = [group('acme'), group('other')];
let node, providers;

const as = (uid) => new ClientApi(node, uid);
const allow = (owner, uid) => node.must('/channel/whitelist_add', { ...peer(owner), uids: [uid] });
const rowOf = async (reader, uid, via) =>
  (await as(reader).ok('/channel/get', { channels: [{ ...peer(uid), via }] })).channels[0];
const sees = async (...args) => (await rowOf(...args)).name !== '';

/** True if the mark is in a response or in one of its base64 payloads. */
const hasMark = (x) => typeof x === 'string'
  ? x.includes(mark) || Buffer.from(x, 'base64').includes(mark)
  : Object.values(x ?? {}).some(hasMark);

before(async () => {
  providers = await PushProviders.start();
  node = await NodeProcess.start(clientApiOn, '--client-api.closed-on', '--cluster.groups=2',
    '--moderation.on', '--client-api.groups-on', '--client-api.calls-per-second=0', '--search.on',
    '--rates.user-per-second=0', '--client-api.presence-interval=0s', ...unusedBucket,
    '--client-api.offline-delay=0s',
    ...providers.options(['apns'], { delay: '10ms', 'preview-on': true, 'reactions-on': true }));
  await node.addUsers('ann', 'ben', 'cem', 'dan', 'mal', 'max');
  await node.must('/channel', { ...acme, subscribers: ['ann', 'ben'] });
  await node.must('/channel', { ...other, subscribers: ['mal', 'max'] });
  for (const x of [acme, ...['ann', 'ben', 'cem', 'dan'].map(peer)])
    await node.must('/channel/profile', { ...x, name: mark, logo: `https://${mark}.example`, extra: { mark } });
  await allow('ann', 'ben');
  await allow('ben', 'ann');
});

after(async () => {
  await node.discard();
  providers.close();
});

it('shows a profile to its user, to the allow list, and through a common channel', async () => {
  assert.deepEqual([await sees('cem', 'cem'), await sees('cem', 'dan')], [true, false]);
  await allow('cem', 'dan');
  assert.deepEqual([await sees('dan', 'cem'), await sees('cem', 'dan')], [true, false]);
  const blockedName = async () => (await as('cem').ok('/user/blocks')).blocks[0].name;
  await say(node, 'dan', peer('cem'), 'Hello');
  assert.deepEqual([await sees('cem', 'dan', peer('dan')), await sees('cem', 'dan')], [true, false]);
  await as('cem').ok('/user/block', { target_uid: 'dan', blocked: 1 });
  assert.equal(await blockedName(), mark);

  const order = group('order');
  await node.must('/channel', { ...order, subscribers: ['ann', 'ben', 'cem'] });
  const seen = async () => [await sees('cem', 'ann', order), await sees('cem', 'ben', order)];
  assert.deepEqual(await seen(), [true, true]);
  await say(node, 'ann', order, 'Hello');
  await node.must('/channel/subscriber_remove', { ...order, subscribers: ['ann', 'ben'] });
  assert.deepEqual(await seen(), [true, false], 'only the former member who has written');
  await node.must('/channel/subscriber_remove', { ...order, subscribers: ['cem'] });
  assert.deepEqual(await seen(), [false, false]);

  await allow('ben', 'dan');
  await say(node, 'dan', peer('ben'), 'Hello');
  await node.must('/channel/whitelist_remove', { ...peer('ben'), uids: ['dan'] });
  assert.equal(await sees('dan', 'ben', peer('ben')), false, 'a chat in which only the caller has written');
});

it('answers for a hidden user as for an unknown one', async () => {
  await as('ann').ok('/channel/profile', { ...peer('ann'), hide_presence: 1 });
  for (const via of [undefined, acme, other, peer('ann'), peer('ben'), peer('ann@ben'), peer('ben@ann'),
    group('acme____cmd'), ...[3, 10, 11].flatMap((channel_type) =>
      ['ann', 'mal', 'mal|ann'].map((channel_id) => ({ channel_id, channel_type })))])
    assert.deepEqual(await rowOf('mal', 'ann', via), { ...await rowOf('mal', 'nobody', via), channel_id: 'ann' });
  await as('ann').ok('/channel/profile', { ...peer('ann'), hide_presence: 0 });
  assert.equal((await rowOf('ann', 'max')).exists, undefined, 'a user without a profile');
  const added = async (uid) => JSON.stringify((await as('mal').call('/channel/create',
    { request_id: 'r', subscribers: [uid] })).body).replace(uid, 'UID');
  assert.equal(await added('ann'), await added('nobody'));
});

it('has no open groups, also none from earlier', async (t) => {
  const old = await NodeProcess.startFor(t, clientApiOn, '--client-api.groups-on');
  await old.addUsers('ann', 'mal');
  const club = await new ClientApi(old, 'ann').ok('/channel/create', { request_id: 'r' });
  const open = () => new ClientApi(old, 'ann').outcome('/channel/settings', { ...club, open: 1 });
  assert.equal(await open(), '200');
  await old.stop();
  old.options.push('--client-api.closed-on');
  await old.run();
  assert.deepEqual([await open(), await new ClientApi(old, 'mal').outcome('/channel/join', club)],
    ['403 not_allowed', '403 channel_not_accessible']);
  assert.equal((await old.must('/channel/get', { channels: [club] })).channels[0].open, 0);
});

it('lists every accepted message, and an older chat with its next one', async (t) => {
  const own = await NodeProcess.startFor(t, clientApiOn, '--auth.whitelist-off-of-person=false');
  await own.addUsers('old', 'one-way', 'both-set', 'stranger');
  const listed = async (uid) => Object.fromEntries((await own.must('/conversation/sync', { uid, msg_count: 1 }))
    .map((x) => [x.channel_id, x.unread]));
  const write = async (uid) => (await (await own.login(uid)).send('{"type":1}', 'teacher')).reason;
  await own.must('/channel/whitelist_set', { ...peer('teacher'), uids: ['old', 'both-set'] });
  await own.must('/channel/whitelist_set', { ...peer('both-set'), uids: ['teacher'] });
  await own.must('/channel/whitelist_add', { ...peer('teacher'), uids: ['one-way'] });
  await write('old');
  assert.deepEqual(await listed('teacher'), {}, 'the rule of WuKongIM v2');
  await own.stop();
  own.options.push('--client-api.closed-on');
  await own.run();
  await say(own, 'shop', peer('teacher'), 'Hello');
  for (const uid of ['old', 'one-way', 'both-set'])
    assert.equal(await write(uid), 1);
  assert.equal(await write('stranger'), 13);
  assert.deepEqual(await listed('teacher'), { 'old': 2, 'one-way': 1, 'both-set': 1, 'shop': 1 });
  assert.deepEqual([await listed('both-set'), await listed('stranger')], [{ teacher: 0 }, {}]);
  assert.equal((await own.must('/conversation/unread', { uid: 'teacher' })).unread, 5);
});

/** Returns a value for each field of the client API. They aim at `target` and its `message_id`. */
const fieldsFor = (target, message_id, key) => ({
  ...target, message_id, message_ids: [message_id], message_seqs: [1], key, keys: [key],
  channels: [{ ...target, via: target, read_seq: 1 }, { ...peer('ann'), via: target, read_seq: 1 }],
  from_channel_id: target.channel_id, from_channel_type: target.channel_type,
  subscribers: ['ann'], member_uid: 'ann', target_uid: 'ann', from_uid: 'ann', blocked: 1, role: 2, silenced: 1,
  request_id: 'r', expected_version: '0', expected_content_epoch: '0', emoji: '👍', reason: 'spam',
  msg_count: 10, limit: 10, read_seq: 1, unread: 1, last_message_seq: 1, mute: 1, seq: 0, extra_version: 0,
  size: 9, content_type: 'image/png', provider: 'apns', token: 'ab'.repeat(32), per_chat: 1,
  keyword: mark, sets: [[]],
});

/** Calls every route with the fields that it takes. Returns the paths whose responses have the mark. */
async function leaksTo(uid, targets, wanted = () => true) {
  const { paths, components } = await clientDescription(node);
  const [leaks, invalid] = [new Set(), []];
  for (const [path, { post }] of Object.entries(paths).filter(([x]) => wanted(x))) {
    const { schema } = post.requestBody.content['application/json'];
    const { properties = {} } = components.schemas[schema.$ref?.split('/').at(-1)] ?? schema;
    // That call has no fields, and rejects the stored tokens of this test.
    let understood = path === '/user/revoke_jwts';
    // Some calls take either one channel or a list.
    const single = 'channels' in properties ? targets.map((x) => ({ ...x, channels: undefined })) : [];
    for (const fields of [...targets, ...single]) {
      const payload = path === '/message/search' ? { content: mark } : textPayload('edit');
      const body = Object.fromEntries(Object.entries({ ...fields, payload }).filter(([x]) => x in properties));
      const res = await completeSearch(() => as(uid).call(path, body));
      understood ||= res.status !== 400;
      if (hasMark(res.body))
        leaks.add(path);
    }
    if (!understood)
      invalid.push(path);
  }
  assert.deepEqual(invalid, [], 'these calls reject every request. Add their fields to fieldsFor');
  return [...leaks].sort();
}

it('gives a user of another customer no name, through any call, notice or push', async () => {
  const phone = providers.device('apns');
  await as('max').ok('/push/register', phone.registration);
  const [mal, ann] = [await node.login('mal'), await node.login('ann')];
  const watched = [acme, peer('ann'), peer('ben@ann'), other].map((x) => ({ ...x, uid: 'ann' }));
  await mal.send(JSON.stringify({ type: 99, cmd: 'watchPresence', param: { channels: watched } }),
    '____system', 1, { flags: 1 });
  assert.equal((await mal.send('{"type":1,"content":"Hi"}', 'ann', 1)).reason, 13);

  const mention = { payload: textPayload(mark, { mention: { all: 1, uids: ['mal', 'max'] } }) };
  const [inGroup, inChat] = [await say(node, 'ann', acme, mark, mention), await say(node, 'ann', peer('ben'), mark)];
  await as('ben').ok('/reaction/set', { ...inGroup, emoji: '👍' });
  const own = await say(node, 'mal', other, 'Hello');
  const { key } = await as('ann').ok('/file/upload', { ...acme, size: 9, content_type: 'image/png' });
  const reads = ['/channel/get', '/channel/members', '/channel/messagesync', '/message/search', '/messages'];
  await eventually(async () => (await leaksTo('ben', [fieldsFor(acme, inGroup.message_id, key)],
    (x) => reads.includes(x))).length === reads.length, 'the mark in the reads of a member');

  const targets = [fieldsFor(acme, inGroup.message_id, key), fieldsFor(other, own.message_id, key),
    ...[peer('ann'), peer('ann@ben'), peer('ben@ann'), { channel_id: 'ann', channel_type: 11 },
      { channel_id: 'ann', channel_type: 10 }].map((x) => fieldsFor(x, inChat.message_id, key)),
    { ...fieldsFor({}, own.message_id, key), from_uid: undefined }];
  // The second round reads what the writes of the first have stored, such as the block of Ann.
  assert.deepEqual([await leaksTo('mal', targets), await leaksTo('mal', targets)], [[], []]);
  assert.deepEqual((await as('mal').ok('/user/blocks')).blocks, [{ uid: 'ann', name: '', logo: '' }]);

  await as('ann').ok('/channel/profile', { ...peer('ann'), name: `${mark} 2` });
  ann.close();
  await say(node, 'mal', other, 'The end');
  await settle(node, { timersOf: ['notices', 'watching', 'push'] });
  assert.ok(mal.recvs.some((x) => x.text.includes('The end')) && phone.requests.length > 0);
  assert.deepEqual(mal.recvs.map((x) => x.text).filter((x) => x.includes(mark) || x.includes('onlineStatus')), []);
  assert.deepEqual(providers.apns.requests.filter((x) => x.bytes.includes(mark)), []);
});
