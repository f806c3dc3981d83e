import { useState } from 'preact/hooks';

import { t } from '../text/language';
import { hashOf } from './pictures';

/** The class that gives a user or a group its colour. */
export const toneOf = (id: string) => `tone-${hashOf(id) % 6}`;

/** Any user can set a `logo`, so only these kinds of address are loaded. */
export const isPicture = (logo: string) => /^(https:\/\/|data:image\/)/i.test(logo);

const initialsOf = (name: string) =>
  name.trim().split(/\s+/).slice(0, 2).map((x) => [...x][0]).join('').toUpperCase();

interface Props {
  id: string;
  profile: { name: string; logo: string };
  size?: 'small' | 'medium' | 'large';
}

/** Shows the initials if there is no picture, or if it cannot be loaded. */
export function Avatar({ id, profile: { name, logo }, size = 'medium' }: Props) {
  const [broken, setBroken] = useState('');
  return (
    <span class={`avatar ${size} ${toneOf(id)}`} aria-hidden="true">
      {isPicture(logo) && broken !== logo
        ? <img src={logo} alt="" loading="lazy" onError={() => setBroken(logo)} />
        : initialsOf(name)}
    </span>
  );
}

/** An avatar that has a dot while its user is online. */
export const LiveAvatar = ({ online, ...rest }: Props & { online?: boolean }) => (
  <span class="with-dot">
    <Avatar {...rest} />
    {online && <span class="dot" role="img" aria-label={t('online')} />}
  </span>
);
