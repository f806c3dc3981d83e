// Ann is a plain member of a ticket, on two nodes of a closed service. Only one of them also has
// observers of that ticket, and a user of another tenant. They make every call and send every kind
// of frame, and then Ann does. She must get the same from both nodes.
import assert from 'node:assert/strict';

import { ClientApi, clientApiOn, clientDescription } from '../e2e/support/client_api.mjs';
import { putFile } from '../e2e/support/file_store.mjs';
import { peer, say, textPayload } from '../e2e/support/pushes.mjs';
import { settle } from '../e2e/support/settle.mjs';
import { chatChanges, lastChanges, makeCalls, ownChanges, reads, sendFrames, watch } from './all_requests.mjs';

export const hiddenUserOptions = [clientApiOn, '--cluster.groups=2', '--storage.reserve-bytes=0',
  '--client-api.closed-on', '--client-api.tenant-separator=:', '--client-api.groups-on', '--search.on',
  '--files.dir=files', '--moderation.on', '--client-api.presence-interval=0s',
  '--client-api.calls-per-second=0', '--rates.user-per-second=0'];

/** Ben is Ann's colleague. Eva was a member, and has written. Oli has only ever observed. */
const [ann, ben, bob, eva, oli] = ['acme:ann', 'acme:ben', 'acme2:bob', 'staff:eva', 'staff:oli'];
const [ticket, foreignGroup] = ['acme:ticket', 'acme2:ticket'].map((channel_id) => ({ channel_id, channel_type: 2 }));
export const allCalls = { ...reads, ...ownChanges, ...chatChanges, ...lastChanges };
export const quiet = (node) => settle(node, { timersOf: ['notices', 'watching'] });

export async function addUsers(node, ...uids) {
  await node.addUsers(...uids);
  for (const uid of uids)
    await node.must('/channel/profile', { ...peer(uid), name: `Name of ${uid}` });
}

/** Lets a user add a file and a message to a chat. The reply to it is a stream that names all users. */
export async function filledChat(node, uid, of) {
  const upload = await new ClientApi(node, uid).ok('/file/upload', { ...of, size: 1 });
  await putFile(upload, 'x');
  const { message_id } = await say(node, uid, of, 'first text', { client_msg_no: 'first' });
  const { message_seq } = await node.must('/message', { ...of, login_uid: uid, message_id });
  const stream = await say(node, uid, of, '', { client_msg_no: 'stream', is_stream: 1,
    payload: textPayload('', { reply: { message_id, message_seq }, stoppable_by: [ann, bob, eva, oli] }) });
  const poll = await say(node, uid, of, '', { client_msg_no: 'poll', payload: textPayload('poll text', { poll: { options: ['a', 'b'] } }) });
  return { of, key: upload.key, message_id, message_seq, streamId: stream.message_id, pollId: poll.message_id };
}

/** Makes what both nodes have. Returns the ticket, Ann's own group, and her chat with Ben. */
async function setUp(node) {
  await addUsers(node, ann, ben, eva);
  await node.must('/channel', { ...ticket, subscribers: [ann, ben, eva] });
  await node.must('/channel/settings', { ...ticket, labels: ['open'], system_lines: 1 });
  const { channel_id } = await new ClientApi(node, ann).ok('/channel/create', { request_id: 'own' });
  const chats = [await filledChat(node, eva, ticket), await filledChat(node, ann, { channel_id, channel_type: 2 }),
    await filledChat(node, ann, peer(ben))];
  await say(node, ben, ticket, 'text of Ben', { client_msg_no: 'second' });
  return chats;
}

/** An observer reads the ticket and changes the own data. Every change of the ticket says why it fails. */
async function checkObserver(node, client, chat) {
  const outcomesOf = async (calls) => (await makeCalls(new ClientApi(node, client.uid), calls, [chat], [ann]))
    .map(({ path, status, body }) => `${path} ${body.code ?? status}`);
  // Only administrators see links, and the token is a guess.
  assert.deepEqual((await outcomesOf({ ...reads, ...ownChanges })).filter((x) => !/ (200|push_off)$/.test(x)),
    ['/channel/invites observer_only', '/invite/preview invite_not_found']);
  assert.deepEqual((await outcomesOf(chatChanges)).filter((x) => !x.endsWith(' observer_only')), []);
  const frames = await sendFrames(client, [chat], [ann]);
  assert.deepEqual(['SEND', 'noPersist', 'markRead'].map((x) => frames[`${x} ${ticket.channel_id}/2`].reason),
    [13, 13, 1]);
}

