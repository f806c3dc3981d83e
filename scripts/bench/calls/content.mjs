// What a store of the benchmark contains. Each count is a multiple of `scale`.
import { callAll } from '../product/calls.mjs';
import { forAll } from '../for-all.mjs';
import { range } from '../processor-time.mjs';

/** The counts at scale 1. Most fill a page of 20 rows, and the others are at most a 100th of their limit. */
const counts = { users: 200, members: 100, groups: 50, peers: 50, messages: 500, replies: 50, votes: 40,
  edits: 20, files: 20, reports: 60, settings: 20, online: 5, listed: 4 };

/** The user `ann` is in all chats, and owns the group `big`. */
export const big = { channel_id: 'big', channel_type: 2 };
export const live = { channel_id: 'live', channel_type: 2 };
export const user = (i) => `u${100_000 + i}`;
export const group = (i) => ({ channel_id: `g${100_000 + i}`, channel_type: 2 });
export const person = (uid) => ({ channel_id: uid, channel_type: 1 });
export const text = (content, more) => btoa(JSON.stringify({ type: 1, content, ...more }));
export const poll = text('When?', { poll: { options: ['Monday', 'Friday'] } });
export const sizesOf = (scale) => Object.fromEntries(Object.entries(counts).map(([name, n]) => [name, n * scale]));

/** The id of a message in `big` is its sequence number. The first one has the thread and the reactions. */
export const root = { ...big, message_id: '1' };

export const chunks = (all, size) => range(Math.ceil(all.length / size)).map((i) => all.slice(i * size, (i + 1) * size));

/** Stores a file, and returns its key. */
export async function upload(node, uid, chat) {
  const { key, url, method, headers } = await node.must('/file/upload',
    { ...chat, login_uid: uid, size: 3, content_type: 'image/png', tracked: 1 });
  const res = await fetch(url, { method, headers, body: 'png' });
  if (res.status !== 200)
    throw new Error(`an upload: ${res.status} ${await res.text()}`);
  return key;
}

class Filler {
  constructor(node, scale, paths) {
    Object.assign(this, { node, paths, n: sizesOf(scale), lastId: 0, begin: Math.floor(Date.now() / 1e3) - 30 * 86_400 });
  }

  /** Makes the calls that `callsOf` returns for each number below `count`, each as [path, body], unless the build lacks them. */
  each(count, callsOf) {
    const header = `token: ${this.node.token}`;
    return callAll(this.node.http, range(count).map((i) => callsOf(i).filter(([path]) => this.paths.includes(path))
      .map(([path, body]) => ({ path, header, body }))).values());
  }

  message(seq, from) {
    const id = ++this.lastId;
    return { message_idstr: String(id), message_seq: seq, client_msg_no: `n${id}`, from_uid: from,
      timestamp: this.begin + id, payload: text(`lunch at table ${id}`) };
  }

  async users() {
    for (const uids of chunks(['ann', ...range(this.n.users).map(user)], 1_000))
      await this.node.must('/import/devices', { devices: uids.map((uid) => ({ uid, device_flag: 1, token: `${uid}-token` })) });
    await this.each(this.n.members, (i) => [['/channel/profile', { ...person(user(i)), name: `Person ${i}` }]]);
  }

  /** The members come after the messages, so that nobody gets a push. Returns the id of a poll. */
  async bigGroup() {
    const { members, messages, replies, listed } = this.n;
    for (const part of chunks(range(messages), 1_000))
      await this.node.must('/import/messages',
        { from_v2: 1, channels: [{ ...big, messages: part.map((i) => this.message(i + 1, i % 5 ? user(i % members) : 'ann')) }] });
    await this.node.must('/channel/set', { ...big, name: 'Big', members: ['ann'], owner: 'ann', open: 1,
      admins_change_members: 1, admins_change_profile: 1, members_leave: 1, owner_sets_roles: 1 });
    const send = (payload) => ['/message/send', { ...big, from_uid: 'ann', payload }];
    await this.each(replies, () => [send(text('yes', { reply: { message_id: '1', message_seq: 1 } }))]);
    const { data } = await this.node.must(...send(poll));
    await this.node.must('/channel/set',
      { ...big, members: ['ann', ...range(members).map(user)], observers: range(listed).map((i) => `observer${i}`) });
    return data.message_idstr;
  }

