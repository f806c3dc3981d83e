// A device that keeps a copy of a user's chats, and reads again only what the
// cursor of /conversation/sync names.
import assert from 'node:assert/strict';

const keyOf = (x) => `${x.channel_type}/${x.channel_id}`;
const contentOf = (payload) => JSON.parse(Buffer.from(payload, 'base64')).content;

/** Returns the text of a history row, with that of its stream once it has ended. */
const textOf = (x) => x.end ? Buffer.from(x.stream_data, 'base64').toString() : contentOf(x.payload);

export class Device {
  cursor = '';
  chats = new Map();
  resets = 0;

  /** `call(path, body)` resolves to the body of a response with status 200. */
  constructor(uid, call) {
    this.uid = uid;
    this.call = call;
  }

  /** Reads one page. Resolves to true if more follow. */
  async page(size) {
    const res = await this.call('/conversation/sync',
      { uid: this.uid, cursor: this.cursor, msg_count: 1, page_size: size });
    assert.ok(res.conversations.length + res.removed.length <= size);
    if (res.reset) {
      this.chats.clear();
      ++this.resets;
    }
    res.removed.forEach((x) => this.chats.delete(keyOf(x)));
    await Promise.all(res.conversations.map((x) => this.update(x)));
    this.cursor = res.cursor;
    return res.more === 1;
  }

  async round(size = 100) {
    while (await this.page(size));
  }

  async update({ changes, ...row }) {
    const old = this.chats.get(keyOf(row));
    const chat = old?.row.deleted_to_seq <= row.deleted_to_seq ? old
      : { messages: new Map(), last: 0, extraVersion: 0, isNew: true };
    this.chats.set(keyOf(row), chat);
    const named = { login_uid: this.uid, channel_id: row.channel_id,
      channel_type: row.channel_type };
    chat.row = row;
    if (chat.isNew || changes.includes('messages'))
      await this.readMessages(chat, named);
    if (!chat.isNew && changes.includes('extras'))
      await this.readExtras(chat, named);
    if (chat.isNew || changes.includes('profile'))
      chat.name = (await this.call('/channel/get',
        { login_uid: this.uid, channels: [named] })).channels[0].name;
    if ((chat.isNew || changes.includes('members')) && row.channel_type !== 1)
      chat.members = (await this.call('/channel/members', named)).members
        .map((x) => `${x.uid} ${x.role}`);
    if (chat.isNew)
      chat.extraVersion = row.extra_version;
    chat.isNew = false;
    for (const seq of chat.messages.keys())
      if (seq <= Math.max(row.hidden_to_seq, row.deleted_to_seq))
        chat.messages.delete(seq);
  }

  async readMessages(chat, named) {
    const { messages } = await this.call('/channel/messagesync',
      { ...named, start_message_seq: chat.last + 1, pull_mode: 1, limit: 1_000 });
    for (const x of messages) {
      chat.messages.set(x.message_seq, textOf(x));
      chat.last = Math.max(chat.last, x.message_seq);
    }
  }

  async readExtras(chat, named) {
    for (let more = 1; more;) {
      const res = await this.call('/message/extra/sync',
        { ...named, extra_version: chat.extraVersion, limit: 2 });
      for (const x of res.extras.filter((one) => chat.messages.has(one.message_seq))) {
        if (x.revoke)
          chat.messages.delete(x.message_seq);
        else
          chat.messages.set(x.message_seq, contentOf(x.content_edit));
      }
      ({ more, extra_version: chat.extraVersion } = res);
    }
  }

  /** Returns everything that the device would show. */
  state() {
    return Object.fromEntries([...this.chats].map(([key, x]) =>
      [key, { row: x.row, name: x.name, members: x.members,
        messages: Object.fromEntries(x.messages) }]));
  }
}
