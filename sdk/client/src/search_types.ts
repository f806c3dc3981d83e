import type { ChatId, ChatMessage, ChatSummary } from './data_types.js';
import type { LabelOptions } from './inbox_types.js';

export interface SearchPage {
  readonly messages: readonly ChatMessage[];
  readonly total: number;
  readonly more: boolean;
  /** Is true while the node builds its index. Messages can then be missing. */
  readonly incomplete?: boolean;
}

export interface FoundChats {
  readonly chats: readonly ChatSummary[];
  /** If further chats may match, this is the `after` that finds them. */
  readonly next?: string;
}

export interface SearchOptions extends LabelOptions {
  readonly chat?: ChatId;
  readonly page?: number;
}

export interface FindOptions extends LabelOptions {
  readonly after?: string;
  /** Ends the search after the running call. The promise then fails with the code `cancelled`. */
  readonly signal?: { readonly aborted: boolean };
}

/** The searches of `Chat`. A word without accents also finds one that has some. */
export interface Searches {
  /** Finds messages by their text, and files by their name. The newest comes first. */
  search(text: string, options?: SearchOptions): Promise<SearchPage>;
  /**
   * Finds up to 50 of the user's chats by their names, and adds them to `chats()`. A deleted group
   * is only in the result.
   */
  findChats(text: string, options?: FindOptions): Promise<FoundChats>;
}
