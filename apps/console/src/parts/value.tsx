// Shows a fact or a cell. Its name decides whether it is a link, a state or a plain value.
import type { ComponentChildren } from 'preact';

import type { Kind, Row } from '../api/table';
import { href } from '../frame/routes';
import { format, none } from '../text/format';
import { lookUp, t, translate } from '../text/language';
import { states } from '../text/states';
import { channelTypes, terms } from '../text/terms';
import { Badge, State } from './badge';
import {
  ActorLink,
  ChannelLink,
  GroupLink,
  MessageLink,
  NodeLink,
  SearchLink,
  UserLink,
} from './links';
import { Text } from './text';

type Show = (value: string, row: Row) => ComponentChildren;

const user: Show = (x) => <UserLink uid={x} />;
const node: Show = (x) => <NodeLink id={x} />;
const actor: Show = (x, row) => <ActorLink name={x} node={row.node} />;
const state: Show = (x) => <State word={x} />;
const term: Show = (x) => <Text value={translate(terms, x)} />;
const termOrState: Show = (x, row) => (lookUp(states, x) ? state : term)(x, row);

const message =
  (label: (x: string) => string): Show =>
  (x, row) =>
    row.channel && row.seq ? (
      <MessageLink channel={row.channel} seq={row.seq}>
        <Text value={label(x)} />
      </MessageLink>
    ) : (
      <SearchLink text={`message:${x}`}>
        <Text value={label(x)} />
      </SearchLink>
    );

/** `alarming` is the value that needs attention. */
const flag =
  (alarming?: string): Show =>
  (x) =>
    x === alarming ? (
      <Badge tone="bad">{translate(terms, x)}</Badge>
    ) : (
      <span class={x === 'no' ? 'muted' : ''}>{translate(terms, x)}</span>
    );

const texts: Record<string, Show> = {
  uid: user,
  user,
  from: user,
  pinned_by: user,
  operator_uid: user,
  peer: user,
  owner: user,
  channel: (x) => <ChannelLink name={x} />,
  actor,
  session: actor,
  connection: (x, row) => <ActorLink name={`session:${x}`} node={row.node} />,
  pool: (x, row) => <a href={href('pools', { pool: x, node: row.node })}>{term(x, row)}</a>,
  message_id: message(String),
  number: message(String),
  state,
  role: state,
  level: state,
  result: state,
  last: state,
  kind: term,
  waits_for: term,
  retention_source: term,
  rejected_by: term,
  changed_by: term,
  reason: termOrState,
  waits_because: termOrState,
  flags: (x) => x.split(',').map((one) => <Badge key={one}>{translate(terms, one)}</Badge>),
  ban: flag('yes'),
  send_ban: flag('yes'),
  read_only: flag('yes'),
  frozen: flag('yes'),
  final_messages: flag(),
  alert_observers: flag('yes'),
  public_read: flag('yes'),
  public_write: flag('yes'),
  readers_react: flag('yes'),
  disband: flag('yes'),
  alive: flag('no'),
  can_stop: flag('no'),
  large: flag(),
  allow_stranger: flag(),
  system: flag(),
  token: flag(),
  open: flag(),
  trusted: flag(),
  upgraded: flag(),
  finalized: flag(),
  user_group: flag(),
  stream_private: flag(),
  press_counts: flag(),
  press_text_changed: flag(),
  hide_presence: flag(),
  hide_read_marks: flag(),
};

const numbers: Record<string, Show> = {
  node,
  leader: node,
  origin: node,
  peer: node,
  group: (x) => <GroupLink id={x} />,
  seq: message((x) => `#${x}`),
  type: (x) => (lookUp(channelTypes, x) ? translate(channelTypes, x) : t('typeN', x)),
  process: String,
};

/** True for a quantity, which a table aligns to the right. */
export const isQuantity = (name: string, kind: Kind = 'text') =>
  kind !== 'text' && kind !== 'time' && !lookUp(numbers, name);

export function Value({ name, row, kind = 'text' }: { name: string; row: Row; kind?: Kind }) {
  const value = row[name];
  if (!value) return <span class="muted">{none}</span>;
  const show = lookUp(kind === 'text' ? texts : kind === 'number' ? numbers : {}, name);
  if (show) return <>{show(value, row)}</>;
  return kind === 'text' ? (
    <Text value={value} />
  ) : (
    <span class="figure">{format(value, kind)}</span>
  );
}
