import type { ChatId, ChatMessage, ReportReason } from '@jindou/client';
import { useState } from 'preact/hooks';

import { type Session, useSession } from '../frame/session';
import { Dialog } from '../parts/dialog';
import { Switch } from '../parts/switch';
import { explained } from '../text/failures';
import type { Label } from '../text/language';
import { nameOf } from '../text/names';

const reasons: [ReportReason, Label][] = [
  ['spam', 'spam'],
  ['harassment', 'harassment'],
  ['sexual', 'sexual'],
  ['violence', 'violence'],
  ['child_safety', 'childSafety'],
  ['other', 'otherReason'],
];

/** The node takes 1 KiB, and a character has up to three bytes. */
const noteLengthMax = 340;

/** Returns the title of the dialog, and the user whom the report is about, if any. */
function subjectOf(target: ChatMessage | ChatId): [Label, string] {
  if ('chat' in target) return ['reportMessage', target.from];
  return target.type === 1 ? ['reportUser', target.id] : ['reportGroup', ''];
}

function ReportDialog({ target }: { target: ChatMessage | ChatId }) {
  const session = useSession();
  const { chat, t, has, showSuccess } = session;
  const [reason, setReason] = useState<ReportReason>();
  const [note, setNote] = useState('');
  const [blocks, setBlocks] = useState(false);
  const [title, uid] = subjectOf(target);
  const mayBlock =
    uid !== '' && has('blocks') && chat.features().blocks && (blocks || !chat.isBlocked(uid));

  // The block comes first, so that it also holds if the report is rejected.
  async function submit() {
    if (blocks) await explained(chat.block(uid), { limit_reached: 'tooManyBlocks' });
    await explained(chat.report(target, reason ?? 'other', note.trim()), {
      limit_reached: 'tooManyReports',
    });
    showSuccess('reportSent');
  }

  return (
    <Dialog title={t(title)} action={t('sendReport')} danger onSubmit={submit}>
      <fieldset class="reasons">
        <legend>{t('reportReason')}</legend>
        {reasons.map(([value, label]) => (
          <label key={value} class="member">
            <input
              type="radio"
              name="reason"
              required
              checked={reason === value}
              onChange={() => setReason(value)}
            />
            {t(label)}
          </label>
        ))}
      </fieldset>
      <label class="field">
        {t('reportNote')}
        <input
          value={note}
          maxLength={noteLengthMax}
          onInput={(e) => setNote(e.currentTarget.value)}
        />
      </label>
      {mayBlock && (
        <Switch on={blocks} onChange={setBlocks}>
          {t('alsoBlock', nameOf(session, uid))}
        </Switch>
      )}
      <p class="hint">{t('chat' in target ? 'reportMessageHint' : 'reportHint')}</p>
    </Dialog>
  );
}

/** Asks for the reason, and reports a message, a user or a group. */
export const report = ({ dialog }: Session, target: ChatMessage | ChatId) =>
  dialog.set(() => <ReportDialog target={target} />);
