// The part of the public interface for a chat that strangers can join.
import type { ChatId, ChatMessage, Profile } from './data_types.js';
import type { Invitations } from './invite_types.js';

/** What the node offers. Until it has said that, only `rename` and `memberLists` are true. */
export interface Features {
  readonly blocks: boolean;
  readonly reports: boolean;
  /** The functions of `Privacy`, and `blockGroup`. */
  readonly privacy: boolean;
  /** `silence`, `changeGroup`, `join`, `disband` and `removeReaction`. */
  readonly groupControls: boolean;
  /** The administrators of a group can call `invite`. */
  readonly invites: boolean;
  /** The list of chats has the drafts to users with whom there is no chat yet. */
  readonly drafts: boolean;
  /** Is false if only the token and the back end can set the user's name. */
  readonly rename: boolean;
  /** Is false if `members` is empty for the groups that the back end has made. */
  readonly memberLists: boolean;
  /** `createGroup` and the functions that manage members. */
  readonly groups: boolean;
  readonly search: boolean;
  /** `edit` and `recall`. */
  readonly edits: boolean;
  /** The settings of `InboxMarks`. */
  readonly inboxMarks: boolean;
  /** `pin` and `unpin`. */
  readonly pins: boolean;
  /** Only the back end can send a card. Without this, `isCard` is always false. */
  readonly cards: boolean;
  /** Only the back end can send a line in the name of a user. */
  readonly lines: boolean;
  /** `replyCount`, `threadRoot` and `openThread`. */
  readonly threads: boolean;
  /** `stop`. */
  readonly streamStop: boolean;
  /** `counts`, and `alerted` and `notes` in a summary. */
  readonly teamInbox: boolean;
  /** Only the back end decides who meets whom, and no group is open. */
  readonly closed: boolean;
  /** The setting of this name in `Privacy`. */
  readonly onlyContactsAdd: boolean;
  /** A new `logo` must be a key from `upload`, and not an address. */
  readonly uploadedLogosOnly: boolean;
  /** If it is set, a message to another type of chat fails with reason 11 (NotAllowSend). */
  readonly channelTypes?: readonly number[];
}

export interface BlockedUser extends Pick<Profile, 'name' | 'logo' | 'logoUrl'> {
  readonly uid: string;
}

export type ReportReason = 'spam' | 'harassment' | 'sexual' | 'violence' | 'child_safety' | 'other';

export interface Privacy {
  /** If this is true, others see the user's read marks only as delivered. */
  readonly hideReadMarks: boolean;
  /** If this is true, only those to whom the user has written can add the user to groups. */
  readonly onlyContactsAdd: boolean;
}

/** The uids of the users whom a group has barred or silenced, members or not. */
export interface Sanctions {
  readonly barred: readonly string[];
  readonly silenced: readonly string[];
  /** These parts of the two lists no user can undo. */
  readonly barredByBackEnd: readonly string[];
  readonly silencedByBackEnd: readonly string[];
}

export type GroupChanges = Partial<
  Pick<Profile, 'readOnly' | 'readersReact' | 'open' | 'slowSeconds'>
>;

/** What a user can do against others, and what the owner of a group can do. */
export interface Moderation extends Invitations {
  /** The client asks the node after each login, before the status becomes `online`. */
  features(): Features;
  /** The users that this user has blocked, sorted by uid. */
  blocks(): readonly BlockedUser[];
  isBlocked(uid: string): boolean;

  block(uid: string): Promise<void>;
  unblock(uid: string): Promise<void>;
  /** Reports a message, `person(uid)` or a group. Returns the report's id. `note` has 1 KiB. */
  report(target: ChatMessage | ChatId, reason: ReportReason, note?: string): Promise<string>;

  /** Forbids others to add the user to a group, or allows it again. It does not leave. */
  blockGroup(group: ChatId, blocked: boolean): Promise<void>;
  loadBlockedGroups(): Promise<readonly ChatId[]>;
  loadPrivacy(): Promise<Privacy>;
  changePrivacy(changes: Partial<Privacy>): Promise<void>;

  /** The uids of a group's observers. Only they, the owner and the administrators may ask. */
  loadObservers(group: ChatId): Promise<readonly string[]>;
  /** Joins an open group. */
  join(group: ChatId): Promise<void>;
  changeGroup(group: ChatId, changes: GroupChanges): Promise<void>;
  silence(group: ChatId, uid: string, silenced: boolean): Promise<void>;
  /** Keeps a user from watching or joining a public group, or ends that. A member is removed. */
  bar(group: ChatId, uid: string, barred: boolean): Promise<void>;
  /** It needs the right `silence`. */
  loadSanctions(group: ChatId): Promise<Sanctions>;
  /** Removes the reaction of another member. */
  removeReaction(message: ChatMessage, uid: string): Promise<void>;
  /** Ends a group for all members. */
  disband(group: ChatId): Promise<void>;
}
