import { sign } from './adapter.mjs';
import { eventually } from './eventually.mjs';
import { tryLogin } from './jwt.mjs';

/**
 * Runs `send`, and waits until the node has pushed `count` messages to `uid`. A push follows the
 * acknowledgement, so a client that logs in at once could still get them as new messages.
 */
export async function pushedTo(node, uid, count, send) {
  const device = await tryLogin(node, uid, sign(uid));
  const result = await send();
  // A notice has no sequence number, and a push can be repeated.
  await eventually(() => new Set(device.recvs.filter((x) => x.seq > 0).map((x) => x.id)).size >= count,
    `${count} pushes to ${uid}`);
  device.close();
  return result;
}
