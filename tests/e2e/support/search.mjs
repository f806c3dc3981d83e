// A search waits only 3 s for the index. Then it responds with `incomplete`, and can lack hits.
import { eventually } from './eventually.mjs';

/** Repeats `call` until its result is complete. The result is a body, or { status, body }. */
export const completeSearch = (call) => eventually(async () => {
  const res = await call();
  return !(res.body ?? res).incomplete && res;
}, 'the search index');
