// Helper for push.sh. It runs the stand-ins for the push providers, or registers their devices.
import { readFileSync, writeFileSync } from 'node:fs';

import { httpCall } from '../../tests/e2e/support/http_call.mjs';
import { PushProviders } from '../../tests/e2e/support/push_providers.mjs';

/** Writes the node's options and the devices of every second user into `folder`. */
async function serve(folder, provider, users) {
  const all = [];
  for (const kind of ['good', 'hanging']) {
    const providers = await PushProviders.start();
    all.push(providers);
    Object.assign(providers[provider], { deviceOf: () => undefined, requests: { push() {} } },
      kind === 'hanging' && { answer: 'hang' });
    const devices = Array.from({ length: Number(users) / 2 },
      (_, i) => ({ uid: `u${2 * i}`, ...providers.device(provider).registration }));
    writeFileSync(`${folder}/${kind}.devices`, JSON.stringify(devices));
    writeFileSync(`${folder}/${kind}.options`,
      providers.options([provider], { delay: '0s', 'preview-on': true }).join('\n'));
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

const [verb, ...rest] = process.argv.slice(2);
await { serve, register }[verb](...rest);
