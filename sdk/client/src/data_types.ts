// The values of the public interface, such as messages and chats. All are immutable.

/** A channel. For type 1 (person), `id` is the other user. Type 2 is a group. */
export interface ChatId {
  readonly id: string;
  readonly type: number;
}

/** The JSON of a message. Type 1 is text, with the field `content`. */
export type Payload = Readonly<Record<string, unknown>>;

export type StreamState = 'open' | 'closed' | 'error' | 'cancelled';

export type StepState = 'running' | 'done' | 'failed' | 'cancelled';

/** A step of a streamed answer, such as the call of a tool. */
export interface Step {
  readonly key: string;
  /** Plain text. */
  readonly title: string;
  readonly state: StepState;
  /** `text.slice(0, position)` is the text of the message before the step. */
  readonly position: number;
}

/**
 * The message that a reply answers. Unless a timeline has loaded that message, the fields are only
 * what the sender of the reply claims. Show the result of `chat.message(id, seq)` instead.
 */
export interface Quote {
  readonly seq: number;
  readonly from: string;
  readonly text: string;
  readonly recalled: boolean;
  /** Is true if the user has blocked the sender of the quoted message. */
  readonly blocked?: boolean;
}

/** The users that a message mentions. `all` stands for all members. */
export interface Mention {
  readonly uids: readonly string[];
  readonly all: boolean;
}

export interface MessageRef {
  readonly id: string;
  readonly seq: number;
}

/** The users who have reacted to a message with the same emoji, which can be any short text. */
export interface Reaction {
  readonly emoji: string;
  readonly uids: readonly string[];
  /** If it is set, `uids` has at most this user. `loadReactions` then pages through the others. */
  readonly count?: number;
}

/** The uids of the other members, by how far a message has come. Each is in one list. */
export interface Receipt {
  readonly read: readonly string[];
  readonly delivered: readonly string[];
  readonly waiting: readonly string[];
}

/** A user, and a chat in which that user has written. The default is the one-to-one chat. */
export interface Watch {
  readonly uid: string;
  readonly chat?: ChatId;
}

export interface Presence {
  readonly online: boolean;
  /** Milliseconds since 1970. It is 0 while the user is online, and if it is not known. */
  readonly lastSeen: number;
}

export interface SendOptions {
  readonly replyTo?: ChatMessage;
  /** The message marks nothing as read. By default, it marks what the client had at the call. */
  readonly keepUnread?: boolean;
  readonly mention?: Partial<Mention>;
  /**
   * With `markdown`, receivers show the text as CommonMark. Use `typed` for a text that a person
   * has typed. It gets bold, italics, code and lists, but only paired marks around words disappear.
   */
  readonly format?: 'markdown' | 'typed' | 'plain';
}

/** What belongs to a draft besides its text. */
export interface DraftDetails {
  /** The sequence number of the message that the draft answers. */
  readonly replySeq?: number;
  /** The users that were chosen for its mentions. They stay on this device. */
  readonly mentioned?: readonly string[];
}

/** An uploaded picture or file. The sender has stated all values. Unknown ones are 0. */
export interface Attachment {
  readonly key: string;
  readonly name: string;
  readonly size: number;
  readonly picture: boolean;
  readonly width: number;
  readonly height: number;
  /** The key of a small copy of the picture, or of the cover of a video. */
  readonly thumbnail?: string;
  /** Is set if the key has the extension of a sound or a video, which the node gives it. */
  readonly media?: 'audio' | 'video';
  /** The length of `media` in seconds, if the sender has stated it. */
  readonly duration?: number;
}

/** The file of an own message, until it is uploaded. */
export interface Upload {
  readonly name: string;
  /** The media type, such as `image/png`. */
  readonly type: string;
  readonly size: number;
  /** Is undefined while the storage is read, if that lacks the file, and for `FileBytes`. */
  readonly data?: Blob;
  /** From 0 to 1. It grows as `onProgress` says, and only in the tab that uploads. */
  readonly progress: number;
  /** Is true if no storage keeps the file, so that it is lost when the page closes. */
  readonly memoryOnly: boolean;
}

/**
 * A press is `accepted` if it counts, or counted when its card was closed. It has `ended` if an
 * edit of the card has ended it, and is `rejected` if it has never counted.
 */
export type PressState = 'accepted' | 'ended' | 'rejected';

