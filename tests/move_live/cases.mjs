// The data that the campaign puts into v2. Each case has up to three steps:
//   early    runs before v2 restarts and before its cluster grows,
//   late     runs after that, and before the first copy,
//   between  runs between the first copy and the final pass.
// A step gets the World and the size of the campaign. The ids of a case start
// with the same word, so a difference shows which case it belongs to.
import { inParallel, range } from './http.mjs';
import { group, person } from './world.mjs';

export const sizes = {
  small: { users: 24, groups: 12, messages: 600 },
  full: { users: 120, groups: 30, messages: 20_000 },
};

/** v2's conversation.userMaxCount. Only `collector` has more conversations. */
export const conversationsMax = 80;
export const collector = 'collector';
/** The user that tries to send to every channel without being a member. */
export const stranger = 'stranger';
export const systemAccounts = ['system-kept', 'system-removed'];

const user = (size, i) => `user-${i % size.users}`;
const team = (size, i) => range(4).map((k) => user(size, i * 4 + k));
const tokens = (w, uids) => inParallel(uids, (x) => w.token(x));
const each = (count, work) => inParallel(range(count), work);

async function chat(w, from, channel, count) {
  for (let i = 0; i < count; ++i)
    await w.send(from, channel);
}

/** Sends to groups and one-to-one chats. A quarter goes to the first group. */
const traffic = (w, size, count) => each(count, (i) => {
  const n = i % 4 === 0 ? 0 : (i >> 2) % size.groups;
  if (i % 4 === 3)
    return w.send(user(size, i >> 2), person(user(size, (i >> 2) + 1)));
  return w.send(team(size, n)[i % 3], group(`talk-${n}`),
    { expire: i % 50 === 1 ? 86_400 : 0 });
});

const ordinary = {
  async early(w, size) {
    await tokens(w, [stranger, ...range(size.users).map((i) => user(size, i))]);
    await each(size.groups, (i) => w.create(group(`talk-${i}`), team(size, i)));
    await traffic(w, size, size.messages / 2);
    await w.send('', person('user-0'));
    await w.send('', group('talk-1'));
    await w.send('no-token', person('user-1'));
  },
  late: (w, size) => traffic(w, size, size.messages / 2),
  async between(w, size) {
    await traffic(w, size, size.messages / 50);
    await w.token('newcomer');
    await w.send('newcomer', person('user-2'));
    await w.create(group('talk-new'), ['newcomer', 'user-3']);
    await w.send('newcomer', group('talk-new'));
  },
};

/** A former replica of a slot keeps the rows from before these changes. */
const changeRights = (first) => (w, size) => each(size.groups, async (i) => {
  if (i % 3 === 0 === first)
    return;
  const [a, b, c, d] = team(size, i);
  await w.token(`revoked-${i}`);
  await w.post('/user/device_quit', { uid: `quit-${i}`, device_flag: 0 });
  await w.flags(person(`banned-${i}`), { ban: 1 });
  await w.flags(group(`ban-${i}`), i % 4 ? { ban: 1 } : { disband: 1 });
  await w.flags(group(`unban-${i}`), { ban: 0 });
  await w.list('subscriber_remove', group(`lists-${i}`), [a]);
  await w.list('blacklist_remove', group(`lists-${i}`), [b]);
  await w.list('blacklist_add', group(`lists-${i}`), [c]);
  await w.list('whitelist_remove', group(`allow-${i}`), [a]);
  await w.list('blacklist_remove', person(a), [b]);
  await w.list('blacklist_add', person(a), [d]);
  await w.list('whitelist_remove', person(b), [c]);
});

const rights = {
  early: (w, size) => each(size.groups, async (i) => {
    const [a, b, c, d] = team(size, i);
    await tokens(w, [`revoked-${i}`, `quit-${i}`, `banned-${i}`]);
    await w.token(`revoked-${i}`, 1, i % 2);
    await w.flags(person(`banned-${i}`), { ban: 0 });
    w.watch(person(`banned-${i}`), [a]);
    for (const name of ['ban', 'unban', 'lists', 'allow'])
      await w.create(group(`${name}-${i}`), [a, b, c, d]);
    await w.flags(group(`unban-${i}`), { ban: 1 });
    await w.list('blacklist_add', group(`lists-${i}`), [b]);
    await w.list('whitelist_add', group(`allow-${i}`), [a, b]);
    await w.list('blacklist_add', person(a), [b]);
    await w.list('whitelist_add', person(b), [c, d]);
    await w.send(d, group(`lists-${i}`));
  }),
  late: changeRights(true),
  between: changeRights(false),
};

