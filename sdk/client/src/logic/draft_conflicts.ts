// Decides between a draft of this device and that of the node. The node keeps no time of a draft,
// so a draft of another device counts as newer unless this device has seen it.

/** A draft remembers this many texts. Only the last ones can still be on the node. */
const seenMax = 8;

/** FNV-1a. With it, the storage keeps no text that the user has replaced. */
function hashOf(text: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i += 1) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return hash;
}

export interface OwnDraft {
  text: string;
  /** The hashes of the node's drafts that this one may replace. */
  seen?: readonly number[];
}

export const withSeen = (seen: readonly number[] = [], text: string): number[] =>
  [...seen.filter((x) => x !== hashOf(text)), hashOf(text)].slice(-seenMax);

/** Says which draft stays. With `both`, the node keeps its draft, and this device keeps its own. */
export function winnerOf({ text, seen }: OwnDraft, ofNode: string): 'own' | 'node' | 'both' {
  // A draft from 0.5.0 has no hashes.
  if (text === ofNode || (seen?.includes(hashOf(ofNode)) ?? !ofNode)) return 'own';
  return ofNode.includes(text) ? 'node' : 'both';
}

/** Returns the text to show for a draft that stays on this device. */
export function merged(own: OwnDraft, ofNode: string): string {
  const winner = own.text.includes(ofNode) ? 'own' : winnerOf(own, ofNode);
  return { own: own.text, node: ofNode, both: `${ofNode}\n${own.text}` }[winner];
}
