import assert from 'node:assert/strict';
import { test } from 'node:test';

import { ClientApi } from '../build/api.js';
import { Blocks } from '../build/logic/blocks.js';
import { HiddenSenders } from '../build/logic/hidden_senders.js';
import { LogoLinks } from '../build/logic/logo_links.js';
import { Account } from '../build/sync/account.js';
import { chatState, conversation, message, row } from './chats.mjs';

const users = (...uids) => uids.map((uid) => ({ uid, name: uid, logo: '' }));

test('a block marks messages and quotes, and its end removes the marks', () => {
  const blocks = new Blocks();
  const own = message(1, { type: 1, content: 'hey', mention: { all: 1 } });
  const reply = message(2, { type: 1, reply: { message_seq: 1, from_uid: 'ann' } }, { from_uid: 'ben' });
  assert.equal(blocks.replace(users('ann')), true);
  assert.equal(blocks.replace(users('ann')), false);
  assert.deepEqual([blocks.mark(own).blocked, blocks.mark(own).mentionsMe], [true, false]);
  assert.equal(blocks.mark(own), blocks.mark(own));
  assert.deepEqual([blocks.mark(reply).blocked, blocks.mark(reply).reply.blocked], [false, true]);
  blocks.replace([]);
  assert.equal(blocks.mark(own), own);
  assert.deepEqual([own.blocked, own.mentionsMe], [false, true]);
});

test('a sender stays without a name in one chat, until a later message or the members say more', () => {
  const hidden = new HiddenSenders();
  const [early, silenced, later] = [message(1), message(2, 'hi', { from_hidden: 1 }), message(3)];
  const isHiddenAfter = (x) => (hidden.noteMessage(x), hidden.has(x.chat, 'ann'));
  assert.deepEqual([early, silenced, early, later, silenced].map(isHiddenAfter), [false, true, true, false, false]);
  hidden.noteMember(later.chat, { uid: 'ann', silenced: true });
  assert.deepEqual([isHiddenAfter(later), hidden.has({ id: 'other', type: 2 }, 'ann')], [true, false]);
  hidden.noteMember(later.chat, { uid: 'ann', silenced: false });
  assert.equal(isHiddenAfter(silenced), false);
});

test('the reactions and the mentions of a blocked user are left out', () => {
  const blocks = new Blocks();
  const reactions = [{ emoji: 'a', uids: ['ann'] }, { emoji: 'b', uids: ['ann', 'ben'] }];
  blocks.replace(users('ann'));
  assert.deepEqual(blocks.filter(reactions), [{ emoji: 'b', uids: ['ben'] }]);
  assert.equal(blocks.filter(reactions), blocks.filter(reactions));
  const { state } = chatState(2);
  state.report(conversation(0), true);
  state.receive(message(1, { type: 1, mention: { all: 1 } }));
  assert.deepEqual(state.mentions.after(0), [{ id: '701', seq: 1 }]);
  assert.deepEqual(state.mentions.after(0, (uid) => blocks.has(uid)), []);
});

test('a shortened message is only a preview, and never replaces the whole one', () => {
  const { state, heard } = chatState();
  const short = conversation(1, { recents: [row(1, 'sta', { payload_size: 5000 })] });
  state.report(short, false);
  assert.deepEqual([state.last.text, state.last.shortened, heard], ['sta', true, []]);
  assert.equal(state.sequencer.hasGap, true);
  state.receive(message(1, 'start and rest'));
  state.report(short, false);
  assert.deepEqual([state.last.text, state.last.shortened], ['start and rest', undefined]);
  assert.deepEqual(heard.map((x) => x.text), ['start and rest']);
});

test('the address of a picture stays until it is renewed', () => {
  const links = new LogoLinks();
  const take = (logo, url, now) => links.take({ id: 'ann', type: 1 }, { logo, logo_url: url }, now);
  assert.deepEqual(take('https://x', undefined, 0), {});
  assert.deepEqual([take('k', 'a', 1000), take('k', 'b', 2000), take('other', 'c', 3000)],
    [{ logoUrl: 'a' }, { logoUrl: 'a' }, { logoUrl: 'c' }]);
  assert.deepEqual([links.expire(40 * 60_000), links.expire(50 * 60_000)], [false, true]);
  assert.deepEqual(take('k', 'd', 50 * 60_000), { logoUrl: 'd' });
});

function accountWith(call) {
  const account = new Account({ call, takeFeatures() {} }, { changed() {}, failed: assert.ifError },
    { onBlocks() {}, onDrafts() {} });
  account.outdate('features', 'blocks');
  return account;
}

test('a list of blocks from before a change cannot undo it', async () => {
  let lists = 0;
  const account = accountWith(async (path, { after }) => {
    if (path === '/features')
      return { blocks: 1 };
    lists += 1;
    if (lists === 1) {
      account.noteBlock('ben', true);
      return { blocks: [], more: 0 };
    }
    assert.equal(account.blocks.has('ben'), true);
    return after ? { blocks: users('ben'), more: 0 } : { blocks: users('ann'), more: 1 };
  });
  await account.refresh();
  assert.deepEqual(account.blocks.all, users('ann', 'ben'));
});

test('a call waits as long as Retry-After says, or fails at once if that is too long', async () => {
  const waits = [];
  const seconds = ['7', '600'];
  const fetch = async () =>
    new Response('{}', { status: 429, headers: { 'Retry-After': seconds.shift() } });
  const api = new ClientApi(['http://node'], () => 'token', { uid: 'me', fetch });
  api.sleep = async (ms) => waits.push(ms);
  await assert.rejects(api.call('/route', {}), { status: 429, retryAfterMs: 600_000 });
  api.close();
  assert.deepEqual(waits, [7000]);
});
