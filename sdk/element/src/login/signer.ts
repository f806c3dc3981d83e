// Gets tokens from the node's signer. A product asks its own back end instead.
import { ChatError } from '@jindou/client';

import { type Setup, urlOf } from './setup';

/** The client waits 10 seconds for a token. Up to three nodes share that time. */
const totalWaitMs = 9000;

async function ask(url: string, uid: string, secret: string, waitMs: number): Promise<string> {
  const response = await fetch(url, {
    method: 'POST',
    body: JSON.stringify({ uid }),
    headers: { token: encodeURIComponent(secret) },
    signal: AbortSignal.timeout(waitMs),
  });
  if (!response.ok) throw new ChatError(response.status, 'signer', `status ${response.status}`);
  return ((await response.json()) as { token: string }).token;
}

/** Returns a function that gets a new token. It starts with the node that responded last. */
export function signerFor(setup: Setup, uid: string, secret: string): () => Promise<string> {
  const urls = ['token', ...setup.signer_urls].map(urlOf);
  const waitMs = totalWaitMs / Math.min(urls.length, 3);
  return async () => {
    for (let left = urls.length; ; left -= 1) {
      const url = urls[0] as string;
      try {
        return await ask(url, uid, secret, waitMs);
      } catch (error) {
        if (error instanceof ChatError && !error.temporary) throw error;
        urls.push(urls.shift() as string);
        if (left === 1) throw error;
      }
    }
  };
}
