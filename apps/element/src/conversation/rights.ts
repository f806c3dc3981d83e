// What the user may do in a chat. The node decides, and the page only hides what would fail.
import type { Chat, ChatId } from '@jindou/client';

import type { Label } from '../text/language';

/** A larger group has no roles, so its members are loaded only for the details. */
const userGroupMax = 500;

/** Returns true if the user is the owner or an administrator. */
export function manages(chat: Chat, id: ChatId): boolean {
  const { memberCount } = chat.summary(id);
  return (
    id.type !== 1 &&
    memberCount > 0 &&
    memberCount <= userGroupMax &&
    chat.members(id).some((x) => x.uid === chat.uid && x.role !== 'member')
  );
}

/** Returns a test for the users whom this user can keep out of an open group, members or not. */
export function barring(chat: Chat, id: ChatId): (uid: string) => boolean {
  const { open, disbanded } = chat.summary(id);
  if (!open || disbanded || !manages(chat, id)) return () => false;
  const managers = chat.members(id).filter((x) => x.role !== 'member');
  return (uid) => uid !== '' && !managers.some((x) => x.uid === uid);
}

/** Returns why the user cannot write in a chat, if that is known. */
export function writingBarrier(chat: Chat, id: ChatId): Label | undefined {
  if (id.type === 1) return chat.isBlocked(id.id) ? 'youBlocked' : undefined;
  const { disbanded, silenced, readOnly } = chat.summary(id);
  if (disbanded) return 'disbanded';
  if (silenced) return 'youAreSilenced';
  return readOnly && !manages(chat, id) ? 'readOnlyNote' : undefined;
}
