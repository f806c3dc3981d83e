// The toast and the dialog of a session, which any component can show.
import type { VNode } from 'preact';

import type { Store } from '../store';
import type { Label, Translate } from '../text/language';
import type { IconName } from './icon';

interface Notice {
  icon: IconName;
  /** A toast that stays has a button that closes it. */
  stays?: boolean;
  /** The key of the chat, if the toast says that the user is no longer its member. */
  leftChat?: string;
  text(t: Translate): string;
}

export interface Toasts {
  toast: Store<Notice | undefined>;
  showFailure: (error: unknown) => void;
  /** Confirms an action that changes nothing on the screen. */
  showSuccess: (label: Label) => void;
  /** Starts an action of the user, and reports it if it fails. */
  attempt: (action: Promise<unknown>) => void;
}

export interface Dialogs {
  /** Renders the open dialog. It is a function, so that the dialog follows the chats. */
  dialog: Store<(() => VNode) | undefined>;
  /** Asks before an action that cannot be undone. */
  confirm: (action: string, question: string, run: () => Promise<unknown>) => void;
}
