// The users whose name and picture a group does not show, because they are barred or silenced.
import type { ChatId, ChatMessage, Member } from '../types.js';
import { chatKey } from './ids.js';

interface Evidence {
  /** The last list of members that had the user said `silenced`. */
  isListed: boolean;
  /** The newest message that came without a name, and the newest that came with one. */
  hiddenSeq: number;
  shownSeq: number;
}

/** Messages arrive in any order, and their copies stay. So the newest one decides. */
export class HiddenSenders {
  private readonly groups = new Map<string, Map<string, Evidence>>();

  has(group: ChatId, uid: string): boolean {
    const x = this.groups.get(chatKey(group))?.get(uid);
    return !!x && (x.isListed || x.hiddenSeq > x.shownSeq);
  }

  noteMessage({ chat, from, seq, senderHidden }: ChatMessage): void {
    const x = this.evidence(chat, from, !!senderHidden);
    const field = senderHidden ? 'hiddenSeq' : 'shownSeq';
    if (x) x[field] = Math.max(x[field], seq);
  }

  /** Takes the user's newest loaded message, read just now. It outranks the earlier copies. */
  noteCurrent({ chat, from, seq, senderHidden }: ChatMessage): void {
    const x = senderHidden && this.evidence(chat, from, true);
    if (x) x.hiddenSeq = Math.max(x.hiddenSeq, x.shownSeq + 0.5, seq + 0.5);
  }

  noteMember(group: ChatId, { uid, silenced }: Member): void {
    const x = this.evidence(group, uid, silenced);
    if (!x) return;
    x.isListed = silenced;
    if (!silenced) x.shownSeq = Math.max(x.shownSeq, x.hiddenSeq);
  }

  private evidence(group: ChatId, uid: string, creates: boolean): Evidence | undefined {
    const users = this.groups.get(chatKey(group));
    if (!creates || users?.has(uid)) return users?.get(uid);
    const result = { isListed: false, hiddenSeq: 0, shownSeq: 0 };
    this.groups.set(chatKey(group), (users ?? new Map<string, Evidence>()).set(uid, result));
    return result;
  }
}
