// The items that the host page adds to a menu.
import type { HostAction } from '../frame/host';
import type { Session } from '../frame/session';
import { oneLine } from '../text/plain';
import type { HostChoice } from './menu';

/** A longer menu would not fit the screen of a phone. */
const actionsMax = 8;

/** `ask` calls the hook. One that throws must not take the other items away. */
export function hostChoices(
  { attempt }: Session,
  ask: () => readonly HostAction[] | null | undefined,
): HostChoice[] {
  try {
    return (ask() ?? [])
      .filter((x) => x?.label && typeof x.run === 'function')
      .slice(0, actionsMax)
      .map((x) => ({
        text: oneLine(String(x.label)),
        // The hook runs during the click, so that it can open a window.
        run: () => attempt(new Promise((done) => done(x.run()))),
      }));
  } catch (error) {
    reportError(error);
    return [];
  }
}
