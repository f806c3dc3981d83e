import { chatKey, group } from './logic/ids.js';
import type { Session } from './session.js';
import type { ChatId, ChatSummary } from './types.js';

/** Returns the row of a chat, without a request for its profile. */
export function summaryOf(session: Session, chat: ChatId): ChatSummary {
  const { list, directory, account, persistence } = session;
  const { state } = list.of(chat);
  const { blocks } = account;
  const last = state.last && blocks.mark(state.last);
  if (last) directory.met(last.from, chat);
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
    time: Math.max(state.time, last?.time ?? 0),
    readTo: state.unread.readTo,
    draft: persistence.drafts.of(chat) ?? state.settings.draft,
    ...persistence.drafts.detailsOf(chat),
    mentions: state.mentions.after(state.unread.readTo, (uid) => blocks.has(uid)),
  };
}

/** The same, but a ticket includes its notes. The adapter shows those as an ordinary group. */
export function summaryWithNotes(session: Session, chat: ChatId): ChatSummary {
  const own = summaryOf(session, chat);
  const { notes: id, ticket } = session.list.of(chat).state.links;
  if (ticket) return { ...own, notesOf: group(ticket) };
  if (!id) return own;
  const { chat: notes, unread, badge, mentions, last } = summaryOf(session, group(id));
  return {
    ...own,
    notes: { chat: notes, unread, mentions },
    unread: own.unread + unread,
    badge: own.badge + badge,
    time: Math.max(own.time, last?.time ?? 0),
  };
}
