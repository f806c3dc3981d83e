import { group, person } from 'jindou-adapter';
import { useState } from 'preact/hooks';

import { openChat } from '../frame/route';
import { useSession } from '../login/session';
import { Dialog, dialog } from '../parts/dialog';
import { t } from '../text/language';
import { checkedId, usePeople } from './people';

/** Opens a one-to-one chat, or creates a group. If users cannot do that, it opens one by id. */
export function NewChat() {
  const { chat, can } = useSession();
  const [kind, setKind] = useState<'person' | 'group'>('person');
  const [text, setText] = useState('');
  const people = usePeople();
  const creates = kind === 'group' && can.groups;

  async function submit() {
    const id = creates ? await chat.createGroup(text.trim(), people.uids())
      : (kind === 'group' ? group : person)(checkedId(text));
    dialog.set(undefined); // The text field cannot take the focus from an open dialog.
    openChat(id);
  }

  return (
    <Dialog title={t('newChat')} action={t(creates ? 'createGroup' : 'openChat')} onSubmit={submit}>
      <div class="segments">
        {(['person', 'group'] as const).map((x) => (
          <label key={x}>
            <input type="radio" name="kind" checked={kind === x} onChange={() => setKind(x)} />
            <span>{t(x)}</span>
          </label>
        ))}
      </div>
      <label class="field">{t(creates ? 'groupName' : kind === 'group' ? 'groupId' : 'uid')}
        <input value={text} required maxLength={creates ? 64 : 256} autocapitalize="none"
          spellcheck={false} onInput={(e) => setText(e.currentTarget.value)} />
      </label>
      {creates && people.fields}
    </Dialog>
  );
}
