// Chooses the message for the preview in a row.
import type { ChatMessage, ChatSummary } from '@jindou/client';

import type { Session } from '../frame/session';
import { isHiddenLine, isStatusLine, isSystemLine } from '../text/system_lines';

/** After a reload, each step back costs a call. Only the rows near the screen make them. */
const stepsMax = 4;

/** Prefers the words before a status line, unless that line is the reason for the unread count. */
export function previewedIn(session: Session, summary: ChatSummary): ChatMessage | undefined {
  const { chat, can } = session;
  const { last, readTo } = summary;
  if (!last || !can.profiles || !isStatusLine(chat, last)) return last;
  const isNews = last.flags.redDot && last.seq > readTo && !isHiddenLine(session, last);
  for (let seq = last.seq - 1; seq >= last.seq - stepsMax; seq -= 1) {
    const x = isNews && seq <= readTo ? undefined : chat.message(last.chat, seq);
    if (x === undefined) break;
    if (x && !x.recalled && !x.blocked && !isSystemLine(chat, x)) return x;
  }
  return last;
}
