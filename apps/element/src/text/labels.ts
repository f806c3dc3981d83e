// All texts, in English and in Chinese. A missing translation does not compile.
import { failures } from './labels/failures';
import { files } from './labels/files';
import { frame } from './labels/frame';
import { messages } from './labels/messages';
import { people } from './labels/people';

export const labels = { ...frame, ...messages, ...files, ...people, ...failures } satisfies Record<
  string,
  readonly [english: string, chinese: string]
>;
