// The part of the public interface for polls, and for the users who have reacted or voted.
import type { ChatId, ChatMessage } from './data_types.js';

export interface NewPoll {
  readonly question: string;
  /** 2 to 10 texts of at most 80 characters. */
  readonly options: readonly string[];
  /** A user can choose several options. */
  readonly multiple?: boolean;
  /** Nobody learns who has chosen what. So the votes are hidden until the poll closes. */
  readonly anonymous?: boolean;
  /** In ms since 1970. */
  readonly closesAt?: number;
}

export interface PollOption {
  readonly text: string;
  /** Is 0 while the poll has `votesHidden`. */
  readonly votes: number;
  /** Is true if this user has chosen it. */
  readonly chosen: boolean;
}

export interface Poll extends Omit<NewPoll, 'options'> {
  readonly options: readonly PollOption[];
  readonly multiple: boolean;
  readonly anonymous: boolean;
  /** Is true for an anonymous poll until the node has closed it. */
  readonly votesHidden: boolean;
  readonly voters: number;
  readonly closed: boolean;
}

/** Some users, sorted by uid. Pass `next` to the same function to get the following ones. */
export interface UserPage<Entry> {
  readonly users: readonly (Entry & { readonly uid: string })[];
  readonly next?: string;
}

export interface PollsAndReactions {
  /** Is undefined if the message is no poll. The event `reaction` reports its changes. */
  poll(message: ChatMessage): Poll | undefined;
  /** Works like `send`. It throws a `TypeError` for an invalid poll. */
  sendPoll(chat: ChatId, poll: NewPoll): ChatMessage;
  /** Replaces the user's vote. The options count from 0, and `[]` takes the vote back. */
  vote(message: ChatMessage, options: readonly number[]): Promise<void>;
  /** Changes one option. A `multiple` poll keeps the others, also those from another device. */
  choose(message: ChatMessage, option: number, chosen: boolean): Promise<void>;
  /** The author and those with the right `recallAny` can close a poll. */
  closePoll(message: ChatMessage): Promise<void>;
  /** It fails for an anonymous poll. */
  loadVoters(
    message: ChatMessage,
    next?: string,
  ): Promise<UserPage<{ options: readonly number[] }>>;
  loadReactions(message: ChatMessage, next?: string): Promise<UserPage<{ emoji: string }>>;
}
