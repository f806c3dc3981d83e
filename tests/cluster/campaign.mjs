// Runs rounds of failures on one cluster under load, then runs all checks.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

import { mixAppliers } from '../e2e/support/appliers.mjs';
import { binFolder, eventually } from '../e2e/support/node_process.mjs';
import { checkChannel, checkPresence, checkReplicas } from './checks.mjs';
import { roughFounding } from './faults.mjs';
import { History } from './history.mjs';
import { Dice, Rig } from './rig.mjs';
import { Workload } from './workload.mjs';

class Campaign {
  history = new History();

  constructor(rig, seed, patienceMs) {
    Object.assign(this, { rig, patienceMs, dice: new Dice(seed) });
    this.load = new Workload(rig, this.history, new Dice(`load ${seed}`));
  }

  /**
   * Repeats `check` until it finds no violation or `patienceMs` has passed. It
   * is for guarantees that hold only after all pending messages have arrived.
   */
  async inTheEnd(check) {
    const end = Date.now() + this.patienceMs;
    for (;; await sleep(200)) {
      const found = [...await check()];
      if (found.length === 0 || Date.now() > end)
        return found.forEach((x) => this.history.violations.push(x));
    }
  }

  async presence() {
    const { sessions } = this.history;
    const uids = [...new Set(sessions.map((x) => x.uid))];
    return checkPresence(await Promise.all(this.rig.nodes.map(async (x) =>
      (await x.must('/user/onlinestatus', uids)).map((y) => y.uid))), sessions);
  }

  async channels() {
    const res = [];
    for (const x of this.history.channels) {
      const rows = await Promise.all(this.rig.nodes.map((y) => x.all(y)));
      res.push([...checkChannel(x, rows, this.history.sessions)]);
    }
    return res.flat();
  }

  async round(name, fault) {
    const { history, load, dice } = this;
    await sleep(300);
    const { errors } = history.totals;
    const twins = sleep(dice.between(0, 1_500)).then(() => load.logInTwins());
    await fault(this.rig, dice, history.tally);
    await this.rig.heal();
    await load.settle();
    await twins;
    await this.inTheEnd(() => this.presence());
    if (name.startsWith('rolling') && history.totals.errors !== errors)
      history.violations.push('R a client has got an error');
    history.tally(name);
    // Some rounds have few writes. Under constant writes, a candidate that must
    // not win lacks an entry and loses anyway, which hides election bugs.
    load.quiet = dice.chance(0.25);
  }

  async run(rounds, begin, say) {
    await begin(this.rig, this.dice);
    await this.rig.heal();
    await this.load.start();
    for (const [i, [name, fault]] of rounds.entries()) {
      say(`${new Date().toISOString()} round ${i + 1}: ${name}`);
      await this.round(name, fault);
      if (this.history.violations.length > 0)
        break;
    }
    await eventually(() => this.history.violations.length > 0
      || ['acknowledged', 'changes', 'reads'].every((x) => this.history.totals[x] >= rounds.length),
    'enough load to prove anything');
    await this.load.stop();
    await this.inTheEnd(() => this.channels());
    await this.inTheEnd(() => checkReplicas(this.rig.replicas()));
  }
}

/**
 * Runs `rounds`, which are pairs of a name and a failure function, and returns
 * the recorded history. `begin` runs before the load starts. `plan` is for
 * `Rig.plan`. The logs of the nodes are saved in build/logs.
 */
export async function campaign({ rounds, seed, patienceMs = 60_000,
  begin = roughFounding, pauseMs = 150, say = () => {}, ...plan }) {
  const rig = await Rig.plan(plan);
  mixAppliers(rig.all, seed);
  const x = new Campaign(rig, seed, patienceMs);
  x.load.pauseMs = Number(process.env.JINDOU_CLUSTER_PAUSE_MS ?? pauseMs);
  try {
    await x.run(rounds, begin, say);
  } catch (e) {
    x.history.violations.push(`L ${e.stack}`);
  } finally {
    x.load.abandon();
    await rig.discard();
    mkdirSync(join(binFolder, '../logs'), { recursive: true });
    writeFileSync(join(binFolder, `../logs/cluster-${seed}.log`), rig.logs);
  }
  x.history.tally('pushes', x.history.sessions.reduce((n, y) => n + y.recvs.length, 0));
  return x.history;
}
