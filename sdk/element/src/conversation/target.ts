import type { ChatMessage } from '@jindou/client';

export interface Written {
  text: string;
  /** The users who were chosen from the list, if the text may not name them by uid. */
  mentioned: readonly string[];
}

/** The message that the text field answers or edits. `resume` takes back one that has failed. */
export interface Target {
  kind: 'reply' | 'edit' | 'resume';
  message: ChatMessage;
  /** The unsaved text of an edit. `replaces` is the text that the user means to replace. */
  unsaved?: Written & { replaces: string };
}
