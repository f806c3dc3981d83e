// The address of an invitation link.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { load } from './load.mjs';

const { inviteLinkOf, tokenIn, withoutToken } = await load('frame/invite_address.ts');

const site = 'https://app.example';

test('a link keeps the route of its page, and gives the token back', () => {
  for (const address of ['/app', '/app#/chat', '/app#!/chat/7', '/app?page=chat', '/app#/chat?tab=1']) {
    const link = new URL(inviteLinkOf(site + address).replace('{token}', 'a-b_1'));
    assert.equal(tokenIn(link.hash), 'a-b_1', address);
    assert.equal(link.pathname + link.search + withoutToken(link.hash), address);
  }
  assert.equal(withoutToken('#/chat?jindou-invite=a&tab=1'), '#/chat?tab=1');
  assert.equal(inviteLinkOf(`${site}/join/{token}`), `${site}/join/{token}`);
});

test('a page offers no link if its address can have a secret', () => {
  const linkOn = (address) => inviteLinkOf('', new URL(site + address)).slice(site.length);
  assert.deepEqual(['/app', '/app#jindou-invite=old', '/app#/chat?jindou-invite=old'].map(linkOn),
    ['/app#jindou-invite={token}', '/app#jindou-invite={token}', '/app#/chat?jindou-invite={token}']);
  for (const address of ['/app?session=1', '/app#access_token=1', '/app#/chat?code=1'])
    assert.equal(linkOn(address), '', address);
});
