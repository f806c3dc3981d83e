// The two ways on which the client reports its marks, and the receipts that follow.
import assert from 'node:assert/strict';
import { after, before, it } from 'node:test';

import WebSocket from 'ws';

import { becomes, chatNode, person, say } from '../support/adapter.mjs';
import { online, start } from '../support/js_client.mjs';
import { settleChats } from '../support/settle_chats.mjs';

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
  await settleChats(node, [reader]);
  assert.equal(reader.summary(person(ann.uid)).unread, 0);
  return used;
}

it('sends its marks on the connection', async (t) => {
  assert.deepEqual(await read(t, 'ben'), { commands: 2, calls: 0 });
});

it('makes calls if the command fails', async (t) => {
  assert.deepEqual(await read(t, 'cem', (x) => x.replace('markRead', 'unknown')),
    { commands: 2, calls: 2 });
});

it('loads receipts after a sync only if their notice was lost', async (t) => {
  const line = { loses: false, loads: 0 };
  class Socket extends WebSocket {
    emit(name, data, ...more) {
      const [, payload = ''] = (name === 'message' && /"payload":"([^"]*)"/.exec(data)) || [];
      return (line.loses && atob(payload).includes('syncReceipts')) || super.emit(name, data, ...more);
    }
  }
  const dan = await online(t, node.url, 'dan', { WebSocket: Socket, fetch: (url, request) => {
    line.loads += Number(url.endsWith('/channel/receipts'));
    return fetch(url, request);
  } });
  const eve = await online(t, node.url, 'eve');
  const stored = async () => (await node.must('/channel/receipts',
    { login_uid: 'dan', channel_id: 'eve', channel_type: 1 })).receipts.find((x) => x.uid === 'eve');
  const settleBoth = () => settleChats(node, [dan, eve], { timersOf: ['notices'] });
  /** Lets `eve` read a message, and then causes a sync. Returns the loads that this needs. */
  const loadsFor = async (message) => {
    await settleBoth();
    eve.markRead(person('dan'));
    await settleBoth();
    assert.deepEqual([(await stored()).read_seq, dan.receipt(message).read],
      [message.seq, line.loses ? [] : ['eve']]);
    line.loads = 0;
    await node.must('/conversation/settings',
      { uid: 'dan', channel_id: 'eve', channel_type: 1, draft: message.text });
    dan.refresh();
    await settleBoth();
    dan.receipt(message); // Only a receipt that is shown gets loaded.
    await settleBoth();
    assert.deepEqual([dan.summary(person('eve')).draft, dan.receipt(message).read], [message.text, ['eve']]);
    return line.loads;
  };
  const first = await say(dan, person('eve'), 'one');
  await settleBoth();
  await becomes(() => dan.receipt(first)?.read, []);
  await becomes(() => dan.receipt(first).delivered, ['eve']);
  assert.equal(await loadsFor(first), 0);
  line.loses = true;
  assert.equal(await loadsFor(await say(dan, person('eve'), 'two')), 1);
});

it('reads nothing with a message that has waited for the login, or with a forward', async (t) => {
  const alice = await online(t, node.url, 'alice');
  const question = await say(alice, person('bob'), 'Are you there?');
  const bob = start(t, node.url, 'bob');
  const waited = bob.send(person('alice'), 'Written before');
  await becomes(() => alice.heard.at(-1).text, waited.text);
  await bob.forward(waited, person('alice'));
  await becomes(() => alice.receipt(question)?.delivered, ['bob']);
  await settleChats(node, [alice, bob]);
  const fresh = await online(t, node.url, 'bob');
  assert.deepEqual([alice.heard.length, alice.receipt(question).read, bob.unread(), fresh.unread()], [3, [], 1, 1]);
});
