// Changes some groups through the manager API, and keeps a model of what they must then show.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';

import { eventually } from './node_process.mjs';

/**
 * @typedef {import('./node_process.mjs').NodeProcess} NodeProcess
 * @typedef {{ id: string, from: string, text: string, file?: string, reactions?: Record<string, string>,
 *   votes?: Record<string, number> }} Shown
 * @typedef {Record<string, Shown[]>} Chats The messages of each group. An erased one has none.
 */

/** @param {string} id */
const group = (id) => ({ channel_id: id, channel_type: 2 });

/** Returns a time that is later than all earlier changes, and earlier than all later ones. */
export async function momentNow() {
  /** @param {number} ms */
  const after = (ms) => eventually(() => Date.now() > ms && Date.now(), 'the next millisecond');
  const res = await after(Date.now());
  await after(res);
  return res;
}

/**
 * Returns what the groups with these ids show, with the content of their files.
 * @param {NodeProcess} node
 * @param {string[]} ids
 * @returns {Promise<Chats>}
 */
export async function readChats(node, ids) {
  const fileOf = async (id, key) => {
    const { files } = await node.must('/file/link', { ...group(id), login_uid: 'reader', keys: [key] });
    return (await fetch(files[0].url)).text();
  };
  const votesOf = async (id, { message_idstr: message_id, poll }) => {
    const { voters } = await node.must('/poll/voters', { ...group(id), message_id });
    assert.deepEqual(poll.counts, [0, 1].map((i) => voters.filter((x) => x.options.includes(i)).length));
    return Object.fromEntries(voters.map((x) => [x.uid, x.options[0]]));
  };
  const shown = async (id, x) => {
    const text = atob(x.payload);
    const { key } = JSON.parse(text);
    return { id: x.message_idstr, from: x.from_uid, text, ...key && { file: await fileOf(id, key) },
      ...x.reactions && { reactions: Object.fromEntries(x.reactions.map((y) => [y.uid, y.emoji])) },
      ...x.poll && { votes: await votesOf(id, x) } };
  };
  // An erased group has no members, so the node rejects its reader.
  const historyOf = (id) => node.history('reader', id, 2)
    .catch((e) => (/channel_not_accessible/.test(e.message) ? [] : Promise.reject(e)));
  return Object.fromEntries(await Promise.all(ids.map(async (id) => [id, await Promise.all(
    (await historyOf(id)).filter((x) => x.payload).map((x) => shown(id, x)))])));
}

export class ModelledChats {
  /** @type {Chats} */
  chats = {};
  /** @type {string[]} The groups that are not erased. */
  groups = [];
  /** @type {string[]} */
  users = [];
  /** @type {Map<string, number>} The versions of the edited messages. */
  versions = new Map();
  count = 0;

  /**
   * @param {NodeProcess} node
   * @param {<T>(all: T[]) => T} pick Returns a random item.
   */
  constructor(node, pick) {
    this.node = node;
    this.pick = pick;
  }

  async addGroup() {
    const id = `g${++this.count}`;
    await this.node.must('/channel', { ...group(id), subscribers: ['reader', ...this.users] });
    this.groups.push(id);
    this.chats[id] = [];
  }

  async addUser() {
    const uid = `u${++this.count}`;
    await this.node.addUsers(uid);
    for (const id of this.groups)
      await this.node.must('/channel/subscriber_add', { ...group(id), subscribers: [uid] });
    this.users.push(uid);
  }

  /** @param {object} more */
  nextText(more = {}) {
    return JSON.stringify({ type: 1, content: `text ${++this.count}`, ...more });
  }

  /** @param {{ key?: string, file?: string, poll?: object }} attached */
  async send(id = this.pick(this.groups), from = this.pick(this.users), { key, file, poll } = {}) {
    const text = this.nextText({ key, poll });
    const { data } = await this.node.must('/message/send', { ...group(id), from_uid: from, payload: btoa(text) });
    const x = { id: data.message_idstr, from, text, ...file && { file } };
    this.chats[id].push(x);
  }

