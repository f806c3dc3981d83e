// Writes to v2 as a back end does, and remembers which users, tokens and
// channels exist. It keeps no expected results, because v2 supplies them.
import { call, sleep } from './http.mjs';

export const person = (channel_id) => ({ channel_id, channel_type: 1 });
export const group = (channel_id) => ({ channel_id, channel_type: 2 });

export class World {
  /** Maps each uid to all logins { flag, token } that it has ever had. */
  users = new Map();
  /** The values are { channel, uids }, with every user who had a part in it. */
  channels = new Map();
  /** Maps each route to the number of its calls that failed. */
  failed = {};
  sent = 0;
  dropped = 0;
  calls = 0;

  constructor(v2) {
    this.v2 = v2;
  }

  /**
   * Calls the nodes in turn, as a load balancer does. In a grown cluster, v2
   * fails halfway through a call that also writes to a slot of which the node
   * has no replica. Real data has such partial changes, so they are kept.
   */
  async post(path, body) {
    const { v2 } = this;
    const node = v2.nodes[++this.calls % v2.nodes.length];
    for (let attempt = 1; ; ++attempt) {
      const recovery = v2.recovery;
      await recovery;
      const res = await call(node, path, body).catch((e) => ({ body: e.code }));
      const text = JSON.stringify(res.body);
      if (res.status === 200)
        return;
      if (v2.hasGrown && res.status === 400 && !text.includes('deadline')) {
        this.failed[path] = (this.failed[path] ?? 0) + 1;
        return;
      }
      if (attempt === 6)
        throw new Error(`${path}: ${res.status} ${text}`);
      // Under load, a slot of v2 sometimes stops until the node restarts.
      if (attempt === 3 && recovery === v2.recovery)
        v2.recovery = v2.recover(`${path}: ${text}`);
      await sleep(500);
    }
  }

  /** Makes the comparison try `channel` as each of these users. */
  watch(channel, uids) {
    const key = `${channel.channel_type}/${channel.channel_id}`;
    if (!this.channels.has(key))
      this.channels.set(key, { channel, uids: new Set() });
    for (const uid of uids) {
      this.channels.get(key).uids.add(uid);
      this.users.set(uid, this.users.get(uid) ?? []);
    }
  }

  /** Gives a device a new token, which revokes the previous one. */
  token(uid, flag = 0, level = 0) {
    const logins = this.users.get(uid) ?? [];
    const token = `token-${logins.length}-${this.calls}`;
    this.users.set(uid, [...logins, { flag, token }]);
    return this.post('/user/token',
      { uid, token, device_flag: flag, device_level: level });
  }

  create(channel, subscribers) {
    this.watch(channel, subscribers);
    return this.post('/channel', { ...channel, subscribers });
  }

  /** `action` is the end of a route, such as `blacklist_add`. */
  list(action, channel, uids) {
    this.watch(channel, uids);
    const field = action.startsWith('subscriber') ? 'subscribers' : 'uids';
    return this.post(`/channel/${action}`, { ...channel, [field]: uids });
  }

  flags(channel, flags) {
    this.watch(channel, []);
    return this.post('/channel/info', { ...channel, ...flags });
  }

  /** `more` replaces fields of the request, and `more.text` is the content. */
  send(from_uid, channel, { text, ...more } = {}) {
    const number = ++this.sent;
    const content = text ?? `message ${number} 你好`;
    if (from_uid)
      this.watch(channel, [from_uid]);
    return this.post('/message/send', { ...channel, from_uid,
      client_msg_no: `no-${number}`, header: { red_dot: number % 3 ? 1 : 0 },
      payload: Buffer.from(JSON.stringify({ type: 1, content }))
        .toString('base64'), ...more });
  }

  command(from_uid, channel) {
    return this.send(from_uid, channel, { header: { sync_once: 1 } });
  }

  conversation(action, uid, channel, more) {
    return this.post(`/conversations/${action}`, { uid, ...channel, ...more });
  }

  /**
   * Waits for all messages, because v2 responds before it stores them. It gives
   * up on the rest after 20 s without progress, because v2 can drop messages.
   */
  async stored() {
    let count = 0;
    for (let since = Date.now(); count < this.sent - this.dropped;) {
      await sleep(200);
      const before = count;
      count = await this.v2.messageCount();
      if (count > before)
        since = Date.now();
      if (Date.now() - since > 20_000)
        this.dropped = this.sent - count;
    }
  }
}