/** Adds the hidden users, who then try everything. Returns their clients, and the group of Bob. */
async function addHiddenUsers(node, chat) {
  await addUsers(node, bob, oli);
  await node.must('/channel', { ...foreignGroup, subscribers: [bob] });
  await node.must('/channel/settings', { ...foreignGroup, labels: ['open'] });
  await node.must('/channel/settings', { ...ticket, alert_observers: 1 });
  await node.must('/channel/observer_add', { ...ticket, observers: [oli] });
  const foreign = await filledChat(node, bob, foreignGroup);
  const clients = await Promise.all([bob, eva, oli].map((uid) => node.login(uid)));
  await checkObserver(node, clients[1], chat);
  const chats = [chat, { ...chat, of: peer(ann) }];
  await Promise.all([clients[0], clients[2]].map(async (client) => {
    await watch(client, chats, [ann]);
    await sendFrames(client, chats, [ann]);
    await makeCalls(new ClientApi(node, client.uid), allCalls, chats, [ann]);
  }));
  return { clients, foreign };
}

/** Removes what differs between any two nodes: ids, times, addresses, log positions and the order of chats. */
export function comparable(x) {
  const isOpaque = (name) => /cursor$|^next$|version$|^(keys?|url|report_id|headers|cost)$/.test(name);
  return JSON.parse(JSON.stringify(x, (name, value) => {
    if (isOpaque(name) || /^\d{10,}$/.test(value))
      return 'opaque';
    if (name === 'conversations' || (name === 'body' && Array.isArray(value)))
      return value.toSorted((a, b) => a.channel_id.localeCompare(b.channel_id));
    if (typeof value !== 'string')
      return value;
    return (name === 'payload' ? atob(value) : value).replace(/127\.0\.0\.1:\d+|\b([\da-f]{32,}|\d{10,})\b/g, 'opaque');
  }));
}

/** Returns all that Ann gets from one node. Without the hidden users, Eva is removed from the ticket. */
async function experienceOfAnn(node, hasHiddenUsers) {
  const own = await setUp(node);
  await node.must(hasHiddenUsers ? '/channel/observer_add' : '/channel/subscriber_remove',
    { ...ticket, [hasHiddenUsers ? 'observers' : 'subscribers']: [eva] });
  await quiet(node);
  const [api, client, uids] = [new ClientApi(node, ann), await node.login(ann), [bob, eva, oli, ben]];
  const others = [foreignGroup, peer(bob), peer(oli)].map((of) => ({ ...own[0], of }));
  await client.followUpdates(true);
  await watch(client, [...own, ...others], uids);
  const { cursor } = await api.ok('/conversation/sync', { cursor: '' });

  const hidden = hasHiddenUsers ? await addHiddenUsers(node, own[0]) : {};
  await quiet(node);
  const meanwhile = { recvs: client.recvs.map((x) => JSON.parse(x.text)), events: client.events.map((x) => x.type),
    catchUp: await api.ok('/conversation/sync', { cursor }) };
  const chats = [...own, hidden.foreign ?? others[0], ...others.slice(1)];
  const frames = await sendFrames(client, chats, uids);
  return { meanwhile, frames, calls: await makeCalls(api, allCalls, chats, uids), clients: hidden.clients };
}

export async function checkHiddenUsers(withThem, withoutThem) {
  assert.deepEqual(Object.keys(allCalls).sort(), Object.keys((await clientDescription(withThem)).paths).sort());
  const [got, expected] = await Promise.all([experienceOfAnn(withThem, true), experienceOfAnn(withoutThem, false)]);
  assert.deepEqual(comparable(got.meanwhile), comparable(expected.meanwhile));
  assert.deepEqual(got.frames, expected.frames);
  const [calls, others] = [got, expected].map((x) => x.calls.map((one) => JSON.stringify(comparable(one))));
  assert.deepEqual(calls.filter((x, i) => x !== others[i]), others.filter((x, i) => x !== calls[i]));

  // A request that always fails would compare nothing. Ann has no push service, no JWT and no link.
  assert.deepEqual(Object.keys(allCalls).filter((path) => !/^\/push\/|invite[_/]|request_answer/.test(path) && path !== '/user/revoke_jwts'
    && !got.calls.some((x) => x.path === path && x.status === 200)), []);
  assert.deepEqual(got.meanwhile.recvs.filter((x) => x.cmd === 'onlineStatus').map((x) => x.param.uid), [ben]);
  assert.deepEqual([ben, bob, oli].map((uid) => got.frames[`SEND ${uid}/1`].reason), [1, 13, 13]);
  await quiet(withThem);
  const sourcesOf = (client) => [...new Set(client.recvs.filter((x) => x.fromUid === ann).map((x) => x.channelId))];
  assert.deepEqual(got.clients.map(sourcesOf), [[], [ticket.channel_id], [ticket.channel_id]]);
}
