// Moderates over HTTPS, through the shipped Caddyfile and nginx.conf.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { secretOf } from '../../e2e/support/console.mjs';
import { moderateSpamWave } from '../../e2e/support/spam_wave.mjs';
import { proxies, startSite, statusAt } from './site.mjs';

for (const name of Object.keys(proxies)) {
  test(`${name} publishes no console until the operator turns it on`, async (t) => {
    const { port } = await startSite(t, name, false);
    for (const path of ['/console/', '/console/api/session'])
      assert.equal(await statusAt(port, path), 404, path);
  });

  test(`behind ${name}, a moderator removes a spam wave`, async (t) => {
    const { node, port } = await startSite(t, name, true);
    const page = await moderateSpamWave(t, node, `https://localhost:${port}`);
    assert.deepEqual((await page.context().cookies()).map((x) => x.secure), [true]);
  });

  test(`${name} publishes only the moderator's role, and limits each client alone`, async (t) => {
    const { node, port } = await startSite(t, name, true);
    for (const path of ['/metrics', '/readyz', '/console/../metrics', '/console/%2e%2e/metrics'])
      assert.equal(await statusAt(port, path), 404, path);
    const logIn = (role, from, headers) =>
      statusAt(port, '/console/api/session', { from, headers, body: { secret: secretOf(node, role) } });
    // The client names another address each time, which the proxy must not pass on.
    const statuses = [];
    while (!statuses.includes(429) && statuses.length < 30)
      statuses.push(await logIn('operate', '127.0.0.2', { 'x-forwarded-for': `127.0.1.${statuses.length}` }));
    assert.deepEqual([...new Set(statuses)], [401, 429]);
    assert.equal(await logIn('moderate', '127.0.0.3'), 200);
    await node.says(/\[console-login\] login from the console at 127\.0\.0\.3/);
  });
}
