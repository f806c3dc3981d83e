// Writes all data that feature level 9 has added, and reads it back, for the golden data. All ids begin
// with a tenant.
import { group } from './api.mjs';
import { ClientApi } from './client_api.mjs';
import { payloadOf, presserOf } from './golden_desk.mjs';
import { pick } from './golden_social.mjs';
import { say } from './pushes.mjs';
import { cardWith, text } from './raw_chat.mjs';
import { ask } from './shell.mjs';

/** Rita and Paul are customers. Mara is an administrator, and Omar only observes. */
const usersOf = (tenant) => ['rita', 'paul', 'mara', 'omar'].map((x) => `${tenant}:${x}`);
const ticketOf = (tenant) => group(`${tenant}:record`);

/** The card is the first message. Three presses follow it, and then four changed messages. */
const pressSeqs = [2, 3, 4];
const changedSeqs = [5, 6, 7, 8];

/** Paul may not answer. A new link ends the first press of Rita, and she presses again. */
async function useCard(node, [rita, paul, mara], ticket) {
  const offer = (url) => {
    const card = cardWith('yes', 'no');
    return payloadOf({ ...card, pressable_by: [rita], buttons: [...card.buttons, { label: 'Terms', url }] });
  };
  const { message_id } = await say(node, mara, ticket, '', { payload: offer('https://shop.example/1') });
  const press = presserOf(node, ticket, message_id);
  await press(paul, 'yes', 0);
  await press(rita, 'yes', 0);
  await node.must('/message/update', { ...ticket, message_id, payload: offer('https://shop.example/2'),
    expected_version: '0', expected_content_epoch: '0', request_id: 'link' });
  await press(rita, 'yes', 1);
}

/** Each message is changed by another kind of author. */
async function useChanges(node, [rita, , mara], ticket) {
  const asUser = (uid) => (path, body) => new ClientApi(node, uid).ok(path, body);
  const asBackEnd = (path, body) => node.must(path, body);
  const edit = (call, message_id) => call('/message/update', { ...ticket, message_id,
    payload: payloadOf(text('corrected')), expected_version: '0', expected_content_epoch: '0', request_id: message_id });
  const recall = (call, id) => call('/message/delete', { ...ticket, message_ids: [id] });
  for (const [change, call] of [[edit, asUser(rita)], [edit, asBackEnd], [recall, asUser(mara)], [recall, asBackEnd]])
    await change(call, (await say(node, rita, ticket, 'a first draft')).message_id);
}

/** It needs the client API. */
export async function useRecord(node, tenant) {
  const users = usersOf(tenant);
  const [rita, paul, mara, omar] = users;
  const ticket = ticketOf(tenant);
  await node.addUsers(...users);
  await node.must('/channel/set', { ...ticket, name: 'Repair', members: [rita, paul, mara], observers: [omar],
    notes: [mara, omar], labels: ['open'] });
  await node.must('/channel/role', { ...ticket, member_uid: mara, role: 2 });
  await useCard(node, users, ticket);
  await useChanges(node, users, ticket);
  await new ClientApi(node, paul).ok('/conversations/clearUnread', ticket);
  await node.must('/channel/settings', { ...ticket, final_messages: 1 });
  await node.must('/channel/set', { ...ticket, labels: ['waiting'], alert_observers: 1, alert_again: 1 });
}

async function readPresses(node, ticket) {
  const { messages: [card, ...presses] } = await node.must('/messages', { ...ticket, message_seqs: [1, ...pressSeqs] });
  const choices = await Promise.all(presses.map((x) => node.must('/message/choice',
    { ...ticket, uid: x.from_uid, message_id: card.message_idstr, choice: 'yes', press_seq: x.message_seq })));
  return { verdicts: presses.map((x) => x.press_verdict ?? null), choices: pick(choices, 'first_seq', 'first') };
}

async function readUser(node, uid, ticket) {
  const client = new ClientApi(node, uid);
  const { channels: [{ final_messages, rights }] } = await client.ok('/channel/get', { channels: [ticket] });
  const chats = await client.ok('/conversation/sync', { msg_count: 1 });
  return { final_messages, recall: rights.recall, chats: pick(chats, 'channel_id', 'unread', 'alerted').sort() };
}

/** Reads the data of `useRecord` without changing it. */
export async function readRecord(node, tenant) {
  const ticket = ticketOf(tenant);
  const changes = await Promise.all(changedSeqs.map((x) => ask(node, `message ${ticket.channel_id}/2 ${x}`, 'look')));
  // The recorded responses are older than these settings.
  const group = await node.must('/channel/describe', ticket);
  for (const name of ['public_read', 'public_write', 'readers_react', 'slow_seconds', 'send_ban'])
    delete group[name];
  const out = {
    group,
    presses: await readPresses(node, ticket),
    changes: pick(changes, 'changed_by', 'operator_uid'),
  };
  for (const uid of usersOf(tenant))
    out[uid] = await readUser(node, uid, ticket);
  return out;
}
