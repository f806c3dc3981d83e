import { withNotes } from './logic/attention.js';
import { chatKey, group } from './logic/ids.js';
import type { Session } from './session.js';
import type { ChatId, ChatSummary } from './types.js';

/** Returns the row of a chat, without a request for its profile. */
export function summaryOf(session: Session, chat: ChatId): ChatSummary {
  const { list, directory, account, persistence } = session;
  const { state } = list.of(chat);
  const { blocks } = account;
  const last = state.last && blocks.mark(state.last);
  // For the node, a recalled message is no activity.
  const { newest, shown } = state.preview;
  if (last) directory.met(last.from, chat, last);
  return {
    ...directory.knownProfile(chat),
    ...state.settings,
    ...state.inbox.now(state.progress),
    chat: state.chat,
    last,
    key: chatKey(chat),
    labels: state.labels,
    observer: state.observed,
    alerted: state.alerted,
    mute: state.isSilent,
    unread: state.unread.value,
    badge: state.badge,
    time: Math.max(newest?.recalled && shown ? 0 : state.time, last?.time ?? 0),
    readTo: state.unread.readTo,
    draft: persistence.drafts.of(chat) ?? state.settings.draft,
    ...persistence.drafts.detailsOf(chat),
    mentions: state.mentions.after(state.unread.readTo, (uid) => blocks.has(uid)),
  };
}

/** The same, but a ticket includes its notes. The adapter shows those as an ordinary group. */
export function summaryWithNotes(session: Session, chat: ChatId): ChatSummary {
  const own = summaryOf(session, chat);
  const { links, listed, onlyObserved } = session.list.of(chat).state;
  const { notes: id, ticket } = links;
  if (ticket) return { ...own, notesOf: group(ticket) };
  if (!id) return own;
  const notes = summaryOf(session, group(id));
  if (listed || !notes.last) return withNotes(own, notes);
  // The node has no row for a deleted ticket, so the settings of its notes apply.
  const { mute, pinned, archived } = notes;
  return withNotes(
    { ...own, mute: mute || onlyObserved, pinned, archived, markedUnread: false, badge: 0 },
    notes,
  );
}
