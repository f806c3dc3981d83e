import type { Client } from '../client.js';
import { chatKey } from '../logic/ids.js';
import type { StoredThreadDraft } from '../storage/thread_drafts.js';
import type { ChatId, ChatMessage, DraftDetails } from '../types.js';
import type { ThreadView } from './types.js';

/** A further draft replaces the oldest one. */
const draftsMax = 100;

/** No message can be longer. */
const lengthMax = 64 * 1024;

/** A restore from a backup uses sequence numbers again, so a draft also keeps the ids. */
interface Mark {
  seq: number;
  id?: string;
}

interface Draft extends StoredThreadDraft, Pick<DraftDetails, 'mentioned'> {
  text: string;
  time: number;
  epoch?: string;
  /** A message of the thread: its root, unless that is hidden. */
  anchor: Mark;
  quote?: Mark;
}

const keyOf = (id: ChatId, rootSeq: number) => `thread ${rootSeq} ${chatKey(id)}`;

/** Returns the draft of a thread, unless it was written for another message with that number. */
export function draftOf(
  chat: Client,
  id: ChatId,
  rootSeq: number,
): Pick<ThreadView, 'draft' | 'draftDetails'> {
  const { api, persistence } = chat['session'];
  const draft = persistence.threadDrafts.all.get(keyOf(id, rootSeq)) as Draft | undefined;
  function holds(mark?: Mark): mark is Mark {
    const message = mark?.id && chat.message(id, mark.seq);
    return message
      ? message.id === mark.id
      : !!mark && (api.epoch ?? draft?.epoch) === draft?.epoch;
  }
  if (typeof draft?.text !== 'string' || !holds(draft.anchor)) return { draft: '' };
  const { text, quote, mentioned } = draft;
  const replySeq = holds(quote) ? quote.seq : undefined;
  return {
    draft: text,
    ...((replySeq || mentioned?.length) && { draftDetails: { replySeq, mentioned } }),
  };
}

export function saveDraft(
  chat: Client,
  id: ChatId,
  { rootSeq, replyTo }: { rootSeq: number; replyTo?: ChatMessage },
  { text, replySeq, mentioned }: DraftDetails & { text: string },
): void {
  const { api, persistence, list } = chat['session'];
  const { threadDrafts: drafts, generations } = persistence;
  const markOf = (seq: number) => ({ seq, id: chat.message(id, seq)?.id });
  const draft: Draft = {
    key: keyOf(id, rootSeq),
    chat: list.of(id).state.chat,
    ...generations.stamp(id),
    text: text.slice(0, lengthMax),
    time: Date.now(),
    epoch: api.epoch,
    anchor: markOf(replyTo?.seq ?? rootSeq),
    quote: replySeq ? markOf(replySeq) : undefined,
    mentioned,
  };
  drafts.put(draft.key, text || replySeq ? draft : undefined);
  const all = [...drafts.all.values()] as Draft[];
  for (const x of all.sort((a, b) => a.time - b.time).slice(0, -draftsMax)) drafts.put(x.key);
}
