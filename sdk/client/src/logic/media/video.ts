// What the cleaners of the video formats share. They overwrite metadata and move nothing, so all
// offsets in a file stay right, and a large file is never in the memory as a whole.
import { type Bytes, textAt } from './bytes.js';

export interface Source {
  readonly size: number;
  /** Returns a copy, which is shorter at the end of the file. */
  read(at: number, size: number): Promise<Bytes>;
}

/** `bytes` takes the place of the bytes from `at` to `end`. */
export interface Edit {
  at: number;
  end: number;
  bytes: Bytes;
}

export interface Cleaning {
  edits: Edit[];
  /** Is false for a sound, such as a voice message or a song. */
  hasVideo: boolean;
}

/** The tables of an hour of video have a few MiB. A file that needs more is not cleaned. */
export const partBytesMax = 64 * 2 ** 20;

export const zeros = (at: number, end: number): Edit => ({
  at,
  end,
  bytes: new Uint8Array(end - at),
});

/** A sound keeps its tags, such as the title of a song, unless they name a place. */
export const namesPlace = (tags: Bytes): boolean =>
  /\xa9xyz|loci|location|GPS(Lat|Coord)/i.test(textAt(tags, 0, tags.length));
