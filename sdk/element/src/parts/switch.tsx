import type { ComponentChildren } from 'preact';

import { Icon, type IconName } from './icon';

interface Props {
  on: boolean;
  icon?: IconName;
  onChange: (on: boolean) => void;
  children: ComponentChildren;
}

export const Switch = ({ on, icon, onChange, children }: Props) => (
  <button type="button" class="item" role="switch" aria-checked={on} onClick={() => onChange(!on)}>
    {icon && <Icon name={icon} />}
    {children}
    <span class="toggle" />
  </button>
);
