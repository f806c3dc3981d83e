import type { Ack, Outgoing } from '../link/link.js';
import { success, systemError, undecided } from '../logic/outbox.js';
import type { Session } from '../session.js';
import { soon } from '../soon.js';
import type { ChatId, ChatMessage, DiscardResult } from '../types.js';

/** Discards unsent messages, and holds back those that have waited too long. */
export class Waiting {
  /** A second call for the same message gets the same result. */
  private readonly results = new Map<string, Promise<DiscardResult>>();
  /** The failed messages that the node can have stored. That stays so after `resend`. */
  private readonly uncertain = new Set<string>();

  constructor(private readonly session: Session) {}

  isTooOld(time: number): boolean {
    return Date.now() - time > (this.session.options.confirmAfterMs ?? Infinity);
  }

  /** Decides for a message that no storage keeps. */
  allows({ chat, clientMsgNo, clientSeq }: Outgoing): boolean {
    const { list, sender } = this.session;
    const message = list.of(chat).state.pending.get(clientMsgNo);
    if (!message || !this.isTooOld(message.time)) return true;
    if (sender.outbox.find((x) => x.clientSeq === clientSeq)?.mayBeStored)
      this.uncertain.add(clientMsgNo);
    soon(() => sender.hold(clientSeq));
    return false;
  }

  noteResult(clientMsgNo: string, { reason, held }: Ack): void {
    if (reason === success) this.uncertain.delete(clientMsgNo);
    else if (reason === systemError || (reason === undecided && !held))
      this.uncertain.add(clientMsgNo);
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
