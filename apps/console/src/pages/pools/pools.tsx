import { every, useCommand } from '../../api/polling';
import { numberIn, type Row } from '../../api/table';
import { option } from '../../api/words';
import type { Params } from '../../frame/routes';
import { Choice, chosen } from '../../parts/choice';
import { Heading } from '../../parts/heading';
import { List } from '../../parts/list';
import { Meter } from '../../parts/meter';
import { NodeSelect } from '../../parts/node_select';
import { Loaded, Panel } from '../../parts/panel';
import { format } from '../../text/format';
import { say, t } from '../../text/language';
import { names } from '../../text/names';
import { terms } from '../../text/terms';
import { Flow, type Pool, pools } from './flow';

const rankings = ['rate', 'queue', 'busy', 'age'] as const;

const share = (name: 'busy' | 'last_minute') => ({
  name,
  show: (x: Row) => (
    <span class="gauge">
      <Meter part={numberIn(x[name]) / 100} label={say(names[name])} />
      {format(x[name], 'percent')}
    </span>
  ),
});

function Threads({ node }: { node?: string }) {
  const answer = useCommand(`busy --limit 1000${option('node', node ?? 'all')}`, every.normal);
  const busiestFirst = (a: Row, b: Row) => numberIn(b.last_minute) - numberIn(a.last_minute);
  return (
    <Panel id="threads" title={t('threads')} hint={t('threadsHint')} answer={answer}>
      {(table) => (
        <List
          table={{ ...table, rows: [...table.rows].sort(busiestFirst) }}
          size={10}
          columns={['part', 'node', share('busy'), share('last_minute')]}
        />
      )}
    </Panel>
  );
}

function Busiest({ pool, node }: { pool: Pool; node?: string }) {
  const sort = chosen('sort', rankings);
  const answer = useCommand(
    `top ${pool} --sort ${sort} --limit 50${option('node', node)}`,
    every.normal,
  );
  const tools = (
    <Choice
      param="sort"
      value={sort}
      label={t('sortBy')}
      options={rankings.map((x) => [x, say(names[x])])}
    />
  );
  return (
    <Panel
      id="top"
      title={t('busiest', say(terms[pool]))}
      tools={tools}
      answer={answer}
      empty={t('noActors')}>
      {(table) => (
        <List
          table={table}
          size={10}
          columns={['actor', 'node', 'state', 'rate', 'queue', 'age', share('busy')]}
        />
      )}
    </Panel>
  );
}

function Events({ pool, node }: { pool: Pool; node?: string }) {
  const answer = useCommand(
    `pools ${pool} --limit 1000${option('node', node ?? 'all')}`,
    every.slow,
  );
  const occurred = (x: Row) => !!x.p50 || numberIn(x.rate) > 0;
  const table = answer.table && {
    ...answer.table,
    rows: answer.table.rows.filter(occurred),
    total: 0,
  };
  return (
    <Panel
      id="events"
      title={t('eventsOf', say(terms[pool]))}
      hint={t('lastMinute')}
      answer={{ ...answer, table }}
      empty={t('noEvents')}>
      {(shown) => (
        <List
          table={shown}
          size={10}
          columns={['event', 'handler', 'node', 'rate', 'p50', 'p99', 'errors', 'timeouts']}
        />
      )}
    </Panel>
  );
}

export function PoolsPage({ node }: Params) {
  const pool = chosen('pool', pools);
  const answer = useCommand(`pools --limit 1000${option('node', node ?? 'all')}`, every.normal);
  return (
    <>
      <Heading title={t('pools')} about={t('poolsAbout')}>
        <NodeSelect />
      </Heading>
      <section id="flow">
        <Loaded answer={answer}>{(table) => <Flow rows={table.rows} chosen={pool} />}</Loaded>
      </section>
      <Busiest pool={pool} node={node} />
      <Events pool={pool} node={node} />
      <Threads node={node} />
    </>
  );
}
