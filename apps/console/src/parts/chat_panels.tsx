// The reactions, the receipts and the presence of a chat, each with its explanation.
import { usePages } from '../api/paging';
import { every, useCommand } from '../api/polling';
import type { Row, Table } from '../api/table';
import { channelWord, option, userWord } from '../api/words';
import { t } from '../text/language';
import { chatStates } from '../text/social';
import { Filter } from './choice';
import { Explained } from './explained';
import { type Custom, type Item, List } from './list';
import { Empty, Panel } from './panel';
import { Text } from './text';
import { Cause } from './user_events';

export interface Chat {
  channel: string;
  /** The user who asks. */
  uid?: string;
  seq?: string;
}

const lineOf = (command: string, { channel, uid, seq }: Chat) =>
  `${command} ${channelWord(channel)}${uid ? ` ${userWord(uid)}` : ''}${option('seq', seq)}`;

function Rows({ table, columns, empty }: { table: Table; columns: Item[]; empty: string }) {
  const { obstacle, channel } = table.facts;
  return (
    <>
      {obstacle && (
        <p class="notice">
          <Explained among={chatStates} word={obstacle} />
        </p>
      )}
      {table.rows.length === 0 ? (
        <Empty text={empty} />
      ) : (
        <List table={table} common={{ channel }} columns={columns} />
      )}
    </>
  );
}

const state: Custom = {
  name: 'state',
  wide: true,
  show: (x) => <Explained among={chatStates} word={x.state} />,
};

const rejection = (x: Row) =>
  x.cause && (
    <>
      <Cause cause={x.cause} brief />
      <span class="detail">
        <Text value={x.call} />
      </span>
    </>
  );

export function Reactions(chat: Chat) {
  const answer = useCommand(`${lineOf('reactions', chat)} --limit 1000`, every.slow);
  const columns: Item[] = chat.uid
    ? ['time', 'seq', state, { name: 'reason', wide: true, show: rejection }]
    : [
        'time',
        'uid',
        { name: 'state', show: (x) => <Explained among={chatStates} word={x.state} brief /> },
      ];
  return (
    <Panel id="reactions" title={t('reactions')} hint={t('reactionsHint')} answer={answer}>
      {(table) => (
        <>
          {table.facts.complete === 'no' && !chat.seq && (
            <p class="notice">{t('olderReactions')}</p>
          )}
          <Rows table={table} columns={columns} empty={t('noReactions')} />
        </>
      )}
    </Panel>
  );
}

export function Ticks(chat: Chat) {
  const answer = useCommand(`${lineOf('receipts', chat)} --limit 1000`, every.slow);
  const seq = answer.table?.facts.seq;
  return (
    <Panel id="ticks" title={t('ticks')} hint={seq && t('ticksHint', seq)} answer={answer}>
      {(table) => (
        <Rows
          table={table}
          empty={t('noOtherMembers')}
          columns={['uid', 'name', state, 'delivered_seq', 'read_seq']}
        />
      )}
    </Panel>
  );
}

export function OnlineStatus({ peer, ...chat }: Chat & { peer?: string }) {
  const answer = usePages(`${lineOf('presence', chat)}${option('peer', peer)}`, every.normal);
  const tools = <Filter param="to" label={t('memberUid')} submit={t('filter')} />;
  return (
    <Panel
      id="online"
      title={t('onlineStatus')}
      hint={t('onlineStatusHint')}
      tools={tools}
      answer={answer}>
      {(table) => (
        <Rows
          table={table}
          empty={t('noOtherMembers')}
          columns={['uid', 'name', state, 'sessions', 'last_seen']}
        />
      )}
    </Panel>
  );
}
