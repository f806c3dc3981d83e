import type { ChatId } from '../types.js';
import { chatKey, person } from './ids.js';

/** A second chat helps if the user has left the first one. */
const chatsAskedMax = 2;

/** The chats in which other users were seen. A closed service shows a profile only through one. */
export class Meetings {
  private readonly byUid = new Map<string, Map<string, ChatId>>();

  /** Returns false if this was known. */
  note(uid: string, chat: ChatId): boolean {
    const chats = this.byUid.get(uid) ?? new Map<string, ChatId>();
    if (chats.has(chatKey(chat))) return false;
    this.byUid.set(uid, chats.set(chatKey(chat), chat));
    return true;
  }

  forget(chat: ChatId): void {
    for (const [uid, chats] of this.byUid) {
      if (chats.delete(chatKey(chat)) && chats.size === 0) this.byUid.delete(uid);
    }
  }

  /** The values for `via`. The one-to-one chat can have messages that were never loaded. */
  viasOf(uid: string): ChatId[] {
    const others = [...(this.byUid.get(uid) ?? [])].filter(([key]) => key !== chatKey(person(uid)));
    return [person(uid), ...others.slice(-chatsAskedMax).map(([, chat]) => chat)];
  }
}
