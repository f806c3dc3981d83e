// The list of messages on the page, sorted by message id. Unacknowledged
// messages have no id yet and come last. All content is shown as text, never as
// HTML.

const linesMax = 500;
const nearEnd = 40; // within this many pixels, the list counts as at its end

/** Creates an element. A child that is a string becomes text. */
export function element(name, ...children) {
  const res = document.createElement(name);
  res.append(...children);
  return res;
}

export class Timeline {
  #lines = new Map(); // message id -> list item
  #follows = true;

  /** `button` is shown while there are new messages below the visible area. */
  constructor(list, button) {
    Object.assign(this, { list, button });
    list.addEventListener("scroll", () => this.#look());
    new ResizeObserver(() => this.#follows && this.toEnd()).observe(list);
    button.addEventListener("click", () => this.toEnd());
  }

  toEnd() {
    this.list.scrollTop = this.list.scrollHeight;
    this.#look();
  }

  /** Returns the list item of a message, if it is shown. */
  find(id) {
    return this.#lines.get(id);
  }

  /** The list items of the acknowledged messages, oldest first. */
  get lines() {
    return [...this.list.children].filter((x) => x.dataset.id);
  }

  /**
   * Adds an empty list item, and returns it. `id` is a string, and is empty
   * until the node acknowledges the message. `mine` is true for the user's own
   * messages.
   */
  add({ id = "", mine }) {
    const line = element("li", element("span"), element("small"));
    line.className = mine ? "mine" : "theirs";
    line.tabIndex = -1;
    this.#place(line, id);
    if (line.nextElementSibling?.dataset.id)
      return line; // an older message, which the user may have searched for
    this.#trim();
    if (mine && !id)
      this.#follows = true;
    this.button.hidden = this.#follows;
    return line;
  }

  /** Sets the text of a list item, the small note below it, and its buttons. */
  fill(line, text, note, buttons = []) {
    const hadFocus = line.contains(document.activeElement);
    line.replaceChildren(element("span", text), element("small", note),
      ...buttons);
    if (hadFocus)
      line.focus({ preventScroll: true });
    if (this.#follows)
      this.toEnd();
  }

  /** Scrolls to a list item and gives it the focus. */
  reveal(line) {
    line.focus({ preventScroll: true });
    line.scrollIntoView({ block: "center" });
    this.#look();
  }

  remove(line) {
    this.#lines.delete(line.dataset.id);
    line.remove();
  }

  /** Sets the message id of a list item after the node has acknowledged it. */
  settle(line, id) {
    if (this.#lines.has(id))
      line.remove(); // the message is already in the list
    else
      this.#place(line, id);
  }

  clear() {
    this.#lines.clear();
    this.list.replaceChildren();
    this.button.hidden = true;
    this.#follows = true;
  }

  #place(line, id) {
    line.dataset.id = id;
    if (id)
      this.#lines.set(id, line);
    let before = this.list.lastElementChild;
    const isLater = (x) => x === line
      || (id && (!x.dataset.id || BigInt(x.dataset.id) > BigInt(id)));
    while (before && isLater(before))
      before = before.previousElementSibling;
    if (before)
      before.after(line);
    else
      this.list.prepend(line);
  }

  #trim() {
    while (this.list.children.length > linesMax)
      this.remove(this.list.firstElementChild);
  }

  #look() {
    const { scrollHeight, scrollTop, clientHeight } = this.list;
    this.#follows = scrollHeight - scrollTop - clientHeight < nearEnd;
    if (this.#follows)
      this.button.hidden = true;
  }
}
