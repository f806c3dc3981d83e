// A back end gives up on calls to a frozen node, repeats them on other nodes and
// makes later changes. These must still hold when the node continues.
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';

import { storedToken } from '../../e2e/support/client_api.mjs';
import { httpCall } from '../../e2e/support/http_call.mjs';

/** The write deadline of the manual, with its margin for clocks. */
const boundMs = 5_500;

const groupOf = (uid) => ({ channel_id: `${uid}-group`, channel_type: 2 });
const own = (uid) => ({ channel_id: uid, channel_type: 1 });

async function statusOf(node, headers) {
  const { status } = await httpCall(node.clientApi, '/route', { headers, body: '{}' });
  return { known: status < 500 && status !== 429, status };
}

/**
 * The things that a call can switch on and off. Each belongs to a user of its own.
 * `write` returns a call, and `read` resolves to the state that `node` shows.
 */
const things = {
  member: {
    write: (uid, on) => [`/channel/subscriber_${on ? 'add' : 'remove'}`,
      { ...groupOf(uid), subscribers: ['guest'] }],
    read: async (uid, driver, node) => (await driver.ok('/channel/members', groupOf(uid), node))
      .members.some((x) => x.uid === 'guest'),
  },
  ban: {
    write: (uid, on) => ['/channel/info', { ...own(uid), ban: +on }],
    read: async (uid, driver, node) =>
      (await driver.persist('a call', () => statusOf(node, storedToken(uid)))).status === 403,
  },
  token: {
    write: (uid, on) => ['/user/token',
      { uid, token: on ? `${uid}-token` : 'replaced', device_flag: 1, device_level: 0 }],
    read: async (uid, driver, node) =>
      (await driver.persist('a call', () => statusOf(node, storedToken(uid)))).status === 200,
  },
  draft: {
    write: (uid, on) => ['/conversation/settings', { uid, ...groupOf(uid), draft: on ? 'x' : '' }],
    read: async (uid, driver, node) => Boolean((await driver.ok('/channel/get',
      { login_uid: uid, channels: [groupOf(uid)] }, node)).channels[0].draft),
  },
  name: {
    write: (uid, on) => ['/channel/profile', { ...own(uid), name: on ? 'on' : 'off' }],
    read: async (uid, driver, node) =>
      (await driver.ok('/channel/get', { channels: [own(uid)] }, node)).channels[0].name === 'on',
  },
};

export class AbandonedCalls {
  /** One entry for each user: { uid, write, read, on }. `on` is the acknowledged state. */
  all = [];

  constructor({ cluster, driver, dice }) {
    Object.assign(this, { cluster, driver, dice });
  }

  async setUp() {
    this.all = Object.entries(things).flatMap(([name, thing]) =>
      [0, 1, 2, 3].map((i) => ({ ...thing, uid: `${name}${i}` })));
    await Promise.all(this.all.map(async ({ uid }) => {
      await this.driver.ok(...things.token.write(uid, true));
      await this.driver.ok('/channel', { ...groupOf(uid), subscribers: [uid] });
    }));
  }

  /** Resolves when `node` has responded, or when the caller has closed the connection. */
  #call(node, [path, body], closes) {
    return httpCall(node.http, path, { headers: { token: node.token }, body: JSON.stringify(body),
      signal: closes ? AbortSignal.timeout(300) : undefined }).catch(() => undefined);
  }

  /** Some calls are inside the node when it freezes, and the others wait in its sockets. */
  async round() {
    const { cluster, driver, dice } = this;
    const node = dice.pick(cluster.nodes);
    const plans = this.all.map((x) => ({ x, first: dice.chance(0.5), early: dice.chance(0.25),
      closes: dice.chance(0.5), other: dice.pick(cluster.nodes.filter((y) => y !== node)) }));
    const send = (early) => plans.filter((p) => p.early === early)
      .map((p) => this.#call(node, p.x.write(p.x.uid, p.first), p.closes));
    const calls = send(true);
    await sleep(dice.between(0, 5));
    node.child.kill('SIGSTOP');
    try {
      calls.push(...send(false));
      await Promise.all([sleep(boundMs + 500), ...plans.map(async ({ x, first, other }) => {
        await driver.ok(...x.write(x.uid, first), other);
        x.on = !first;
        await driver.ok(...x.write(x.uid, x.on), other);
      })]);
    } finally {
      node.child.kill('SIGCONT');
    }
    await Promise.all(calls);
    await cluster.ready();
  }

  async compare() {
    const known = this.all.filter((x) => x.on !== undefined);
    for (const node of this.cluster.nodes.filter((x) => x.running)) {
      const seen = await Promise.all(known.map((x) => x.read(x.uid, this.driver, node)));
      assert.deepEqual(known.filter((x, i) => x.on !== seen[i]).map((x) => x.uid), [],
        `node ${node.id} shows the effect of abandoned calls`);
    }
  }
}
