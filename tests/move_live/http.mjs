// An HTTP client for both servers.
import { httpCall } from '../e2e/support/http_call.mjs';

export const sleep = (ms) => new Promise((done) => { setTimeout(done, ms); });
export const range = (count) => Array.from({ length: count }, (_, i) => i);

function parsed(text) {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

/** Sends a GET, or a POST if there is a `body`. Returns { status, body }. */
export async function call(server, path, body) {
  const { status, text } = await httpCall(server.http, path, {
    headers: { token: server.token, 'content-type': 'application/json' },
    body: body ? JSON.stringify(body) : undefined,
    signal: AbortSignal.timeout(120_000),
  });
  return { status, body: parsed(text) };
}

/**
 * Returns the body of a response with status 200. It retries, because v2
 * returns errors for some seconds after a start and while a slot migrates.
 */
export async function must(server, path, body) {
  for (let attempt = 1; ; ++attempt) {
    const res = await call(server, path, body)
      .catch((e) => ({ status: e.code, body: e.message }));
    if (res.status === 200)
      return res.body;
    if (attempt === 20)
      throw new Error(`${path}: ${res.status} ${JSON.stringify(res.body)}`);
    await sleep(500);
  }
}

/** Calls `work` for each item, with at most `width` calls at the same time. */
export async function inParallel(items, work, width = 16) {
  const rest = [...items].entries();
  await Promise.all(range(width).map(async () => {
    for (const [i, item] of rest)
      await work(item, i);
  }));
}
