import { backoff } from './backoff.js';

/** The reason of a message that may have been sent. The node never answers with it. */
export const undecided = 0;
/** The reason of a message whose file the node does not have. It is not a code of the node. */
export const noFile = -1;
export const success = 1;
export const inBlacklist = 4;
export const notAllowSend = 11;
export const systemError = 15;
export const rateLimit = 22;

const attemptsMax = 6;
const itemsMax = 1000;

/** The pause after reason 22 (RateLimit) doubles, from the first value to the second. */
const pauseMinMs = 250;
const pauseMaxMs = 2000;

/** After this many rejections, the limit can be that of one chat, so the others go first. */
const turnsMax = 6;

/** After this many results in a row without reason 22, the chats no longer wait for each other. */
const recoveryCount = 50;

/** While they do, a message that is not allowed yet keeps its turn for this long. */
const turnMs = 1000;

/** Slow mode can be turned off during a long wait, so a message asks again after this time. */
const postponeMaxMs = 30_000;

/** The node answers within 5 seconds. After this time, the connection is considered dead. */
export const ackWaitMs = 10_000;

interface Item<Packet> {
  packet: Packet;
  failures: number;
  /** Counts reason 22 (RateLimit), which never fails a message. */
  limited: number;
  inFlight: boolean;
  /** The node can have stored it in an earlier attempt. */
  mayBeStored?: boolean;
  /** Since when it is due, although `take` is not allowed to return it. */
  blockedAt?: number;
  /** When to send it, or, if it is in flight, when to stop waiting. */
  deadline: number;
}

/**
 * Decides when to send which message. Each chat has one message in flight, because a later
 * message would overtake one that the node rejects for the moment. At the rate limit, the whole
 * outbox has one message in flight, the oldest, and pauses after each rejection.
 */
export class Outbox<Packet extends { clientSeq: number }> {
  private readonly queues = new Map<string, Item<Packet>[]>();
  private size = 0;
  /** Is set while the outbox is slowed down by the rate limit. */
  private slow?: { pauseMs: number; until: number; passed: number };
  private takenAt = 0;

  /** Returns false if the outbox is full. */
  add(chat: string, packet: Packet): boolean {
    if (this.size >= itemsMax) return false;
    if (this.size === 0) this.slow = undefined;
    const queue = this.queues.get(chat) ?? [];
    queue.push({ packet, failures: 0, limited: 0, inFlight: false, deadline: 0 });
    this.queues.set(chat, queue);
    this.size += 1;
    return true;
  }

  /** Returns the packets to send now, in the order in which they were made. */
  take(now: number, allows: (packet: Packet) => boolean = () => true): Packet[] {
    const { slow } = this;
    const heads = this.heads().sort((a, b) => a.packet.clientSeq - b.packet.clientSeq);
    const taken: Packet[] = [];
    this.takenAt = now;
    if (slow && (now < slow.until || heads.some((x) => x.inFlight))) {
      heads.forEach((x) => {
        x.blockedAt = undefined;
      });
      return taken;
    }
    for (const x of heads.filter((y) => !y.inFlight && y.deadline <= now)) {
      x.blockedAt = allows(x.packet) ? undefined : (x.blockedAt ?? now);
      if (x.blockedAt === undefined) {
        Object.assign(x, { inFlight: true, deadline: now + ackWaitMs });
        taken.push(x.packet);
      }
      if (slow && now < (x.blockedAt ?? now) + turnMs) break;
    }
    return taken;
  }

  /** Returns true if the packet will be sent again, so that this SENDACK is not its result. */
  retries(clientSeq: number, reason: number, now: number): boolean {
    const item = this.heads().find((x) => x.packet.clientSeq === clientSeq);
    if (!item) return false;
    this.adjustPace(reason, now);
    if (reason !== systemError && reason !== rateLimit) return false;
    item.inFlight = false;
    if (reason === rateLimit) {
      item.limited += 1;
      item.deadline = item.limited < turnsMax ? now : now + 2 * pauseMaxMs;
      return true;
    }
    item.failures += 1;
    item.mayBeStored = true;
    item.deadline = now + backoff(item.failures);
    return item.failures < attemptsMax;
  }

  /** Sends a rejected packet again after a wait. Only its own chat waits with it. */
  postpone(clientSeq: number, waitMs: number, now: number): void {
    const item = this.heads().find((x) => x.packet.clientSeq === clientSeq);
    if (item)
      Object.assign(item, { inFlight: false, deadline: now + Math.min(waitMs, postponeMaxMs) });
  }

  remove(clientSeq: number): Packet | undefined {
    for (const [chat, queue] of this.queues) {
      const index = queue.findIndex((x) => x.packet.clientSeq === clientSeq);
      if (index < 0) continue;
      if (queue.length === 1) this.queues.delete(chat);
      this.size -= 1;
      return queue.splice(index, 1)[0]?.packet;
    }
    return undefined;
  }

  /** Makes the packets that were in flight due again, for a new connection. */
  restart(): void {
    for (const x of this.heads())
      Object.assign(x, { mayBeStored: x.mayBeStored || x.inFlight, inFlight: false, deadline: 0 });
  }

  find(wanted: (packet: Packet) => boolean): Readonly<Item<Packet>> | undefined {
    return [...this.queues.values()].flat().find((x) => wanted(x.packet));
  }

  of(chat: string): Packet[] {
    return (this.queues.get(chat) ?? []).map((x) => x.packet);
  }

  /** Orders the packets of each chat by `rank`. One that is in flight stays the first. */
  sort(rank: (packet: Packet) => number): void {
    for (const queue of this.queues.values())
      queue.sort((a, b) => +b.inFlight - +a.inFlight || rank(a.packet) - rank(b.packet));
  }

  isOverdue(now: number): boolean {
    return this.heads().some((x) => x.inFlight && x.deadline <= now);
  }

  /** The time at which `take` or `isOverdue` can next have another result, or Infinity. */
  get nextDeadline(): number {
    const { slow, takenAt } = this;
    const heads = this.heads();
    const times = heads.flatMap((x) =>
      slow && x.blockedAt !== undefined ? [x.deadline, x.blockedAt + turnMs] : x.deadline,
    );
    if (slow && heads.length > 0) times.push(slow.until);
    return Math.min(
      ...times.filter((x) => x > takenAt),
      ...heads.filter((x) => x.inFlight).map((x) => x.deadline),
    );
  }

  private adjustPace(reason: number, now: number): void {
    const { slow } = this;
    if (reason !== rateLimit) {
      if (slow)
        this.slow =
          slow.passed < recoveryCount
            ? { ...slow, pauseMs: 0, passed: slow.passed + 1 }
            : undefined;
    } else if (!slow || now >= slow.until) {
      // The messages that were in flight together count as one rejection.
      const pauseMs = Math.min(2 * (slow?.pauseMs ?? 0) || pauseMinMs, pauseMaxMs);
      this.slow = { pauseMs, until: now + pauseMs, passed: 0 };
    }
  }

  private heads(): Item<Packet>[] {
    return [...this.queues.values()].flatMap((x) => x.slice(0, 1));
  }
}
