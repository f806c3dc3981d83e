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
  /** The key of a small copy of the picture, or of the cover of a video. */
  readonly thumbnail?: string;
  /** Is set if the key has the extension of a sound or a video, which the node gives it. */
  readonly media?: 'audio' | 'video';
  /** The length of `media` in seconds, if the sender has stated it. */
  readonly duration?: number;
}

/** A file on a platform that cannot make a `Blob`, such as React Native or a mini-program. */
export interface FileBytes {
  readonly bytes: ArrayBuffer | Uint8Array;
  /** The media type, such as `image/jpeg`. */
  readonly type: string;
  readonly name?: string;
}

/** The file of an own message, until it is uploaded. */
export interface Upload {
  readonly name: string;
  /** The media type, such as `image/png`. */
  readonly type: string;
  readonly size: number;
  /** Is undefined while the storage is read, if that lacks the file, and for `FileBytes`. */
  readonly data?: Blob;
  /** From 0 to 1. It grows as `onProgress` says, and only in the tab that uploads. */
  readonly progress: number;
  /** Is true if no storage keeps the file, so that it is lost when the page closes. */
  readonly memoryOnly: boolean;
}

export interface UploadOptions {
  /** Gets a number from 0 to 1. It needs `XMLHttpRequest`, and no `Options.fetch`. */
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
  /** The default is the name of the file. */
  readonly name?: string;
  /** Becomes the `text` of the message. */
  readonly caption?: string;
  /** The size of a picture or a video in pixels, with which receivers can reserve its place. */
  readonly width?: number;
  readonly height?: number;
  /** The length of a sound or a video in seconds. */
  readonly duration?: number;
}
