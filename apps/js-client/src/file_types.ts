// The part of the public interface that describes pictures and files.
import type { SendOptions } from './types.js';

/** An uploaded picture or file. The sender has stated all values. Unknown ones are 0. */
export interface Attachment {
  readonly key: string;
  readonly name: string;
  readonly size: number;
  readonly picture: boolean;
  readonly width: number;
  readonly height: number;
  /** The key of a small copy of the picture. */
  readonly thumbnail?: string;
}

/** The file of an own message, until it is uploaded. */
export interface Upload {
  readonly name: string;
  /** The media type, such as `image/png`. */
  readonly type: string;
  readonly size: number;
  /** Is undefined while the storage is read, and if that does not have the file. */
  readonly data?: Blob;
  /** From 0 to 1. It grows only in browsers, and only in the tab that uploads. */
  readonly progress: number;
  /** Is true if no storage keeps the file, so that it is lost when the page closes. */
  readonly memoryOnly: boolean;
}

export interface UploadOptions {
  /** Gets a number from 0 to 1. It is called only in browsers. */
  readonly onProgress?: (part: number) => void;
  readonly signal?: AbortSignal;
  /** Uploads a picture with its metadata, in spite of `Options.cleanPictures`. */
  readonly original?: boolean;
  /**
   * Promises that the key will stand in clear text in a stored message of this chat, or in its
   * `logo`. The node then deletes the file after its last use. Only `upload` has false by default.
   */
  readonly tracked?: boolean;
}

export interface FileOptions extends SendOptions, UploadOptions {
  /** The default is the name of the `File`. */
  readonly name?: string;
  /** Becomes the `text` of the message. */
  readonly caption?: string;
  /** The size of a picture in pixels, with which receivers can reserve its place. */
  readonly width?: number;
  readonly height?: number;
}
