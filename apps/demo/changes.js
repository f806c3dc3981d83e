// Edits and recalls messages, and follows the changes of each chat through its
// update feed. See docs/back-end/editing.md.
import { call, keyOf, messageOf } from "./back_end.js";
import { randomName } from "./im_client.js";

export class Changes {
  #feeds = new Map(); // key of a chat -> { cursor, epoch, reading }

  /**
   * `onChange(message)` reports a message in its latest state, and
   * `onRemoved(chat, seq)` that a chat has no messages up to `seq` any more.
   */
  constructor(user, { onChange, onRemoved }) {
    Object.assign(this, { user, onChange, onRemoved });
  }

  /** Reads the new changes of a chat, after any read that has already begun. */
  follow(chat) {
    const feed = this.#feeds.get(keyOf(chat)) ?? {};
    this.#feeds.set(keyOf(chat), feed);
    const read = () => this.#read(chat, feed);
    feed.reading = feed.reading?.then(read, read) ?? read();
    return feed.reading;
  }

  /** Reports a page of the history that ends at `seq`. 0 means the newest. */
  async readHistory(chat, seq = 0) {
    const { messages } = await call(this.user, "history", chat,
      { start_message_seq: seq, include_deleted: 1 });
    for (const x of messages)
      this.onChange(messageOf(chat, x));
  }

  async edit({ chat, id, version }, payload) {
    if (!this.#feeds.get(keyOf(chat))?.epoch)
      await this.follow(chat);
    const body = { message_id: id, payload, request_id: randomName(),
      expected_version: String(version),
      expected_content_epoch: this.#feeds.get(keyOf(chat)).epoch };
    // After status 503 the outcome is unknown. The same request returns it.
    const attempt = () => call(this.user, "edit", chat, body);
    await attempt().catch((e) => e.status === 503 ? attempt() : Promise.reject(e))
      .finally(() => this.follow(chat).catch(() => {}));
  }

  async recall({ chat, id }) {
    await call(this.user, "recall", chat, { message_ids: [id] });
    await this.follow(chat).catch(() => {});
  }

  async #read(chat, feed) {
    for (let more = true; more;) {
      const page = await call(this.user, "updates", chat,
        { update_cursor: feed.cursor, include_deleted: 1 });
      if (page.reset_required) {
        if (feed.cursor)
          this.onRemoved(chat, Infinity);
        await this.readHistory(chat);
      }
      for (const x of [...page.updates, ...page.deletions])
        this.onChange(messageOf(chat, x));
      this.onRemoved(chat, Number(page.hidden_to_seq));
      Object.assign(feed, { cursor: page.next_update_cursor, epoch: page.epoch });
      ({ more } = page);
    }
  }
}
