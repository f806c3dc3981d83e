import { every, useCommand } from '../../api/polling';
import type { Row } from '../../api/table';
import { option } from '../../api/words';
import { Action } from '../../parts/action';
import { Facts } from '../../parts/facts';
import { List } from '../../parts/list';
import { Panel } from '../../parts/panel';
import { Value } from '../../parts/value';
import { format } from '../../text/format';
import { t } from '../../text/language';

/** `id` is a message id, or `all`. */
function Changes({ id }: { id?: string }) {
  const all = id === 'all';
  return (
    <>
      <Action
        report
        small={!all}
        label={all ? 'resendAll' : 'resend'}
        effect="resendEffect"
        line={`webhooks resend ${id}`}
      />
      <Action
        report
        danger
        small={!all}
        label={all ? 'dropAll' : 'drop'}
        effect="dropEffect"
        line={`webhooks drop ${id}`}
      />
    </>
  );
}

function Skipped() {
  const answer = useCommand('webhooks skipped --limit 1000', every.slow);
  return (
    <Panel
      id="skipped"
      title={t('skipped')}
      hint={t('skippedHint')}
      answer={answer}
      empty={t('noSkipped')}
      tools={!!answer.table?.rows.length && <Changes id="all" />}>
      {(table) => (
        <List
          table={table}
          size={10}
          columns={[
            'message_id',
            'channel',
            'seq',
            'skipped',
            'status',
            { name: 'actions', show: (x) => <Changes id={x.message_id} /> },
          ]}
        />
      )}
    </Panel>
  );
}

const lastFailure = (row: Row) => (
  <>
    <Value name="last_failure" row={row} />
    {row.failed_at && <span class="detail">{format(row.failed_at, 'time')}</span>}
  </>
);

export function Webhooks({ node }: { node?: string }) {
  const answer = useCommand(`webhooks --limit 1000${option('node', node ?? 'all')}`, every.normal);
  return (
    <>
      <Panel id="webhooks" title={t('backlog')} answer={answer} empty={t('noWebhooks')}>
        {(table) => (
          <>
            <Facts
              figures
              table={table}
              items={[
                'notify_dropped',
                'offline_dropped',
                'status_dropped',
                'unread_dropped',
                'sends_unjudged',
              ]}
            />
            <List
              table={table}
              size={10}
              columns={[
                'event',
                'node',
                'receiver',
                'waiting',
                'lag',
                'held',
                'requests',
                'failed',
                { name: 'last_failure', wide: true, show: lastFailure },
              ]}
            />
          </>
        )}
      </Panel>
      {answer.table?.rows.some((x) => x.event === 'msg.notify') && <Skipped />}
    </>
  );
}
