// The bundler injects this where client/src/sync/file_code.ts names `importFileCode`.
import { ChatError } from '../../client/src/chat_error.ts';
import { awaitedPart } from '../src/lazy.ts';
import './same-errors.mjs';

/** After the code `network` a file waits, and after the other one the user can send it again. */
export async function importFileCode() {
  const code = await awaitedPart('uploads');
  if (code)
    return code;
  throw new ChatError(0, navigator.onLine ? 'upload_failed' : 'network', 'cannot load uploads.js');
}
