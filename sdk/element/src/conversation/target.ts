import type { ChatMessage } from '@jindou/client';

/** The message that the text field answers or edits. */
export interface Target {
  kind: 'reply' | 'edit';
  message: ChatMessage;
}
