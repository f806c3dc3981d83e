// Keeps a write that got no clear response from undoing a later one.

/** A node drops a write after 5 s, and has a second more for each 16 KiB of the request. */
const deadlineMs = (bytes: number) => 5000 + Math.floor(bytes / 16_384) * 1000;

/** The clocks of the nodes may run 10 % slower. The rest is for the network. */
const margin = 1.2;

const marksPath = '/message/readed';

type Body = Record<string, unknown>;

const listIn = (x: unknown): unknown[] => (Array.isArray(x) ? x : []);

const nameOf = (kind: string, chat: unknown, part?: unknown): string => {
  const { channel_id: id, channel_type: type } = (chat ?? {}) as Body;
  return JSON.stringify([kind, type, id, part]);
};

/** Names what a call can overwrite. A read, a recall and a new group overwrite nothing. */
export function thingsOf(path: string, body: Body): string[] {
  switch (path) {
    case '/channel/subscriber_add':
    case '/channel/subscriber_remove':
      return listIn(body.subscribers).map((uid) => nameOf('member', body, uid));
    case '/channel/request_answer':
    case '/channel/role':
    case '/channel/silence':
      return [nameOf('member', body, body.member_uid)];
    case '/user/block':
      return [nameOf(path, body, body.target_uid)];
    case '/user/privacy':
      return (body.hide_read_marks ?? body.only_contacts_add) === undefined
        ? []
        : [nameOf(path, body)];
    case '/conversations/clearUnread':
    case '/conversations/setUnread':
    case '/conversations/delete':
      return [nameOf('conversation', body)];
    case marksPath:
      return listIn(body.channels).map((chat) => nameOf('conversation', chat));
    case '/channel/profile':
    case '/channel/settings':
    case '/user/block_group':
    case '/conversation/settings':
      return [nameOf(path, body)];
    case '/message/update':
    case '/message/pin':
    case '/poll/vote':
    case '/reaction/set':
      return [nameOf(path, body, String(body.message_id))];
    default:
      return [];
  }
}

interface Write {
  things: Set<string>;
  /** Writes with the same value here can be applied in any order. */
  effect: string;
  ended: Promise<unknown>;
  /** Until this time, a node can still execute an attempt that got no clear response. */
  openUntil: number;
}

/** Runs the writes to one thing one after the other. */
export class WriteOrder {
  private readonly running = new Set<Write>();
  private unanswered: Write[] = [];

  /** `now` must not jump. */
  constructor(
    private readonly now: () => number,
    private readonly sleep: (ms: number) => Promise<void>,
  ) {}

  /** `send` makes all attempts of a call. It calls its argument after each unanswered one. */
  run<Result>(
    path: string,
    body: object,
    send: (onUnanswered: () => void) => Promise<Result>,
  ): Promise<Result> {
    const things = new Set(thingsOf(path, body as Body));
    if (things.size === 0) return send(() => undefined);
    const text = JSON.stringify(body);
    const write: Write = {
      things,
      effect: path === marksPath ? path : path + text,
      ended: Promise.resolve(),
      openUntil: 0,
    };
    const result = this.turnOf(write)
      .then(() =>
        send(() => {
          write.openUntil = this.now() + deadlineMs(3 * text.length) * margin;
        }),
      )
      .finally(() => this.end(write));
    write.ended = result.catch(() => undefined);
    this.running.add(write);
    return result;
  }

  private async turnOf(write: Write): Promise<void> {
    const overlaps = (x: Write) => [...write.things].some((thing) => x.things.has(thing));
    await Promise.all([...this.running].filter(overlaps).map((x) => x.ended));
    const ends = this.unanswered
      .filter((x) => x.effect !== write.effect && overlaps(x))
      .map((x) => x.openUntil);
    const wait = Math.max(0, ...ends) - this.now();
    if (wait > 0) await this.sleep(wait);
  }

  private end(write: Write): void {
    this.running.delete(write);
    this.unanswered = [...this.unanswered, write].filter((x) => x.openUntil > this.now());
  }
}
