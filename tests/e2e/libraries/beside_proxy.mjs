// Uses the library in any runtime, and prints the results. proxies.test.mjs runs this.
import process from 'node:process';

import { Jindou } from '../../../sdk/server/build/index.js';

const { IMITATE, NODE_TOKEN: token } = process.env;
if (IMITATE) {
  globalThis[IMITATE] = {};
  const real = fetch;
  globalThis.fetch = (_, init) => real(process.env.HTTP_PROXY, init);
}

const [dead, node, faulty] = process.argv.slice(2);
const [chat, other] = [[dead, node], faulty].map((x) => new Jindou(x, { token, timeoutMs: 60_000 }));
const failureOf = (path, options) =>
  other.call(path, {}, options).catch((x) => `${x.outcome} ${x.code ?? x.status}`);

// This call is not repeatable, so it needs to know that the first node has got nothing.
await chat.call('/channel/subscriber_add', { channel_id: 'direct', subscribers: ['小明'] });
console.log(JSON.stringify({
  members: (await chat.groups.get('direct')).members,
  file: (await chat.files.upload(new Uint8Array(300_000), { group: 'direct', name: 'zeros' })).type,
  chunks: (await other.call('/chunks')).text.length,
  failures: [await failureOf('/lost'), await failureOf('/hang', { timeoutMs: 200 }),
    await failureOf('/cut'), await failureOf('/moved')],
}));
