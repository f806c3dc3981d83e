// The moderators' queue, with one card for each reported user or group.
import { useState } from 'preact/hooks';

import { usePages } from '../../api/paging';
import { every } from '../../api/polling';
import { mayModerate } from '../../api/session';
import { numberIn, type Row, type Table } from '../../api/table';
import { option } from '../../api/words';
import { toast } from '../../frame/toast';
import { type Change, propose } from '../../parts/action';
import { Badge } from '../../parts/badge';
import { Choice, chosen } from '../../parts/choice';
import { Heading } from '../../parts/heading';
import { Card, Loaded } from '../../parts/panel';
import { t, translate } from '../../text/language';
import { reportActions } from '../../text/reports';
import { filterOptions, Filters, WithoutReports } from './filters';
import { nameAndType, Report, ReportedName } from './report';
import { Restrictions } from './restrictions';

/** The command `resolve` takes this many reports. */
const reportsPerPage = 50;

const toggled = (all: string[], x: string) =>
  all.includes(x) ? all.filter((y) => y !== x) : [...all, x];

/** Reports about erased users have no target, and each of them stays alone. */
function byTarget(rows: Row[]) {
  const res = new Map<string, Row[]>();
  for (const x of rows) {
    const key = x.target || x.id || '';
    res.set(key, [...(res.get(key) ?? []), x]);
  }
  return [...res];
}

/** Returns the actions that would change something for one of the reports. */
const actionsFor = (rows: Row[]) => [
  ...(rows.some((x) => x.kind === 'message') ? ['recall'] : []),
  ...(rows.some((x) => x.target?.endsWith('/1')) ? ['purge', 'mute'] : []),
  ...(rows.some((x) => x.target) ? ['ban'] : []),
  ...(rows.some((x) => x.channel && nameAndType(x.channel)[1] !== '1') ? ['disband'] : []),
];

/** The node skips an action that fits no report, such as a ban of the system account. */
function announce({ rows, facts }: Table, actions: string[]) {
  const purged = rows.reduce((sum, x) => sum + numberIn(x.purged), 0);
  if (rows.some((x) => x.more === 'yes')) return toast('bad', t('moreToPurge', purged));
  const late = numberIn(facts.already_closed);
  const hasRun = (x: string) => rows.some((row) => row.actions?.split(',').includes(x));
  const line = (key: 'actionsRun' | 'skippedActions', some: string[]) =>
    some.length > 0 ? [t(key, some.map((x) => translate(reportActions, x)).join(', '))] : [];
  const lines = [
    t(purged > 0 ? 'closedAndPurged' : 'reportsClosed', rows.length - late, purged),
    ...(late > 0 ? [t('alreadyClosed', late), ...line('actionsRun', actions.filter(hasRun))] : []),
    ...line(
      'skippedActions',
      actions.filter((x) => !hasRun(x)),
    ),
  ];
  toast(
    lines.length > 1 ? 'warn' : 'good',
    lines.map((x) => <div key={x}>{x}</div>),
  );
}

/**
 * With `filing`, the node refuses to close a report that has newer evidence. A colleague can have
 * closed a report since the page has shown it, and that decision stays.
 */
function resolution(rows: Row[], actions: string[]): Change {
  const danger = actions.length > 0;
  const ids = rows.map((x) => (x.filing ? `${x.id}:${x.filing}` : x.id)).join(' ');
  return {
    label: danger ? 'resolve' : 'dismiss',
    effect: danger ? 'resolveEffect' : 'dismissEffect',
    danger,
    fields: [{ name: 'note', label: 'optionalNote', optional: true }],
    line: ({ note }) =>
      `resolve ${actions.join(',') || 'dismiss'} ${ids} --only=open${option('note', note)}`,
    onDone: (table) => announce(table, actions),
  };
}

function Decision({ rows }: { rows: Row[] }) {
  const [wanted, setWanted] = useState<string[]>([]);
  const offered = actionsFor(rows);
  const actions = offered.filter((x) => wanted.includes(x));
  return (
    <footer class="tools">
      {offered.map((x) => (
        <label key={x}>
          <input
            type="checkbox"
            data-action={x}
            checked={wanted.includes(x)}
            onChange={() => setWanted(toggled(wanted, x))}
          />
          {translate(reportActions, x)}
        </label>
      ))}
      <button
        type="button"
        class="danger"
        data-resolve
        disabled={actions.length === 0}
        title={actions.length === 0 ? t('chooseAction') : undefined}
        onClick={() => propose(resolution(rows, actions))}>
        {t('resolve')}
      </button>
      <button
        type="button"
        data-dismiss
        disabled={rows.length === 0}
        title={rows.length === 0 ? t('chooseReport') : undefined}
        onClick={() => propose(resolution(rows, []))}>
        {t('dismiss')}
      </button>
    </footer>
  );
}

/** A report that is filed again keeps its id, but gets a new time. */
const filingOf = (x: Row) => `${x.id} ${x.opened}`;

function Target({ rows, decides }: { rows: Row[]; decides: boolean }) {
  // A report that arrives later is not selected, because the moderator may not have read it.
  const [first] = useState(() => rows.map(filingOf));
  const [selected, setSelected] = useState(first);
  const [read, setRead] = useState<Row>({});
  const decided = rows
    .filter((x) => selected.includes(filingOf(x)))
    .map((x) => ({ ...x, filing: read[filingOf(x)] }));
  const [name, type] = nameAndType(rows[0]?.target);
  const title = (
    <>
      {name && `${t(type === '1' ? 'reportedUser' : 'reportedGroup')} `}
      <ReportedName channel={rows[0]?.target} name={rows[0]?.target_name} />
    </>
  );
  return (
    <div class="target" data-target={`${type}/${name}`}>
      <Card
        title={title}
        hint={t('reportCount', rows.length)}
        tools={<Restrictions row={rows[0] ?? {}} />}>
        {rows.map((x) => (
          <Report
            key={filingOf(x)}
            row={x}
            onRead={(filing) => setRead((all) => ({ ...all, [filingOf(x)]: filing }))}>
            {decides && (
              <input
                type="checkbox"
                aria-label={t('selectReport')}
                checked={selected.includes(filingOf(x))}
                onChange={() => setSelected(toggled(selected, filingOf(x)))}
              />
            )}
            {decides && !first.includes(filingOf(x)) && <Badge tone="info">{t('newReport')}</Badge>}
          </Report>
        ))}
        {decides && <Decision rows={decided} />}
      </Card>
    </div>
  );
}

export function ReportsPage() {
  const tab = chosen('tab', ['open', 'closed']);
  const order = option('order', tab === 'open' ? 'serious' : '');
  const line = `reports ${tab}${order}${filterOptions()}`;
  const answer = usePages(line, every.slow, 'after', reportsPerPage);
  return (
    <>
      <Heading title={t('reports')} about={t(mayModerate() ? 'reportsAbout' : 'needsModerate')}>
        <Choice
          param="tab"
          value={tab}
          label={t('reportState')}
          options={[
            ['open', t('openReports')],
            ['closed', t('closedReports')],
          ]}
        />
      </Heading>
      <Filters open={tab === 'open'} />
      <section id="reports">
        {answer.table?.facts.partial === 'yes' && <p class="notice">{t('partialQueue')}</p>}
        <Loaded answer={answer} empty={t('noReports')}>
          {(table) =>
            byTarget(table.rows).map(([key, rows]) => (
              <Target key={key} rows={rows} decides={tab === 'open' && mayModerate()} />
            ))
          }
        </Loaded>
        {answer.table?.rows.length === 0 && <WithoutReports />}
      </section>
    </>
  );
}
