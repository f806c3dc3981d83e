import type { ChatMessage, MessageRef } from '../types.js';

/** The node lists this many mentions of a chat. */
const mentionsMax = 10;

/** The unread messages of one chat that mention the user. */
export class Mentions {
  private all: readonly MessageRef[] = [];
  private reportedTo = 0;

  /** Takes the list of the node, which covers the messages up to `lastSeq`. */
  report(listed: readonly MessageRef[], lastSeq: number): void {
    this.reportedTo = lastSeq;
    this.keep([...listed, ...this.all.filter((x) => x.seq > lastSeq)]);
  }

  /** Takes a message that has arrived. */
  arrive(message: ChatMessage): void {
    if (message.seq > this.reportedTo)
      this.revise(message);
  }

  /** Takes a message that was edited or recalled. */
  revise({ id, seq, mentionsMe }: ChatMessage): void {
    this.keep([...this.all.filter((x) => x.seq !== seq), ...mentionsMe ? [{ id, seq }] : []]);
  }

  forget(): void {
    this.all = [];
  }

  /** Newest first. */
  after(readTo: number): MessageRef[] {
    return this.all.filter((x) => x.seq > readTo);
  }

  private keep(all: MessageRef[]): void {
    this.all = all.sort((a, b) => b.seq - a.seq).slice(0, mentionsMax);
  }
}
