// The shipped proxies publish the manager API only to the addresses that the operator lists.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { proxies, startSite, statusAt } from './site.mjs';

const body = { uid: 'ann', token: 'hers' };
const path = '/manager/user/token';
const tokenOf = (node) => readFileSync(join(node.dataFolder, 'manager.token'), 'utf8').trim();

for (const name of Object.keys(proxies)) {
  test(`${name} publishes no manager API until the operator lists an address`, async (t) => {
    const { node, port } = await startSite(t, name, true);
    assert.equal(await statusAt(port, path, { headers: { token: tokenOf(node) }, body }), 404);
  });

  test(`behind ${name}, a call needs both a listed address and the manager token`, async (t) => {
    const { node, port } = await startSite(t, name, false, undefined, ['127.0.0.2', '127.0.1.0/24']);
    const token = tokenOf(node);
    const call = (from, headers, at = path) => statusAt(port, at, { from, headers, body });
    for (const from of ['127.0.0.2', '127.0.1.9']) {
      assert.deepEqual([await call(from, { token }), await call(from, { token: 'wrong' }), await call(from)],
        [200, 401, 401]);
    }
    assert.equal(await statusAt(port, path,
      { from: '127.0.0.2', headers: { token }, body: { ...body, more: 'x'.repeat(2 << 20) } }), 200);

    const rejected = { caddy: 404, nginx: 403 }[name];
    const claims = { token, 'x-forwarded-for': '127.0.0.2', 'x-real-ip': '127.0.0.2', 'forwarded': 'for=127.0.0.2' };
    for (const from of ['127.0.0.1', '127.0.0.3']) {
      for (const at of [path, `/demo/..${path}`, `/${path}`, '/%6danager/user/token'])
        assert.equal(await call(from, claims, at), rejected, at);
      // This call needs no token.
      assert.equal(await statusAt(port, '/manager/route', { from }), rejected);
    }
  });
}
