// What each reader of one group may see and do, by the manual. It makes no call.

/**
 * @typedef {'' | 'admin' | 'back end'} Author Who has imposed a sanction. It is empty if there is none.
 * @typedef {{ member: boolean, banned: boolean, muted: boolean, silenced: Author, barred: Author,
 *   removed: boolean, declined: boolean, deletedTo: number }} Standing
 * @typedef {{ anonymous: boolean, votes: Map<string, number>, result?: number[] }} Poll
 * @typedef {{ id: string, seq: number, from: string, text: string, kind: string, version: number,
 *   pinned: boolean, reactions: Map<string, string>, poll?: Poll }} Message
 */

/** @type {Standing} */
export const newcomer = { member: false, banned: false, muted: false, silenced: '', barred: '', removed: false,
  declined: false, deletedTo: 0 };

/** @param {Poll} poll */
const countsOf = ({ votes }) => [0, 1].map((i) => [...votes.values()].filter((x) => x === i).length);

/** @param {Poll} poll */
function shownPoll(poll) {
  const counts = poll.result ?? countsOf(poll);
  return { voters: counts[0] + counts[1], closed: !!poll.result, counts: poll.anonymous && !poll.result ? [0, 0] : counts };
}

/** @param {Message} x */
const shownMessage = ({ seq, from, text, reactions, poll }) => ({ seq, from, text, poll: poll && shownPoll(poll),
  reactions: Object.fromEntries([...Map.groupBy(reactions.values(), (x) => x)].map(([x, all]) => [x, all.length])) });

export class Model {
  isPublic = false;
  /** @type {Message[]} Those that have not ended, oldest first. */
  messages = [];
  /** @type {Map<string, Standing>} */
  #users = new Map();

  /** @param {string} uid */
  of(uid) {
    if (!this.#users.has(uid))
      this.#users.set(uid, { ...newcomer });
    return this.#users.get(uid);
  }

  /** @param {string} uid */
  mayRead(uid) {
    const x = this.of(uid);
    return !x.banned && (x.member || (this.isPublic && !x.barred));
  }

  /** This also covers reactions and votes. @param {string} uid */
  mayWrite(uid) {
    return this.mayRead(uid) && !this.of(uid).muted && !this.of(uid).silenced;
  }

  /** @param {string} uid */
  mayUseLink(uid) {
    const x = this.of(uid);
    return !x.banned && !x.silenced && !x.barred && !x.removed && !x.declined;
  }

  /** Returns false if the user is skipped. @param {string} uid */
  add(uid) {
    const x = this.of(uid);
    if (!x.barred)
      Object.assign(x, { member: true, removed: false, declined: false });
    return !x.barred;
  }

  /** @param {string} uid */
  remove(uid, { bySelf = false } = {}) {
    if (this.of(uid).member)
      Object.assign(this.of(uid), { member: false, removed: !bySelf, deletedTo: 0 });
  }

  /**
   * Imposes or ends a silence or a bar. Returns false if `by` may not do that.
   * @param {'silenced' | 'barred'} sanction
   * @param {string} uid
   * @param {Author} by
   * @param {boolean} on
   */
  restrict(sanction, uid, by, on) {
    const x = this.of(uid);
    if (by === 'admin' && x[sanction] === 'back end')
      return on;
    x[sanction] = on ? by : '';
    if (x.barred)
      this.remove(uid);
    return true;
  }

  /** @param {(x: Message) => boolean} hasEnded */
  end(hasEnded) {
    this.messages = this.messages.filter((x) => !hasEnded(x));
  }

  /** @param {Poll} poll */
  close(poll) {
    poll.result ??= countsOf(poll);
  }

  /** @param {string} uid */
  erase(uid, { keepsSanctions }) {
    this.end((x) => x.from === uid);
    for (const x of this.messages) {
      x.reactions.delete(uid);
      x.poll?.votes.delete(uid);
    }
    Object.assign(this.of(uid), keepsSanctions ? { member: false, deletedTo: 0 } : newcomer);
  }

  /** Returns the messages after `hiddenTo`, and their pins. */
  view(hiddenTo = 0) {
    const all = this.messages.filter((x) => x.seq > hiddenTo);
    return { messages: all.map(shownMessage), pins: all.filter((x) => x.pinned).map((x) => x.seq) };
  }
}
