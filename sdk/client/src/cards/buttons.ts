// Reads the buttons of a card by the same rules as the node.
import { utf8 } from '../logic/encoding.js';

const buttonsMax = 10;
const entriesMax = 100;
const labelLengthMax = 80;
const idBytesMax = 64;

/** A button has an `id` for `press`, or is a link. Check the scheme of `url` before you use it. */
export type CardButton =
  | { readonly label: string; readonly id: string; readonly url?: undefined }
  | { readonly label: string; readonly url: string; readonly id?: undefined };

/** The option of a poll has the same rule. */
export const isLabel = (x: unknown): x is string =>
  typeof x === 'string' && !!x.trim() && [...x].length <= labelLengthMax;

/** Returns the valid entries of the field `buttons`. */
export function buttonsIn(entries: readonly unknown[]): CardButton[] {
  const buttons: CardButton[] = [];
  const isFree = (id: string) =>
    id !== '' && utf8(id).length <= idBytesMax && !buttons.some((x) => x.id === id);
  for (const entry of entries.slice(0, entriesMax)) {
    const { label, id, url } = (entry ?? {}) as Record<string, unknown>;
    if (!isLabel(label)) continue;
    if (typeof url === 'string') buttons.push({ label, url });
    else if (typeof id === 'string' && isFree(id)) buttons.push({ label, id });
  }
  return buttons.slice(0, buttonsMax);
}
