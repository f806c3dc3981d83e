// Nodes are killed between the steps of calls, and nobody repeats these calls.
// Each may have taken effect or not, but none may stay half done.
import { eventually } from '../../e2e/support/node_process.mjs';

const lanes = 8;

async function isListed(driver, group, uid) {
  const chats = await driver.ok('/conversation/sync', { uid, msg_count: 1 });
  return chats.some((x) => x.channel_id === group.channel_id);
}

/**
 * The calls that write to the Raft groups of both a channel and a user. `halves`
 * resolves to what the two groups say.
 */
const kinds = {
  member: {
    write: (group, uid, on) =>
      [`/channel/subscriber_${on ? 'add' : 'remove'}`, { ...group, subscribers: [uid] }],
    async halves(driver, group, uid) {
      const { members } = await driver.ok('/channel/members', group);
      return [members.some((x) => x.uid === uid), await isListed(driver, group, uid)];
    },
  },
  observer: {
    write: (group, uid, on) => [`/channel/observer_${on ? 'add' : 'remove'}`, { ...group, observers: [uid] }],
    async halves(driver, group, uid) {
      const { observers } = await driver.ok('/channel/observers', group);
      return [observers.includes(uid), await isListed(driver, group, uid)];
    },
  },
  mute: {
    write: (group, uid, on) => ['/conversation/settings', { uid, ...group, mute: +on }],
    async halves(driver, group, uid) {
      const { channels } = await driver.ok('/channel/get', { login_uid: uid, channels: [group] });
      const lines = await driver.exportOf(uid);
      return [Boolean(channels[0].mute),
        lines.some((x) => x.type === 'muted_chat' && x.channel_id === group.channel_id)];
    },
  },
};

export class InterruptedCalls {
  #round = 0;

  constructor(run) {
    this.run = run;
  }

  /** Kills one node or all of them, while each lane makes one call after the other. */
  async round() {
    const { cluster, driver, dice } = this.run;
    const node = dice.pick(cluster.nodes);
    const victims = dice.chance(0.5) ? cluster.nodes : [node];
    const all = await this.#lanes();
    let calls = 0;
    const work = all.map(async ({ kind, group, uid }) => {
      for (let on = true; node.running && !driver.stopped; on = !on, ++calls)
        await driver.post(node, ...kind.write(group, uid, on));
    });
    const enough = dice.between(2, 6) * all.length;
    await eventually(() => calls >= enough, 'the calls', 120_000);
    await Promise.all([...victims.map((x) => x.kill()), ...work]);
    await Promise.all(victims.map((x) => this.run.restart(x)));
    await cluster.ready();
    await Promise.all(all.map((x) => this.#expectWhole(x)));
  }

  #lanes() {
    const { driver } = this.run;
    const round = ++this.#round;
    return Promise.all(Object.entries(kinds).flatMap(([name, kind]) =>
      Array.from({ length: lanes }, async (_, i) => {
        const uid = `${name}-${round}-${i}`;
        const group = { channel_id: `group-of-${uid}`, channel_type: 2 };
        await driver.ok('/channel', { ...group, subscribers: name === 'mute' ? [uid] : ['host'] });
        return { kind, group, uid };
      })));
  }

  /** A group without a new message is in no list, so it gets one first. */
  async #expectWhole({ kind, group, uid }) {
    const { driver } = this.run;
    await driver.ok('/message/send', { ...group, from_uid: 'host', payload: 'e30=' });
    await driver.persist(`the repair of the last call for ${uid}`, async () => {
      const halves = await kind.halves(driver, group, uid);
      return { known: halves[0] === halves[1], halves };
    });
  }
}
