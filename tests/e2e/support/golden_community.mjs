// Writes the data that feature level 10 has added, and reads it back, for the golden data. All ids begin
// with a tenant. Only the upgrade of an older store writes `quote_put` and `import_extend`, so the stores
// `quotes-v15` and `reversed-v15` test these commands.
import { group, plain } from './api.mjs';
import { ClientApi } from './client_api.mjs';
import { exportedRecords } from './export.mjs';
import { payloadOf } from './golden_desk.mjs';
import { pick } from './golden_social.mjs';
import { say } from './pushes.mjs';
import { quoting, text } from './raw_chat.mjs';

const usersOf = (tenant) => ['coach', 'rita', 'paul', 'wanda', 'dirk', 'troll'].map((x) => `${tenant}:${x}`);
const groupsOf = (tenant) => ['live', 'news', 'club', 'past'].map((x) => group(`${tenant}:${x}`));
const feedOf = (tenant) => ({ channel_id: `${tenant}:feed`, channel_type: 7 });

/** Both end after the year 2085, so that the reads do not depend on the date. */
const farClosingTime = 4_000_000_000;
const longLifetimeSeconds = 1_900_000_000;

/** With this many reactions, a message gets stored totals. */
const talliedReactions = 1_001;

const post = (node, uid, chat, payload, more) => say(node, uid, chat, '', { payload: payloadOf(payload), ...more });

/** Rita and Paul only watch. The first reply keeps its quote, and the second loses it. */
async function useLiveChat(node, [coach, rita, paul, , , troll], live) {
  await node.must('/channel/set', { ...live, admins: [coach] });
  await node.must('/channel/settings', { ...live, public_read: 1, public_write: 1, slow_seconds: 10 });
  await node.must('/channel/profile', { ...live, name: 'Spinning', extra: { room: 4 } });
  await new ClientApi(node, coach).ok('/channel/bar', { ...live, member_uid: troll, barred: 1 });
  const kept = await say(node, rita, live, 'kept');
  const recalled = await say(node, rita, live, 'recalled');
  await post(node, paul, live, quoting({ id: kept.message_id, seq: 1 }, 'kept'));
  await post(node, paul, live, quoting({ id: recalled.message_id, seq: 2 }, 'recalled'));
  await node.must('/message/delete', { ...live, message_ids: [recalled.message_id] });
  await say(node, coach, live, 'lasting', { expire: longLifetimeSeconds });
}

/** The first poll is closed. The second is anonymous, and waits for its closing time. */
async function usePolls(node, [coach, rita, paul], news) {
  await node.must('/channel/set', { ...news, members: [rita, paul], admins: [coach], read_only: 1, readers_react: 1 });
  const askReaders = (terms) => post(node, coach, news,
    { ...text('When?'), poll: { options: ['Monday', 'Friday', 'Never'], ...terms } });
  const named = await askReaders({ multiple: true });
  const anonymous = await askReaders({ anonymous: true, closes_at: farClosingTime });
  for (const [uid, poll, options] of [[rita, named, [1]], [rita, named, [0, 2]], [paul, named, [0]],
    [rita, anonymous, [1]], [paul, anonymous, [2]], [paul, anonymous, []]])
    await new ClientApi(node, uid).ok('/poll/vote', { ...poll, options });
  await node.must('/poll/close', named);
}

/** Rita joins with a link that is then revoked. Paul is approved, Wanda waits, and Dirk is declined. */
async function useInvites(node, [coach, rita, paul, wanda, dirk], club) {
  await node.must('/channel/set', { ...club, admins: [coach], admins_change_members: 1, members_leave: 1 });
  const direct = await node.must('/channel/invite_add', club);
  await node.must('/invite/join', { token: direct.token, login_uid: rita });
  await node.must('/channel/invite_remove', { ...club, token: direct.token });
  const admin = new ClientApi(node, coach);
  const { token } = await admin.ok('/channel/invite_add', { ...club, needs_approval: 1 });
  for (const login_uid of [paul, wanda, dirk])
    await node.must('/invite/join', { token, login_uid });
  for (const [member_uid, approved] of [[paul, 1], [dirk, 0]])
    await admin.ok('/channel/request_answer', { ...club, member_uid, approved });
  // This link shows at once if a read depends on an expiry. It comes last, because a new link deletes expired ones.
  await admin.ok('/channel/invite_add', { ...club, expires_in: 1 });
}

