// The dialog that shows an admin command, and runs it when the operator confirms.
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';

import { asFailure, type Failure } from '../api/http';
import { refresh } from '../api/polling';
import { run } from '../api/session';
import type { Row, Table } from '../api/table';
import { type Change, proposed } from '../parts/action';
import { List } from '../parts/list';
import { FailureText, SilentNotice } from '../parts/panel';
import { Text } from '../parts/text';
import { useStore } from '../store';
import { t } from '../text/language';
import { route } from './routes';
import { toast } from './toast';

const unanswered = ['unreachable', 'unavailable'];

/** Says no more than the node has confirmed. */
function outcomeOf(table: Table, change: Change) {
  if (table.failed || table.silent.length > 0) return ['bad', 'partlyDone'] as const;
  if (table.facts.changed === 'no') return ['warn', 'unchanged'] as const;
  return ['good', change.begins ? 'begun' : 'done'] as const;
}

function Report({ table, change }: { table: Table; change: Change }) {
  const [tone, text] = outcomeOf(table, change);
  return (
    <div class="report">
      <p class={`outcome ${tone}`} role="status">
        {t(text)}
      </p>
      <SilentNotice nodes={table.silent} />
      {table.rows.length > 0 && (
        <List
          table={table}
          size={5}
          columns={['message_id', 'channel', 'node', 'address', 'upgraded', 'result']}
        />
      )}
      {table.notes.map((note) => (
        <p key={note} lang="en">
          <Text value={note} />
        </p>
      ))}
    </div>
  );
}

function Dialog({ change }: { change: Change }) {
  const dialog = useRef<HTMLDialogElement>(null);
  const [values, setValues] = useState<Row>({});
  const [busy, setBusy] = useState(false);
  const [failure, setFailure] = useState<Failure>();
  const [report, setReport] = useState<Table>();
  useLayoutEffect(() => dialog.current?.showModal(), []);
  const line = typeof change.line === 'string' ? change.line : change.line(values);
  const close = () => dialog.current?.close();
  // The browser fires `close` later, when the operator can have proposed the next change.
  const onClose = () => proposed.value === change && proposed.set(undefined);

  async function confirm(e: Event) {
    e.preventDefault();
    setBusy(true);
    setFailure(undefined);
    try {
      const table = await run(line, true);
      if (change.report || outcomeOf(table, change)[0] !== 'good') {
        setReport(table);
      } else {
        close();
        if (change.onDone) change.onDone(table);
        else toast('good', <Text value={t(change.begins ? 'began' : 'ran', line)} />);
      }
    } catch (e) {
      setFailure(asFailure(e));
    }
    setBusy(false);
    refresh();
  }

  return (
    <dialog
      ref={dialog}
      aria-labelledby="confirm-title"
      onClose={onClose}
      onCancel={(e) => busy && e.preventDefault()}>
      <form onSubmit={(e) => void confirm(e)}>
        <h2 id="confirm-title">{t(change.label)}</h2>
        <p>{t(change.effect)}</p>
        {!report &&
          change.fields?.map((x) => (
            <label key={x.name}>
              {t(x.label)}
              <input
                name={x.name}
                required={!x.optional}
                pattern={x.pattern}
                placeholder={x.example}
                autocomplete="off"
                autocapitalize="off"
                spellcheck={false}
                onInput={(e) => setValues({ ...values, [x.name]: e.currentTarget.value.trim() })}
              />
            </label>
          ))}
        <div>
          <p class="hint">{t('commandIs')}</p>
          <code class="command">
            <Text value={line} />
          </code>
        </div>
        {failure && (
          <p class="outcome bad" role="alert">
            <FailureText failure={failure} />{' '}
            {unanswered.includes(failure.code) && t('mayStillRun')}
          </p>
        )}
        {report && <Report table={report} change={change} />}
        <footer>
          <button type="button" disabled={busy} onClick={close}>
            {t(report ? 'close' : 'cancel')}
          </button>
          {!report && (
            <button
              type="submit"
              class={change.danger ? 'primary danger' : 'primary'}
              disabled={busy}>
              {t('confirm')}
            </button>
          )}
        </footer>
      </form>
    </dialog>
  );
}

export function Confirmation() {
  const change = useStore(proposed);
  useEffect(() => {
    // A change belongs to the page and the session in which it was proposed.
    const forget = () => proposed.set(undefined);
    const unsubscribe = route.subscribe(forget);
    return () => {
      unsubscribe();
      forget();
    };
  }, []);
  return change ? <Dialog key={change} change={change} /> : null;
}
