// Runs a fixed series of steps under the workload and the checks of a campaign.
import assert from 'node:assert/strict';

import { ask } from '../e2e/support/shell.mjs';
import { campaign } from './campaign.mjs';
import { History } from './history.mjs';
import { retry } from './operator.mjs';
import { Session } from './session.mjs';

export const dataGroups = 2;

// A new member gets a snapshot of a log that has more entries than this and
// does not fit in the leader's cache. The padding makes the entries big enough.
const replayEntriesMax = 1_024;
const padding = '.'.repeat(400);

/**
 * Runs the functions in `steps`. After each, all members are started and must
 * become ready. The logs of the nodes are saved under `name`.
 */
export async function scenario(name, { options = [], ...plan }, steps) {
  const { violations, totals } = await campaign({
    seed: name, rounds: Object.entries(steps), direct: true, begin: () => {},
    pauseMs: 1_200, // The steps need most of the CPU time.
    say: (x) => console.log(`${name}: ${x}`),
    options: [`--cluster.groups=${dataGroups}`, ...options], ...plan,
  });
  assert.deepEqual(violations.slice(0, 20), [], JSON.stringify(totals));
  assert.ok(totals.acknowledged > 0, 'too few messages to prove anything');
}

/** Sends many messages quickly to groups that the workload does not use. */
export class Filler {
  /** `policy` optionally is a retention policy for these groups. */
  static async open(node, policy) {
    const res = new Filler();
    const history = new History();
    res.node = node;
    res.channels = Array.from({ length: 16 },
      (_, i) => history.newChannel(['filler'], `filled${i}`));
    await node.addUsers('filler');
    await Promise.all(res.channels.map(async (x) => {
      const channel = { channel_id: x.name, channel_type: 2 };
      await node.must('/channel', { ...channel, subscribers: x.members });
      if (policy)
        await node.must('/retention/set', { ...channel, ...policy });
    }));
    await retry(async () => {
      res.session = await Session.open(history, 'filler', node);
      assert.ok(res.session, 'the filler cannot log in');
    });
    return res;
  }

  /** Sends `count` messages to each group. */
  async send(count) {
    await Promise.all(this.channels.flatMap((x) => Array.from({ length: count },
      () => this.session.attempt({ ...x.newMessage('filler'), padding }))));
    assert.ok(!this.session.closed, 'the filler has lost its connection');
  }

  /** Sends until a new member needs a snapshot of every data group. */
  async lengthenLogs() {
    const isShort = (x) => x.group !== 0 && x.commit <= replayEntriesMax;
    while ((await ask(this.node, 'raft')).rows.some(isShort))
      for (let i = 0; i < 4; ++i)
        await this.send(8);
  }
}

/** Makes the logs of the data groups so long that they are sent as snapshots. */
export async function lengthenDataLogs(node) {
  const filler = await Filler.open(node);
  await filler.lengthenLogs();
  filler.session.close();
}

/** Returns the sorted groups for which the node has logged `event`. */
export const groupsWith = (node, event) =>
  [...node.output.matchAll(new RegExp(`\\[${event}\\].*?group (\\d+)`, 'g'))]
    .map((x) => Number(x[1])).sort();
