import { Avatar, type Face } from './avatar';

interface Props {
  id: string;
  profile: Face;
  subtitle: string;
}

/** The picture and the name of a user or a group, in a row of a list. */
export const Identity = ({ id, profile, subtitle }: Props) => (
  <>
    <Avatar id={id} profile={profile} size="small" />
    <span class="heading">
      <bdi class="name">{profile.name}</bdi>
      <span class="subtitle">{subtitle}</span>
    </span>
  </>
);

interface RowProps extends Props {
  action: string;
  /** Without it, the button only shows a state. It still keeps the focus. */
  onClick?: () => void;
}

/** A user or a group in a dialog, with one button. */
export const PersonRow = ({ action, onClick, ...identity }: RowProps) => (
  <li class="member">
    <Identity {...identity} />
    <button type="button" class="link" aria-disabled={!onClick} onClick={onClick}>
      {action}
    </button>
  </li>
);
