// A button for an admin command. The command runs only after a confirmation.
import { currentSession } from '../api/session';
import type { Row, Table } from '../api/table';
import { Store } from '../store';
import { type Label, t } from '../text/language';

export interface Field {
  name: string;
  label: Label;
  example?: string;
  /** A regular expression that the whole value must match. */
  pattern?: string;
  optional?: boolean;
}

export interface Change {
  label: Label;
  /** Says what the command does. */
  effect: Label;
  /** The command line, or a function that builds it from the values of `fields`. */
  line: string | ((values: Row) => string);
  fields?: Field[];
  danger?: boolean;
  /** If true, the dialog stays open and shows the response. */
  report?: boolean;
  /** If true, the response confirms only the start of the work. */
  begins?: boolean;
  /** Gets the response in place of the usual success message. */
  onDone?: (table: Table) => void;
}

/** The change that waits for its confirmation. */
export const proposed = new Store<Change | undefined>(undefined);

/** Opens the confirmation. The copy gives each click its own dialog. */
export const propose = (change: Change) => proposed.set({ ...change });

/** `blocked` says why the command cannot run now. */
export function Action({
  small,
  blocked,
  ...change
}: Change & { small?: boolean; blocked?: string }) {
  const why = currentSession()?.role === 'operate' ? blocked : t('needsOperate');
  return (
    <button
      type="button"
      class={`action ${change.danger ? 'danger' : ''} ${small ? 'small' : ''}`}
      disabled={!!why}
      title={why}
      onClick={() => propose(change)}>
      {t(change.label)}
    </button>
  );
}
