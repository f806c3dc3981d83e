// The first message of each chat: a card whose button asks for a person.
import { botUid } from './history.mjs';
import { jindou } from './jindou.mjs';

const text = 'Hello! Ask me, or talk to a person.';
const person = { id: 'person', label: 'Talk to a person' };

/** The pin keeps the button within reach in a long chat. @param {string} group */
export async function greet(group) {
  const id = await jindou.send({ group, sender: botUid, text, buttons: [person] });
  await jindou.pin(id, { group });
}

/** @param {import('./history.mjs').Message[]} history */
export async function wantsPerson(history) {
  const press = history.findLast((x) => x.payload?.choice === person.id);
  return press !== undefined && (await jindou.choice(press)) !== undefined;
}

/** Takes the button and the pin away. @param {string} group */
export async function closeGreeting(group) {
  for await (const first of jindou.history({ group, limit: 1 })) {
    if (first.sender !== botUid || !first.payload?.buttons) return;
    await jindou.edit(first, { buttons: [] });
    await jindou.unpin(first);
  }
}