  async sendFile() {
    const [id, from] = [this.pick(this.groups), this.pick(this.users)];
    const file = randomBytes(this.pick([10, 1_000, 30_000])).toString('hex');
    const { key, url, headers } = await this.node.must('/file/upload',
      { ...group(id), login_uid: from, size: file.length, content_type: 'image/png', tracked: 1 });
    assert.ok((await fetch(url, { method: 'PUT', headers, body: file })).ok);
    await this.send(id, from, { key, file });
  }

  /** Returns a random message and its group. It sends one if that group has none. */
  async anyMessage() {
    const id = this.pick(this.groups);
    if (this.chats[id].length === 0)
      await this.send(id);
    return { id, x: this.pick(this.chats[id]) };
  }

  async react() {
    const { id, x } = await this.anyMessage();
    const [login_uid, emoji] = [this.pick(this.users), this.pick(['a', 'b'])];
    await this.node.must('/reaction/set', { ...group(id), message_id: x.id, login_uid, emoji });
    x.reactions = { ...x.reactions, [login_uid]: emoji };
  }

  /** Before `upgrade finalize`, a poll stays a text. */
  async sendPoll(id = this.pick(this.groups)) {
    await this.send(id, undefined, { poll: { options: ['Yes', 'No'] } });
    if ((await this.node.must('/messages', { ...group(id), message_ids: [this.chats[id].at(-1).id] })).messages[0].poll)
      this.chats[id].at(-1).votes = {};
  }

  /** It first sends a poll if the group has none. */
  async vote() {
    const id = this.pick(this.groups);
    if (!this.chats[id].some((x) => x.votes))
      await this.sendPoll(id);
    const x = this.chats[id].findLast((y) => y.votes);
    const [login_uid, option] = [this.pick(this.users), this.pick([0, 1])];
    if (!x)
      return;
    await this.node.must('/poll/vote', { ...group(id), message_id: x.id, login_uid, options: [option] });
    x.votes[login_uid] = option;
  }

  async edit() {
    const { id, x } = await this.anyMessage();
    if (x.text.includes('"poll"'))
      return;
    const version = this.versions.get(x.id) ?? 0;
    this.versions.set(x.id, version + 1);
    x.text = this.nextText();
    delete x.file;
    await this.node.must('/message/update', { ...group(id), login_uid: x.from, message_id: x.id,
      expected_version: String(version), expected_content_epoch: '0', request_id: `r${this.count}`,
      payload: btoa(x.text) });
  }

  async recall() {
    const { id, x } = await this.anyMessage();
    await this.node.must('/message/delete', { ...group(id), message_ids: [x.id] });
    this.chats[id] = this.chats[id].filter((y) => y !== x);
  }

  async eraseUser() {
    const uid = this.pick(this.users);
    await this.node.erase(uid);
    this.users = this.users.filter((x) => x !== uid);
    for (const id of this.groups)
      this.chats[id] = this.chats[id].filter((x) => x.from !== uid);
    for (const x of Object.values(this.chats).flat()) {
      delete x.votes?.[uid];
      delete x.reactions?.[uid];
      if (Object.keys(x.reactions ?? {}).length === 0)
        delete x.reactions;
    }
    await this.addUser();
  }

  async eraseGroup() {
    const id = this.pick(this.groups);
    assert.ok([200, 202].includes((await this.node.post('/channel/erase', group(id))).status));
    this.groups = this.groups.filter((x) => x !== id);
    this.chats[id] = [];
    await this.addGroup();
  }

  /**
   * Kills and restarts the node during some sends. The model then gets their order, and the
   * unacknowledged messages that the node has stored.
   * @param {() => Promise<void>} restart
   */
  async killDuringSends(restart) {
    const id = this.pick(this.groups);
    const sends = Array.from({ length: 8 }, () => this.send(id));
    const ended = Promise.allSettled(sends);
    await Promise.any(sends);
    await this.node.kill();
    await ended;
    await restart();
    const found = (await readChats(this.node, [id]))[id];
    for (const x of this.chats[id])
      assert.deepEqual(found.find((y) => y.id === x.id), x);
    this.chats[id] = found;
  }
}
