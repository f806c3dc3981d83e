// When the client reads the feed of reactions.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import WebSocket from 'ws';

import { chatNode, person, say } from '../support/adapter.mjs';
import { online } from '../support/js_client.mjs';
import { settleChats } from '../support/settle_chats.mjs';

it('calls only after a lost notice, and after one without rows', async (t) => {
  const node = await chatNode();
  t.after(() => node.discard());
  const line = { calls: 0, change: {} };
  class Socket extends WebSocket {
    emit(name, data, ...more) {
      if (name !== 'message') return super.emit(name, data, ...more);
      const text = String(data).replaceAll(/(?<="payload":")[^"]*/g, (payload) => {
        const x = JSON.parse(atob(payload));
        return x.cmd === 'syncMessageReaction' ? btoa(JSON.stringify({ ...x, ...line.change })) : payload;
      });
      return super.emit(name, Buffer.from(text), ...more);
    }
  }
  const ann = await online(t, node.url, 'ann', { WebSocket: Socket, fetch: (url, request) => {
    line.calls += Number(url.endsWith('/reaction/sync'));
    return fetch(url, request);
  } });
  const message = await say(ann, person('ben'), 'hi');
  await settleChats(node, [ann], { timersOf: ['notices'] });
  const react = async (emoji, change) => {
    Object.assign(line, { calls: 0, change });
    await node.must('/reaction/set',
      { login_uid: 'ben', channel_id: 'ann', channel_type: 1, message_id: message.id, emoji });
    await settleChats(node, [ann], { timersOf: ['notices'] });
    return [ann.reactions(message)[0]?.emoji, line.calls];
  };
  assert.deepEqual(await react('a'), ['a', 0]);
  assert.deepEqual(await react('b', { cmd: 'lost' }), ['a', 0]);
  assert.deepEqual(await react('c'), ['c', 1]);
  // A notice can name only the chat.
  assert.deepEqual(await react('d', { feed: undefined }), ['d', 1]);
  assert.deepEqual(await react(''), [undefined, 0]);
});
