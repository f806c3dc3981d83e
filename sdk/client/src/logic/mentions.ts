import type { ChatMessage, MessageRef } from '../types.js';

/** The node lists this many mentions of a chat. */
const mentionsMax = 10;

/** `from` is known only for a message that this device has seen. */
type Entry = MessageRef & { from?: string };

/** The unread messages of one chat that mention the user. */
export class Mentions {
  private all: readonly Entry[] = [];
  private reportedTo = 0;

  /** Takes the list of the node, which covers the messages up to `lastSeq`. */
  report(listed: readonly MessageRef[], lastSeq: number): void {
    this.reportedTo = lastSeq;
    this.keep([...listed, ...this.all.filter((x) => x.seq > lastSeq)]);
  }

  /** Takes a message that has arrived. */
  arrive(message: ChatMessage): void {
    if (message.seq > this.reportedTo) this.revise(message);
  }

  /** Takes a message that was edited or recalled. */
  revise({ id, seq, from, mentionsMe }: ChatMessage): void {
    const others = this.all.filter((x) => x.seq !== seq);
    this.keep(mentionsMe ? [...others, { id, seq, from }] : others);
  }

  drop(seq: number): void {
    this.all = this.all.filter((x) => x.seq !== seq);
  }

  forget(): void {
    this.all = [];
  }

  /** Newest first, without those of blocked users. */
  after(readTo: number, isBlocked: (uid: string) => boolean = () => false): MessageRef[] {
    return this.all
      .filter((x) => x.seq > readTo && !isBlocked(x.from ?? ''))
      .map(({ id, seq }) => ({ id, seq }));
  }

  private keep(all: Entry[]): void {
    this.all = all.sort((a, b) => b.seq - a.seq).slice(0, mentionsMax);
  }
}
