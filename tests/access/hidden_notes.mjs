// Ann owns a ticket, on two nodes of a closed service. Only on one of them does it have notes, which their staff
// use. Ann and a user who is only in the staff make every call and send every kind of frame, also with the id of
// the notes. They must get the same from both nodes.
import assert from 'node:assert/strict';

import { ClientApi } from '../e2e/support/client_api.mjs';
import { exportedRecords } from '../e2e/support/export.mjs';
import { say, textPayload } from '../e2e/support/pushes.mjs';
import { makeCalls, ownChanges, reads, sendFrames, watch } from './all_requests.mjs';
import { addUsers, allCalls, comparable, filledChat, quiet } from './hidden_users.mjs';

/** Eva is a member of the ticket, and Oli observes it. Sam is in the staff, but not in the ticket. */
const [ann, eva, oli, sam] = ['acme:ann', 'staff:eva', 'staff:oli', 'staff:sam'];
const ticket = { channel_id: 'acme:ticket', channel_type: 2 };
/** This id is a stored format, so a hostile user can compute it. */
const notes = { channel_id: 'acme:ticket____notes166', channel_type: 2 };
const outsiders = [ann, sam];

async function setUp(node) {
  await addUsers(node, ann, eva, oli, sam);
  await node.must('/channel', { ...ticket, subscribers: [ann, eva] });
  await node.must('/channel/observer_add', { ...ticket, observers: [oli] });
  await node.must('/channel/role', { ...ticket, member_uid: ann, role: 1 });
  await node.must('/channel/settings', { ...ticket, labels: ['open'], system_lines: 1, admins_change_members: 1,
    admins_change_profile: 1, owner_sets_roles: 1, owner_disbands: 1 });
  return filledChat(node, eva, ticket);
}

/** Creates the notes, and lets the staff write, mention the outsiders and change. Returns their chat. */
async function useNotes(node) {
  await node.must('/channel/notes_set', { ...ticket, uids: [eva, oli, sam] });
  const chat = await filledChat(node, oli, notes);
  const client = await node.login(eva);
  const frames = await sendFrames(client, [chat], []);
  assert.equal(frames[`SEND ${notes.channel_id}/2`].reason, 1);
  await say(node, eva, notes, '', { payload: textPayload('secret text', { mention: { all: 1, uids: outsiders } }) });
  await new ClientApi(node, eva).ok('/reaction/set', { ...notes, message_id: chat.message_id, emoji: '👍' });
  await node.must('/channel/notes_set', { ...ticket, uids: [oli, sam] });
  return chat;
}

/** Tries to make own rows for the id of the notes first, because a catch-up would report their changes. */
async function prepare(node, uid, chat) {
  const [api, client] = [new ClientApi(node, uid), await node.login(uid)];
  const guessed = { ...chat, of: notes };
  const early = await makeCalls(api, ownChanges, [guessed], [eva]);
  await client.followUpdates(true);
  await watch(client, [guessed], [eva, oli]);
  return { api, client, early };
}

/** Returns all that the outsiders get from one node. */
async function experiences(node, hasNotes) {
  const chat = await setUp(node);
  const users = await Promise.all(outsiders.map((uid) => prepare(node, uid, chat)));
  await quiet(node);
  for (const x of users)
    x.cursor = (await x.api.ok('/conversation/sync', { cursor: '' })).cursor;
  const hidden = hasNotes ? await useNotes(node) : { ...chat, of: notes };
  await quiet(node);
  const res = [];
  for (const { api, client, early, cursor } of users.toReversed()) {
    const meanwhile = [client.recvs.map((x) => JSON.parse(x.text)), client.events.map((x) => x.type),
      await api.ok('/conversation/sync', { cursor })];
    const frames = await sendFrames(client, [hidden], []);
    const calls = [...await makeCalls(api, reads, [chat], [eva]), ...await makeCalls(api, allCalls, [hidden], [oli])];
    const exported = (await exportedRecords(node, api.uid)).map((x) => [x.type, x.channel_id, Object.keys(x)]);
    res.push(...early, meanwhile, frames, ...calls, ...exported);
  }
  return res.map((x) => JSON.stringify(comparable(x)));
}

export async function checkHiddenNotes(withThem, withoutThem) {
  const [got, expected] = await Promise.all([experiences(withThem, true), experiences(withoutThem, false)]);
  assert.deepEqual(got.filter((x) => !expected.includes(x)), expected.filter((x) => !got.includes(x)));
  assert.equal(got.length, expected.length);
  // With another id, the comparison would show nothing.
  const { channels } = await new ClientApi(withThem, oli).ok('/channel/get', { channels: [ticket] });
  assert.equal(channels[0].notes_group, notes.channel_id);
}
