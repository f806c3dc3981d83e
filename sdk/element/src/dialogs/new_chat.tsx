import { type ChatId, group, person } from '@jindou/client';
import { useState } from 'preact/hooks';

import { useSession } from '../frame/session';
import { isComposing, moveFocus } from '../frame/shortcuts';
import { Dialog } from '../parts/dialog';
import { explained } from '../text/failures';
import { checkedName } from '../text/names';
import { checkedId, useTypedPeople } from './finding';
import { addingFailures, PeopleList, UnknownWarning, usePeople } from './people';

type Kind = 'person' | 'group' | 'join';

const joiningFailures = {
  channel_not_accessible: 'notOpen',
  not_allowed: 'cannotJoin',
  limit_reached: 'groupFull',
} as const;

/**
 * Opens a one-to-one chat, creates a group, or joins one. If users cannot create groups, it opens
 * one by id.
 */
export function NewChat() {
  const { chat, can, t, has, openChat, dialog } = useSession();
  const [kind, setKind] = useState<Kind>('person');
  const [text, setText] = useState('');
  const peer = useTypedPeople([text]);
  const people = usePeople();
  const creates = kind === 'group' && can.groups;
  const { closed, groupControls } = chat.features();
  const kinds: Kind[] = ['person'];
  if (can.groups || !closed) kinds.push('group');
  if (can.groups && groupControls && !closed) kinds.push('join');
  const isWarned = creates ? people.isWarned : kind === 'person' && peer.unknown.length > 0;
  const action = creates ? 'createGroup' : kind === 'join' ? 'joinGroup' : 'openChat';
  const personLabel = has('uids') ? 'nameOrUid' : 'name';

  /** Returns nothing if the user has got a warning. */
  async function chosenChat(): Promise<ChatId | undefined> {
    if (creates) {
      const name = checkedName(text);
      const uids = await people.uids();
      return uids && explained(chat.createGroup(name, uids), addingFailures);
    }
    if (kind === 'person') {
      const uids = await peer.uidsOf();
      return uids && person(checkedId(uids[0] ?? ''));
    }
    const id = group(checkedId(text));
    if (kind === 'join') await explained(chat.join(id), joiningFailures);
    return id;
  }

  function open(id: ChatId) {
    dialog.set(undefined); // The text field cannot take the focus from an open dialog.
    openChat(id);
  }

  return (
    <Dialog
      title={t('newChat')}
      onSubmit={() => chosenChat().then((id) => (id ? open(id) : false))}
      action={t(isWarned ? 'anyway' : action)}>
      {kinds.length > 1 && (
        <div class="segments">
          {kinds.map((x) => (
            <label key={x}>
              <input type="radio" name="kind" checked={kind === x} onChange={() => setKind(x)} />
              <span>{t(x)}</span>
            </label>
          ))}
        </div>
      )}
      <div class="fields" onKeyDown={(e) => isComposing(e) || moveFocus(e, 'input, button')}>
        <label class="field">
          {t(creates ? 'groupName' : kind === 'person' ? personLabel : 'groupId')}
          <input
            value={text}
            required
            maxLength={creates ? 64 : 256}
            autocomplete="off"
            autocapitalize="none"
            spellcheck={false}
            onInput={(e) => setText(e.currentTarget.value)}
          />
        </label>
        {creates && people.fields}
        {kind === 'person' && (
          <>
            <UnknownWarning unknown={peer.unknown} />
            <PeopleList
              text={text}
              wrap={(x, identity) => (
                <button type="button" class="member" onClick={() => open(person(x.uid))}>
                  {identity}
                </button>
              )}
            />
          </>
        )}
      </div>
    </Dialog>
  );
}
