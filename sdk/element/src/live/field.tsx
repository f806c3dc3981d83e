// The text field of a live chat. It keeps no draft on the node, because watching stores nothing.
import type { ChatId, GroupWatch } from '@jindou/client';

import { barrierText, writingBarrier } from '../conversation/rights';
import { SlowNote, useSlowWait } from '../conversation/slow_mode';
import { useSession } from '../frame/session';
import { IconButton } from '../parts/icon';
import { type Store, useStore } from '../store';
import type { Label } from '../text/language';
import { trimmed } from '../text/plain';

export interface LiveProps {
  id: ChatId;
  watch: GroupWatch;
  /** What the user has typed. */
  text: Store<string>;
}

export function LiveField({ id, watch, text }: LiveProps) {
  const { chat, t, isGuest } = useSession();
  const content = trimmed(useStore(text));
  const wait = useSlowWait(id);
  const isAnonymous = (useStore(isGuest) && !chat.uid) || chat.isGuest;
  const cause = writingBarrier(chat, id);
  const barrier: Label | undefined = isAnonymous
    ? 'notLoggedIn'
    : cause === 'notMember'
      ? 'onlyWatching'
      : cause;

  function submit(event: Event) {
    event.preventDefault();
    const typed = trimmed(text.value);
    if (!typed || wait > 0) return;
    watch.resume();
    chat.send(id, typed);
    text.set('');
  }

  if (barrier)
    return (
      <p class="barrier" role="status">
        {barrierText(chat, t, id, barrier)}
      </p>
    );
  // A guest must not see a field that then disappears.
  if (!chat.timeline(id).loaded) return null;
  return (
    <form class="composer" part="composer" onSubmit={submit}>
      <SlowNote seconds={wait} />
      <div class="entry">
        <input
          part="field"
          dir={/\p{L}/u.test(content) ? 'auto' : undefined}
          value={text.value}
          autocomplete="off"
          enterKeyHint="send"
          placeholder={t('write')}
          aria-label={t('write')}
          onInput={(e) => text.set(e.currentTarget.value)}
        />
        <IconButton
          type="submit"
          class="send"
          part="send"
          icon="send"
          label={t('send')}
          disabled={!content || wait > 0}
          onMouseDown={(e) => e.preventDefault() /* keeps the keyboard of a phone open */}
        />
      </div>
    </form>
  );
}
