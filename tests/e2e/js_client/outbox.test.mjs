// Tests the outbox, drafts and quotes of both packages against a node with `moderation.on`.
import assert from 'node:assert/strict';
import { after, before, describe, it } from 'node:test';

import * as adapter from '../support/adapter.mjs';
import * as client from '../support/js_client.mjs';
import { settle } from '../support/settle.mjs';
import { settleChats } from '../support/settle_chats.mjs';
import { Browser, Tab } from '../support/tabs.mjs';

const { becomes, chatNode, numbered, person, say } = adapter;

describe('a public service', { concurrency: true }, () => {
  let node;
  before(async () => { node = await chatNode('--moderation.on=true'); });
  after(() => node.discard());

  const stored = async (uid, peer) =>
    (await node.history(uid, peer, 1)).map((x) => JSON.parse(atob(x.payload)).content);
  const storage = () => new Browser().storageOf({}, new Promise(() => {}));

  for (const [name, { online, start }] of Object.entries({ client, adapter })) {
    it(`takes two lines to each of 70 people from the ${name}`, async (t) => {
      const [uid, peers] = [`many-${name}`, numbered(name, 70)];
      await Promise.all(peers.map((x) => node.must('/message/send',
        { from_uid: x, channel_id: uid, channel_type: 1, payload: btoa('{"content":"hi"}') })));
      await settle(node);
      const chat = await online(t, node.url, uid, name === 'client' ? { storage: storage() } : {});
      const closed = { id: 'no-member', type: 2 };
      for (const [i, x] of peers.entries()) {
        ['one', 'two'].forEach((text) => chat.send(person(x), text));
        if (i === 40)
          chat.send(closed, 'rejected');
      }
      await becomes(() => chat.heard.length, 140, 180_000);
      for (const x of peers)
        assert.deepEqual(await stored(uid, x), ['hi', 'one', 'two']);
      assert.deepEqual([chat.timeline(closed).messages[0].reason, chat.statuses], [3, ['online']]);
    });

    it(`gets no discarded and no held message from the ${name}`, async (t) => {
      const uid = `waits-${name}`;
      let offline = true;
      const chat = start(t, node.url, uid, { confirmAfterMs: 3_600_000,
        fetch: (...args) => offline ? Promise.reject(new Error('offline')) : fetch(...args) });
      const now = Date.now();
      const clock = t.mock.method(Date, 'now', () => now - 7_200_000);
      const old = chat.send(person('ben'), 'old');
      clock.mock.restore();
      assert.equal(await chat.discard(chat.send(person('ben'), 'discarded')), 'discarded');
      offline = false;
      await say(chat, person('ben'), 'new');
      await settleChats(node, [chat]);
      assert.deepEqual(await stored(uid, 'ben'), ['new']);
      chat.resend(old);
      await becomes(() => stored(uid, 'ben'), ['new', 'old']);
    });
  }

  it('keeps a newer draft when a phone comes back with an old one', async (t) => {
    const [browser, ben] = [new Browser(), person('ben')];
    const phone = new Tab(t, browser, node.url, 'ann', { offline: true });
    phone.chat.setDraft(ben, 'old');
    await becomes(() => browser.values.size, 1);
    await phone.crash();
    const computer = await client.online(t, node.url, 'ann');
    computer.setDraft(ben, 'new');
    const onNode = async () => (await computer.call('/conversation/drafts', {})).drafts[0]?.draft;
    await becomes(onNode, 'new');
    const { chat } = await Tab.online(t, browser, node.url, 'ann');
    assert.equal(chat.summary(ben).draft, 'new\nold');
    await chat.close();
    assert.equal(await onNode(), 'new');
  });

  it('gives a quoted message only to its readers, with its edits and its recall', async (t) => {
    const [cem, dan, eva] = await Promise.all(
      ['cem', 'dan', 'eva'].map((x) => client.online(t, node.url, x)));
    const team = await cem.createGroup('Team', ['dan']);
    const quoted = await say(cem, team, 'first');
    await say(cem, team, 'second');
    await becomes(() => dan.summary(team).last?.text, 'second');
    const view = (chat) => [quoted.seq, 99].map((x) => chat.message(team, x))
      .map((x) => x ? [x.from, x.text, x.recalled] : String(x));
    await becomes(() => [dan, eva].map(view), [[['cem', 'first', false], 'null'], ['null', 'null']]);
    await cem.edit(quoted, 'edited');
    await becomes(() => view(dan)[0], ['cem', 'edited', false]);
    await cem.recall(quoted);
    await becomes(() => view(dan)[0], ['cem', '', true]);
    await cem.removeMembers(team, ['dan']);
    await becomes(() => view(dan)[0], 'null');
  });
});
