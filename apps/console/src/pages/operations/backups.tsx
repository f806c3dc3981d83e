import { usePages } from '../../api/paging';
import { every, useCommand } from '../../api/polling';
import { numberIn, type Row } from '../../api/table';
import { option } from '../../api/words';
import { State } from '../../parts/badge';
import { List } from '../../parts/list';
import { Meter } from '../../parts/meter';
import { Panel } from '../../parts/panel';
import { Text } from '../../parts/text';
import { t } from '../../text/language';

const state = (x: Row) => (
  <>
    <State word={x.state} />
    {x.problem && (
      <span class="detail">
        <Text value={x.problem} />
      </span>
    )}
  </>
);

const offsite = (x: Row) => {
  const failure = x.offsite === 'failed' ? x.problem?.split('off-site: ').pop() : '';
  const detail = [failure, x.offsite_note].filter(Boolean).join('. ');
  return (
    <>
      <State word={x.offsite} />
      {detail && (
        <span class="detail">
          <Text value={detail} />
        </span>
      )}
    </>
  );
};

const last = (x: Row) => (
  <span class="gauge">
    <State word={x.last === 'none' ? '' : x.last} />
    {x.progress && <Meter part={numberIn(x.progress) / 100} label={t('backups')} />}
  </span>
);

export function Backups({ node }: { node?: string }) {
  const status = useCommand(`backups --limit 1000${option('node', node)}`, every.normal);
  const files = usePages(`backups list${option('node', node)}`, every.slow);
  return (
    <>
      <Panel id="backups" title={t('dailyBackups')} answer={status} empty={t('emptyList')}>
        {(table) => (
          <List
            table={table}
            columns={[
              'node',
              { name: 'state', show: state },
              { name: 'last', show: last },
              { name: 'time', title: 'daily_at' },
              'interval',
              { name: 'age', title: 'backup_age' },
              'keep',
              'good',
              'corrupt',
              { name: 'dir', wide: true },
            ]}
          />
        )}
      </Panel>
      <Panel id="continuous" title={t('continuousBackup')} answer={status} empty={t('emptyList')}>
        {(table) => (
          <List
            table={table}
            columns={[
              'node',
              'log_until',
              { name: 'offsite', show: offsite },
              'offsite_until',
              'cluster_until',
              'files_waiting',
              'offsite_oldest',
            ]}
          />
        )}
      </Panel>
      <Panel id="backup-files" title={t('backupFiles')} answer={files} empty={t('noBackups')}>
        {(table) => (
          <List
            table={table}
            columns={['at', 'node', 'state', 'size', { name: 'path', wide: true }]}
          />
        )}
      </Panel>
    </>
  );
}
