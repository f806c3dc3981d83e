import { every, useCommand } from '../../api/polling';
import type { Row } from '../../api/table';
import { option } from '../../api/words';
import { List } from '../../parts/list';
import { Panel } from '../../parts/panel';
import { Text } from '../../parts/text';
import { Value } from '../../parts/value';
import { format } from '../../text/format';
import { lookUp, say, t } from '../../text/language';
import { purposes } from '../../text/services';

function service(row: Row) {
  const purpose = lookUp(purposes, row.name);
  return (
    <>
      <Text value={row.name} />
      <span class="detail">{purpose ? say(purpose) : row.purpose}</span>
    </>
  );
}

const lastError = (row: Row) => (
  <>
    <Value name="last_error" row={row} />
    {row.failed_at && <span class="detail">{format(row.failed_at, 'time')}</span>}
  </>
);

/** A service that needs attention comes first, so that it is on the first page. */
function rankOf(row: Row) {
  if (row.state === 'stuck' || row.state === 'restarting') return 0;
  if (row.last_error) return 1;
  return row.state === 'off' ? 3 : 2;
}

export function Services({ node }: { node?: string }) {
  const answer = useCommand(`services${option('node', node ?? 'all')}`, every.normal);
  return (
    <Panel id="services" title={t('services')} hint={t('servicesHint')} answer={answer}>
      {(table) => (
        <List
          table={{ ...table, rows: [...table.rows].sort((a, b) => rankOf(a) - rankOf(b)) }}
          columns={[
            { name: 'name', show: service },
            'node',
            'state',
            'backlog',
            'last_success',
            'restarts',
            { name: 'last_error', wide: true, show: lastError },
          ]}
        />
      )}
    </Panel>
  );
}
