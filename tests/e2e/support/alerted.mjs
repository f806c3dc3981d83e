// What the tests share that count the pushes and the reminders of groups.
import { BackEnd } from './back_end.mjs';
import { clientApiOn } from './client_api.mjs';
import { NodeProcess } from './node_process.mjs';
import { textsIn } from './reminders.mjs';
import { settle } from './settle.mjs';

/** A node, or a cluster, whose pushes and reminders go to a mock back end. */
export class Alerted {
  static async start(options = [], kind = NodeProcess) {
    const back = await BackEnd.start({ after: () => {} });
    const target = await kind.start(clientApiOn, '--cluster.groups=2', '--client-api.calls-per-second=0',
      '--rates.user-per-second=0', ...back.options, '--webhook.focus-events=msg.offline,msg.push,msg.unread',
      '--webhook.unread-delay=1s', '--push.delay=0s', '--push.interval=500ms', ...options);
    return Object.assign(new Alerted(), { back, target, node: target.nodes?.[0] ?? target });
  }

  async stop() {
    await this.target.discard();
    this.back.down();
  }

  /** Gives each user a device whose token is the uid. */
  async register(...uids) {
    for (let i = 0; i < uids.length; i += 50)
      await Promise.all(uids.slice(i, i + 50)
        .map((uid) => this.node.must('/push/register', { uid, provider: 'webhook', token: uid, updates: 1 })));
  }

  /** Waits until no push and no reminder is left to come. */
  settle() { return settle(this.target, { timersOf: ['push', 'reminders', 'notices'] }); }

  /** Returns the bodies of the pushes that ring, and with `updates` of the others. */
  pushes(uid, { updates = false } = {}) {
    return this.back.taken('msg.push').filter((x) => x.token === uid && Boolean(x.data.update) === updates);
  }

  /** Returns the texts of each reminder. A repeat does not count. */
  reminders(uid) {
    return [...new Map(this.back.taken('msg.unread').filter((x) => x.uid === uid).map((x) => [x.id, x])).values()]
      .map(textsIn);
  }

  /** Returns the sequence numbers of a user's pushes, and the reminders. */
  of(uid) { return [this.pushes(uid).map((x) => Number(x.data.message_seq)), this.reminders(uid)]; }
}
