// Lists the users whom a group has barred or silenced. Their messages can be long gone.
import type { ChatId, Sanctions } from '@jindou/client';
import { useRef } from 'preact/hooks';

import { useSession } from '../frame/session';
import { dotted } from '../text/names';
import { UsersDialog } from './users';

/** Each row loads a profile. */
const pageRows = 100;

export function SanctionsDialog({ id }: { id: ChatId }) {
  const { chat, t } = useSession();
  const all = useRef<Sanctions>(undefined);

  function undoableOf(uid: string) {
    const { barred, silenced, barredByBackEnd, silencedByBackEnd } = all.current as Sanctions;
    return {
      bar: barred.includes(uid) && !barredByBackEnd.includes(uid),
      silence: silenced.includes(uid) && !silencedByBackEnd.includes(uid),
    };
  }

  function rowOf(uid: string) {
    const { barred, silenced } = all.current as Sanctions;
    const { bar, silence } = undoableOf(uid);
    const text = dotted(
      barred.includes(uid) && t('isBarred'),
      silenced.includes(uid) && t('silenced'),
    );
    return { uid, text, isFixed: !bar && !silence };
  }

  async function load(after = '') {
    const { barred, silenced } = (all.current ??= await chat.loadSanctions(id));
    const left = [...new Set([...barred, ...silenced])].filter((x) => x > after).sort();
    const next = left.length > pageRows ? left[pageRows - 1] : undefined;
    return { users: left.slice(0, pageRows).map(rowOf), next };
  }

  async function undo(uid: string) {
    const { bar, silence } = undoableOf(uid);
    if (bar) await chat.bar(id, uid, false);
    if (silence) await chat.silence(id, uid, false);
    // What the back end has set stays in the list.
    all.current = await chat.loadSanctions(id);
    return [...all.current.barred, ...all.current.silenced].includes(uid) ? rowOf(uid) : undefined;
  }

  return (
    <UsersDialog
      title={t('sanctions')}
      // With `via`, a live chat would load no name.
      via={chat.features().closed ? id : undefined}
      load={load}
      remove={undo}
      removal="undoSanction"
      none="noSanctions"
    />
  );
}