/** Only Rita gets a read position, so the history counts as read for Paul. */
async function useImport(node, [coach, rita, paul], past) {
  const reactions = Array.from({ length: talliedReactions }, (_, i) => ({ uid: `${coach}-fan-${i}`, emoji: i % 10 ? '👍' : '🎉' }));
  const messages = [
    { payload: payloadOf(text('we won')), reactions, pinned_at_ms: 1_700_000_100_000, pinned_by: coach },
    { payload: payloadOf(quoting({ id: '7001', seq: 1 }, 'we won')), reactions: [{ uid: paul, emoji: '👍' }] },
    { is_deleted: 1, deleted_at_ms: 1_700_000_200_000 },
    { payload: payloadOf(text('see you')) },
  ].map((x, i) => ({ message_seq: i + 1, message_id: 7_001 + i, timestamp: 1_700_000_000 + i, from_uid: coach,
    header: { red_dot: 1 }, ...x }));
  await node.must('/import/messages', { channels: [{ ...past, messages }] });
  await node.must('/channel/subscriber_add', { ...past, subscribers: [coach, rita, paul] });
  await node.must('/import/conversations', { conversations: [{ ...past, uid: rita, readed_to_msg_seq: 1 }] });
  await node.must('/reaction/set', { ...past, login_uid: rita, message_id: '7001', emoji: '🎉' });
}

/** It needs the client API. */
export async function useCommunity(node, tenant) {
  const users = usersOf(tenant);
  const [live, news, club, past] = groupsOf(tenant);
  await node.addUsers(...users);
  // It comes first, because its many reactions cause a state checkpoint.
  await useImport(node, users, past);
  await node.must('/channel/profile', { channel_id: users[0], channel_type: 1, name: 'Coach', extra: { badge: 'staff' } });
  await useLiveChat(node, users, live);
  await usePolls(node, users, news);
  await useInvites(node, users, club);
  await node.must('/channel/flags', { ...feedOf(tenant), public_read: 1 });
}

async function readMessages(client, chat) {
  const { messages } = await client.ok('/channel/messagesync', { ...chat, limit: 100 });
  return messages.map((x) => ({
    payload: plain(x.payload),
    fields: pick([x], 'message_seq', 'is_deleted', 'expire', 'reply_count', 'reaction_total')[0],
    reactions: pick(x.reactions ?? [], 'uid', 'emoji'),
    totals: pick(x.reaction_counts ?? [], 'emoji', 'count', 'own'),
    poll: pick(x.poll ? [x.poll] : [], 'counts', 'voters', 'closed', 'own'),
  }));
}

/** Leaves out the exports, because an export causes a state checkpoint. */
export async function readCommunityChats(node, tenant) {
  const [, rita, paul] = usersOf(tenant);
  const groups = groupsOf(tenant);
  const [live, news, club, past] = groups;
  const client = new ClientApi(node, rita);
  const [named] = await node.history(rita, news.channel_id, news.channel_type);
  const out = {
    settings: pick(await Promise.all(groups.map((x) => node.must('/channel/describe', x))),
      'public_read', 'public_write', 'readers_react', 'slow_seconds'),
    isFeedPublic: (await node.must('/channel/flags', feedOf(tenant))).data.public_read,
    barred: (await node.must('/channel/bars', live)).barred,
    voters: pick((await node.must('/poll/voters', { ...news, message_id: named.message_idstr })).voters, 'uid', 'options'),
    members: pick((await node.must('/channel/members', club)).members, 'uid', 'role'),
    pins: (await client.ok('/message/pins', past)).pins.map((x) => [x.pinned_by, x.message.message_seq]),
    fans: pick((await client.ok('/reaction/list', { ...past, message_id: '7001', limit: 3 })).reactions, 'uid', 'emoji'),
    chats: {},
  };
  for (const chat of [live, news, past])
    out[chat.channel_id] = await readMessages(client, chat);
  for (const uid of [rita, paul])
    out.chats[uid] = pick(await node.must('/conversation/sync', { uid, msg_count: 1 }), 'channel_id', 'unread').sort();
  return out;
}

/** The other calls hide links and requests that have expired, but an export has them. The result names no tenant. */
async function readExports(node, tenant) {
  const types = ['back_end_extra', 'barred_user', 'imported_reading', 'invite_link', 'join_request', 'joined_or_left', 'poll_vote'];
  const nameOf = (id) => id.replace(`${tenant}:`, '');
  const out = {};
  for (const uid of usersOf(tenant)) {
    const rows = (await exportedRecords(node, uid)).filter((x) => types.includes(x.type))
      .map((x) => ({ ...x, chat: nameOf(x.channel_id) }));
    out[nameOf(uid)] = pick(rows, 'type', 'chat', 'counts_as_read', 'needs_approval', 'declined', 'message_seq', 'choice').sort();
  }
  return out;
}

/** Reads the data of `useCommunity` without changing it. */
export async function readCommunity(node, tenant) {
  return { ...await readCommunityChats(node, tenant), exports: await readExports(node, tenant) };
}

/** Release 0.11.0 has recorded the counts of the open anonymous poll, which no reader gets any more. */
export function withoutOpenCounts(recorded, tenant) {
  const res = structuredClone(recorded);
  const [, anonymous] = res[`${tenant}:news`];
  anonymous.poll[0][0] = [];
  return res;
}
