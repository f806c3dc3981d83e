// The failures that a round of the campaign can inject. `Rig.heal` ends them.
import { setTimeout as sleep } from 'node:timers/promises';

import { add, mayStop, remove, replace } from './operator.mjs';

/**
 * Waits for the length of a failure. It is usually near the election timeout,
 * and sometimes longer than every request deadline.
 */
const aWhile = (dice) => sleep(dice.chance(0.2)
  ? dice.between(5_500, 8_000) : dice.between(200, 3_000));

/** Returns random nodes: usually one, sometimes two or all three. */
const some = (rig, dice) =>
  dice.shuffle(rig.nodes).slice(0, dice.pick([1, 1, 1, 2, 3]));

const setAll = (links, faults) => links.forEach((x) => x.set(faults));

const onMachines = (faultsOf) => async (rig, dice) => {
  for (const x of some(rig, dice))
    x.machine.set(faultsOf(dice));
  await aWhile(dice);
};

export const faults = {
  async kill(rig, dice) {
    await Promise.all(some(rig, dice).map((x) => x.kill()));
    await aWhile(dice);
  },

  async pause(rig, dice) {
    for (const x of some(rig, dice))
      x.child.kill('SIGSTOP');
    await (dice.chance(0.1) ? sleep(20_000) : aWhile(dice));
  },

  /**
   * Separates a node from one or both other nodes. The links are closed, silent
   * in both directions, or silent in one direction.
   */
  async cut(rig, dice) {
    const [node, ...others] = dice.shuffle(rig.nodes);
    setAll(dice.shuffle(rig.linksOf(node)).slice(dice.pick([0, 0, 1])),
      dice.pick([{ cut: true }, { mute: [1, 2, 3] }, { mute: [node.id] },
        { mute: others.map((x) => x.id) }]));
    await sleep(1_000);
    await aWhile(dice);
  },

  async flapping(rig, dice) {
    for (let i = 0; i < 6; ++i) {
      for (const x of rig.links)
        x.set(dice.pick([{}, { cut: true }, { mute: [dice.pick(x.ends)] },
          { delayMs: dice.between(20, 300) }]));
      await sleep(500);
    }
  },

  /**
   * Simulates a power failure of all nodes. Syncs are slowed down first, so
   * that there are unsynced writes to lose.
   */
  async power(rig, dice, tally) {
    for (const x of rig.nodes)
      x.machine.set({ syncMs: dice.between(10, 120) });
    await sleep(dice.between(300, 800));
    await Promise.all(rig.nodes.map((x) => x.kill()));
    for (const x of rig.nodes)
      tally('writes lost', x.machine.losePower(dice.pick([0, dice.between(0, 1)])));
  },

  /**
   * Shifts one node's clock, then kills that node. The next leader must
   * continue after the message ids that were generated with the wrong clock.
   */
  async clock(rig, dice) {
    const node = dice.pick(rig.nodes);
    node.machine.set({ clockSeconds: dice.pick([-3_600, 3_500, 3_700]) });
    await sleep(dice.between(300, 1_500));
    await node.kill();
    await sleep(2_000);
  },

  'full disk': onMachines(() => ({ full: 1 })),

  'slow disk': onMachines((dice) => ({ syncMs: dice.pick([200, 2_500]) })),

  async 'rolling restart'(rig, dice) {
    for (const x of dice.shuffle(rig.nodes)) {
      await mayStop(x, x);
      await x.stop();
      await rig.heal();
    }
  },

  async 'wipe and replace'(rig, dice) {
    const node = dice.pick(rig.nodes);
    await node.kill();
    await replace(rig, node);
  },

  /**
   * Takes the last node, because no node connects to it. For another node, the
   * address in `member add` would bypass the proxies.
   */
  async 'remove and add'(rig, dice) {
    const node = rig.all.at(-1);
    if (dice.chance(0.5))
      await node.kill();
    await remove(rig, node);
    await add(rig, node);
  },
};

/** Starts a new cluster and kills one node around the time of the bootstrap. */
export async function roughFounding(rig, dice) {
  await Promise.all(rig.nodes.map((x) => rig.start(x)));
  await sleep(dice.between(0, 600));
  await dice.pick([rig.nodes[0], ...rig.nodes]).kill();
}
