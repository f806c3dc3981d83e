// The part of the public interface that describes pictures and files.
import type { ChatMessage, SendOptions } from './data_types.js';

/** A file on a platform that cannot make a `Blob`, such as React Native or a mini-program. */
export interface FileBytes {
  readonly bytes: ArrayBuffer | Uint8Array;
  /** The media type, such as `image/jpeg`. */
  readonly type: string;
  readonly name?: string;
}

export interface CleanedFile {
  /** A picture or a video has its true type. A converted picture also has a new name. */
  readonly file: File;
  /** If this is false, the file can have a location, and only `original` uploads it. */
  readonly clean: boolean;
}

/** What `measureVideo` has found. A value is missing if it is not known. */
export interface VideoFacts {
  /** The size in pixels as the video is shown, so after a rotation. */
  readonly width?: number;
  readonly height?: number;
  /** In seconds. */
  readonly duration?: number;
  /** A JPEG of an early frame, without metadata. */
  readonly cover?: Blob;
  /** Is false if this browser cannot show the picture. The receiver's browser may be able to. */
  readonly playable?: boolean;
}

/** The getters of `Chat` for files. */
export interface FileGetters {
  /** The size of the largest file that the user can send. It is 0 if files are off. */
  fileBytesMax(): number;
  /** The address of a message's file. It is undefined while it loads, and empty if it has none. */
  fileUrl(message: ChatMessage): string | undefined;
  /**
   * The same for the thumbnail of a picture, or for the file itself if it has none. It is also
   * empty for a picture that is too large to load without a click.
   */
  previewUrl(message: ChatMessage): string | undefined;
  /** The size that the node has told with `fileUrl`, or else the one that the sender has stated. */
  fileSize(message: ChatMessage): number;
  /**
   * Call this if an address from these getters fails to load. It returns true if the store says
   * that the file is gone. The getters then no longer return that address.
   */
  isFileGone(url: string): Promise<boolean>;
}

export interface UploadOptions {
  /** Gets a number from 0 to 1. It needs `XMLHttpRequest`, and no `Options.fetch`. */
  readonly onProgress?: (part: number) => void;
  readonly signal?: AbortSignal;
  /** Uploads a picture or a video with its metadata, in spite of `Options.cleanPictures`. */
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
  /** With `false`, a video gets no cover. */
  readonly cover?: boolean;
  /** The length of a sound or a video in seconds. */
  readonly duration?: number;
}
