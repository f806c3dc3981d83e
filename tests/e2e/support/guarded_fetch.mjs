// A `fetch` that cannot hang.
//
// Node.js 18 and 20 compile the HTTP parser of `fetch` during the first request of a process. If
// the peer closes a connection in that time, `fetch` misses it and never settles. None of its
// timeouts has started yet. So the first request goes to a server that stays.
import { once } from 'node:events';
import { createServer } from 'node:http';

import { closeServer } from './close_server.mjs';
import { within } from './deadline.mjs';

const plainFetch = globalThis.fetch;
let compiling;
let hasParser = false;

async function compileParser() {
  const server = createServer((req, res) => res.setHeader('connection', 'close').end());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  try {
    await (await plainFetch(`http://127.0.0.1:${server.address().port}/`)).text();
    hasParser = true;
  } finally {
    closeServer(server);
  }
}

/** The deadline covers the head of the response. `fetch` itself ends a body that stalls. */
export function guardedFetch(target, options) {
  const send = () => plainFetch(target, options);
  const address = String(target?.url ?? target).split('?')[0];
  return within(hasParser ? send() : (compiling ??= compileParser()).then(send),
    `fetch ${options?.method ?? 'GET'} ${address}`);
}
