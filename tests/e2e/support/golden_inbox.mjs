// Writes the data that feature level 6 has added, and reads it back, for the golden data.
import { ClientApi } from './client_api.mjs';
import { pick } from './golden_social.mjs';
import { eventually } from './node_process.mjs';
import { peer, say } from './pushes.mjs';
import { exportedRecords } from './export.mjs';
import { remindersOn } from './reminders.mjs';

/** `back` must reject the reminders, so that they still wait when the store is saved. */
export const inboxOptions = (back) => remindersOn(back, '1s');

const usersOf = (owner) => ['ben', 'cem', 'dan'].map((x) => `${owner}-${x}`);
const groupOf = (owner) => ({ channel_id: `${owner}-class`, channel_type: 2 });

/** `owner` begins the names of all users. It also needs `holdOptions` and `inboxOptions`. */
export async function useInbox(node, owner) {
  const [ben, cem, dan] = usersOf(owner);
  const group = groupOf(owner);

  await node.addUsers(owner);
  await node.must('/channel/subscriber_add', { ...group, subscribers: [owner, ben, cem] });
  await node.must('/channel/role', { ...group, member_uid: owner, role: 1 });
  await node.must('/channel/settings', { ...group, system_lines: 1, members_leave: 1 });
  const notice = await say(node, owner, group, 'no school on Monday');
  await node.must('/channel/subscriber_add', { ...group, subscribers: [dan] });
  const client = new ClientApi(node, owner);
  await client.ok('/message/pin', { ...group, message_id: notice.message_id });
  await client.ok('/channel/silence', { ...group, member_uid: cem, silenced: 1 });

  await say(node, cem, peer(ben), 'are you there?');
  await say(node, ben, peer(cem), 'I am away', { keep_unread: 1 });
  await node.must('/conversation/settings',
    { uid: ben, ...group, marked_unread: 1, draft: 'why', draft_reply_seq: 1 });
  await node.must('/conversation/settings', { uid: ben, ...peer(cem), archived: 1 });
  // An export is the only call that shows a stored reminder.
  await eventually(async () => (await exportedRecords(node, cem)).some((x) => x.type === 'reminder'),
    'a waiting reminder');
}

/** Reads the data of `useInbox`, apart from the reminders, which depend on the time. */
export async function readInbox(node, owner) {
  const [ben] = usersOf(owner);
  const group = groupOf(owner);
  const read = (path, body) => node.must(path, { ...group, login_uid: ben, ...body });
  const chats = await node.must('/conversation/sync', { uid: ben, msg_count: 1 });
  const { channels } = await read('/channel/get', { channels: [group] });
  return {
    chats: pick(chats, 'channel_id', 'unread', 'archived', 'marked_unread', 'draft_reply_seq').sort(),
    members: pick((await read('/channel/members')).members, 'uid', 'role', 'silenced'),
    rights: pick(channels.map((x) => x.rights), 'leave', 'pin'),
    pins: (await read('/message/pins')).pins.map((x) => [x.pinned_by, x.message.message_seq]),
  };
}
