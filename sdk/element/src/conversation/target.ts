import type { ChatMessage } from '@jindou/client';

/** The message that the text field answers or edits. `resume` takes back one that has failed. */
export interface Target {
  kind: 'reply' | 'edit' | 'resume';
  message: ChatMessage;
}
