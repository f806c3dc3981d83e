// Reads a poll from its payload by the rules of the node, and keeps the totals of a chat's polls.
import type { CallResponse } from '../calls.js';
import { isLabel } from '../cards/buttons.js';
import type { NewPoll, Poll } from '../poll_types.js';
import type { ChatMessage, Payload } from '../types.js';
import { textType } from './payloads.js';

export type PollRow = CallResponse<'/poll/vote'>['poll'];

const flags: unknown[] = [undefined, false, true, 0, 1];

/** Returns undefined if the payload is no valid poll. */
export function pollIn({ type, content, poll }: Payload = {}): NewPoll | undefined {
  if (type !== textType || !poll || !content || typeof content !== 'string') return undefined;
  const { options, multiple, anonymous, closes_at: end = 0, ...others } = poll as Payload;
  const isValid =
    Array.isArray(options) &&
    options.length >= 2 &&
    options.length <= 10 &&
    options.every(isLabel) &&
    flags.includes(multiple) &&
    flags.includes(anonymous) &&
    end === Number(end) >>> 0 &&
    Object.keys(others).length === 0;
  if (!isValid) return undefined;
  const terms = { multiple: !!multiple, anonymous: !!anonymous };
  return { question: content, options, ...terms, ...(end > 0 && { closesAt: end * 1000 }) };
}

/** A copy of a poll would begin without its votes, so it becomes a text with its options. */
export const forwardedText = ({ text, payload }: ChatMessage): string =>
  [text, ...(pollIn(payload)?.options.map((x) => `• ${x}`) ?? [])].join('\n');

export function payloadOfPoll({ question, options, multiple, anonymous, closesAt }: NewPoll) {
  const end = closesAt === undefined ? undefined : Math.ceil(closesAt / 1000);
  const poll = { options, multiple, anonymous, closes_at: end };
  const payload = { type: textType, content: question, poll };
  if (pollIn(payload)) return payload;
  throw new TypeError('a poll needs a question, and 2 to 10 options of at most 80 characters');
}

export class Polls {
  /** `null` stands for a message that only looks like a poll. */
  readonly rows = new Map<number, PollRow | null>();

  /** Takes totals in any order. Those without `own` keep it. Returns false for old ones. */
  take(row: PollRow): boolean {
    const known = this.rows.get(row.message_seq);
    const isCurrent = row.seq >= (known?.seq ?? 0);
    // An event can overtake the response to the user's vote.
    const own = row.own ?? known?.own;
    this.rows.set(row.message_seq, { ...(isCurrent || !known ? row : known), own });
    return isCurrent || !!row.own;
  }

  /** A pushed poll has no votes yet. An edit can make a text look like a poll, but not be one. */
  of({ seq, version, stream, payload }: ChatMessage, now: number): Poll | undefined {
    const row = this.rows.get(seq);
    const poll = row !== null && version === 0 && !stream ? pollIn(payload) : undefined;
    if (!poll) return undefined;
    return {
      ...(poll as Omit<Poll, 'options'> & NewPoll),
      options: poll.options.map((text, i) => ({
        text,
        votes: row?.counts[i] ?? 0,
        chosen: !!row?.own?.includes(i),
      })),
      votesHidden: !!poll.anonymous && !row?.closed,
      voters: row?.voters ?? 0,
      closed: !!row?.closed || now >= (poll.closesAt ?? Infinity),
    };
  }
}
