// Limits the silence of a request, and not its duration.

/** A node begins its response within this time. */
export const responseWaitMs = 10_000;

/** TLS passes on 16 kB at once. At 32 kbit/s, each of four parallel calls waits 16 s for that. */
const partWaitMs = 20_000;

/** The limit of a response that shows no progress. At 32 kbit/s, it is enough for 480 kB. */
export const unseenTransferMs = 120_000;

/**
 * Calls `onEnd` after a silence, unless `stop` comes first. While `mayBeArriving` returns true, it
 * waits up to `unseenTransferMs`.
 */
export function limitSilence(onEnd: () => void, mayBeArriving?: () => boolean | undefined) {
  let waitedMs = 0;
  let timer = setTimeout(check, responseWaitMs);
  const stop = () => clearTimeout(timer);
  function check() {
    waitedMs += responseWaitMs;
    if (waitedMs < unseenTransferMs && mayBeArriving?.()) timer = setTimeout(check, responseWaitMs);
    else onEnd();
  }
  function restart() {
    stop();
    timer = setTimeout(check, partWaitMs);
  }
  return { stop, restart };
}

/**
 * Calls `onProgress` now, and after each part of the body. Returns false if the response has no
 * stream, as in React Native and in mini-programs. The caller must read the body at once, because
 * some versions of Node.js cancel it when they collect its clone.
 */
export function followBody(response: Response, onProgress: () => void): boolean {
  onProgress();
  try {
    // If a script reads the stream itself, Chromium lists a complete request as aborted.
    const reader = response.body?.getReader && response.clone().body?.getReader();
    const follow = async () => {
      while (reader && !(await reader.read()).done) onProgress();
    };
    follow().catch(() => undefined);
    return !!reader;
  } catch {
    return false; // Not every `fetch` can clone a response.
  }
}
