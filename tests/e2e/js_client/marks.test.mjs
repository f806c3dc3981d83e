// The two ways on which the client reports its marks.
import assert from 'node:assert/strict';
import { after, before, it } from 'node:test';

import WebSocket from 'ws';

import { becomes, chatNode, person, say } from '../support/adapter.mjs';
import { online } from '../support/js_client.mjs';

let node;
before(async () => { node = await chatNode(); });
after(() => node.discard());

/** Lets `uid` read two messages. Returns how often it has used the command and the call. */
async function read(t, uid, change = (text) => text) {
  const used = { commands: 0, calls: 0 };
  class Socket extends WebSocket {
    send(text) {
      const acks = text.split('\n');
      const frame = JSON.parse(acks.pop());
      const payload = atob(frame.params?.payload ?? '');
      if (payload.includes('markRead')) {
        used.commands += 1;
        frame.params.payload = btoa(change(payload));
      }
      super.send([...acks, JSON.stringify(frame)].join('\n'));
    }
  }
  const ann = await online(t, node.url, `ann-${uid}`);
  const reader = await online(t, node.url, uid, { WebSocket: Socket, fetch: (url, request) => {
    used.calls += Number(url.endsWith('/message/readed'));
    return fetch(url, request);
  } });
  reader.on('message', (x) => reader.markRead(x.chat));
  for (const text of ['one', 'two']) {
    const message = await say(ann, person(uid), text);
    await becomes(() => ann.receipt(message)?.read, [uid]);
  }
  assert.equal(reader.summary(person(ann.uid)).unread, 0);
  return used;
}

it('sends its marks on the connection', async (t) => {
  assert.deepEqual(await read(t, 'ben'), { commands: 2, calls: 0 });
});

it('makes calls if the node takes the command as a message, as an earlier release does', async (t) => {
  assert.deepEqual(await read(t, 'cem', (x) => x.replace('markRead', 'unknown')),
    { commands: 1, calls: 2 });
});
