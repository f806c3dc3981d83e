// Which logins of the chat page outlive their tab, and as whom a link opens.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { load } from './load.mjs';

const { KeptLogins } = await load('login/kept_logins.ts');
const { planFor } = await load('login/plan.ts');

const jwtWith = (claims) => `eyJ9.${Buffer.from(JSON.stringify(claims)).toString('base64url')}.x`;

function browser() {
  const stored = new Map();
  const storage = { getItem: (x) => stored.get(x) ?? null, setItem: stored.set.bind(stored),
    removeItem: stored.delete.bind(stored) };
  const clock = { ms: 0 };
  return { stored, clock, kept: new KeptLogins(() => storage, 'key', () => clock.ms) };
}

test('only a JWT that expires is kept, and only until then', () => {
  const { kept, stored, clock } = browser();
  for (const token of ['secret', 'a.b.c', jwtWith({}), jwtWith({ exp: '9' }), jwtWith(null), jwtWith({ exp: 0 })])
    assert.equal(kept.keep('ann', token), false, token);
  assert.equal(stored.size, 0);
  const token = jwtWith({ sub: '张?>>>', exp: 9 });
  assert.ok(kept.keep('ann', token));
  clock.ms = 8999;
  assert.equal(kept.tokenOf('ann'), token);
  clock.ms = 9000;
  assert.deepEqual([kept.all(), stored.size], [[], 0]);
});

test('a login lasts as long as its token, whatever the clock of the device says', () => {
  for (const start of [0, 86_400_000]) {
    const { kept, clock } = browser();
    clock.ms = start;
    assert.ok(kept.keep('ann', jwtWith({ iat: 1000, exp: 1009 })));
    assert.deepEqual([8999, 9000].map((ms) => (clock.ms = start + ms, kept.all().length)), [1, 0]);
  }
});

test('each user has one login, and a rejected token does not end a newer one', () => {
  const { kept } = browser();
  const [older, newer] = [jwtWith({ exp: 8 }), jwtWith({ exp: 9 })];
  for (const [uid, token] of [['ann', older], ['bob', older], ['ann', newer]])
    kept.keep(uid, token);
  kept.forget('ann', older);
  assert.deepEqual(kept.all(), [{ uid: 'ann', token: newer }, { uid: 'bob', token: older }]);
  kept.forget('ann');
  assert.deepEqual(kept.all(), [{ uid: 'bob', token: older }]);
  for (let i = 0; i < 20; i += 1)
    kept.keep(`u${i}`, newer);
  assert.deepEqual([kept.all().length, kept.tokenOf('bob')], [20, undefined]);
});

test('a storage that is damaged or forbidden has no logins', () => {
  const { kept, stored } = browser();
  for (const text of ['{', '7', '[null]', '[{}]']) {
    stored.set('key', text);
    assert.deepEqual(kept.all(), [], text);
  }
  const forbidden = new KeptLogins(() => assert.fail(), 'key', () => 0);
  assert.deepEqual([forbidden.keep('ann', jwtWith({ exp: 9 })), forbidden.all()], [false, []]);
});

const keptOf = (...uids) => uids.map((uid) => ({ uid, token: `of-${uid}` }));
const tabOf = (uid, kind = 'jwt', password = '') => ({ uid, kind, password });

/** Returns the passwords that the page tries, the user whom it asks about, and the failure. */
function outcome(...given) {
  const { attempts, other, failure } = planFor(...given);
  return [attempts.map((x) => `${x.uid}:${x.password}`).join(' '), other, failure];
}

test('a tab stays its user, and a new one is the latest or the named user', () => {
  const both = keptOf('ann', 'bob');
  assert.equal(outcome({}, tabOf('bob'), both)[0], 'bob:of-bob');
  assert.equal(outcome({}, undefined, both)[0], 'ann:of-ann');
  assert.deepEqual(outcome({ user: 'bob' }, undefined, both), ['bob:of-bob', undefined, 'loginExpired']);
  assert.equal(outcome({}, tabOf('bob', 'secret', 's'), both)[0], 'bob:s bob:of-bob');
  for (const user of ['', 'cem'])
    assert.deepEqual(outcome({ user }, undefined, both), ['', undefined, undefined]);
  assert.deepEqual(outcome({}, tabOf('cem'), both), ['', undefined, 'loginExpired']);
});

test('a link for another user needs a click', () => {
  const link = { user: 'eve', token: 'new' };
  assert.deepEqual(outcome(link, undefined, []), ['eve:new', undefined, 'linkFailed']);
  assert.equal(outcome(link, undefined, keptOf('ann'))[1], 'ann');
  assert.equal(outcome(link, tabOf('ann', 'token', 'stored'), [])[1], 'ann');
  for (const request of [link, { user: 'eve' }, { ...link, notified: true }])
    assert.equal(outcome(request, tabOf('ann'), keptOf('eve', 'ann'))[1], 'ann');
  assert.equal(outcome({ ...link, notified: true }, undefined, keptOf('ann'))[1], 'ann');
  assert.equal(outcome(link, tabOf('expired'), [])[1], undefined);
  assert.deepEqual(outcome(link, undefined, keptOf('ann', 'eve')), ['eve:new eve:of-eve', undefined, 'linkFailed']);
});

test('a notification opens as its receiver or not at all', () => {
  const click = { user: 'bob', notified: true };
  for (const tab of [undefined, tabOf('ann')])
    assert.deepEqual(outcome(click, tab, keptOf('ann', 'bob')).slice(0, 2), ['bob:of-bob', undefined]);
  assert.deepEqual(outcome(click, undefined, keptOf('ann')), ['', undefined, 'loginExpired']);
  assert.equal(outcome(click, tabOf('ann', 'token', 'stored'), keptOf('bob'))[1], 'ann');
});
