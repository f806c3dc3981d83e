import { isFinal } from '../api.js';
import { groupType, named } from '../logic/ids.js';
import { pageRowsMax } from '../sync/chat_loader.js';
import type { ChatId } from '../types.js';
import type { StorageHost } from './storage_host.js';

/** The parts that have values of a group. */
interface Parts {
  waiting: { discardAll(group: ChatId): void };
  drafts: { drop(group: ChatId): void };
  threadDrafts: { drop(group: ChatId): void };
}

/** A stored value of a group has its generation, or null if that was not known. 0.7.0 has none. */
export interface Stamp {
  generation?: number | null;
}

/**
 * Drops what this device has of an erased group. The id can be in use again, so all values of a
 * group belong to one generation, which is the number of its erasures.
 */
export class Generations {
  constructor(private readonly session: StorageHost<Parts>) {}

  /** Returns the field to store with a draft or an unsent message. */
  stamp(chat: ChatId): Stamp {
    const generation = this.session.list.of(chat).state.generation ?? null;
    return chat.type === groupType ? { generation } : {};
  }

  /** Returns false for a value of an erased group. A newer value drops the older ones. */
  accepts({ chat, generation = 0 }: Stamp & { chat: ChatId }): boolean {
    if (chat.type !== groupType || generation === null) return true;
    const { list } = this.session;
    const known = list.of(chat).state.generation ?? generation;
    if (generation < known) return false;
    if (generation > known) this.forget(chat);
    list.of(chat).state.generation = generation;
    return true;
  }

  /**
   * No response names an erased group. So after a list without a valid cursor, this asks for each
   * known group that has no row. The user can also have only deleted that chat.
   */
  async checkUnlisted(): Promise<void> {
    const { api, list } = this.session;
    const unlisted = list.all().filter(({ state: x }) => !x.listed && x.generation !== undefined);
    while (unlisted.length > 0) {
      const chats = unlisted.splice(0, pageRowsMax).map((x) => x.state.chat);
      const page = await api.call('/channel/get', { channels: chats.map(named) }).catch((error) => {
        if (!isFinal(error)) throw error;
      });
      if (!page) return;
      for (const chat of chats) {
        const row = page.channels.find((x) => x.channel_id === chat.id);
        if (row) this.accepts({ chat, generation: row.generation });
        else this.forget(chat);
      }
    }
  }

  forget(group: ChatId): void {
    const { list, persistence, directory, files } = this.session;
    persistence.waiting.discardAll(group);
    persistence.drafts.drop(group);
    persistence.threadDrafts.drop(group);
    directory.forget(group);
    files.forget(group);
    list.remove(group, 'erased');
  }
}
