// The members of a channel, its roles, its observers, its staff, or its deny or allow list.
import { usePages } from '../api/paging';
import { every } from '../api/polling';
import { channelWord } from '../api/words';
import { t } from '../text/language';
import { List } from './list';
import { Panel } from './panel';

type Which = 'members' | 'roles' | 'observers' | 'staff' | 'deny' | 'allow';

export function UidList({ channel, list }: { channel: string; list: Which }) {
  const answer = usePages(`channel ${channelWord(channel)} ${list}`, every.slow);
  const detail = list === 'staff' ? 'reads_notes' : 'since';
  return (
    <Panel id={list} answer={answer} empty={t(list === 'roles' ? 'noRoles' : 'emptyList')}>
      {(table) => <List table={table} columns={['uid', 'name', 'role', detail, 'sessions']} />}
    </Panel>
  );
}
