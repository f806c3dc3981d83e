// Which actions against a sender the menu of a message offers.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { load } from './load.mjs';

const { maySilenceSender } = await load('conversation/rights.ts');

it('lets an administrator silence from a message if the members are many', () => {
  function offers(uid, memberCount, from = 'ann') {
    const roleOf = (_, x) => (x.startsWith('admin') ? 'admin' : 'member');
    const chat = { uid, roleOf, features: () => ({ memberLists: true }), summary: () => ({ memberCount }),
      rights: () => ({ silence: uid === 'admin' ? 'allowed' : 'not_allowed' }) };
    return maySilenceSender(chat, { chat: { id: 'club', type: 2 }, from });
  }
  assert.deepEqual([offers('admin', 101), offers('admin', 100), offers('ben', 101), offers('admin', 101, 'admin2')],
    [true, false, false, false]);
});
