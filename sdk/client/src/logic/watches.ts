import type { ChatId, Payload, Presence, Watch } from '../types.js';
import { chatKey, named, type Named, person } from './ids.js';
import { textOr } from './payloads.js';
import { reuse } from './reuse.js';

/** The node takes a list of this length. */
const watchesMax = 200;

const keyOf = (uid: string, chat: ChatId) => JSON.stringify([uid, chatKey(chat)]);

/**
 * The users that the application watches, and their states. The node does not say when it forbids
 * a watch. So a state is dropped if the node does not repeat it after a new list.
 */
export class Watches {
  private entries = new Map<string, Required<Watch>>();
  /** The watches that were sent again because their user has written. */
  private readonly retried = new Set<string>();
  private readonly states = new Map<string, { presence: Presence; round: number }>();
  private round = 0;

  get size(): number {
    return this.entries.size;
  }

  /** Returns false if the list has the same entries as before, in any order. */
  replace(watches: readonly Watch[]): boolean {
    const before = this.entries;
    this.entries = new Map(
      watches
        .filter((x) => x.uid)
        .slice(0, watchesMax)
        .map(({ uid, chat = person(uid) }) => [keyOf(uid, chat), { uid, chat }]),
    );
    if (before.size === this.size && [...before.keys()].every((x) => this.entries.has(x)))
      return false;
    this.retried.clear();
    [...this.states.keys()].filter((x) => !this.has(x)).forEach((x) => this.states.delete(x));
    return true;
  }

  /** Returns the list to send, and the number under which `expire` knows it. */
  nextList(): { channels: (Named & { uid: string })[]; round: number } {
    this.round += 1;
    const channels = [...this.entries.values()].map(({ uid, chat }) => ({ ...named(chat), uid }));
    return { channels, round: this.round };
  }

  /** Takes the `param` of a notice. */
  take(param: Payload): void {
    const uid = textOr(param.uid);
    const presence = { online: param.online === 1, lastSeen: Number(param.last_offline) * 1000 };
    if (this.has(uid))
      this.states.set(uid, { presence: reuse(this.of(uid), presence), round: this.round });
  }

  /** Drops the states that no notice has confirmed since the list `round`. Returns their uids. */
  expire(round: number): string[] {
    const uids = [...this.states].filter(([, x]) => x.round < round).map(([uid]) => uid);
    uids.forEach((x) => this.states.delete(x));
    return uids;
  }

  of(uid: string): Presence | undefined {
    return this.states.get(uid)?.presence;
  }

  /** Returns true if this message can have allowed a watch. That is true once for each watch. */
  opensWith(uid: string, chat: ChatId): boolean {
    const key = keyOf(uid, chat);
    if (!this.entries.has(key) || this.states.has(uid) || this.retried.has(key)) return false;
    this.retried.add(key);
    return true;
  }

  /** Returns true if a watch depends on the profile or the members of this chat. */
  dependsOn(changed: ChatId): boolean {
    return [...this.entries.values()].some(({ uid, chat }) =>
      [chat, person(uid)].some((x) => chatKey(x) === chatKey(changed)),
    );
  }

  private has(uid: string): boolean {
    return [...this.entries.values()].some((x) => x.uid === uid);
  }
}
