import { checked, checkKeys, optionalCount, optionalText } from './arguments.js';
import { addressOf, systemUid, type Target, targetKeys } from './channels.js';
import type { Json } from './encoding.js';
import { checkMessage, type Message, targetOf } from './messages.js';
import type { Nodes } from './transport.js';

export type UploadOptions = Target & {
  /** The file name that receivers see. */
  name: string;
  /** The default is the type of a `Blob`. Clients show types such as `image/png` in the chat. */
  contentType?: string;
  /** The size of a picture in pixels. Clients reserve its space before it has loaded. */
  width?: number;
  height?: number;
};

interface Grant {
  key: string;
  url: string;
  method: string;
  headers: Record<string, string>;
}

const pictureType = 2;
const fileType = 8;

/** An upload gets the usual timeout, and the time of its transfer at 100 kB per second. */
const bytesPerMs = 100;

export class Files {
  readonly #nodes: Nodes;

  constructor(nodes: Nodes) {
    this.#nodes = nodes;
  }

  /** Stores a file for one chat, and returns the payload to send there. Its `url` is the key. */
  async upload(data: Blob | Uint8Array, options: UploadOptions): Promise<Json & { url: string }> {
    checkKeys(options, [...targetKeys, 'name', 'contentType', 'width', 'height']);
    const body = ArrayBuffer.isView(data) ? new Blob([data as Uint8Array<ArrayBuffer>]) : data;
    if (typeof body?.arrayBuffer !== 'function' || typeof body.size !== 'number')
      throw new TypeError('data must be a Blob or bytes');
    const contentType = optionalText('contentType', options.contentType) ?? body.type;
    const width = optionalCount('width', options.width ?? undefined) ?? 0;
    const height = optionalCount('height', options.height ?? undefined) ?? 0;
    const [name, { size }] = [checked('name', options.name), body];
    const { from_uid: uid, ...channel } = addressOf(options);
    const request = { ...channel, login_uid: uid, size, content_type: contentType, tracked: 1 };
    const { timeoutMs } = this.#nodes;
    // The signed address expires, so it is fetched only when the turn of the upload has come.
    const key = await this.#nodes.run(
      async (call) => {
        const grant = await call.request<Grant>('read', '/file/upload', request, timeoutMs);
        await call.upload(grant.url, { method: grant.method, headers: grant.headers, body });
        return grant.key;
      },
      'uploads',
      timeoutMs + size / bytesPerMs,
    );
    // Only the key of a file that a browser may show has an extension.
    return contentType.startsWith('image/') && key.includes('.')
      ? { type: pictureType, url: key, name, size, width, height }
      : { type: fileType, url: key, name, size };
  }

  /** Returns an address of the message's file for an hour, or nothing if it has no file. */
  async link(message: Message): Promise<string | undefined> {
    checkMessage(message);
    const key = message.payload?.url;
    if (typeof key !== 'string' || !/^([0-9a-f]{32}\/){2}[0-9a-f]{32}(\.\w{1,4})?$/.test(key))
      return undefined;
    const { from_uid: sender, ...channel } = addressOf(targetOf(message));
    // The sender may have left the group.
    const body = { ...channel, login_uid: message.to ? sender : systemUid, keys: [key] };
    return (await this.#nodes.read<{ files: { url: string }[] }>('/file/link', body)).files[0]?.url;
  }
}
