// The ticks of an own message, and the list of its readers.
import type { ChatMessage, Receipt } from '@jindou/client';

import { useSession } from '../frame/session';
import { rowsOf } from '../parts/boundary';
import { Dialog } from '../parts/dialog';
import { Icon } from '../parts/icon';
import { Identity } from '../parts/person_row';
import { useChanges } from '../store';
import { handleOf, nameOf } from '../text/names';

const steps = ['read', 'delivered', 'waiting'] as const;
const headings = { read: 'read', delivered: 'delivered', waiting: 'notDelivered' } as const;

/** The numbers of the other members. They are plain values, so that a render can be skipped. */
export interface Counts {
  readers: number;
  receivers: number;
  others: number;
}

export function countsOf(receipt?: Receipt): Counts {
  const [read = 0, delivered = 0, waiting = 0] = steps.map((x) => receipt?.[x].length);
  return { readers: read, receivers: read + delivered, others: read + delivered + waiting };
}

function Readers({ message }: { message: ChatMessage }) {
  const session = useSession();
  const { chat, t } = session;
  useChanges(chat);
  const receipt = chat.receipt(message);
  return (
    <Dialog title={t('readers')}>
      <div class="readers" tabIndex={0}>
        {steps
          .filter((x) => receipt?.[x].length)
          .map((step) => (
            <section key={step}>
              <h3 class="caption">{t(headings[step])}</h3>
              <ul>
                {rowsOf(
                  receipt?.[step] ?? [],
                  (uid) => uid,
                  (uid) => (
                    <li class="member">
                      <Identity
                        id={uid}
                        profile={{ ...chat.profile(uid, message.chat), name: nameOf(session, uid) }}
                        subtitle={handleOf(session, uid)}
                      />
                    </li>
                  ),
                )}
              </ul>
            </section>
          ))}
      </div>
    </Dialog>
  );
}

export function Ticks({ message, readers, receivers, others }: Counts & { message: ChatMessage }) {
  const { t, dialog } = useSession();
  const step = readers > 0 ? 'read' : receivers > 0 ? 'delivered' : 'sent';
  const icon = step === 'sent' ? 'check' : 'checks';
  if (message.chat.type === 1 || others === 0)
    return (
      <span class="ticks" data-step={step}>
        <Icon name={icon} label={t(step)} />
      </span>
    );
  const label = t('readBy', readers, others);
  return (
    <button
      class="ticks"
      data-step={step}
      title={label}
      aria-label={label}
      onClick={() => dialog.set(() => <Readers message={message} />)}>
      <Icon name={icon} />
      {readers > 0 && t.number(readers)}
    </button>
  );
}
