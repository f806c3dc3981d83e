// @ts-check
// The users and chats of an old store, as the calls that create them.
import { signJwt } from '../../../tests/e2e/support/jwt.mjs';
import { base64, payload, some } from '../large-store/messages.mjs';

/** @typedef {import('./calls.mjs').Call} Call */

/** The one-to-one chats of the load, as in apps/bench/network/chat/chat_mix.cpp. */
const distances = [13, 37, -13, -37];

export class Population {
  /**
   * @param {number} registered all users
   * @param {number} active the users of the load
   * @param {number} chats of each active user
   */
  constructor(registered, active, chats) {
    this.active = active;
    this.neighbours = Math.ceil(registered / active) - 1;
    this.peers = chats - distances.length;
    if (!(this.peers >= 0 && this.neighbours >= this.peers))
      throw new Error(`${active} users cannot have ${chats} chats each among ${registered} users`);
  }

  /**
   * Returns an inactive user whose uid sorts between the active user `i` and the next one.
   * @param {number} i
   * @param {number} k
   */
  neighbour(i, k) {
    return `u${i}.${String(k).padStart(4, '0')}`;
  }

  /**
   * The first call with a JWT stores the same as the first login. Every tenth inactive user has
   * a push device, which is enough to fill a page between two active users. The order of the keys
   * is the cheapest one for the node.
   * @param {string} secret
   * @param {{ token: string }} device
   * @returns {IterableIterator<Call[]>} for the client API
   */
  * logins(secret, device) {
    const call = (/** @type {string} */ sub, path = '/push/info', body = {}) => [{ path, body,
      header: `Authorization: Bearer ${signJwt(secret, { sub, name: `User ${sub}` })}` }];
    for (const i of some(this.active, String).sort()) {
      yield call(`u${i}`);
      for (let k = 0; k < this.neighbours; ++k) {
        const uid = this.neighbour(i, k);
        if (k % 10 === 0)
          yield call(uid, '/push/register', { ...device, token: `${device.token}${uid}` });
        else if (k % 100 === 1) // This trims the log early, so that few pages are free at the end.
          yield call(uid, '/channel/profile', { channel_id: uid, channel_type: 1, name: uid });
        else
          yield call(uid);
      }
    }
  }

  /**
   * In each chat, the active user writes twice and the peer once, and both read everything.
   * @param {string} header with the manager token
   * @returns {IterableIterator<Call[]>} for the manager API
   */
  * chats(header) {
    const call = (/** @type {string} */ path, /** @type {object} */ body) =>
      ({ path, header, body });
    const chat = (/** @type {string} */ uid) => ({ channel_id: uid, channel_type: 1 });
    const mark = (/** @type {string} */ uid) => ({ ...chat(uid), read_seq: 100 });
    const from = (/** @type {string} */ uid) =>
      ({ from_uid: uid, header: { red_dot: 1 }, payload: base64(payload()) });
    const step = Math.floor(this.neighbours / this.peers);
    for (let i = 0; i < this.active; ++i) {
      const uid = `u${i}`;
      const peers = some(this.peers, (/** @type {number} */ k) =>
        this.neighbour((i + 97 * (k + 1)) % this.active, k * step));
      const all = [...peers, ...distances.map((x) => `u${(i + x + this.active) % this.active}`)];
      const write = () => call('/message/sendbatch', { ...from(uid), subscribers: all });
      yield [
        write(),
        ...peers.map((x) => call('/message/send', { ...from(x), ...chat(uid) })),
        write(),
        ...peers.map((x) => call('/message/readed', { uid: x, ...mark(uid) })),
        call('/message/readed', { uid, channels: all.map(mark) }),
      ];
    }
  }

  /**
   * A Raft group trims its log when a name is replaced. These users are in all groups.
   * @param {string} header with the manager token
   * @returns {IterableIterator<Call[]>} for the manager API
   */
  * renames(header) {
    for (let n = 0; n < 1_000; ++n) {
      const uid = this.neighbour(n % this.active, Math.floor(n / this.active));
      yield [{ path: '/channel/profile', header,
        body: { channel_id: uid, channel_type: 1, name: `User ${Date.now()}` } }];
    }
  }
}
