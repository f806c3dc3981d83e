// Tests how the client finds its uid, and that it never acts with the token of another user.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { fetchUnread } from '../build/index.js';
import { uidClaimsOf } from '../build/logic/identity.js';
import { FakeNode, jwt, memory, person, shown } from './fake_node.mjs';

const ben = person('ben');

/** A node with `jwt.uid-claim`. */
function nodeWith(t, claim) {
  const node = new FakeNode(t);
  node.routes['/features'] = (_, token) => ({ uid: uidClaimsOf(token)[claim] });
  node.loginReason = ({ uid, token }) => uid === uidClaimsOf(token)[claim] ? 1 : 2;
  return node;
}

const as = (claims, more) => ({ token: () => jwt(claims), ...more });
const usersIn = (storage) =>
  [...new Set([...storage.values.keys()].flatMap((x) => x.split('"')[1] ?? []))];

const forms = { 'no sub': {}, 'an address in sub': { sub: 'ann@example.com' },
  'another uid in sub': { sub: 'ann' }, 'the uid in sub too': { sub: '42' } };

for (const [name, rest] of Object.entries(forms)) {
  const [ann, other] = [42, 43].map((id) => ({ ...rest, id }));

  it(`logs in, and starts offline from the storage, with ${name}`, async (t) => {
    const [node, storage] = [nodeWith(t, 'id'), memory()];
    const first = await node.start(as(ann, { storage }));
    assert.deepEqual([first.status, first.uid, first.errors], ['online', '42', []]);
    first.cut();
    first.send(ben, 'one');
    await first.close();
    const stranger = await node.start(as(other, { storage, offline: true }));
    assert.deepEqual(shown(stranger, ben), []);
    const second = await node.start(as(ann, { storage, offline: true }));
    assert.deepEqual([second.uid, shown(second, ben)], ['42', ['one sending']]);
    await second.logout();
    assert.equal(storage.values.size, 0);
  });

  it(`ends at the token of another user, with ${name}`, async (t) => {
    const node = nodeWith(t, 'id');
    for (const options of [{}, { offline: true }, { uid: '42' }]) {
      let claims = { ...ann, iat: Date.now() / 1000, exp: Date.now() / 1000 + 10 };
      const chat = await node.start({ token: () => jwt(claims), ...options });
      chat.cut();
      chat.send(ben, 'private');
      claims = other;
      await node.pass(12_000);
      chat.restore();
      await node.pass(3000);
      // With `options.uid`, only the node knows which of two equal claims counts.
      const expected = options.uid && rest.sub === '42' ? 'rejected' : 'other_user';
      assert.deepEqual([chat.status, node.attempts], [expected, []]);
      if (expected === 'other_user')
        await assert.rejects(chat.call('/route', {}), { code: expected });
    }
  });
}

it('keeps what the user has written before the node has ever named the uid', async (t) => {
  const [node, storage] = [nodeWith(t, 'id'), memory()];
  const [ann, other] = [42, 43].map((id) => ({ sub: 'team@example.com', id }));
  const first = await node.start(as(ann, { storage, offline: true }));
  first.send(ben, 'one');
  first.setDraft(ben, 'draft');
  assert.equal(first.uid, '');
  await first.close();

  const stranger = await node.start(as(other, { storage }));
  assert.deepEqual([stranger.status, stranger.chats(), node.attempts, node.drafts.size],
    ['online', [], [], 0]);
  const second = node.open(as(ann, { storage }));
  second.send(ben, 'two');
  await node.pass(3000);
  assert.deepEqual([node.stored, node.drafts.get('ben'), usersIn(storage)],
    [['one', 'two'], 'draft', ['42']]);
});

it('moves the waiting messages of an open page to the uid that the node names', async (t) => {
  const [node, storage] = [nodeWith(t, 'id'), memory()];
  const chat = await node.start(as({ sub: 'ann', id: 42 }, { storage, offline: true }));
  chat.send(ben, 'one');
  node.reasonFor = () => undefined;
  chat.restore();
  await node.pass();
  assert.deepEqual([chat.uid, node.attempts, usersIn(storage)], ['42', ['one'], ['42']]);
});

it('asks for the uid once, and goes on if only other claims change', async (t) => {
  const node = nodeWith(t, 'id');
  let count = 0;
  const chat = await node.start({ token: () => jwt({ id: 'ann', sub: `session ${count += 1}`,
    iat: Date.now() / 1000, exp: Date.now() / 1000 + 10 }) });
  await node.pass(20_000);
  assert.deepEqual([chat.status, count, node.calls.filter(([x]) => x === '/features').length],
    ['online', 3, 1]);
});

it('reads a number in a claim with all its digits', () => {
  const token = `h.${btoa('{"name":"a \\"1\\"","sub":12345678901234567890}')}.s`;
  assert.equal(uidClaimsOf(token).sub, '12345678901234567890');
});

it('counts the unread messages with one call, also without sub', async (t) => {
  const node = nodeWith(t, 'id');
  node.routes['/conversation/unread'] = () => ({ unread: 3 });
  assert.equal(await fetchUnread('http://node', () => jwt({ id: 42 }), { fetch: node.fetchOf() }), 3);
  assert.equal(node.calls.length, 1);
});