const accounts = {
  async early(w) {
    await tokens(w, [...systemAccounts, 'muted']);
    await w.post('/user/systemuids_add', { uids: systemAccounts });
    await w.create(group('muted-group'), ['muted', 'user-0']);
    await w.flags(person('muted'), { send_ban: 1 });
    w.watch(group('talk-0'), systemAccounts);
  },
  between: (w) =>
    w.post('/user/systemuids_remove', { uids: [systemAccounts[1]] }),
};

/** /cluster/channels leaves out the groups that only subscriber_add made. */
const addGroups = (step) => (w, size) => each(12, async (i) => {
  const flags = [{}, { ban: 1 }, { disband: 1 }][i % 3];
  const channel = group(`added-${step}-${i}`);
  const members = team(size, i);
  await w.list('subscriber_add', channel, members);
  await w.list('blacklist_add', channel, [members[1]]);
  if (i % 2) {
    await w.send(members[0], channel);
    await w.stored();
  }
  if (i % 3)
    await w.flags(channel, flags);
});

const added = { early: addGroups('early'), late: addGroups('late'),
  between: addGroups('between') };

const oddIds = ['a/b', 'a/b/c', '100%', 'a%2Fb', 'a%41', 'a?b=1', 'a b', 'a+b',
  '群聊', '群/聊?%', 'a"b\\c'];

/**
 * After its restart, v2 has forgotten the receivers of a channel until the next
 * message. So the groups `odd-quiet` are harder to read than `odd-busy`.
 */
const odd = {
  early: (w) => inParallel(oddIds, async (id) => {
    const uid = `odd-user-${id}`;
    await w.token(uid);
    for (const channel of [group(`odd-quiet-${id}`), group(`odd-busy-${id}`)]) {
      await w.create(channel, [uid, 'user-4', 'user-5', 'user-6']);
      await w.list('blacklist_add', channel, ['user-5']);
      await chat(w, uid, channel, 2);
    }
    await w.list('subscriber_add', group(`odd-allow-${id}`), [uid, stranger]);
    await w.list('whitelist_add', group(`odd-allow-${id}`), [uid]);
    await w.list('blacklist_add', person(uid), ['user-5']);
    await w.list('whitelist_add', person(uid), ['user-4']);
    await w.send('user-7', person(uid));
  }),
  late: (w) => inParallel(oddIds, async (id) => {
    await w.token(`odd-user-${id}`);
    await w.list('subscriber_remove', group(`odd-quiet-${id}`), ['user-6']);
    await w.send('user-4', group(`odd-busy-${id}`));
    await w.command('user-7', person(`odd-user-${id}`));
    await w.flags(group(`odd-allow-${id}`), { ban: id.length % 2 });
  }),
  between: (w) => inParallel(oddIds, async (id) => {
    await w.list('subscriber_remove', group(`odd-busy-${id}`), ['user-6']);
    await w.list('subscriber_add', group(`odd-busy-${id}`), ['user-8']);
  }),
};

/**
 * All users are offline. v2 stores the conversations of the early commands, and
 * holds those of the later ones only in memory.
 */
const sendCommands = (step) => (w, size) => each(size.groups, async (i) => {
  const members = team(size, i);
  await w.create(group(`recall-${step}-${i}`), members);
  await w.send(members[0], group(`recall-${step}-${i}`));
  await w.command('', group(`recall-${step}-${i}`));
  await w.command(members[0], group(`recall-${step}-${i}`));
  await w.command('', group(`talk-${i}`));
  await w.command(members[0], person(members[1 + step.length % 3]));
  await w.command('', person(members[2]));
  await w.send('', { subscribers: members.slice(step.length % 3) },
    { header: { sync_once: 1 } });
});

async function acknowledge(w, uid) {
  await w.post('/message/sync', { uid, limit: 10_000 });
  await w.post('/message/syncack', { uid, last_message_seq: 1 });
}

const commands = {
  early: sendCommands('early'),
  async late(w, size) {
    await each(size.users / 3, (i) => acknowledge(w, user(size, i * 3)));
    await sendCommands('late')(w, size);
  },
  async between(w, size) {
    await each(size.users / 4, (i) => acknowledge(w, user(size, i * 4)));
    await sendCommands('between')(w, size);
    await w.list('subscriber_add', group('recall-late-0'), ['user-9']);
    await w.list('subscriber_remove', group('recall-late-1'), ['user-7']);
  },
};

const manyChats = {
  async early(w) {
    await w.token(collector);
    await each(conversationsMax + 15, async (i) => {
      await w.create(group(`collected-${i}`), [collector]);
      await chat(w, '', group(`collected-${i}`), 3);
    });
  },
  late: (w) => each(10, (i) => w.conversation(i % 2 ? 'delete' : 'clearUnread',
    collector, group(`collected-${i * 5}`))),
};

