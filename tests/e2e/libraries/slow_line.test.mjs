// The libraries let a response that keeps arriving use their whole timeout, but no more.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { after, describe, it } from 'node:test';

import { libraries } from '../support/libraries.mjs';
import { retryIfLate } from '../support/node_process.mjs';

after(() => libraries.forEach((x) => x.close()));

/** Starts a server that writes `count` spaces before its JSON, one each 20 ms. */
async function slowServer(t, count) {
  const server = createServer((_, response) => {
    let left = count;
    response.writeHead(200, { 'content-type': 'application/json' });
    const timer = setInterval(() => left-- > 0 ? response.write(' ') : response.end('{"done":1}'), 20);
    for (const name of ['prefinish', 'close'])
      response.on(name, () => clearInterval(timer));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${server.address().port}`;
}

describe('a slow response', { concurrency: true }, () => {
  for (const library of libraries) {
    // The response must still end within the library's `timeout`.
    it(`can take ${library.name} more than a third of the timeout`, (t) => retryIfLate(1000, async () => {
      const chat = await library.open(await slowServer(t, 110), { token: 'x', timeoutMs: 6000 });
      assert.deepEqual(await chat.call('/varz'), { done: 1 });
    }));

    it(`ends at the timeout of ${library.name}`, async (t) => {
      const chat = await library.open(await slowServer(t, Infinity), { token: 'x', timeoutMs: 500 });
      await assert.rejects(chat.call('/varz'), { code: 'no_response' });
    });
  }
});