  async chats() {
    const { groups, peers } = this.n;
    await this.each(groups, (i) => [['/channel/set',
      { ...group(i), name: `Team ${i}`, members: ['ann', user(i), user(i + 1)], labels: [i < 25 ? 'waiting' : 'done'] }]]);
    const history = (chat, i) => ({ ...chat, messages: range(5, 1).map((seq) => this.message(seq, seq % 2 ? user(i) : 'ann')) });
    const all = [...range(groups).map((i) => history(group(i), i)), ...range(peers).map((i) => history(person(`ann@${user(i)}`), i))];
    for (const channels of chunks(all, 200))
      await this.node.must('/import/messages', { from_v2: 1, channels });
    for (const part of chunks(range(peers), 1_000))
      await this.node.must('/import/conversations',
        { from_v2: 1, conversations: part.map((i) => ({ uid: 'ann', ...person(user(i)), readed_to_msg_seq: 4 })) });
  }

  async activity(pollId) {
    const { votes, edits, settings, listed, messages, users } = this.n;
    await this.each(votes, (i) => [['/poll/vote', { ...big, login_uid: user(i), message_id: pollId, options: [i % 2] }],
      ...(i % 5 === 1 ? [1, 10 * i + 2] : [10 * i + 2, 10 * i + 4]).map((id) =>
        ['/reaction/set', { ...big, login_uid: user(i), message_id: String(id), emoji: '+1' }]),
      ['/message/readed', { ...big, uid: user(i), read_seq: messages + this.n.replies + 1 }]]);
    await this.each(edits, (i) => [['/message/update', { ...big, message_id: String(messages / 2 + i), request_id: `r${i}`,
      expected_version: '0', expected_content_epoch: '0', payload: text('edited') }]]);
    await this.each(settings, (i) => [['/user/revoke_jwts', { uid: user(users / 2 + i) }],
      ['/push/register', { uid: user(users / 2 + i), provider: 'webhook', token: `phone${i}` }],
      ['/retention/set', { ...group(i), max_count: 1_000 }],
      ['/message/send', { from_uid: user(i), ...person('ann'), header: { sync_once: 1 }, payload: text('command') }]]);
    await this.each(1, () => [['/channel/set', { ...live, members: ['ann'], owner: 'ann' }], ['/channel/flags', { ...live, public_read: true, large: true }]]);
    await this.each(listed, (i) => [['/user/block', { uid: 'ann', target_uid: `blocked${i}`, blocked: 1 }],
      ['/user/block_group', { uid: 'ann', ...group(this.n.groups - 1 - i), blocked: 1 }],
      ['/conversation/settings', { uid: 'ann', ...person(user(i)), draft: 'Hello', mute: 1 }],
      ['/channel/bar', { ...live, member_uid: `barred${i}`, barred: 1 }],
      ['/channel/blacklist_add', { ...big, uids: [`denied${i}`] }]]);
  }

  /** Half of the reports are closed. */
  async reports() {
    const ids = [];
    await forAll(range(this.n.reports), async (i) => {
      ids[i] = (await this.node.must('/report/create', { ...big, login_uid: user(i), reason: 'spam', message_id: String(5 * i + 3) })).report_id;
    });
    for (const part of chunks(ids.filter((_, i) => i % 2), 100))
      await this.node.must('/report/resolve', { report_ids: part, actions: [] });
    return ids[0];
  }

  /** Half of the files are those of `ann`. */
  async files() {
    const keys = [];
    await forAll(range(this.n.files), async (i) => {
      const [uid, chat] = [i % 2 ? user(i) : 'ann', group(i)];
      keys[i] = await upload(this.node, uid, chat);
      await this.node.must('/message/send', { ...chat, from_uid: uid, payload: text('', { type: 2, key: keys[i] }) });
    });
    return keys[0];
  }
}

/** Fills an empty node, and returns the ids that the node has chosen. `fileKey` belongs to `group(0)`. */
export async function fill(node, scale, paths) {
  const filler = new Filler(node, scale, paths);
  await filler.users();
  const pollId = await filler.bigGroup();
  await filler.chats();
  await filler.activity(pollId);
  return { pollId, reportId: await filler.reports(), fileKey: await filler.files() };
}
