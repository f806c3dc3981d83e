import type { ChatMessage } from '@jindou/client';

import { useSession } from '../frame/session';
import { useChanges } from '../store';
import { piecesOfLine } from '../text/system_lines';
import { clockText } from '../text/times';

/** A centred line of the system account. It has no actions, and follows the current names. */
export function SystemLine({ message: x, tabStop }: { message: ChatMessage; tabStop: boolean }) {
  const session = useSession();
  const { chat, t } = session;
  useChanges(chat);
  return (
    <article
      class="message system-line"
      data-seq={x.seq}
      data-key={x.key}
      tabIndex={tabStop ? 0 : -1}
      aria-label={t('system')}>
      <p class="bubble" part="system-line" title={clockText(t, x.time)}>
        {piecesOfLine(session, x).map((y) => (typeof y === 'string' ? y : <bdi>{y.name}</bdi>))}
      </p>
    </article>
  );
}
