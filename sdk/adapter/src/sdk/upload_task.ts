import type * as Library from 'wukongimjssdk';

import type { ClientApi } from '../../../client/src/api.js';
import { upload } from '../../../client/src/sync/uploads.js';
import { chatOfChannel } from './models.js';

/**
 * Returns the task that uploads the file of a message of the SDK. When it has succeeded, the SDK
 * encodes the content again, now with the key as its `remoteUrl`, and sends the message.
 */
export function uploadTask(
  library: typeof Library,
  api: ClientApi,
  message: Library.Message,
  onError: (error: unknown) => void,
): Library.MessageTask {
  const { MessageTask, TaskStatus, WKSDK } = library;
  const task = new MessageTask(message);
  const content = message.content as Library.MediaMessageContent;
  let control = new AbortController();
  let done = 0;

  function enter(status: Library.TaskStatus) {
    task.status = status;
    task.update();
  }

  async function run(signal: AbortSignal) {
    enter(TaskStatus.processing);
    const onProgress = (part: number) => {
      done = part;
      task.update();
    };
    try {
      content.remoteUrl = await upload(api, chatOfChannel(message.channel), content.file as File, {
        signal,
        onProgress,
      });
    } catch (error) {
      if (!signal.aborted) onError(error);
      enter(signal.aborted ? TaskStatus.cancel : TaskStatus.fail);
      return;
    }
    done = 1;
    enter(TaskStatus.success);
    WKSDK.shared().taskManager.removeTask(task.id); // It would keep the file in memory.
  }

  return Object.assign(task, {
    start() {
      control = new AbortController();
      void run(control.signal);
    },
    cancel: () => control.abort(),
    progress: () => done,
  });
}
