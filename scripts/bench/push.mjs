// Helper for push.sh and product.sh. It runs the stand-ins for the push providers, or registers
// their devices.
import { readFileSync, writeFileSync } from 'node:fs';

import { httpCall } from '../../tests/e2e/support/http_call.mjs';
import { PushProviders } from '../../tests/e2e/support/push_providers.mjs';

/** Writes the node's options and the devices of `uids` into `folder`, for each kind of stand-in. */
async function serve(folder, provider, uids, kinds, options) {
  const all = [];
  for (const kind of kinds) {
    const providers = await PushProviders.start();
    all.push(providers);
    Object.assign(providers[provider], { deviceOf: () => undefined, requests: { push() {} } },
      kind === 'hanging' && { answer: 'hang' });
    const devices = uids.map((uid) => ({ uid, ...providers.device(provider).registration }));
    writeFileSync(`${folder}/${kind}.devices`, JSON.stringify(devices));
    writeFileSync(`${folder}/${kind}.options`,
      providers.options([provider], { 'preview-on': true, ...options }).join('\n'));
  }
  process.on('SIGTERM', () => {
    all.forEach((x) => x.close());
    process.exit();
  });
  console.log('ready');
}

async function register(file, address, tokenFile) {
  const devices = JSON.parse(readFileSync(file, 'utf8'));
  const headers = { token: readFileSync(tokenFile, 'utf8').trim() };
  await Promise.all(Array.from({ length: 32 }, async () => {
    while (devices.length > 0) {
      const res = await httpCall(address, '/push/register', { headers, body: JSON.stringify(devices.pop()) });
      if (res.status !== 200)
        throw new Error(`/push/register: ${res.text}`);
    }
  }));
}

const uidsOf = (users, step) => Array.from({ length: users / step }, (_, i) => `u${step * i}`);

const [verb, ...rest] = process.argv.slice(2);
await {
  register,
  serve_half: (folder, provider, users) =>
    serve(folder, provider, uidsOf(users, 2), ['good', 'hanging'], { delay: '0s' }),
  serve_all: (folder, users) => serve(folder, 'webpush', uidsOf(users, 1), ['good'], {}),
}[verb](...rest);
