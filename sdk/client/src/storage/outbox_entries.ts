// What the stored outbox knows about a message, and where the storage keeps it.
import type { Ack } from '../link/outgoing.js';
import type { FileDetails } from '../logic/attachments.js';
import { systemError, undecided } from '../logic/outbox.js';
import type { ChatId } from '../types.js';
import type { Stamp } from './generations.js';
import type { UserStorage } from './storage.js';

/** An unsent message in the storage. Later releases must be able to read it. */
export interface Saved extends Stamp {
  chat: ChatId;
  clientMsgNo: string;
  payload: string;
  time: number;
  /** The chat had this sequence number, in this content epoch, before the first attempt. */
  after: number;
  epoch?: string;
  /** The time of the first attempt. From then on, the node may have the message. */
  tried?: number;
  /** Only a failed message has it. */
  reason?: number;
  /** It has failed only because it has waited too long. */
  held?: boolean;
  /** The user has called `resend`, so only a message that is found is held back. */
  resent?: boolean;
  /** The message has a file. Until that is uploaded, the payload has no key. */
  file?: FileDetails;
  fileError?: string;
  cause?: Ack['cause'];
  /** When the payload has got its keys, if that was not at `time`. */
  keysTime?: number;
}

/** A stored message can be wrapped in `withFile`. */
export type StoredRecord = Saved & Partial<DiscardMark> & { withFile?: Saved };

/** `absent` if a message must be sent, its result if not, or nothing to try again. */
export type Checked = Ack | 'absent' | 'held' | undefined;

/** Stands beside a message from the call of `discard` until that tab has got the lock. */
export interface DiscardMark {
  discarded: string;
}

export interface Claim {
  /** The checks have passed. */
  ready?: boolean;
  /** The sender has taken the message. */
  used?: boolean;
  /** No earlier attempt can have stored the message. */
  first?: boolean;
  release: () => void;
}

export interface Entry {
  saved: Saved;
  /** The storage has taken the message. */
  stored?: boolean;
  /** The file was offered to the storage, and the storage has taken it. */
  fileWritten?: boolean;
  fileStored?: boolean;
  /** Another tab has removed it from the storage, so it is not stored again. */
  removed?: boolean;
  /** It was read from the storage. */
  restored?: boolean;
  triedHere?: boolean;
  /** This tab is the one that sends the message. */
  claim?: Claim;
}

export const keyOf = (clientMsgNo = '') => `outbox ${clientMsgNo}`;

/** One read finds a message and its mark. */
export const markKeyOf = (clientMsgNo: string) => `${keyOf(clientMsgNo)} discarded`;

/** Returns the messages and marks of one client message number, or all. */
export const readOutbox = async (storage: UserStorage, clientMsgNo?: string) =>
  (await storage.read<StoredRecord>(keyOf(clientMsgNo)))?.map((x): StoredRecord => x.withFile ?? x);

export const mayBeStored = ({ tried, reason = undecided }: Saved) =>
  !!tried && (reason === undecided || reason === systemError);
