// The list of conversations, with the last message of each.
import { keyOf } from "./back_end.js";
import { element } from "./timeline.js";

export class ChatList {
  #due = false;

  /**
   * `messages()` returns the messages on the page, oldest first. `preview` and
   * `onOpen` get the last message of a chat, and `isOpen` gets the chat.
   */
  constructor(list, { messages, preview, isOpen, onOpen }) {
    Object.assign(this, { list, messages, preview, isOpen, onOpen });
  }

  /** Returns the last message of each chat, newest first. */
  lastMessages() {
    const res = new Map();
    for (const x of this.messages().reverse())
      if (x.seq > 0 && !res.has(keyOf(x.chat)))
        res.set(keyOf(x.chat), x);
    return [...res.values()];
  }

  /** Redraws the list once after all the changes of one response. */
  update() {
    if (!this.#due)
      queueMicrotask(() => this.#draw());
    this.#due = true;
  }

  #draw() {
    this.#due = false;
    const focused = document.activeElement.dataset.chat;
    const buttons = this.lastMessages().map((x) => {
      const res = element("button", element("b", x.chat.id),
        element("span", this.preview(x)));
      res.dataset.chat = keyOf(x.chat);
      res.setAttribute("aria-current", this.isOpen(x.chat));
      res.addEventListener("click", () => this.onOpen(x));
      return res;
    });
    this.list.replaceChildren(...buttons);
    buttons.find((x) => x.dataset.chat === focused)?.focus();
  }
}
