// The element's own player of voice messages.
import { adopterOf } from '../../parts/sheet';

export const adoptStyles = adopterOf(`
.voice {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  gap: 2px 8px;
  align-items: center;
  width: 264px;
  max-width: 100%;
  margin-top: 3px;
  font-variant-numeric: tabular-nums;
}

.seek { grid-column: 1 / -1; width: 100%; height: 24px; accent-color: var(--accent); }
.seek:focus-visible { border-radius: 12px; outline-offset: 0; }
.seek:enabled { cursor: pointer; }
.mine .seek { accent-color: var(--on-fill); }

.speed {
  flex: none;
  min-width: 46px;
  height: 30px;
  border: 1px solid;
  border-radius: 15px;
  color: var(--accent);
  font-size: 13px;
  font-weight: 600;
  text-align: center;
}

.mine .speed { color: inherit; }
.speed:focus-visible { outline-offset: 2px; }
.mine .voice :focus-visible { outline-color: var(--on-fill); }

/* These controls float, so the messages do not move when they appear. */
.voice-output { position: relative; z-index: 2; }

.now-playing {
  position: absolute;
  inset: 8px 8px auto;
  display: flex;
  gap: 6px;
  align-items: center;
  max-width: 340px;
  margin-inline: auto;
  padding: 5px;
  border: 1px solid var(--line);
  border-radius: 28px;
  background: var(--card);
  box-shadow: var(--raised);
  font-variant-numeric: tabular-nums;
}

.now-playing .play { min-width: 0; border-radius: 21px; }
.now-playing .icon-button { border-radius: 50%; }
`);
