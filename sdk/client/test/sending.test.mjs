// Tests the outbox and the renewal of tokens.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { ackWaitMs, Outbox, rateLimit, systemError } from '../build/logic/outbox.js';
import { claimsOf, lifeOf, Tokens } from '../build/logic/tokens.js';

const taken = (outbox, now) => outbox.take(now).map((x) => x.clientSeq);

it('resends in the order of numbers, not of strings', () => {
  const outbox = new Outbox();
  const all = Array.from({ length: 12 }, (_, i) => i + 1);
  all.forEach((clientSeq) => outbox.add(`chat ${clientSeq}`, { clientSeq }));
  assert.deepEqual([taken(outbox, 0), taken(outbox, 1)], [all, []]);
  outbox.restart();
  assert.deepEqual(taken(outbox, 2), all);
});

it('lets no message overtake one that is retried', () => {
  const outbox = new Outbox();
  [1, 2].forEach((clientSeq) => outbox.add('a', { clientSeq }));
  assert.deepEqual(taken(outbox, 0), [1]);
  assert.equal(outbox.retries(1, rateLimit, 0), true);
  assert.deepEqual([taken(outbox, 0), taken(outbox, 250)], [[], [1]]);
  assert.equal(outbox.retries(1, 4, 250), false);
  outbox.remove(1);
  assert.deepEqual(taken(outbox, 250), [2]);
});

it('has limits for attempts, waiting and size', () => {
  const outbox = new Outbox();
  const added = Array.from({ length: 1001 }, (_, clientSeq) => outbox.add('a', { clientSeq }));
  assert.equal(added.indexOf(false), 1000);
  outbox.take(0);
  assert.deepEqual([ackWaitMs - 1, ackWaitMs].map((x) => outbox.isOverdue(x)), [false, true]);
  assert.equal(Array.from({ length: 9 }, () => outbox.retries(0, systemError, 0)).indexOf(false), 5);
});

const jwt = (claims) => `h.${Buffer.from(JSON.stringify(claims)).toString('base64url')}.s`;

it('reads the life of a token, also with a wrong clock', () => {
  const token = jwt({ sub: '安>>>??', iat: 1000, exp: 1100 });
  assert.equal(claimsOf(token).sub, '安>>>??');
  assert.deepEqual([0, 1_070_000, 9_000_000].map((now) => lifeOf(token, now)),
    [100_000, 30_000, 100_000]);
  assert.equal(lifeOf('a stored token', 0), Infinity);
});

it('renews a token once, and uses the old one while the signer fails', async () => {
  let now = 0;
  let calls = 0;
  let fails = false;
  const tokens = new Tokens(async () => {
    if (fails)
      throw new Error('down');
    calls += 1;
    return jwt({ iat: now / 1000, exp: now / 1000 + 100, calls });
  }, () => now);
  const [first, same] = await Promise.all([tokens.token(), tokens.token()]);
  now = 79_000;
  assert.deepEqual([same, await tokens.token(), calls], [first, first, 1]);
  [now, fails] = [81_000, true];
  assert.equal(await tokens.token(), first);
  now = 100_000;
  await assert.rejects(tokens.token(), /down/);
  fails = false;
  const second = await tokens.token();
  tokens.reject(first);
  assert.equal(await tokens.token(), second);
  tokens.reject(second);
  assert.notEqual(await tokens.token(), second);
});
