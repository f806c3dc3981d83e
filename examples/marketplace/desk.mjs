// The help desk: all that the marketplace does with jindou. Each shop is a customer, and each
// question about a listing is a ticket. `chat` is a client of @jindou/server.

/** With `moderation.on`, the node rejects the types from 1000 to 2000 if a client sends them. */
const orderType = 1500;
const attemptsMax = 10;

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

/** Two users can have several tickets, so a ticket is no one-to-one chat. */
const groupOf = (listing, buyer) => `${listing.shop}:${listing.id}-${buyer}`;

const isOf = (shop, group) => group.startsWith(`${shop}:`);

/** The notes have the `extra` of their ticket, but are none. */
const ticketIn = (group) => group && !group.notesOf ? group.extra : undefined;

export class Desk {
  #chat;

  constructor(chat) {
    this.#chat = chat;
  }

  /** Returns the group of a buyer's ticket, or nothing if the buyer has never asked or ordered. */
  async find(listing, buyer) {
    const group = groupOf(listing, buyer);
    return ticketIn(await this.#chat.groups.get(group)) && group;
  }

  /** Makes a ticket, or gives a closed one back to the team. Returns its group. */
  async open(listing, buyer) {
    const group = groupOf(listing, buyer);
    await this.#update(group, (old) => !old ? { listing: listing.id, buyer, closed: false }
      : old.closed && { ...old, closed: false, agent: undefined });
    return group;
  }

  /** A second call with the same key makes no second order. */
  async order(listing, buyer, idempotencyKey, price = listing.price) {
    const group = await this.open(listing, buyer);
    // The list of chats shows `content`. The page draws the other fields itself.
    const payload = { type: orderType, content: `Order: ${listing.title}`, title: listing.title,
      price, buyer: names.get(buyer) };
    await this.#chat.send({ group, payload, idempotencyKey });
    return group;
  }

  /** Sends a card with a lower price. Returns false if the shop has no such open ticket. */
  async offer(shop, group) {
    const ticket = isOf(shop, group) && ticketIn(await this.#chat.groups.get(group));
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
    // A buyer can open a ticket and write nothing, so only its first message puts it into a tab.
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
      await this.order(listingOf(offer.listing), offer.buyer, `offer-${choice.card.id}`, offer.price);
    // This comes last, because a closed card gives a repeated webhook no choice.
    await this.#chat.edit(choice.card,
      { text: `€${offer.price}: ${isAccepted ? 'accepted' : 'declined'}`, buttons: [] });
  }

  /** Changes fields of a ticket. Returns false if the shop has no such ticket. */
  async change(shop, group, changes) {
    return isOf(shop, group) && Boolean(await this.#update(group, (old) => old && { ...old, ...changes }));
  }

  /** Returns false unless the ticket still has the agent `from`. So the first of two agents keeps it. */
  async assign(shop, group, agent, from = undefined) {
    const saved = isOf(shop, group) && staffOf(shop).includes(agent) && agent !== from
      && await this.#update(group, (old) => old && !old.closed && old.agent === from && { ...old, agent });
    if (saved)
      await this.#chat.sendLine({ group, text: `${names.get(agent)} has taken over`,
        idempotencyKey: `assign-${saved.version}` });
    return Boolean(saved);
  }

  /** Erases the tickets, the notes and the staff of a shop. The buyers stay for the other shops. */
  async eraseShop(shop) {
    const { groups, users } = this.#chat;
    for await (const group of groups.list(`${shop}:`))
      await groups.erase(group);
    await Promise.all(staffOf(shop).map((uid) => users.erase(uid)));
  }

  /**
   * Saves what `next` makes of the stored ticket, unless that is nothing. If somebody else saves
   * first, it begins again. Returns the version that it has replaced.
   */
  async #update(group, next) {
    for (let attempt = 1; ; ++attempt) {
      const found = await this.#chat.groups.get(group);
      const [ticket, version] = [next(ticketIn(found)), found ? found.version : 0];
      if (!ticket)
        return undefined;
      try {
        await this.#save(group, ticket, version);
        return { version };
      } catch (error) {
        if (error.code !== 'version_conflict' || attempt === attemptsMax)
          throw error;
      }
    }
  }

  /** `extra` holds the ticket only because the example has no database. Each member can read it. */
  async #save(group, ticket, expectedVersion) {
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
      alertAgain: true,
      notes: staffOf(shop),
      labels: asked ? [state, `listing:${listing}`, `agent:${agent ?? 'none'}`] : [],
      frozen: closed,
      expectedVersion,
    });
  }
}
