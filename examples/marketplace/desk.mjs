// The help desk: all that the marketplace does with jindou. Each shop is a customer, and each
// question about a listing is a ticket. `chat` is a client of @jindou/server.

/** With `moderation.on`, the node rejects the types from 1000 to 2000 if a client sends them. */
const orderType = 1500;

// A real marketplace has these in its database. Only the staff of a shop have its prefix, and so a
// tenant. Buyers with that prefix could write to each other, and read the profiles of all staff.
export const names = new Map([
  ['alice', 'Alice Liddell'], ['bob', 'Bob Cratchit'],
  ['wheels:sam', 'Sam Weller'], ['wheels:kim', 'Kim Lee'], ['lens:joe', 'Joe Gargery'],
]);
export const listings = [
  { id: 'bike', emoji: '🚲', title: 'City bike', price: 180, shop: 'wheels' },
  { id: 'scooter', emoji: '🛴', title: 'Kick scooter', price: 60, shop: 'wheels' },
  { id: 'camera', emoji: '📷', title: 'Film camera', price: 95, shop: 'lens' },
];

const listingOf = (id) => listings.find((x) => x.id === id);

/** Returns nothing for a buyer. */
export const shopOf = (uid) => /^([^:]+):/.exec(uid)?.[1];

export const staffOf = (shop) => [...names.keys()].filter((x) => shop && shopOf(x) === shop);

export class Desk {
  #chat;

  constructor(chat) {
    this.#chat = chat;
  }

  /** Returns the group of a buyer's ticket. Two users can have several, so it is not one-to-one. */
  async open(listing, buyer) {
    const group = `${listing.shop}:${listing.id}-${buyer}`;
    const found = await this.#chat.groups.get(group);
    if (!found?.members.includes(buyer))
      await this.#save(group, { listing: listing.id, buyer, closed: false });
    return group;
  }

  async order(listing, buyer, price = listing.price, idempotencyKey = undefined) {
    const group = await this.open(listing, buyer);
    // The list of chats shows `content`. The page draws the other fields itself.
    const payload = { type: orderType, content: `Order: ${listing.title}`, title: listing.title,
      price, buyer: names.get(buyer) };
    await this.#chat.send({ group, payload, idempotencyKey });
    return group;
  }

  /** Sends a card with a lower price. Returns false if the shop has no such open ticket. */
  async offer(shop, group) {
    const ticket = await this.#ticketOf(shop, group);
    if (!ticket || ticket.closed)
      return false;
    const listing = listingOf(ticket.listing);
    const price = Math.round(listing.price * 0.9);
    await this.#chat.send({
      group,
      title: `Offer: ${listing.title}`,
      text: `€${price} instead of €${listing.price}`,
      buttons: [{ id: 'accept', label: 'Accept' }, { id: 'decline', label: 'Decline' }],
      pressableBy: [ticket.buyer],
      payload: { offer: { listing: listing.id, buyer: ticket.buyer, price } },
    });
    return true;
  }

  /** Handles a message of the webhook, which can come more than once. */
  async receive(message) {
    // A view of a listing makes a ticket too, so only its first message puts it into a tab.
    if (message.group && message.seq === 1)
      await this.change(shopOf(message.group), message.group, { asked: true });
    const choice = await this.#chat.choice(message);
    // The price comes from the stored card.
    const offer = choice?.card.payload.offer;
    if (!offer || !choice.first)
      return;
    // The buyer has answered another text, so the card asks again.
    if (choice.textChanged)
      return this.#chat.edit(choice.card, { keepPresses: false });
    const isAccepted = choice.button.id === 'accept';
    if (isAccepted)
      await this.order(listingOf(offer.listing), offer.buyer, offer.price, `offer-${choice.card.id}`);
    // This comes last, because a closed card gives a repeated webhook no choice.
    await this.#chat.edit(choice.card,
      { text: `€${offer.price}: ${isAccepted ? 'accepted' : 'declined'}`, buttons: [] });
  }

  /** Changes fields of a ticket. Returns false if the shop has no such ticket or agent. */
  async change(shop, group, changes) {
    const old = await this.#ticketOf(shop, group);
    if (!old || ('agent' in changes && !staffOf(shop).includes(changes.agent)))
      return false;
    const ticket = { ...old, ...changes };
    await this.#save(group, ticket);
    if (ticket.agent !== old.agent)
      await this.#chat.sendLine({ group, text: `${names.get(ticket.agent)} has taken over` });
    return true;
  }

  /** Erases the tickets, the notes and the staff of a shop. The buyers stay for the other shops. */
  async eraseShop(shop) {
    const { groups, users } = this.#chat;
    for await (const group of groups.list(`${shop}:`))
      await groups.erase(group);
    await Promise.all(staffOf(shop).map((uid) => users.erase(uid)));
  }

  async #ticketOf(shop, group) {
    const found = group.startsWith(`${shop}:`) && await this.#chat.groups.get(group);
    return found && !found.notesOf && found.extra;
  }

  /** `extra` holds the ticket only because the example has no database. Each member can read it. */
  async #save(group, ticket) {
    const { listing, buyer, agent, asked, closed } = ticket;
    const { title, shop } = listingOf(listing);
    const state = closed ? 'closed' : agent ? 'open' : 'waiting';
    await this.#chat.groups.set(group, {
      name: `${title}: ${names.get(buyer)}`,
      extra: ticket,
      members: agent ? [buyer, agent] : [buyer],
      unread: Boolean(agent),
      observers: staffOf(shop),
      alertObservers: state === 'waiting',
      notes: staffOf(shop),
      labels: asked ? [state, `listing:${listing}`, `agent:${agent ?? 'none'}`] : [],
      frozen: closed,
    });
  }
}
