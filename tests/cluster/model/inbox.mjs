// Compares the pins, the archive, the unread marks and the filtered lists of one node with the model.

const stateOf = (row) => ({ archived: !!row.archived, marked: !!row.marked_unread,
  labels: row.labels ?? [], observer: !!row.observer, alerted: !!row.alerted, generation: row.generation ?? 0 });
const wantedState = (c, uid) => ({ archived: c.marksOf(uid).archived, marked: c.isMarked(uid),
  labels: c.labels, observer: c.observers.includes(uid), alerted: c.isAlerted(uid), generation: c.generation });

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
      chats[channel_id] = { state: stateOf(row), version, pins };
    }
  }
  return { cursor, chats };
}

/** A chat that the user observes without alerts is in no count, and not among the unread chats. */
async function compareLists(check, uid, labels) {
  const channels = check.model.channelsOf(uid).filter((c) => c.hasLabels(labels));
  const inbox = channels.filter((c) => !c.marksOf(uid).archived);
  const unreadOf = (c) => c.observers.includes(uid) && !c.isAlerted(uid) ? 0
    : Math.max(c.unread(uid), Number(c.isMarked(uid)));
  const whose = `${uid} with the labels [${labels}]`;
  const lists = { inbox, unread: inbox.filter((c) => unreadOf(c) > 0),
    archived: channels.filter((c) => !inbox.includes(c)) };
  const filters = Object.entries(lists);
  for (const [filter, expected] of labels.length > 0 ? [check.dice.pick(filters)] : filters) {
    const ids = [];
    for (let page = { more: 1 }; page.more; ids.push(...page.conversations.map((x) => x.channel_id)))
      page = await check.ask('/conversation/page', { uid, filter, labels, after: page.next, limit: 2 });
    check.same(ids.sort(), expected.map((c) => c.as(uid).channel_id).sort(), `${filter} chats of ${whose}`);
  }
  const counted = lists.unread.filter((c) => !c.marksOf(uid).mute);
  const countOf = (some) => ({ unread: some.reduce((sum, c) => sum + unreadOf(c), 0), chats: some.length });
  check.same(await check.ask('/conversation/unread', { uid, labels, per_label: 1 }), { ...countOf(counted),
    labels: [...new Set(counted.flatMap((c) => c.labels))].sort()
      .map((label) => ({ label, ...countOf(counted.filter((c) => c.hasLabels([label]))) })) },
  `unread counts of ${whose}`);
  if (labels.length > 0 && counted.length > 0)
    check.reached.add('an unread chat in a filter by labels');
  if (inbox.some((c) => c.observers.includes(uid) && c.unread(uid) > 0 && !c.marksOf(uid).mute))
    check.reached.add('an unread chat of an observer');
}

/** `devices` has a device for each user and node, which lasts from one comparison to the next. */
export async function compareInbox(check, uid, devices, labels) {
  const key = `${uid} ${check.node.id}`;
  const channels = check.model.channelsOf(uid);
  const device = await catchUp(check, uid, devices.get(key));
  devices.set(key, device);
  check.same(Object.fromEntries(Object.entries(device.chats)
    .map(([id, { state, pins }]) => [id, { ...state, pins }])),
  Object.fromEntries(channels.map((c) => [c.as(uid).channel_id,
    { ...wantedState(c, uid), pins: wantedPins(c) }])),
  `catch-up of ${uid}`);
  await compareLists(check, uid, []);
  await compareLists(check, uid, labels);
}

/** A mark that a later message has ended can keep its row, so the export may have more. */
export function compareExportedMarks(check, uid, names) {
  check.same(check.model.channelsOf(uid)
    .filter((c) => (c.marksOf(uid).archived || c.isMarked(uid)) && !names.includes(c.name))
    .map((c) => c.name), [], `marks that the export of ${uid} lacks`);
  check.same(names.filter((x) => !check.model.channelsOf(uid).some((c) => c.name === x)), [],
    `marks of lost chats in the export of ${uid}`);
}
