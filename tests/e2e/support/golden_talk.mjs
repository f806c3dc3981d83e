// Writes every kind of persistent data to a node and reads it all back. These
// functions create and check the golden data directories of a release.
import { loginWithRetries } from './login_retries.mjs';
import { eventually } from './node_process.mjs';

const people = ['ann', 'ben', 'cem', 'dan', 'eve', '李雷', "o'neil x:y|z"];
const crew = { channel_id: 'crew', channel_type: 2 };
const tea = { channel_id: '茶 time', channel_type: 2 };
const desk = { channel_id: 'visitor|desk', channel_type: 3 };

/** Groups without messages. Each entry starts with the id and the flags. */
const rooms = [
  ['banned', { ban: 1 }, 13], ['gone', {}, 14], ['quiet', { send_ban: 1 }, 23],
  ['vast', { large: 1 }, 1],
];

const base64 = (text) => Buffer.from(text).toString('base64');

async function login(node, uid, flag = 0) {
  const c = await loginWithRetries(node, uid, `${uid}-${flag}`, { deviceFlag: flag });
  c.reason = c.outcome;
  return c;
}

/**
 * Sends all messages in one write, so that they need few transactions. Returns
 * [reason, sequence number] for each.
 */
async function say(from, all) {
  const first = from.lastSeq + 1;
  from.socket.write(Buffer.concat(all.map(([text, id, type, number, flags]) =>
    from.sendFrame(text, id, type, { clientMsgNo: number, flags }))));
  const acks = () => from.acks.filter((x) => x.clientSeq >= first);
  await eventually(() => acks().length === all.length, 'SENDACKs');
  return acks().map((x) => [x.reason, x.seq]);
}

const lines = (name, n, id, type) => Array.from({ length: n }, (_, i) =>
  [`${name} ${i + 1}`, id, type, `${name}-${i + 1}`]);

async function makeLists(node) {
  for (const uid of people)
    for (const flag of [0, 1])
      await node.must('/user/token', { uid, token: `${uid}-${flag}`,
        device_flag: flag, device_level: flag });
  await node.must('/user/device_quit', { uid: 'eve', device_flag: 1 });
  await node.must('/channel', { ...crew, subscribers: people });
  await node.must('/channel', { ...tea, allow_stranger: 1,
    subscribers: ['ann', '李雷'] });
  for (const [id, flags] of rooms)
    await node.must('/channel', { channel_id: id, channel_type: 2, ...flags,
      subscribers: ['ann', 'ben'] });
  await node.must('/channel/delete', { channel_id: 'gone', channel_type: 2 });
  await node.must('/channel/blacklist_add', { ...tea, uids: ['李雷'] });
  await node.must('/channel/whitelist_add', { channel_id: 'desk',
    channel_type: 2, uids: ['ann', 'cem'] });
  await node.must('/channel/blacklist_add',
    { channel_id: 'ann', channel_type: 1, uids: ['eve'] });
}

const command = (node, text, to) => node.must('/message/send', {
  header: { sync_once: 1 }, from_uid: 'backend', payload: base64(text), ...to });

/** Writes the data of the stopped node. Returns the results of all SENDs. */
export async function talk(node) {
  await makeLists(node);
  const ann = await login(node, 'ann');
  const ben = await login(node, 'ben');
  const cem = await login(node, 'cem');
  const acks = [
    await say(ann, lines('early', 20, 'crew', 2)),
    await say(cem, lines('cem', 3, 'crew', 2)),
    await say(ben, lines('long', 150, 'crew', 2)),
  ];
  await node.must('/conversations/clearUnread', { uid: 'dan', ...crew });
  await node.must('/conversations/setUnread',
    { uid: 'eve', ...crew, unread: 5 });
  await node.must('/conversations/delete', { uid: '李雷', ...crew });
  acks.push(
    await say(ben, lines('more', 10, 'crew', 2)),
    await say(ann, [['你好 😀', 'ben', 1, 'a1'], ['x'.repeat(2000), 'ben', 1, ''],
      ['not kept', 'ben', 1, 'a2', 1], ['tea?', tea.channel_id, 2, 'a3'],
      ['may I?', desk.channel_id, 3, 'a4']]),
    await say(cem, [['good evening', 'ann', 1, '1'], ['till then', 'ann', 1, '2'],
      ['good evening', 'ann', 1, '1'], ['good morning', 'ann', 1, '1']]),
    await say(ben, [['mine', 'crew', 2, '1'], ['an answer', 'ann', 1, 'b1']]),
  );
  await command(node, 'to a group', crew);
  await command(node, 'to a person', { channel_id: 'eve', channel_type: 1 });
  await command(node, 'to a list', { subscribers: ['dan', 'eve'] });
  await node.must('/message/sync', { uid: 'dan', limit: 0 });
  await node.must('/message/syncack', { uid: 'dan', last_message_seq: 1 });
  for (const x of [ann, ben, cem])
    x.close();
  return acks;
}

