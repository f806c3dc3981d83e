// Writes the data that feature level 3 has added, and reads it back. The golden
// data and the upgrade test use these functions.

const groupIn = ({ channel_id }) => ({ channel_id, channel_type: 2 });

/** `owner` begins the names of all users. */
export async function useSocial(node, owner) {
  const [ben, cem, dan] = ['ben', 'cem', 'dan'].map((x) => `${owner}-${x}`);
  const group = groupIn(await node.must('/channel/create',
    { login_uid: owner, request_id: 'club', subscribers: [ben, cem] }));
  const say = async (from, body) => (await node.must('/message/send', { ...group, from_uid: from,
    payload: Buffer.from(JSON.stringify({ type: 1, ...body })).toString('base64') }))
    .data.message_idstr;
  await node.must('/channel/profile', { ...group, name: '茶 club', extra: { floor: 3 } });
  await node.must('/channel/profile', { channel_id: ben, channel_type: 1, name: 'Ben' });
  await node.must('/channel/role', { ...group, member_uid: ben, role: 2 });
  const first = await say(owner, { content: 'welcome' });
  await node.must('/channel/subscriber_add', { ...group, subscribers: [dan] });
  await node.must('/channel/subscriber_remove', { ...group, subscribers: [cem] });
  await say(owner, { content: 'look', mention: { uids: [ben] } });
  for (const [uid, emoji] of [[ben, '👍'], [dan, '🎉'], [dan, '']])
    await node.must('/reaction/set', { ...group, login_uid: uid, message_id: first, emoji });
  await node.must('/message/readed',
    { uid: ben, channels: [{ ...group, read_seq: 1, delivered_seq: 2 }] });
  await node.must('/conversation/settings', { uid: ben, ...group, mute: 1, draft: 'later' });
}

export const pick = (rows, ...names) => rows.map((x) => names.map((name) => x[name] ?? null));

/** Reads the data of `useSocial` without changing it. */
export async function readSocial(node, owner) {
  const ben = `${owner}-ben`;
  const chats = await node.must('/conversation/sync', { uid: ben, msg_count: 1 });
  const group = groupIn(chats[0]);
  const read = (path, body) => node.must(path, { ...group, login_uid: owner, ...body });
  const { channels } = await node.must('/channel/get',
    { channels: [group, { channel_id: ben, channel_type: 1 }] });
  return {
    members: pick((await read('/channel/members')).members, 'uid', 'role'),
    profiles: pick(channels, 'channel_id', 'name', 'extra'),
    chats: pick(chats, 'channel_id', 'unread', 'mute', 'draft'),
    receipts: pick((await read('/channel/receipts')).receipts, 'uid', 'read_seq', 'delivered_seq'),
    reactions: pick((await read('/reaction/sync')).reactions, 'seq', 'uid', 'emoji'),
  };
}
