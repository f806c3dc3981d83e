// Puts a file at the address that the node has signed, in a bucket or on the node's disk.
import type { ClientApi } from '../api.js';
import type { CallResponse } from '../calls.js';
import { ChatError } from '../chat_error.js';
import { backoff } from '../logic/backoff.js';
import { type FileData, hasBytes } from '../logic/file_data.js';
import type { ChatId, UploadOptions } from '../types.js';

const attemptsMax = 3;

/** With status 429 or 503, the server has too many transfers. These attempts take about 30 s. */
const busyAttemptsMax = 9;

/** A connection can die without an error. An attempt without progress ends after this time. */
const stallMs = 60_000;

const insufficientStorage = 507;

type Body = Blob | ArrayBuffer;

type Ticket = CallResponse<'/file/upload'>;

/** OSS and COS reject a second upload with 409. On S3, that status means that nothing is stored. */
const alreadyStored = ({ headers }: Ticket) => ('If-None-Match' in headers ? 412 : 409);

/** Returns the HTTP status, or 0 if there was no response. Only this class reports progress. */
function putWithProgress({ url, method, headers }: Ticket, body: Body, options: UploadOptions) {
  return new Promise<number>((done) => {
    const request = new XMLHttpRequest();
    const abort = () => request.abort();
    let stall = setTimeout(abort, stallMs);
    request.open(method, url);
    // A browser sets the length itself.
    for (const [name, value] of Object.entries(headers).filter(([x]) => x !== 'Content-Length'))
      request.setRequestHeader(name, value);
    request.upload.onprogress = (x) => {
      clearTimeout(stall);
      stall = setTimeout(abort, stallMs);
      options.onProgress?.(x.total ? x.loaded / x.total : 0);
    };
    request.onloadend = () => {
      clearTimeout(stall);
      options.signal?.removeEventListener('abort', abort);
      done(request.status);
    };
    options.signal?.addEventListener('abort', abort);
    request.send(body);
  });
}

function put(api: ClientApi, ticket: Ticket, file: FileData, options: UploadOptions) {
  const body = hasBytes(file) ? file.bytes : file;
  if (!api.options.fetch && typeof XMLHttpRequest !== 'undefined')
    return putWithProgress(ticket, body, options);
  const { url, method, headers } = ticket;
  return (api.options.fetch ?? fetch)(url, { method, headers, body, signal: options.signal }).then(
    (x) => x.status,
    () => 0,
  );
}

/** Returns the key of the file. Set `options.tracked` only if the node offers it. */
export async function upload(
  api: ClientApi,
  chat: ChatId,
  file: FileData,
  options: UploadOptions,
): Promise<string> {
  const checkSignal = () => {
    if (options.signal?.aborted) throw new ChatError(400, 'cancelled', 'the upload was cancelled');
  };
  checkSignal();
  const ticket = await api.call('/file/upload', {
    channel_id: chat.id,
    channel_type: chat.type,
    size: file.size,
    content_type: file.type,
    ...(options.tracked && { tracked: 1 }),
  });
  for (let attempt = 1; ; attempt += 1) {
    checkSignal();
    const status = await put(api, ticket, file, options);
    checkSignal();
    // The response to an earlier attempt can have been lost.
    if ((status >= 200 && status < 300) || (status === alreadyStored(ticket) && attempt > 1))
      return ticket.key;
    const error = new ChatError(
      status,
      status === insufficientStorage ? 'files_full' : 'upload_failed',
      status ? `the upload has got status ${status}` : 'the upload has got no response',
    );
    const isBusy = status === 429 || status === 503;
    if (!error.temporary || attempt >= (isBusy ? busyAttemptsMax : attemptsMax)) throw error;
    await api.sleep(backoff(attempt));
  }
}
