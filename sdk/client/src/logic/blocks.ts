import type { BlockedUser } from '../moderation_types.js';
import type { ChatMessage, Reaction } from '../types.js';
import { reuse } from './reuse.js';

/**
 * The users that this user has blocked. The chats keep their messages unmarked, and the marks are
 * added on the way to the application. So a block and its end show at once in every chat.
 */
export class Blocks {
  all: readonly BlockedUser[] = [];
  private uids = new Set<string>();
  /** These keep a result the same object until the blocked users change. */
  private messages = new WeakMap<ChatMessage, ChatMessage>();
  private reactions = new WeakMap<readonly Reaction[], readonly Reaction[]>();

  has(uid: string): boolean {
    return this.uids.has(uid);
  }

  /** Returns true if other users are blocked now. */
  replace(all: readonly BlockedUser[]): boolean {
    this.all = reuse(
      this.all,
      [...all].sort((a, b) => (a.uid < b.uid ? -1 : 1)),
    );
    if (all.length === this.uids.size && all.every((x) => this.has(x.uid))) return false;
    this.uids = new Set(all.map((x) => x.uid));
    this.messages = new WeakMap();
    this.reactions = new WeakMap();
    return true;
  }

  /** Marks a message of a blocked user, and a quote of one. */
  mark(message: ChatMessage): ChatMessage {
    const blocked = this.has(message.from);
    const quote = message.reply && this.has(message.reply.from) ? message.reply : undefined;
    if (!blocked && !quote) return message;
    const marked = this.messages.get(message) ?? {
      ...message,
      blocked,
      mentionsMe: message.mentionsMe && !blocked,
      ...(quote && { reply: { ...quote, blocked: true } }),
    };
    this.messages.set(message, marked);
    return marked;
  }

  /** Returns the reactions of the users who are not blocked. */
  filter(reactions: readonly Reaction[]): readonly Reaction[] {
    if (this.uids.size === 0) return reactions;
    const shown =
      this.reactions.get(reactions) ??
      reactions
        .map((one) => ({ ...one, uids: one.uids.filter((x) => !this.has(x)) }))
        .filter((x) => x.count ?? x.uids.length > 0);
    this.reactions.set(reactions, shown);
    return shown;
  }
}
