// Makes the message of a press. The node drops a message that has the client message number and
// the payload of an earlier one, so both are the same in all tabs and on all devices of a user.
import { bytesOf, replyTo, textType } from '../logic/payloads.js';
import type { ChatMessage, Payload } from '../types.js';

/** FNV-1a. It only keeps numbers apart, and protects nothing. */
const hashOf = (bytes: Uint8Array): string =>
  (bytes.reduce((hash, x) => Math.imul(hash ^ x, 0x01000193), 0x811c9dc5) >>> 0)
    .toString(36)
    .padStart(7, '0');

export function pressOf(card: ChatMessage, button: { id: string; label: string }, uid: string) {
  // The name of the sender would depend on whether this device has loaded the profile.
  // A card can be far from the end of its chat, as in a thread, so a press marks nothing as read.
  const reply = replyTo(card, card.from, true);
  const payload: Payload = {
    type: textType,
    content: button.label,
    reply,
    choice: button.id,
    card_version: card.version,
    // After a restore from a backup, another edit can have the same version.
    ...(card.editedAt && { card_updated_at_ms: card.editedAt }),
  };
  // Some WuKongIM SDKs hide a message that has the number of another user's message.
  const hash = hashOf(bytesOf({ uid })) + hashOf(bytesOf(payload));
  // With the version, a press after a change of the card is no duplicate of an earlier one.
  const clientMsgNo = `${card.id}-${card.version}-${hash}`;
  return { payload, clientMsgNo };
}
