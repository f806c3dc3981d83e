import { ChatError, type ChatId } from 'jindou-adapter';
import { useState } from 'preact/hooks';

import { useSession } from '../login/session';
import { Avatar, isPicture } from '../parts/avatar';
import { Dialog } from '../parts/dialog';
import { pictures } from '../parts/pictures';
import { t } from '../text/language';

const choices = ['', ...Object.values(pictures)];

/** Changes the name and the picture of the user, or of a group. */
export function ProfileDialog({ id }: { id: ChatId }) {
  const { chat } = useSession();
  const before = id.type === 1 ? chat.profile(id.id) : chat.summary(id);
  const [name, setName] = useState(before.name);
  const [logo, setLogo] = useState(before.logo);
  const [hides, setHides] = useState<boolean>();
  const hidePresence = hides ?? before.hidePresence;

  async function submit() {
    if (logo && logo !== before.logo && !isPicture(logo))
      throw new ChatError(400, 'invalid_picture', 'invalid address');
    await chat.changeProfile(id, { name: name.trim(), logo, hidePresence: hides });
  }

  return (
    <Dialog title={t(id.type === 1 ? 'yourProfile' : 'editGroup')} action={t('save')}
      onSubmit={submit}>
      <label class="field">{t('name')}
        <input value={name} required maxLength={64}
          onInput={(e) => setName(e.currentTarget.value)} />
      </label>
      <fieldset>
        <legend>{t('picture')}</legend>
        <div class="pictures">
          {choices.map((x, i) => (
            <label key={x}>
              <input type="radio" name="picture" checked={logo === x} onChange={() => setLogo(x)}
                aria-label={x ? t('pictureNumber', i) : t('initials')} />
              <Avatar id={id.id} profile={{ name, logo: x }} />
            </label>
          ))}
        </div>
      </fieldset>
      <label class="field">{t('pictureUrl')}
        <input value={choices.includes(logo) ? '' : logo} placeholder="https://" maxLength={1024}
          inputMode="url" onInput={(e) => setLogo(e.currentTarget.value.trim())} />
      </label>
      {id.type === 1 && <button type="button" class="item" role="switch"
        aria-checked={!hidePresence} onClick={() => setHides(!hidePresence)}>
        {t('showPresence')}<span class="toggle" />
      </button>}
    </Dialog>
  );
}
