import type { Tone } from '../text/states';

interface Props {
  part: number;
  label: string;
  tone?: Tone;
}

/** A bar that is filled to `part`, from 0 to 1. */
export function Meter({ part, label, tone = 'info' }: Props) {
  const percent = Math.round(100 * Math.min(1, Math.max(0, part || 0)));
  return (
    <span class={`meter ${tone}`} role="progressbar" aria-label={label} aria-valuenow={percent}>
      <i style={{ width: `${percent}%` }} />
    </span>
  );
}
