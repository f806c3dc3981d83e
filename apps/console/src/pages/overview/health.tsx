// Says whether all is well, and lists the problems with a link to the cause of each.
import { every, isStale, useCommand } from '../../api/polling';
import { idsIn, numberIn, type Row, type Table } from '../../api/table';
import { href } from '../../frame/routes';
import { Fact } from '../../parts/facts';
import { Icon } from '../../parts/icon';
import { NodeLink } from '../../parts/links';
import { Pager, useSlice } from '../../parts/pager';
import { Loaded, Panel } from '../../parts/panel';
import { Text } from '../../parts/text';
import { alerts } from '../../text/alerts';
import { format } from '../../text/format';
import { t, translate } from '../../text/language';
import { names } from '../../text/names';
import { terms } from '../../text/terms';

function causeOf({ alert, subject, target, node }: Row) {
  // Only the member list shows the progress of a member change.
  if (alert === 'NodeJoining' || alert === 'JindouMemberJobStuck')
    return href('cluster');
  switch (subject) {
    case 'pool': return href('pools', { pool: target, node });
    case 'node': return href('node', { id: target });
    case 'group': return href('group', { id: idsIn(target)[0] });
    case 'store': return href('node', { id: node });
    case 'backup': return href('operations', { tab: 'backups' });
    case 'webhook': return href('operations', { tab: 'webhooks' });
    default: return href('cluster');
  }
}

function Problem({ row }: { row: Row }) {
  const tone = row.level === 'critical' ? 'bad' : 'warn';
  const target = row.subject === 'node' ? t('nodeN', row.target)
    : translate(row.subject === 'webhook' ? names : terms, row.target);
  const detail = row.subject === 'pool' ? `${row.what}: ${row.why}` : row.why;
  const reportsItself = row.subject === 'node' && row.target === row.node;
  return (
    <li class={tone} data-alert={row.alert}>
      <Icon name={tone} />
      <div>
        <a class="cause" href={causeOf(row)}>
          {translate(alerts, row.alert)}{target && ` · ${target}`}
        </a>
        <p class="hint" lang="en"><Text value={detail} /></p>
      </div>
      <span class="hint origin">
        {!reportsItself && <NodeLink id={row.node} />}
        {row.since && <span>{format(row.since, 'time')}</span>}
      </span>
    </li>
  );
}

function Problems({ table }: { table: Table }) {
  const [rows, pages] = useSlice(table.rows, 5);
  return <>
    <ul class="problems">{rows.map((x, i) => <Problem key={i} row={x} />)}</ul>
    <Pager pages={pages} />
  </>;
}

function Totals() {
  const answer = useCommand('node --node all --limit 1000', every.normal);
  const sum = (table: Table, name: string) =>
    format(Math.round(table.rows.reduce((total, row) => total + numberIn(row[name]), 0)));
  return (
    <Loaded answer={answer} showsSilent>{(table) => (
      <dl class="figures">
        <Fact title={t('chartConnections')}>{sum(table, 'sessions')}</Fact>
        <Fact title={t('sentPerSecond')}>{sum(table, 'messages_in')}</Fact>
        <Fact title={t('deliveredPerSecond')}>{sum(table, 'messages_out')}</Fact>
      </dl>
    )}</Loaded>
  );
}

const verdicts = {
  good: 'allWell', warn: 'needsAttention', bad: 'critical', plain: 'stateUnknown',
} as const;

export function Health() {
  const answer = useCommand('overview --limit 200', every.live);
  const { state, ready, nodes, problems } = answer.table?.facts ?? {};
  // An old "all is well" must not look like a current one.
  const tone = isStale(answer) ? 'plain'
    : state === 'ok' ? 'good' : state === 'warning' ? 'warn' : 'bad';
  return (
    <Panel id="health" answer={answer} showsSilent>{(table) => <>
      <div class={`health ${tone}`}>
        <span class="emblem"><Icon name={tone} /></span>
        <div class="titles" role="status">
          <h2>{t(verdicts[tone])}</h2>
          <p><a href={href('cluster')}>{t('nodesReady', ready, nodes)}</a>
            {' · '}{problems === '0' ? t('noAlerts') : t('problemCount', problems)}</p>
        </div>
        {tone !== 'plain' && <Totals />}
      </div>
      <Problems table={table} />
    </>}</Panel>
  );
}
