// The rows of `overview`, grouped by alert, with a link to the cause and the next step.
import { idsIn, numberIn, type Row } from '../../api/table';
import { href } from '../../frame/routes';
import { Icon } from '../../parts/icon';
import { NodeLink } from '../../parts/links';
import { Pager, useSlice } from '../../parts/pager';
import { useSteadyRows } from '../../parts/steady_rows';
import { Text } from '../../parts/text';
import { advice, alerts } from '../../text/alert_texts';
import { subjects } from '../../text/alerts';
import { format } from '../../text/format';
import { lookUp, say, t, translate } from '../../text/language';
import { names } from '../../text/names';
import { lastContact } from '../cluster/silent_node';

function causeOf({ alert, subject, target, node }: Row) {
  // Only the member list shows the progress of a member change.
  if (alert === 'NodeJoining' || alert === 'JindouMemberJobStuck') return href('cluster');
  switch (subject) {
    case 'pool':
      return href('pools', { pool: target, node });
    case 'part':
      return href('pools', { node });
    case 'node':
      return href('node', { id: target });
    case 'group':
      return href('group', { id: idsIn(target)[0] });
    case 'store':
      return href('node', { id: node });
    case 'backup':
      return href('operations', { tab: 'backups' });
    case 'files':
      return href('operations', { tab: 'files' });
    case 'service':
      return href('operations', { tab: 'services', node });
    case 'webhook':
      return href('operations', { tab: 'webhooks' });
    default:
      return href('cluster');
  }
}

type Group = [Row, ...Row[]];

/** Groups the rows with the same key, and returns one page of the groups. */
function useGroups(rows: Row[], keyOf: (x: Row) => unknown) {
  const groups = new Map<unknown, Group>();
  for (const row of rows) {
    const others = groups.get(keyOf(row));
    groups.set(keyOf(row), others ? [...others, row] : [row]);
  }
  const all = [...groups.values()];
  const [page, pages] = useSlice(all, 5);
  const [shown, list] = useSteadyRows<Group, HTMLUListElement>(all, page, ([x]) => keyOf(x));
  return { shown, list, pages };
}

/** Several nodes can report the same cause. A node's own store, pool or backup is not shared. */
const causeKey = (x: Row) => JSON.stringify([causeOf(x), x.what, x.subject === 'backup' && x.node]);

function nameOf({ subject, target, what }: Row) {
  if (subject === 'node') return t('nodeN', target);
  if (subject === 'group') return t('groupN', target);
  if (subject === 'service' || subject === 'part') return target;
  return subject === 'webhook' ? translate(names, target) : translate(subjects, what || subject);
}

function Cause({ rows }: { rows: Group }) {
  const [row] = rows;
  const link = (
    <a class="cause" href={causeOf(row)}>
      {nameOf(row)}
    </a>
  );
  if (row.alert === 'NodeSilent') {
    return (
      <>
        {link}
        <span class="hint why">
          <Text value={row.what} />
        </span>
        <span class="hint">
          {say(names.last_contact)} {lastContact(row)}
        </span>
      </>
    );
  }
  const reportsItself = rows.every((x) => x.subject === 'node' && x.target === x.node);
  return (
    <>
      {link}
      <span class="hint why" lang="en">
        <Text value={[...new Set(rows.map((x) => x.why))].join('; ')} />
      </span>
      <span class="hint origin">
        {!reportsItself && (
          <>
            <span>{t('reportedBy')}</span>
            {rows.map((x) => (
              <NodeLink key={x.node} id={x.node} />
            ))}
          </>
        )}
        {row.since && (
          <span>{format(Math.min(...rows.map((x) => numberIn(x.since))), 'time')}</span>
        )}
      </span>
    </>
  );
}

function Problem({ rows, gone }: { rows: Group; gone?: boolean }) {
  const [{ alert, level }] = rows;
  const tone = level === 'critical' ? 'bad' : 'warn';
  const step = lookUp(advice, alert);
  const { shown, list, pages } = useGroups(rows, causeKey);
  return (
    <li class={gone ? 'plain gone' : tone} data-alert={alert}>
      <Icon name={tone} />
      <div>
        <h3>{translate(alerts, alert)}</h3>
        <ul class="causes" {...list}>
          {shown.map((x) => (
            <li key={x.key} class={x.gone ? 'gone' : ''}>
              <Cause rows={x.row} />
            </li>
          ))}
        </ul>
        <Pager pages={pages} />
        {step && (
          <p class="advice">
            <b>{t('nextStep')}</b> {say(step)}
          </p>
        )}
      </div>
    </li>
  );
}

export function Problems({ rows }: { rows: Row[] }) {
  const { shown, list, pages } = useGroups(rows, (x) => x.alert);
  return (
    <>
      <ul class="problems" {...list}>
        {shown.map((x) => (
          <Problem key={x.key} rows={x.row} gone={x.gone} />
        ))}
      </ul>
      <Pager pages={pages} />
    </>
  );
}
