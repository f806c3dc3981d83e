// Converts the state of a chat to JSON and back, with the work that the chat still has to do.
import type { ChatState } from './chat_state.js';
import type { SavedMarks } from './inbox_marks.js';

export type SavedChat = NonNullable<ReturnType<typeof saveChat>>;

/** Returns a chat of the list with its last `count` messages, if those are loaded. */
export function saveChat(state: ChatState, count: number) {
  const { chat, settings, time, sequencer, window, unread, reactions } = state;
  if (!state.listed || sequencer.released === undefined) return undefined;
  const loaded = count > 0 && window.loaded && !state.hasNewer ? window.messages() : undefined;
  const messages = loaded?.slice(-count);
  return {
    chat,
    settings,
    draftReplySeq: state.draftReplySeq,
    time,
    labels: state.labels as readonly string[] | undefined,
    observed: state.observed || undefined,
    alerted: state.alerted || undefined,
    links: state.links as ChatState['links'] | undefined,
    generation: state.generation,
    inbox: state.inbox.saved as SavedMarks | undefined,
    pinVersion: state.pins.version || undefined,
    messages,
    last: state.preview.newest,
    fallback: state.preview.newest?.recalled ? state.preview.fallback : undefined,
    mentions: state.mentions.after(unread.readTo),
    reactions: messages?.flatMap((x) => reactions.rowsOf(x.seq)),
    counts: messages?.flatMap((x) => reactions.countsOf(x.seq) ?? []),
    polls: messages && [...reactions.polls.rows].filter(([seq]) => seq >= (messages[0]?.seq ?? 0)),
    replies: messages && [...state.replies.notes].filter(([seq]) => seq >= (messages[0]?.seq ?? 0)),
    numbers: [
      sequencer.released,
      sequencer.newest,
      state.hiddenTo,
      state.extraVersion,
      state.newestExtraVersion,
      reactions.position,
      unread.value,
      unread.readTo,
      state.marks.due?.read_seq ?? 0,
    ] as const,
  };
}

export function restoreChat(state: ChatState, saved: SavedChat): void {
  const { sequencer, reactions, streams, marks } = state;
  const [
    released,
    newest,
    hiddenTo,
    extraVersion,
    newestExtraVersion,
    position,
    unread,
    readTo,
    dueRead,
  ] = saved.numbers;
  sequencer.start(released);
  sequencer.expect(newest);
  state.hide(hiddenTo);
  state.listed = state.hasHadRow = true;
  state.settings = saved.settings;
  state.draftReplySeq = saved.draftReplySeq;
  state.time = saved.time;
  state.labels = saved.labels ?? []; // Version 0.7.0 has not saved them.
  state.observed = !!saved.observed;
  state.alerted = !!saved.alerted;
  state.links = saved.links ?? {}; // Version 0.8.0 has not saved them.
  state.inbox.saved = saved.inbox ?? {}; // Version 0.6.0 has not saved it.
  state.pins.expect(saved.pinVersion);
  state.preview.newest = saved.last;
  state.preview.fallback = saved.fallback;
  state.extraVersion = extraVersion;
  state.newestExtraVersion = newestExtraVersion;
  state.unread.report(unread, newest, readTo);
  state.mentions.report(saved.mentions, newest);
  marks.expect(dueRead);
  marks.read(dueRead);
  marks.expect(newest);
  reactions.position = position;
  if (saved.messages) {
    const first = saved.messages[0]?.seq ?? released + 1;
    state.window.replace(saved.messages, first > hiddenTo + 1, released);
    saved.reactions?.forEach((x) => reactions.apply(x));
    saved.counts?.forEach((x) => reactions.count(x, false));
    saved.polls?.forEach(([seq, x]) => reactions.polls.rows.set(seq, x));
    reactions.stale = true;
    // Version 0.7.0 has not saved them.
    state.replies.notes = new Map(
      saved.replies ?? saved.messages.map((x) => [x.seq, { stale: true }]),
    );
  }
  for (const x of [saved.last ?? [], saved.fallback ?? [], saved.messages ?? []].flat()) {
    streams.complete(x);
    state.lifetimes.update(x);
  }
  streams.interrupt();
}
