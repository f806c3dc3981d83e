// A fake node that has threads in the chat with `ann`. A test can delay its responses.
import { conversation, row } from './chats.mjs';
import { FakeNode } from './fake_node.mjs';

export class FakeThreads extends FakeNode {
  all = [];
  hiddenTo = 0;
  /** Further fields of the chat's row. */
  summary = {};
  epoch = 0;
  /** Returns how long a request or a response is under way. */
  delayMs = () => 0;

  constructor(t) {
    super(t);
    const routes = {
      '/features': () => ({ uid: 'me' }),
      '/channel/get': () => ({ channels: [] }),
      '/conversation/sync': (x) => ({ removed: [], cursor: `c${this.epoch}`, more: 0,
        ...(x.cursor && x.cursor !== `c${this.epoch}` && { reset: 1, reset_reason: 'content_epoch' }),
        conversations: [conversation(this.all.length, { channel_id: 'ann', channel_type: 1,
          recents: this.read().slice(-x.msg_count), extra_version: this.extras.length,
          hidden_to_seq: this.hiddenTo, ...this.summary })] }),
      '/conversation/page': () => routes['/conversation/sync']({ msg_count: 1 }),
      '/messages': (x) => ({ messages: this.read((seq) => x.message_seqs.includes(seq)) }),
      '/channel/messagesync': (x) => this.history(x),
      '/message/extra/sync': this.routes['/message/extra/sync'],
      '/message/thread': (x) => this.thread(x),
    };
    const travel = (ms = this.delayMs()) => ms && new Promise((go) => setTimeout(go, ms));
    for (const [path, respond] of Object.entries(routes)) {
      this.routes[path] = async (body) => {
        await travel();
        const response = Response.json(respond(body), { headers: { 'X-WK-Content-Epoch': this.epoch } });
        await travel();
        return response;
      };
    }
  }

  /** Stores a message that answers `parent`, if that is not 0. Returns its sequence number. */
  add(parent = 0, { id = `70${parent}`, pushes = true } = {}) {
    const seq = this.all.length + 1;
    const isReply = parent > this.hiddenTo && `${id}` === `70${parent}`;
    const reply = parent ? { message_seq: parent, message_id: id } : undefined;
    this.all.push(row(seq, { type: 1, content: `text ${seq}`, reply },
      isReply ? { thread_root_seq: this.all[parent - 1].thread_root_seq ?? parent } : {}));
    if (pushes && this.socket?.onmessage)
      this.push(seq, { messageId: `70${seq}`, payload: this.all[seq - 1].payload });
    return seq;
  }

  recall(seq) {
    Object.assign(this.all[seq - 1], { is_deleted: 1, payload: '' });
    this.extras.push({ message_seq: seq, revoke: 1 });
  }

  /** Restores a backup that ends with `seq`. Other messages then take the numbers after it. */
  restoreTo(seq) {
    this.epoch += 1;
    this.all.slice(seq).forEach((x) => Object.assign(x, { message_idstr: `80${x.message_seq}` }));
  }

  /** Replaces a payload by one without a quote. */
  edit(seq) {
    if (this.all[seq - 1].is_deleted)
      return;
    const version = this.extras.push({ message_seq: seq });
    Object.assign(this.all[seq - 1], row(seq, `edit ${version}`, { version }));
  }

  repliesOf(root) {
    return this.all.slice(this.hiddenTo).filter((x) => x.thread_root_seq === root && !x.is_deleted);
  }

  read(wants = () => true) {
    return this.all.slice(this.hiddenTo).filter((x) => wants(x.message_seq)).map((x) => {
      const count = this.repliesOf(x.message_seq).length;
      const last = count && this.all.findLast((y) => y.thread_root_seq === x.message_seq);
      return count ? { ...x, reply_count: count, last_reply_seq: last.message_seq } : x;
    });
  }

  history({ start_message_seq: start, pull_mode: isForward, limit }) {
    const rows = this.read((seq) => isForward ? seq >= start : !start || seq <= start);
    return { messages: isForward ? rows.slice(0, limit) : rows.slice(-limit), more: +(rows.length > limit) };
  }

  thread({ message_seq: seq, after_seq: after, limit }) {
    const root = this.all[seq - 1]?.thread_root_seq ?? seq;
    const rest = this.repliesOf(root).filter((x) => x.message_seq > after);
    const messages = rest.slice(0, limit);
    return { root_seq: root, root: this.read((x) => x === root)[0], messages,
      reply_count: this.repliesOf(root).length, more: +(rest.length > limit),
      next_after_seq: messages.at(-1)?.message_seq ?? after };
  }

  /** Returns the paths of the calls that have read messages since the last time. */
  takeReads() {
    return this.calls.splice(0).map(([x]) => x).filter((x) => /messages|thread/.test(x));
  }
}
