import type { Ack, Outgoing } from '../link/outgoing.js';
import { chatKey, groupType } from '../logic/ids.js';
import { notAllowSend, success, systemError, undecided } from '../logic/outbox.js';
import { soon } from '../soon.js';
import type { ChatId, ChatMessage, DiscardResult } from '../types.js';
import type { StorageHost } from './storage_host.js';
import type { WaitingFiles } from './waiting_files.js';

interface Parts {
  files: WaitingFiles;
  outbox?: {
    finish(clientMsgNo: string, ack: Ack): void;
    discard(clientMsgNo: string, failed: boolean): Promise<boolean>;
  };
}

type Sent = Pick<Outgoing, 'chat' | 'clientMsgNo'>;

/** Returns the fields of a message that the node has not stored. */
export const failedBy = ({
  reason,
  held,
  fileError,
  cause,
}: Omit<Ack, 'id' | 'seq'>): Partial<ChatMessage> => ({
  state: 'failed',
  reason,
  ...(held && { held }),
  ...(fileError && { fileError }),
  ...(cause && { cause }),
});

/** Gives unsent messages their results, discards them, and holds back those that are too old. */
export class Waiting {
  /** A second call for the same message gets the same result. */
  readonly results = new Map<string, Promise<DiscardResult>>();
  /** The failed messages that the node can have stored. That stays so after `resend`. */
  private readonly uncertain = new Set<string>();
  /** By the id of their group, the rejected messages that wait for its profile. */
  private readonly unexplained = new Map<string, Sent[]>();

  constructor(private readonly session: StorageHost<Parts>) {}

  /** `time` is on the clock of this device. */
  isTooOld(time: number): boolean {
    return Date.now() - time > (this.session.options.confirmAfterMs ?? Infinity);
  }

  /** Decides for a message that no storage keeps. */
  allows({ chat, clientMsgNo, clientSeq }: Outgoing): boolean {
    const { api, list, sender } = this.session;
    const message = list.of(chat).state.pending.get(clientMsgNo);
    if (!message || !this.isTooOld(message.time - api.clockOffsetMs)) return true;
    if (sender.outbox.find((x) => x.clientSeq === clientSeq)?.mayBeStored)
      this.uncertain.add(clientMsgNo);
    soon(() => sender.hold(clientSeq));
    return false;
  }

  /** Takes the result of a message. Reason 11 has many causes, so the group's profile decides. */
  finish(message: Sent, ack: Ack): void {
    const { directory } = this.session;
    const { chat } = message;
    if (ack.reason !== notAllowSend || ack.cause || chat.type !== groupType)
      return this.settle(message, ack);
    // All waiting messages of a frozen group share one call, and fail in their order.
    const earlier = this.unexplained.get(chat.id) ?? [];
    this.unexplained.set(chat.id, [...earlier, message]);
    const end = () => {
      const result: Ack = directory.knownProfile(chat).frozen ? { ...ack, cause: 'frozen' } : ack;
      const rejected = this.unexplained.get(chat.id);
      this.unexplained.delete(chat.id);
      rejected?.forEach((x) => this.settle(x, result));
    };
    if (directory.knownProfile(chat).frozen) end();
    else if (earlier.length === 0) void directory.freshProfile(chat).then(end, end);
  }

  private settle({ chat, clientMsgNo }: Sent, ack: Ack): void {
    const { session } = this;
    const { reason, id, seq, held, pressState, pressLate, pressOtherText } = ack;
    if (reason === success) this.uncertain.delete(clientMsgNo);
    else if (reason === systemError || (reason === undecided && !held))
      this.uncertain.add(clientMsgNo);
    session.persistence.outbox?.finish(clientMsgNo, ack);
    const result: Partial<ChatMessage> =
      reason === success
        ? {
            state: 'sent',
            id,
            seq,
            ...(pressState && { pressState, pressLate, pressOtherText }),
            time: session.api.nodeTime(),
          }
        : failedBy(ack);
    session.touch(chat, ({ state }) => state.acknowledge(clientMsgNo, result));
    session.persistence.files.finish(clientMsgNo, ack);
  }

  /** Removes all unsent messages of an erased group, also one that is on the wire. */
  discardAll(group: ChatId): void {
    const { list, sender, persistence } = this.session;
    // Without a storage, the state of a former member no longer has the messages that wait.
    const waiting = sender.outbox.of(chatKey(group)).map((x) => x.clientMsgNo);
    for (const key of new Set([...waiting, ...list.of(group).state.pending.keys()])) {
      sender.withdraw(key);
      persistence.files.drop(key);
      void persistence.outbox?.discard(key, true);
    }
  }

  discard({ chat, key }: ChatMessage): Promise<DiscardResult> {
    const { list, persistence } = this.session;
    const failed = list.of(chat).state.pending.get(key)?.state === 'failed';
    const here = this.drop(chat, key);
    if (here === 'too_late') return this.results.get(key) ?? Promise.resolve(here);
    const result = Promise.resolve(persistence.outbox?.discard(key, failed)).then((mayBeStored) =>
      mayBeStored ? 'uncertain' : here,
    );
    this.results.set(key, result);
    return result;
  }

  /** Removes a message from the memory of this tab. */
  drop(chat: ChatId, key: string): DiscardResult {
    const { list, sender } = this.session;
    const { state } = list.of(chat);
    const message = state.pending.get(key);
    if (!message || message.state === 'sent' || sender.isOnTheWire(key)) return 'too_late';
    const mayBeStored = sender.withdraw(key) || this.uncertain.has(key);
    this.session.persistence.files.drop(key);
    this.session.touch(chat, () => state.discard(key));
    return mayBeStored ? 'uncertain' : 'discarded';
  }
}
