// Keeps the pop-up open from page to page, in one tab and for one user.
import type { ChatId } from '@jindou/client';

const prefix = 'jindou-popup ';

/** What an open pop-up shows. Without `chat`, that is the list. */
export interface OpenPopup {
  chat?: ChatId;
}

export class PopupMemory {
  /** Is true from the moment that `follow` opens the pop-up, until the pop-up closes. */
  hasOpened = false;
  private wasOpen = false;
  private key?: string;
  private written?: string;

  /** `storage` throws if the browser blocks it. The pop-up then starts closed. */
  constructor(private readonly storage: () => Storage) {}

  /**
   * Stores whether the pop-up is open. `owner` names the user and the chat, once they are known.
   * Returns what an earlier page had open, unless the pop-up was already used on this page.
   */
  follow(owner: string | undefined, open: OpenPopup | undefined): OpenPopup | undefined {
    this.wasOpen ||= !!open;
    this.hasOpened &&= !!open;
    if (!owner) return undefined;
    const key = prefix + owner;
    try {
      if (key !== this.key) {
        if (this.key && this.written) this.storage().removeItem(this.key);
        this.key = key;
        this.written = this.storage().getItem(key) ?? undefined;
        if (this.written && !this.wasOpen) return this.restore(this.written);
      }
      this.write(key, open && JSON.stringify(open));
    } catch {
      // See the constructor.
    }
    return undefined;
  }

  /** Removes the entries of all users at a logout, also those of `tab_memory.ts`. */
  clear(): void {
    try {
      const all = this.storage();
      for (const x of Object.keys(all)) if (/^jindou-(popup|tab) /.test(x)) all.removeItem(x);
    } catch {
      // See the constructor.
    }
  }

  private restore(text: string): OpenPopup {
    const { chat } = JSON.parse(text) as OpenPopup;
    this.hasOpened = this.wasOpen = true;
    return { chat: typeof chat?.id === 'string' ? { id: chat.id, type: chat.type } : undefined };
  }

  private write(key: string, text?: string): void {
    if (text === this.written) return;
    this.written = text;
    if (text) this.storage().setItem(key, text);
    else this.storage().removeItem(key);
  }
}
