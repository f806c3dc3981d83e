// The part of the public interface that says what the user may do.
import type { ChatId, ChatMessage, Role } from './data_types.js';

/** `allowed`, or the reason why not. Later nodes can have further reasons. */
export type Verdict =
  | 'allowed'
  /** The node has not been asked yet. */
  | 'unknown'
  | 'user_banned'
  | 'channel_banned'
  | 'channel_send_banned'
  | 'disbanded'
  | 'frozen'
  | 'final_messages'
  | 'observer'
  | 'silenced'
  | 'read_only'
  | 'not_on_allow_list'
  | 'not_member'
  | 'needs_role'
  | 'back_end_only'
  | 'turned_off'
  | 'full'
  | 'unsupported';

/** What the user may do in one chat. A block by the peer does not show here. */
export interface ChatRights {
  /** Messages, replies and files. */
  readonly send: Verdict;
  readonly react: Verdict;
  /** These two concern own messages, up to `changeableUntil`. */
  readonly edit: Verdict;
  readonly recall: Verdict;
  /** Recalling any message at any time, and `removeReaction`. */
  readonly recallAny: Verdict;
  readonly pin: Verdict;
  readonly mentionAll: Verdict;
  /** The profile of the group. */
  readonly changeProfile: Verdict;
  /** Also for slow mode. */
  readonly setReadOnly: Verdict;
  readonly setOpen: Verdict;
  /** An administrator can silence only plain members. */
  readonly silence: Verdict;
  readonly addMembers: Verdict;
  /** Only plain members can be removed. */
  readonly removeMembers: Verdict;
  readonly setRoles: Verdict;
  readonly leave: Verdict;
  readonly disband: Verdict;
}

export interface RightGetters {
  /** Until the node has responded, writing is `allowed` and managing is `unknown`. */
  rights(chat: ChatId): ChatRights;
  /** It loads no members. If the node hides those, plain members get `member` for all users. */
  roleOf(group: ChatId, uid: string): Role;
  /** The uid of the owner. It is empty if the group has none, or if the node hides it. */
  ownerOf(group: ChatId): string;
  /** Until when the sender can edit or recall a message, by this device's `Date.now()`. */
  changeableUntil(message: Pick<ChatMessage, 'time'>): number;
}