/** Edits and deletes messages of `talk`, and erases a user who has sent one. */
export async function revise(node) {
  const chat = { login_uid: 'ann', channel_id: 'ben', channel_type: 1 };
  const [first] = await node.history('ann', 'ben', 1);
  await node.must('/message/update', { ...chat, message_id: first.message_idstr,
    expected_version: '0', expected_content_epoch: '0', request_id: 'edit',
    payload: base64('edited') });
  await node.must('/message/delete', { ...crew, message_seqs: [2, 22] });
  await node.must('/channel/subscriber_add', { ...tea, subscribers: ['zoe'] });
  await node.must('/message/send', { ...tea, from_uid: 'zoe', payload: base64('bye') });
  await node.post('/user/erase', { uid: 'zoe' });
  await eventually(async () =>
    (await node.must('/user/erase_status', { uid: 'zoe' })).state === 'done',
  'the erasure', 120_000);
}

/**
 * Writes more data and kills the node within half a second. This data is then
 * in the Raft log but not yet in a state checkpoint. Client message numbers are
 * reused, both with the same text and with a different one.
 */
export async function lastWords(node) {
  const ben = await login(node, 'ben');
  const cem = await login(node, 'cem');
  const begin = Date.now();
  await node.must('/channel/subscriber_add', { ...tea, subscribers: ['ben'] });
  await node.must('/conversations/clearUnread', { uid: 'ann', channel_id: 'cem',
    channel_type: 1 });
  const acks = await Promise.all([
    say(ben, [['last', 'crew', 2, '7'], ['of all', 'crew', 2, '7'],
      ['last', 'crew', 2, '7'], ['really', 'crew', 2, '8']]),
    say(cem, [['good night', 'ann', 1, '2'], ['sleep well', 'ann', 1, '3'],
      ['till then', 'ann', 1, '2'], ['sleep well', 'ann', 1, '3']]),
  ]);
  await node.kill();
  if (Date.now() - begin > 400)
    throw new Error('too slow: a part may have been cut already');
  return acks;
}

async function readLogins(node) {
  const out = {};
  for (const uid of people)
    for (const flag of [0, 1]) {
      const c = await login(node, uid, flag);
      out[`${uid} ${flag}`] = c.reason;
      c.close();
    }
  return out;
}

async function readRooms(node) {
  const ann = await login(node, 'ann');
  const out = {};
  for (const [id] of rooms)
    out[id] = await say(ann, [['?', id, 2, `ask-${id}`, 1]]);
  ann.close();
  return out;
}

const conversation = (x) => ({
  channel: [x.channel_id, x.channel_type], last: x.last_msg_seq,
  number: x.last_client_msg_no, at: x.timestamp, unread: x.unread,
  seen: (x.recents ?? []).map((m) => m.message_seq),
});

async function readChats(node, uid) {
  const all = await node.must('/conversation/sync', { uid, msg_count: 3 });
  return all.map(conversation).sort((a, b) =>
    `${a.channel}` < `${b.channel}` ? -1 : 1);
}

/** Returns the sequence number and the main fields of a channel's messages. */
async function readMessages(node, uid, id, type) {
  return (await node.history(uid, id, type)).map((m) => [m.message_seq,
    m.message_idstr, m.from_uid, m.client_msg_no, m.timestamp,
    Buffer.from(m.payload, 'base64').toString()]);
}

/** Reads all data of the node, without changing anything that is stored. */
export async function readAll(node) {
  const out = { chats: {}, commands: {} };
  for (const uid of people) {
    out.chats[uid] = await readChats(node, uid);
    out.commands[uid] = (await node.must('/message/sync', { uid, limit: 0 }))
      .map((m) => Buffer.from(m.payload, 'base64').toString());
  }
  out.messages = {
    crew: await readMessages(node, 'ann', 'crew', 2),
    tea: await readMessages(node, 'ann', tea.channel_id, 2),
    desk: await readMessages(node, 'ann', desk.channel_id, 3),
    'ann and ben': await readMessages(node, 'ann', 'ben', 1),
    'ann and cem': await readMessages(node, 'ann', 'cem', 1),
  };
  const allowed = await fetch(
    `http://${node.http}/channel/whitelist?channel_id=desk&channel_type=2`,
    { headers: { token: node.token } });
  out.allowed = (await allowed.json()).map((x) => x.uid);
  out.logins = await readLogins(node);
  out.rooms = await readRooms(node);
  return out;
}