/**
 * With one node, `large-huge` and `large-last` exceed what jindou can store,
 * and are about 50 bytes below the size at which v2 crashes. A cluster of v2
 * drops messages of that size.
 */
const large = {
  async late(w) {
    const most = w.v2.nodes.length > 1 ? 900_000 : 1_048_450;
    for (const [name, bytes, after] of [['middle', 800_000, 3],
      ['huge', most, 2], ['last', most, 0]]) {
      const channel = group(`large-${name}`);
      await w.create(channel, ['user-10', 'user-11']);
      await w.send('user-10', channel);
      await w.send('user-10', channel, { text: 'x'.repeat(bytes) });
      await w.stored();
      await chat(w, 'user-10', channel, after);
    }
  },
  between: (w) => w.send('user-11', group('large-middle')),
};

const long = (start) => start.padEnd(1_100, 'x');

/** v2 accepts these names, and jindou rejects them. */
const rejectedNames = {
  async late(w) {
    const uids = [long('name-long-user-'), 'name-control-\u0001'];
    await tokens(w, uids);
    await w.create(group(long('name-long-group-')), ['user-12']);
    await w.send('user-12', group(long('name-long-group-')));
    await w.create(group('name-members'), ['user-12', ...uids, 'user-13']);
    await w.list('blacklist_add', group('name-members'), [uids[0], 'user-13']);
    await w.send('user-12', group('name-members'));
    await w.create(group('name-fields'), ['user-12', 'user-13']);
    await w.send('user-12', group('name-fields'),
      { client_msg_no: long('name-long-number-') });
    await w.send(uids[0], group('name-fields'));
    await w.send('name-with@sign', person('user-14'));
    await w.stored();
    await chat(w, 'user-12', group('name-fields'), 2);
  },
};

async function stream(w, client_msg_no, types) {
  const channel = group('streams');
  if (types[0] === 'open') {
    await w.send('user-15', channel, { client_msg_no, is_stream: 1 });
    await w.stored();
  }
  for (const type of types.filter((x) => x !== 'open'))
    await w.post('/message/event', { ...channel, client_msg_no,
      from_uid: 'user-15', event_id: `event-${w.calls}`,
      event_type: `stream.${type}`,
      payload: type === 'delta' ? { kind: 'text', delta: `词${w.calls}` } : {},
    });
}

/** A node of v2 crashes when another node forwards a stream message to it. */
const streams = {
  oneNodeOnly: true,
  async late(w) {
    await w.create(group('streams'), ['user-15', 'user-16']);
    await stream(w, 'closed', ['open', 'delta', 'delta', 'close', 'finish']);
    await stream(w, 'cancelled', ['open', 'delta', 'cancel']);
    await stream(w, 'closed-later', ['open', 'delta']);
    await w.send('user-16', group('streams'));
  },
  async between(w) {
    await stream(w, 'closed-later', ['delta', 'close']);
    await stream(w, 'never-closed', ['open', 'delta']);
  },
};

const readAndDelete = (offset) => (w, size) => each(size.groups, async (i) => {
  const [a, b, c, d] = team(size, i);
  const actions = ['clearUnread', 'setUnread', 'delete'];
  const action = actions[(i + offset) % 3];
  await w.conversation(action, d, group(`talk-${i}`), { unread: 2 });
  await w.conversation(action, b, person(a), { unread: 1 });
  await w.conversation(action, c, group(`lists-${i}`), { unread: 1 });
  if (i % 2)
    await w.send(a, group(`talk-${i}`));
});

const positions = { late: readAndDelete(0), between: readAndDelete(1) };

const otherTypes = {
  async late(w) {
    for (const channel_type of [3, 4, 5, 6, 9, 10]) {
      const channel = { channel_id: `type-${channel_type}`, channel_type };
      await w.list('subscriber_add', channel, ['user-17', 'user-18']);
      await chat(w, 'user-17', channel, 2);
    }
    await w.create(group('deleted-group'), ['user-17', 'user-18']);
    await w.send('user-17', group('deleted-group'));
    await w.create(group('emptied-group'), ['user-17', 'user-18']);
  },
  async between(w) {
    await w.post('/channel/delete', group('deleted-group'));
    await w.post('/channel/subscriber_remove_all', group('emptied-group'));
  },
};

const cases = [ordinary, rights, accounts, added, odd, commands, manyChats,
  large, rejectedNames, streams, positions, otherTypes];

/** Runs one step of all cases. */
export async function seed(world, step, size) {
  const isCluster = world.v2.nodes.length > 1;
  for (const x of cases) {
    if (!x[step] || isCluster && x.oneNodeOnly)
      continue;
    await x[step](world, size);
    await world.stored();
  }
}
