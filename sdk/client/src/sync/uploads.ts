// Puts a file at the address that the node has signed, in a bucket or on the node's disk.
import type { ClientApi } from '../api.js';
import type { CallRequest, CallResponse } from '../calls.js';
import { ChatError } from '../chat_error.js';
import { backoff } from '../logic/backoff.js';
import { type FileData, hasBytes } from '../logic/file_data.js';
import type { ChatId, UploadOptions } from '../types.js';

const attemptsMax = 3;

/** With status 429 or 503, the server has too many transfers. These attempts take about 30 s. */
const busyAttemptsMax = 9;

/** A connection can die without an error. An attempt without progress ends after this time. */
const stallMs = 60_000;

/** An address is renewed after this part of its life. */
const renewalPoint = 0.9;

const insufficientStorage = 507;

type Body = Blob | ArrayBuffer;

type Ticket = CallResponse<'/file/upload'>;

/** The node has given the key up, because the user needed its bytes of the daily limit. */
const gone = 410;

/** An upload that has a key. The key has counted toward the daily limit of the user. */
interface Begun {
  api: ClientApi;
  /** The body of the call to `/file/upload`, as JSON. */
  request: string;
  ticket: Ticket;
  renewAt: number;
  /** Is true after a request to the store, whose response can have been lost. */
  tried: boolean;
}

/** The uploads that have failed, by the file of the application. A retry keeps their keys. */
const unfinished = new WeakMap<FileData, Begun>();

/** OSS and COS reject a second upload with 409. On S3, that status means that nothing is stored. */
const isStored = ({ headers }: Ticket, status: number) =>
  status === 412 || (status === 409 && !('If-None-Match' in headers));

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

/** Asks for an address, unless `earlier` still has one. */
async function begin(api: ClientApi, body: CallRequest<'/file/upload'>, earlier?: Begun) {
  if (earlier && !(Date.now() >= earlier.renewAt)) return earlier;
  const key = earlier?.ticket.key;
  const ticket = await api.call('/file/upload', key ? { ...body, key } : body);
  const renewAt = Date.now() + ticket.expires_in * 1000 * renewalPoint;
  const tried = ticket.key === key && !!earlier?.tried;
  return { api, request: JSON.stringify(body), ticket, renewAt, tried };
}

/**
 * Returns the key of the file. `given` is the
 * file from which `file` was made.
 */
export async function upload(
  api: ClientApi,
  chat: ChatId,
  file: FileData,
  options: UploadOptions,
  given = file,
): Promise<string> {
  const checkSignal = () => {
    if (options.signal?.aborted) throw new ChatError(400, 'cancelled', 'the upload was cancelled');
  };
  checkSignal();
  const body = {
    channel_id: chat.id,
    channel_type: chat.type,
    size: file.size,
    content_type: file.type,
    ...(options.tracked && { tracked: 1 }),
  };
  let begun = unfinished.get(given);
  if (begun?.api === api && begun.request === JSON.stringify(body)) unfinished.delete(given);
  else begun = undefined;
  try {
    for (let attempt = 1; ; attempt += 1) {
      begun = await begin(api, body, begun);
      const { ticket, tried } = begun;
      checkSignal();
      begun.tried = true;
      const status = await put(api, ticket, file, options);
      checkSignal();
      if ((status >= 200 && status < 300) || (tried && isStored(ticket, status))) return ticket.key;
      const error = new ChatError(
        status,
        status === insufficientStorage ? 'files_full' : 'upload_failed',
        status ? `the upload has got status ${status}` : 'the upload has got no response',
      );
      if (status === gone || isStored(ticket, status)) begun = undefined;
      else if (!error.temporary) begun.renewAt = 0;
      const isBusy = status === 429 || status === 503;
      if (
        (!error.temporary && status !== gone) ||
        attempt >= (isBusy ? busyAttemptsMax : attemptsMax)
      )
        throw error;
      await api.sleep(backoff(attempt));
    }
  } catch (error) {
    if (begun) unfinished.set(given, begun);
    throw error;
  }
}
