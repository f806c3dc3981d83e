// Tests that a message marks as read only what its user had seen, and what becomes of unsent ones.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { base64, conversation, row } from './chats.mjs';
import { FakeNode, memory, person } from './fake_node.mjs';

const ann = person('ann');

/** Has a chat with ann, which is unread after `readTo`. */
class ReadingNode extends FakeNode {
  readTo = 0;
  /** For each stored SEND, whether it had `keepUnread`. */
  kept = [];

  constructor(t) {
    super(t);
    this.routes['/features'] = () => ({ marks: 1 });
    this.routes['/conversations/delete'] = () => this.rows.delete('ann') || {};
    this.routes['/conversation/sync'] = () => ({ removed: [], cursor: 'c', more: 0,
      conversations: [...this.rows].map(([id, rows]) => conversation(rows.length,
        { channel_id: id, channel_type: 1, recents: rows.slice(-1), readed_to_msg_seq: this.readTo,
          unread: rows.slice(this.readTo).filter((x) => x.from_uid !== 'me').length })) });
  }

  write(pushes) {
    const rows = this.rows.get('ann') ?? [];
    this.rows.set('ann', [...rows, row(rows.length + 1, undefined, { from_uid: 'ann' })]);
    if (pushes) this.push(rows.length + 1);
  }

  answer(method, params) {
    const result = super.answer(method, params);
    if (method !== 'send') return result;
    if (params.header.noPersist) {
      this.readTo = Math.max(this.readTo, JSON.parse(atob(params.payload)).param.channels[0].read_seq);
      const [{ unread }] = this.routes['/conversation/sync']().conversations;
      const param = { channel_id: 'ann', channel_type: 1, unread, readed_to_msg_seq: this.readTo, deleted_to_seq: 0 };
      setTimeout(() => this.push(0, { header: { noPersist: true }, fromUid: '',
        payload: base64(JSON.stringify({ type: 99, cmd: 'unreadClear', param })) }), 100);
      return { ...result, messageSeq: 1 };
    }
    if (result.reasonCode === 1) {
      this.kept.push(!!params.header.keepUnread);
      if (params.header.keepUnread) this.rows.get(params.channelId).at(-1).header = { keep_unread: 1 };
      else this.readTo = result.messageSeq;
    }
    return result;
  }
}

it('reads a chat with an answer, without a flag', async (t) => {
  const node = new ReadingNode(t);
  const chat = await node.start();
  node.write(true);
  await node.pass();
  chat.send(ann, 'one');
  chat.send(ann, 'two');
  await node.pass(3000);
  assert.deepEqual([node.kept, chat.unread()], [[false, false], 0]);
});

for (const reloads of [false, true]) {
  it(`leaves unread what has come while a message waited${reloads ? ' for a new page' : ''}`, async (t) => {
    const [node, storage] = [new ReadingNode(t), memory()];
    node.write();
    let chat = await node.start({ storage });
    if (reloads) chat.markRead(ann);
    await node.pass(3000);
    chat.cut();
    chat.send(ann, 'offline');
    await node.pass();
    node.write();
    if (reloads) {
      void chat.close();
      chat = node.open({ storage });
    }
    chat.restore();
    await node.pass(5000);
    assert.deepEqual([node.kept, node.readTo, chat.unread()], [[true], 1, 1]);
  });
}

it('leaves unread what has come before a retry', async (t) => {
  const node = new ReadingNode(t);
  node.write();
  const chat = await node.start();
  node.reasonFor = () => 22;
  chat.send(ann, 'slow');
  await node.pass(100);
  node.write(true);
  node.reasonFor = () => 1;
  await node.pass(5000);
  assert.deepEqual([node.kept, node.readTo, chat.unread()], [[true], 1, 1]);
});

it('reads nothing with a forward, and forwards a poll with its options', async (t) => {
  const node = new ReadingNode(t);
  node.rows.set('ann', [row(1, undefined,
    { from_uid: 'ann', payload: base64('{"type":1,"content":"When?","poll":{"options":["a","b"]}}') })]);
  const chat = await node.start();
  const copy = await chat.forward(chat.summary(ann).last, ann);
  await node.pass(5000);
  assert.deepEqual([copy.text, node.kept, node.readTo, chat.unread()], ['When?\n• a\n• b', [true], 0, 1]);
});

it('lists a failed message as unsent, and deletes it with its chat', async (t) => {
  const [node, storage] = [new ReadingNode(t), memory()];
  const chat = await node.start({ storage });
  node.reasonFor = () => 4;
  chat.send(ann, 'rejected');
  await node.pass();
  assert.deepEqual([chat.unsent().map((x) => x.text), chat.chats().length], [['rejected'], 1]);
  await chat.deleteChat(ann);
  await node.pass();
  assert.deepEqual([chat.unsent(), chat.chats(), (await node.start({ storage })).chats()], [[], [], []]);
});
