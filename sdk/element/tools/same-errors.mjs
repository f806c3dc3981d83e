// The script and its part `uploads` each have a copy of `ChatError`, and catch the other's errors.
import { ChatError } from '../../client/src/chat_error.ts';

Object.defineProperty(ChatError, Symbol.hasInstance,
  { value: (x) => x instanceof Error && x.name === 'ChatError' });
