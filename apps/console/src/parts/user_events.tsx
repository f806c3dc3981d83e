// The logins, disconnects, rejections, pushes and reminders that the nodes remember.
import type { ComponentChildren } from 'preact';

import { usePages } from '../api/paging';
import { every } from '../api/polling';
import { numberIn, type Row, type Table } from '../api/table';
import { causes } from '../text/causes';
import { format } from '../text/format';
import { lookUp, say, t, translate } from '../text/language';
import { pushCauses } from '../text/pushes';
import { reminderCauses } from '../text/reminders';
import { eventKinds } from '../text/support';
import { Badge } from './badge';
import { ChannelLink, NodeLink } from './links';
import { type Item, List } from './list';
import { Empty, Panel } from './panel';
import { Text } from './text';

const toneOf = (event: string) =>
  /_(rejected|failed)$/.test(event)
    ? 'bad'
    : ['login', 'push_sent', 'reminder_sent'].includes(event)
      ? 'good'
      : 'plain';

/** The code of these events is an HTTP status. */
const hasStatus = (x: Row) => /^(call|push|reminder)_/.test(x.event ?? '');

const causesOf = (event = '') =>
  event.startsWith('push_') ? pushCauses : event.startsWith('reminder_') ? reminderCauses : causes;

export const EventKind = ({ event = '' }: { event?: string }) => (
  <Badge tone={toneOf(event)}>{translate(eventKinds, event)}</Badge>
);

interface CauseProps {
  cause?: string;
  brief?: boolean;
  to?: string;
  /** The kind of the event. Pushes and reminders have causes of their own. */
  event?: string;
}

/** Names a cause, as a link if there is an address. Unless `brief`, it also says what to do. */
export function Cause({ cause, brief, to, event }: CauseProps) {
  const known = lookUp(causesOf(event), cause);
  const name = known ? say(known[0]) : <Text value={cause} />;
  return (
    <>
      {to ? (
        <a class="name" href={to}>
          {name}
        </a>
      ) : (
        <span class="name">{name}</span>
      )}
      {known && !brief && <span class="detail">{say(known[1])}</span>}
    </>
  );
}

export const HistoryOff = ({ table }: { table: Table }) =>
  numberIn(table.facts.nodes_off) > 0 ? (
    <p class="notice">{t('historyOff', table.facts.nodes_off)}</p>
  ) : null;

const Detail = ({ text }: { text?: string }) =>
  text ? (
    <span class="detail">
      <Text value={text} />
    </span>
  ) : null;

const when = (x: Row) => (
  <>
    <span class="figure">{format(x.at, 'time')}</span>
    <span class="detail">
      <NodeLink id={x.node} />
    </span>
  </>
);

const what = (x: Row) => (
  <>
    <EventKind event={x.event} />
    <Detail text={x.code && t(hasStatus(x) ? 'httpStatus' : 'reasonCode', x.code)} />
    {numberIn(x.count) > 1 && <Detail text={t('repeated', format(x.count))} />}
  </>
);

const request = (x: Row) =>
  x.channel ? (
    <>
      <ChannelLink name={x.channel} />
      <Detail text={x.seq ? `#${x.seq}` : x.number || x.call} />
    </>
  ) : (
    <Text value={x.call} />
  );

const client = (x: Row) => (
  <>
    <Text value={x.address} />
    <Detail text={x.flag && t('deviceFlag', x.flag)} />
    <Detail text={x.device} />
  </>
);

function columnsOf(table: Table, withUid?: boolean): Item[] {
  const isExplained = (x: Row) => {
    const first = table.rows.find((y) => y.cause === x.cause);
    return first?.no !== x.no || first?.node !== x.node;
  };
  return [
    { name: 'at', show: when },
    ...(withUid ? ['uid' as const] : []),
    { name: 'event', show: what },
    {
      name: 'reason',
      wide: true,
      show: (x) => (
        <>
          <Cause cause={x.cause} brief={isExplained(x)} event={x.event} />
          <Detail text={x.reason} />
        </>
      ),
    },
    { name: 'request', show: request },
    { name: 'device', show: client },
  ];
}

interface Props {
  /** A line of the command `events`. */
  line: string;
  title: ComponentChildren;
  tools?: ComponentChildren;
  withUid?: boolean;
}

export function UserEvents({ line, title, tools, withUid }: Props) {
  const answer = usePages(line, every.normal);
  return (
    <Panel id="events" title={title} hint={t('userEventsHint')} tools={tools} answer={answer}>
      {(table) => (
        <>
          <HistoryOff table={table} />
          {table.rows.length === 0 ? (
            <Empty text={t('noUserEvents')} />
          ) : (
            <List table={table} columns={columnsOf(table, withUid)} />
          )}
        </>
      )}
    </Panel>
  );
}
