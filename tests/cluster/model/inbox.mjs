// Compares the pins, the archive and the unread marks of one node with the model.

const stateOf = (row) => ({ archived: !!row.archived, marked: !!row.marked_unread });

const wantedPins = (channel) => channel.pins.map((x) => [x.id, x.version, x.pinnedBy]);

async function readPins(check, chat) {
  const { pins } = await check.ask('/message/pins', chat);
  return pins.map(({ message: x, pinned_by: by }) => [x.message_id, Number(x.version ?? 0), by]);
}

/**
 * Continues the catch-up of a device, which reads only the pins that have a new version.
 * Returns the device after that.
 */
async function catchUp(check, uid, device = { cursor: '', chats: {} }) {
  let { cursor, chats } = structuredClone(device);
  for (let page = { more: 1 }; page.more; { cursor } = page) {
    page = await check.ask('/conversation/sync', { uid, cursor, msg_count: 1 });
    if (page.reset)
      chats = {};
    page.removed.forEach((x) => delete chats[x.channel_id]);
    for (const row of page.conversations) {
      const { channel_id, channel_type, pin_version: version } = row;
      const old = chats[channel_id] ?? { pins: [] };
      const pins = version === old.version ? old.pins
        : await readPins(check, { login_uid: uid, channel_id, channel_type });
      chats[channel_id] = { ...stateOf(row), version, pins };
    }
  }
  return { cursor, chats };
}

async function compareLists(check, uid, channels) {
  const inbox = channels.filter((c) => !c.marksOf(uid).archived);
  const unreadOf = (c) => Math.max(c.unread(uid), Number(c.isMarked(uid)));
  const lists = { inbox, unread: inbox.filter((c) => unreadOf(c) > 0),
    archived: channels.filter((c) => !inbox.includes(c)) };
  for (const [filter, expected] of Object.entries(lists)) {
    const ids = [];
    for (let page = { more: 1 }; page.more; ids.push(...page.conversations.map((x) => x.channel_id)))
      page = await check.ask('/conversation/page', { uid, filter, after: page.next, limit: 2 });
    check.same(ids.sort(), expected.map((c) => c.as(uid).channel_id).sort(), `${filter} chats of ${uid}`);
  }
  check.same((await check.ask('/conversation/unread', { uid })).unread,
    inbox.filter((c) => !c.marksOf(uid).mute).reduce((sum, c) => sum + unreadOf(c), 0),
    `unread total of ${uid}`);
}

/** `devices` has a device for each user and node, which lasts from one comparison to the next. */
export async function compareInbox(check, uid, devices) {
  const key = `${uid} ${check.node.id}`;
  const channels = check.model.channelsOf(uid);
  const device = await catchUp(check, uid, devices.get(key));
  devices.set(key, device);
  check.same(Object.fromEntries(Object.entries(device.chats)
    .map(([id, { archived, marked, pins }]) => [id, { archived, marked, pins }])),
  Object.fromEntries(channels.map((c) => [c.as(uid).channel_id,
    { archived: c.marksOf(uid).archived, marked: c.isMarked(uid), pins: wantedPins(c) }])),
  `catch-up of ${uid}`);
  await compareLists(check, uid, channels);
}

/** A mark that a later message has ended can keep its row, so the export may have more. */
export function compareExportedMarks(check, uid, names) {
  check.same(check.model.channelsOf(uid)
    .filter((c) => (c.marksOf(uid).archived || c.isMarked(uid)) && !names.includes(c.name))
    .map((c) => c.name), [], `marks that the export of ${uid} lacks`);
  check.same(names.filter((x) => !check.model.channelsOf(uid).some((c) => c.name === x)), [],
    `marks of lost chats in the export of ${uid}`);
}
