// One report. The node logs each read of its evidence, so that is fetched only on request.
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';

import { asFailure } from '../../api/http';
import { currentSession, mayModerate, run } from '../../api/session';
import type { Row, Table } from '../../api/table';
import { href } from '../../frame/routes';
import { toast } from '../../frame/toast';
import { type Change, propose } from '../../parts/action';
import { Badge } from '../../parts/badge';
import { ChannelLink, UserLink } from '../../parts/links';
import { FailureText } from '../../parts/panel';
import { Text } from '../../parts/text';
import { format } from '../../text/format';
import { t, translate } from '../../text/language';
import { reportActions, reportKinds, reportReasons } from '../../text/reports';
import { Evidence } from './evidence';

/** Splits `ID/TYPE`. */
export function nameAndType(channel = ''): [string, string] {
  const at = Math.max(0, channel.lastIndexOf('/'));
  return [channel.slice(0, at), channel.slice(at + 1)];
}

/** A moderator gets no link, because that role has no other page. */
function ReportedId({ channel }: { channel?: string }) {
  const [id, type] = nameAndType(channel);
  if (!id) return <>{t('erasedUser')}</>;
  if (currentSession()?.role === 'moderate') return <Text value={id} />;
  return type === '1' && !id.includes('@') ? <UserLink uid={id} /> : <ChannelLink name={channel} />;
}

/** Anybody can choose any name, so the id always follows it. */
export const ReportedName = ({ channel, name }: { channel?: string; name?: string }) =>
  name ? (
    <>
      <Text value={name} /> (<ReportedId channel={channel} />)
    </>
  ) : (
    <ReportedId channel={channel} />
  );

/** A button for a command that `moderate.secret` allows too. */
export const ModeratorAction = (change: Change) => (
  <button type="button" class="small" data-change={change.label} onClick={() => propose(change)}>
    {t(change.label)}
  </button>
);

interface ReportProps {
  row: Row;
  /** Gets the number of the newest filing in the evidence that is shown. */
  onRead: (filing?: string) => void;
  children: ComponentChildren;
}

export function Report({ row, onRead, children }: ReportProps) {
  const [details, setDetails] = useState<Table>();
  const reporter = `${row.reporter}/1`;
  const show = () =>
    run(`report ${row.id}`).then(
      (table) => {
        setDetails(table);
        onRead(table.facts.filing);
      },
      (e) => toast('bad', <FailureText failure={asFailure(e)} />),
    );
  return (
    <article data-report={row.id}>
      <div class="tools">
        {children}
        <Badge tone="warn">{translate(reportReasons, row.reason)}</Badge>
        <b>{translate(reportKinds, row.kind)}</b>
        <span class="hint">{format(row.opened, 'time')}</span>
        <span>
          {t('reportedBy')}: <ReportedName channel={reporter} name={row.reporter_name} />{' '}
          {row.reporter && (
            <a data-by-reporter href={href('reports', { reporter: row.reporter })}>
              {t('reportsOfReporter')}
            </a>
          )}
        </span>
        {row.channel && (
          <span>
            {t('reportedIn')}: <ReportedName channel={row.channel} name={row.channel_name} />
          </span>
        )}
        {row.creator && (
          <span>
            {t('groupCreator')}: <ReportedName channel={`${row.creator}/1`} />
          </span>
        )}
        {row.target_erased === 'yes' && <Badge>{t('accountErased')}</Badge>}
        {row.actions &&
          row.actions.split(',').map((x) => (
            <Badge key={x} tone="info">
              {translate(reportActions, x)}
            </Badge>
          ))}
        {mayModerate() && (
          <button
            type="button"
            class="small"
            data-show
            aria-expanded={!!details}
            onClick={details ? () => setDetails(undefined) : show}>
            {t(details ? 'hide' : 'showEvidence')}
          </button>
        )}
      </div>
      {details && <Evidence table={details} />}
    </article>
  );
}