export interface ChatMessage {
  /** Is unique in its chat, and stays the same when a message is acknowledged. */
  readonly key: string;
  readonly chat: ChatId;
  /** The message id. It is empty, and `seq` is 0, until the node has stored the message. */
  readonly id: string;
  readonly seq: number;
  readonly clientMsgNo: string;
  /** The uid of the sender. It is empty for the system account. */
  readonly from: string;
  /** In a public or very large group, the name that came with the message. `profile` has it too. */
  readonly senderName?: string;
  /** The sender was barred or silenced when it was loaded. See `profile`. */
  readonly senderHidden?: true;
  /** In a public group, the role that the sender had, unless that was `member`. */
  readonly senderRole?: Role;
  readonly mine: boolean;
  /** Milliseconds since 1970 on the node's clock. Compare it only with `nodeTime()`. */
  readonly time: number;
  readonly state: 'sending' | 'sent' | 'failed';
  /** The reason code of a failed message. With 0, the message may have been sent. */
  readonly reason?: number;
  /** The message has failed because its group is `frozen`, or it came before `sendableAt`. */
  readonly cause?: 'frozen' | 'slow_mode';
  /** With the reason -1, the file is the cause. This is then the code of its `ChatError`. */
  readonly fileError?: string;
  /** Is true if the message has failed only because it is older than `Options.confirmAfterMs`. */
  readonly held?: boolean;
  /** The field `content`, the text of a stream, or the whole payload if it is plain text. */
  readonly text: string;
  /** Is undefined if the message is recalled, or its payload is not a JSON object. */
  readonly payload?: Payload;
  readonly reply?: Quote;
  /** The `seq` of the root of this reply, once that is known. Events and previews lack it. */
  readonly threadRoot?: number;
  /** The number of replies in the thread of this root, if any. Events and previews lack it. */
  readonly replyCount?: number;
  /** The id of the button that the sender claims to have pressed. A press cannot be edited. */
  readonly choice?: string;
  /** The node's verdict on a press, if it is known. Events and previews do not follow edits. */
  readonly pressState?: PressState;
  /** Is true for a valid press that another one came before. In a vote, it counts too. */
  readonly pressLate?: boolean;
  /** Is true for a valid press whose text is no label of its button, and so not the answer. */
  readonly pressOtherText?: boolean;
  readonly mention?: Mention;
  /** Is true if another user mentions this user, or all members. */
  readonly mentionsMe: boolean;
  /** Is true while the user has blocked the sender. The text is still there, so hide it. */
  readonly blocked: boolean;
  /** Is true if a preview has only the start of the text. See `Options.previewBytes`. */
  readonly shortened?: boolean;
  /** Is true if it has not marked the chat as read for its sender. */
  readonly keepsUnread?: boolean;
  /** Is true for a press in a large group that is not unread for this user. Play no sound. */
  readonly quiet?: boolean;
  readonly file?: Attachment;
  /** An own message has this in place of `file`, until the file is uploaded. */
  readonly upload?: Upload;
  readonly edited: boolean;
  /** The time of the last edit, in milliseconds since 1970. */
  readonly editedAt?: number;
  /** When the message disappears, in milliseconds since 1970. */
  readonly expiresAt?: number;
  readonly recalled: boolean;
  /** Counts the edits and the recall. */
  readonly version: number;
  /** Only a streamed message has it. */
  readonly stream?: StreamState;
  /** The steps of a streamed message in the order of their start, if it has some. */
  readonly steps?: readonly Step[];
  /** The flags of the client protocol. A timeline has no message with the flag `command`. */
  readonly flags: Readonly<{
    setting: number;
    redDot: boolean;
    syncOnce: boolean;
    noPersist: boolean;
    command: boolean;
  }>;
}

/**
 * After `discarded`, the node never gets the message. After `uncertain`, it is not sent again, but
 * an earlier attempt can have stored it. With `too_late`, it is on the wire or sent, and stays.
 */
export type DiscardResult = 'discarded' | 'uncertain' | 'too_late';

