// The unsent text of a chat. The node stores it, so that the user's other devices have it too.
import { type Chat, type ChatId, chatKey } from 'jindou-adapter';
import { useEffect, useRef, useState } from 'preact/hooks';

import { useSession } from '../frame/session';

const savePauseMs = 1000;
const draftBytesMax = 4096;

/** The drafts that the node does not have: while offline, or because they are too long. */
const unsavedOf = new WeakMap<Chat, Map<string, string>>();

export function useDraft(id: ChatId): [string, (text: string) => void] {
  const { chat, can } = useSession();
  const key = chatKey(id);
  const unsaved = unsavedOf.get(chat) ?? new Map<string, string>();
  unsavedOf.set(chat, unsaved);
  // After the first key, the stored draft is ignored, because it can be an older one.
  const [typed, setTyped] = useState(unsaved.get(key));
  const saving = useRef(0);

  async function save() {
    const draft = unsaved.get(key);
    if (draft === undefined || !can.profiles || chat.status !== 'online')
      return;
    const fits = new TextEncoder().encode(draft).length <= draftBytesMax;
    const stored = fits ? draft : '';
    if (saving.current > 0 || stored !== chat.summary(id).draft) {
      saving.current += 1;
      await chat.changeSettings(id, { draft: stored }).finally(() => { saving.current -= 1; });
    }
    if (fits && unsaved.get(key) === draft)
      unsaved.delete(key);
  }

  const saveQuietly = () => void save().catch(() => undefined); // The draft stays in this tab.
  useEffect(() => {
    const timer = setTimeout(saveQuietly, typed ? savePauseMs : 0);
    return () => clearTimeout(timer);
  }, [typed, chat.status]);
  useEffect(() => saveQuietly, []);

  return [typed ?? chat.summary(id).draft, (text) => {
    unsaved.set(key, text);
    setTyped(text);
  }];
}
