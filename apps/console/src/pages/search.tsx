// The results of the search box. The node scans the stored messages in steps.
import { useLayoutEffect, useState } from 'preact/hooks';

import { asFailure } from '../api/http';
import { type Answer, every, repeat, useCommand } from '../api/polling';
import { run } from '../api/session';
import { numberIn, type Row, type Table } from '../api/table';
import { option, word } from '../api/words';
import { href, type Params, replace } from '../frame/routes';
import { State } from '../parts/badge';
import { Heading } from '../parts/heading';
import { List } from '../parts/list';
import { Meter } from '../parts/meter';
import { Empty, Loading, Panel } from '../parts/panel';
import { Text } from '../parts/text';
import { Cause, EventKind } from '../parts/user_events';
import { Value } from '../parts/value';
import { format } from '../text/format';
import { t } from '../text/language';
import { FoundNames } from './search_names';
import { lineOfSent, type Sent, SentForm, sentIn } from './search_sent';

/** Without a result, the search goes on by itself for this many steps. */
const stepsAtOnce = 8;

function addressOf({ kind, name, seq }: Row) {
  if (kind === 'message') return href('message', { channel: name, seq });
  return kind === 'user' ? href('user', { uid: name }) : href('channel', { name });
}

/**
 * Other messages can have the same client message number, so that hit is not the only one.
 * A rejected message has no page of its own.
 */
function onlyHit({ rows: [hit, other], facts }: Table) {
  const staysInList = hit?.kind === 'rejected' || (hit?.kind === 'message' && facts.next);
  return other || staysInList ? undefined : hit;
}

function useSearch(text: string, from?: string): Answer & { busy?: boolean } {
  const [answer, setAnswer] = useState<Answer & { busy?: boolean }>({});
  // `useEffect` cleans up after the next paint, so a late hit could replace the next page.
  useLayoutEffect(() => {
    let cursor = from;
    let steps = 0;
    let current = true;
    const end = repeat(async () => {
      try {
        const table = await run(`find${option('after', cursor)} -- ${word(text)}`);
        const hit = from ? undefined : onlyHit(table);
        const busy = table.rows.length === 0 && !!table.facts.next && ++steps < stepsAtOnce;
        cursor = busy ? table.facts.next : cursor;
        if (current && hit) replace(addressOf(hit));
        else if (current) setAnswer({ table, busy, at: Date.now() });
        return busy ? 0 : Infinity;
      } catch (e) {
        if (current) setAnswer({ failure: asFailure(e) });
        return Infinity;
      }
    });
    setAnswer({});
    return () => {
      current = false;
      end();
    };
  }, [text, from]);
  return answer;
}

const link = (x: Row) => (
  <a class="name" href={addressOf(x)}>
    <Text value={x.name} />
    {x.seq && ` #${x.seq}`}
  </a>
);

function result(x: Row) {
  if (x.kind === 'rejected')
    return (
      <>
        <div>
          <EventKind event="send_rejected" />
        </div>
        <Cause cause={x.cause} />
      </>
    );
  return (
    <>
      <Value name="kind" row={x} /> {x.cause && <State word={x.cause} />}
    </>
  );
}

function Hits({ table }: { table: Table }) {
  const rows = table.rows.map((x) => (x.kind === 'message' ? { ...x, channel: x.name } : x));
  return (
    <List
      table={{ ...table, rows }}
      columns={[
        { name: 'name', show: link },
        { name: 'kind', wide: true, show: result },
        'time',
        'from',
        'message_id',
        'number',
      ]}
    />
  );
}

function SentResults({ sent }: { sent: Sent }) {
  const line = lineOfSent(sent);
  const answer = useCommand(line, every.once);
  if (!line)
    return (
      <p class="outcome bad" role="alert">
        {t('invalidTime')}
      </p>
    );
  return (
    <Panel id="results" answer={answer}>
      {(table) => (
        <>
          {table.facts.complete === 'no' && <p class="notice">{t('sentIncomplete')}</p>}
          {table.rows.length > 0 ? <Hits table={table} /> : <Empty text={t('nothingFound')} />}
        </>
      )}
    </Panel>
  );
}

function ExactResults({ text, after }: { text: string; after?: string }) {
  const answer = useSearch(text, after);
  const { next, progress, searched_to: searchedTo } = answer.table?.facts ?? {};
  return (
    <>
      <Panel id="results" answer={answer}>
        {(table) => (
          <>
            {table.rows.length > 0 ? (
              <Hits table={table} />
            ) : answer.busy ? (
              <Loading />
            ) : (
              <Empty text={t(next ? 'nothingYet' : 'nothingFound')} />
            )}
            {next && (
              <div class="pager">
                <span class="hint gauge">
                  <Meter part={numberIn(progress) / 100} label={t('search')} />
                  {searchedTo && t('searchedTo', format(searchedTo, 'time'))}
                </span>
                {!answer.busy && (
                  <a class="button" href={href('search', { text, after: next })}>
                    {t('searchFurther')}
                  </a>
                )}
              </div>
            )}
          </>
        )}
      </Panel>
      {answer.table && !after && <FoundNames text={text} />}
    </>
  );
}

export function SearchPage({ text = '', after }: Params) {
  const sent = sentIn(text);
  return (
    <>
      <Heading
        icon="search"
        title={<Text value={text} />}
        about={t(sent ? 'sentAbout' : 'searchAbout')}
      />
      {sent ? <SentResults sent={sent} /> : <ExactResults text={text} after={after} />}
      <SentForm sent={sent} />
    </>
  );
}
