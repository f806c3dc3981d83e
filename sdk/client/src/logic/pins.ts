import type { Pin } from '../inbox_types.js';
import type { ChatMessage } from '../types.js';
import { later } from './messages.js';

/** The pinned messages of one chat. */
export class Pins {
  /** Is true once the application has asked for them. Until then, they are not loaded. */
  wanted = false;
  stale = false;
  /** The newest version that the node has named. A chat with 0 has no pins, and needs no call. */
  version = 0;
  private all: readonly Pin[] = [];

  expect(version = 0): void {
    this.stale ||= version > this.version;
    this.version = Math.max(this.version, version);
  }

  /** `known` returns the chat's own copy of a message, which can have overtaken the response. */
  replace(version: number, all: readonly Pin[], known: (seq: number) => ChatMessage | undefined) {
    const before = this.all;
    this.version = Math.max(this.version, version);
    this.all = all;
    for (const { message } of before) if (message.recalled) this.update(message);
    for (const x of all.map(({ message }) => known(message.seq))) if (x) this.update(x);
  }

  /** Takes another copy of a message, if that is pinned. */
  update(message: ChatMessage): void {
    if (message.shortened || !this.find(message.seq)) return;
    this.all = this.all.map((x) =>
      x.message.seq === message.seq ? { ...x, message: later(x.message, message) } : x,
    );
  }

  find(seq: number): ChatMessage | undefined {
    return this.all.find((x) => x.message.seq === seq)?.message;
  }

  after(hiddenTo: number): Pin[] {
    return this.all.filter(({ message }) => message.seq > hiddenTo && !message.recalled);
  }

  drop(seq: number): void {
    this.all = this.all.filter((x) => x.message.seq !== seq);
  }

  forget(): void {
    this.all = [];
    this.version = 0;
  }
}
