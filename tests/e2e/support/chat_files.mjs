// What a back end does with the files of its groups. It uses only the manager API.
import { putFile } from './file_store.mjs';

export const payloadWith = (key) => btoa(JSON.stringify({ type: 2, url: key }));

export class ChatFiles {
  #groups = 0;

  constructor(node) {
    this.node = node;
  }

  async newGroup(...subscribers) {
    const chat = { channel_id: `files${++this.#groups}`, channel_type: 2 };
    await this.node.must('/channel', { ...chat, subscribers: ['ann', 'ben', ...subscribers] });
    return chat;
  }

  /** Returns undefined if the chat gets no address. */
  async linkOf(chat, key) {
    return (await this.node.must('/file/link', { ...chat, keys: [key] })).files[0]?.url;
  }

  async upload(chat, login_uid = 'ann', tracked = 1) {
    const asked = await this.node.must('/file/upload',
      { ...chat, login_uid, size: 5, content_type: 'image/png', tracked });
    await putFile(asked, 'bytes');
    return { key: asked.key, url: await this.linkOf(chat, asked.key) };
  }

  send(chat, key, from_uid = 'ann') {
    return this.node.must('/message/send', { ...chat, from_uid, payload: payloadWith(key) });
  }

  /** Imports the first message of the chat. */
  import(chat, key) {
    return this.node.post('/import/messages', { channels: [{ ...chat, messages: [{ message_seq: 1,
      message_id: 7001, from_uid: 'ann', timestamp: 1_700_000_000, payload: payloadWith(key) }] }] });
  }

  recall(chat, ...message_seqs) {
    return this.node.must('/message/delete', { ...chat, message_seqs });
  }

  /** Returns the status. */
  async forward(key, from, to, login_uid = 'ann') {
    return (await this.node.post('/file/forward', { ...to, login_uid, key, tracked: 1,
      from_channel_id: from.channel_id, from_channel_type: from.channel_type })).status;
  }

  /**
   * Stores the three kinds of message that did not keep their file below feature level 6. Returns
   * the chat, the file and the sequence number of each.
   */
  async addUncommonUses() {
    const [imported, source, target, shared] = await Promise.all([1, 2, 3, 4].map(() => this.newGroup()));
    const files = await Promise.all([imported, source, shared].map((x) => this.upload(x)));
    await this.import(imported, files[0].key);
    await this.send(source, files[1].key);
    await this.send(target, files[1].key);
    await this.forward(files[1].key, source, target);
    await this.recall(source, 1);
    await this.send(shared, files[2].key);
    await this.recall(shared, 1);
    await this.send(shared, files[2].key, 'bot');
    return [[imported, files[0], 1], [target, files[1], 1], [shared, files[2], 2]];
  }
}
