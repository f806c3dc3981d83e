import type { Profile } from '@jindou/client';
import { useState } from 'preact/hooks';

import { useSession } from '../frame/session';
import { initialsOf } from '../text/initials';
import { addressOfLogo } from '../text/logos';

/** Returns a small number that depends only on `id`. */
const hashOf = (id: string): number =>
  [...id].reduce((sum, x) => (sum * 31 + (x.codePointAt(0) ?? 0)) % 9973, 7);

/** The class that gives a user or a group its colour. */
export const toneOf = (id: string) => `tone-${hashOf(id) % 6}`;

export type Face = Pick<Profile, 'name' | 'logo' | 'logoUrl'>;

interface Props {
  id: string;
  profile: Face;
  size?: 'small' | 'medium' | 'large';
}

/** Shows the initials if there is no picture, or if it cannot be loaded. */
export function Avatar({ id, profile: { name, logo, logoUrl }, size = 'medium' }: Props) {
  const [broken, setBroken] = useState('');
  const url = logoUrl ?? addressOfLogo(logo);
  return (
    <span class={`avatar ${size} ${toneOf(id)}`} part="avatar" aria-hidden="true">
      {url && broken !== url ? (
        <img src={url} alt="" loading="lazy" onError={() => setBroken(url)} />
      ) : (
        initialsOf(name)
      )}
    </span>
  );
}

/** An avatar that has a dot while its user is online. */
export function LiveAvatar({ online, ...rest }: Props & { online?: boolean }) {
  const { t } = useSession();
  return (
    <span class="with-dot">
      <Avatar {...rest} />
      {online && <span class="dot" role="img" aria-label={t('online')} />}
    </span>
  );
}
