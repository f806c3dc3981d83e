import type { ChatId } from '@jindou/client';
import { useState } from 'preact/hooks';

import { useSession } from '../frame/session';
import { Dialog } from '../parts/dialog';
import { IconButton } from '../parts/icon';
import { Switch } from '../parts/switch';
import { Explained } from '../text/failures';

const optionsMax = 10;
const optionLengthMax = 80;
const questionLengthMax = 300;

function PollDialog({ id }: { id: ChatId }) {
  const { chat, t } = useSession();
  const [question, setQuestion] = useState('');
  const [texts, setTexts] = useState(['', '']);
  const [multiple, setMultiple] = useState(false);
  const [anonymous, setAnonymous] = useState(false);
  const [end, setEnd] = useState('');
  // There is always a field for one more option.
  const fields = texts.at(-1) && texts.length < optionsMax ? [...texts, ''] : texts;

  function submit() {
    const options = texts.map((x) => x.trim()).filter((x) => x);
    const closesAt = end ? new Date(end).getTime() : undefined;
    if (!question.trim() || options.length < 2) return Promise.reject(new Explained('pollLacks'));
    // The node takes times up to the year 2106.
    if (closesAt !== undefined && !(closesAt > chat.nodeTime() && closesAt < 4e12))
      return Promise.reject(new Explained('pollEndPassed'));
    return Promise.resolve().then(() =>
      chat.sendPoll(id, { question: question.trim(), options, multiple, anonymous, closesAt }),
    );
  }

  return (
    <Dialog title={t('newPoll')} action={t('send')} onSubmit={submit}>
      <label class="field">
        {t('pollQuestion')}
        <input
          dir="auto"
          value={question}
          maxLength={questionLengthMax}
          onInput={(e) => setQuestion(e.currentTarget.value)}
        />
      </label>
      <fieldset class="field">
        <legend>{t('pollOptions')}</legend>
        {fields.map((text, at) => (
          <input
            key={at}
            dir="auto"
            value={text}
            maxLength={optionLengthMax}
            aria-label={`${t('pollOptions')} ${t.number(at + 1)}`}
            onInput={(e) => setTexts(fields.map((x, i) => (i === at ? e.currentTarget.value : x)))}
          />
        ))}
      </fieldset>
      <Switch on={multiple} onChange={setMultiple}>
        {t('pollMultiple')}
      </Switch>
      <Switch on={anonymous} onChange={setAnonymous}>
        {t('pollAnonymous')}
      </Switch>
      <label class="field">
        {t('pollEnd')}
        <input type="datetime-local" value={end} onInput={(e) => setEnd(e.currentTarget.value)} />
      </label>
    </Dialog>
  );
}

export function PollButton({ id }: { id: ChatId }) {
  const { t, dialog } = useSession();
  return (
    <IconButton
      icon="poll"
      class="new-poll"
      label={t('newPoll')}
      onClick={() => dialog.set(() => <PollDialog id={id} />)}
    />
  );
}