/** The name and picture of a user or a group. Without a profile, `name` is the id. */
export interface Profile {
  readonly name: string;
  /** The address or the key of a picture, as its owner has set it, or empty. */
  readonly logo: string;
  /** The address of `logo`, if that is an uploaded picture of up to 5 MiB. The client renews it. */
  readonly logoUrl?: string;
  readonly memberCount: number;
  readonly extra?: unknown;
  /** Is true if the user lets nobody see whether they are online. */
  readonly hidePresence: boolean;
  /** Is true if only the owner and the administrators can write in the group. */
  readonly readOnly: boolean;
  /** Is true if the others can still react and vote there. */
  readonly readersReact: boolean;
  /** Is true if users can join the group by themselves. */
  readonly open: boolean;
  /** Is true if this user may not write in the group. */
  readonly silenced: boolean;
  /** The number of users who wait for an approval by this user, if there are any. */
  readonly joinRequests?: number;
  readonly disbanded: boolean;
  /** Is true if no user can change anything in the group. */
  readonly frozen: boolean;
  /** Is true if no user can edit or remove a message in the group. */
  readonly finalMessages: boolean;
  /** Is true if users who are no members can watch the group. */
  readonly publicRead: boolean;
  /** Is true if they can also write and react. */
  readonly publicWrite: boolean;
  /** The pause between two messages of a user who has no role, or 0. */
  readonly slowSeconds: number;
}

export type ProfileChanges = Partial<Pick<Profile, 'name' | 'logo' | 'extra' | 'hidePresence'>>;

export interface Settings {
  readonly mute: boolean;
  readonly pinned: boolean;
  readonly draft: string;
}

/** They follow the user to other devices, and move no read position or receipt. */
export interface InboxMarks {
  /** A new message brings an archived chat back, unless the chat is muted. */
  readonly archived: boolean;
  /** It ends with `markRead`, and when the user sends a message. */
  readonly markedUnread: boolean;
}

/** A row in the list of chats. */
export interface ChatSummary extends Profile, Settings, InboxMarks {
  readonly chat: ChatId;
  /** Is unique among the chats. */
  readonly key: string;
  /** The labels that the back end has given to the group, sorted. */
  readonly labels: readonly string[];
  /** Is true if the user only observes the group. Unless `alerted`, `mute` is then true too. */
  readonly observer: boolean;
  /** Is true if the back end lets an observed group count like the chat of a member. */
  readonly alerted: boolean;
  /** Includes the unread `notes`, which only `markRead(notes.chat)` marks as read. */
  readonly unread: number;
  /** The internal notes of a ticket, if the user can read them. They are a group without a row. */
  readonly notes?: Pick<ChatSummary, 'chat' | 'unread' | 'mentions'>;
  /** Is set in the summary of such notes, and names their ticket. */
  readonly notesOf?: ChatId;
  /** What the chat adds to `unread()`: 0 if it is muted or archived, else at least 1 if marked. */
  readonly badge: number;
  /** The user has read the messages up to this sequence number. */
  readonly readTo: number;
  /** The ten newest unread messages that mention the user, newest first. */
  readonly mentions: readonly MessageRef[];
  readonly draftDetails?: DraftDetails;
  /** The newest message that is not recalled, for the preview. */
  readonly last?: ChatMessage;
  /** The time of the last activity, in milliseconds since 1970. */
  readonly time: number;
}

/** The loaded part of a chat. */
export interface Timeline {
  /** Oldest first, without gaps. Messages that are not stored yet come last. */
  readonly messages: readonly ChatMessage[];
  /** Is false until the first page has arrived. */
  readonly loaded: boolean;
  readonly hasOlder: boolean;
  /** Is true after `open` with a sequence number, until `loadNewer` reaches the end. */
  readonly hasNewer: boolean;
  /** When the client found that a restore of the node has undone loaded messages or changes. */
  readonly undoneAt?: number;
}

export type Role = 'member' | 'owner' | 'admin';

export interface Member {
  readonly uid: string;
  readonly name: string;
  readonly logo: string;
  readonly logoUrl?: string;
  readonly role: Role;
  readonly silenced: boolean;
  readonly silencedByBackEnd?: true;
}

/**
 * `connecting` lasts until the list of chats has arrived or the first attempt has failed.
 * While `offline`, the client keeps trying. After `rejected` (the node accepts no token),
 * `banned` and `kicked` (a logout, or a login elsewhere), it waits for `reconnect`.
 * `other_user` (the token function has returned another user's token) and `closed` are final.
 */
export type Status =
  'connecting' | 'online' | 'offline' | 'rejected' | 'banned' | 'kicked' | 'other_user' | 'closed';

/** How the node has ended a session. `rejected` is for a token that had not expired. */
export type SessionEnd = 'kicked' | 'banned' | 'rejected';
