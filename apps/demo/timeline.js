// The list of messages on the page, sorted by message id. Unacknowledged
// messages have no id yet and come last. All content is shown as text, never as
// HTML.

const linesMax = 500;
const nearEnd = 40; // within this many pixels, the list counts as at its end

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

  /**
   * Adds a message unless it is already shown, and returns its list item. `id`
   * is a string, and is empty until the node acknowledges the message. `mine`
   * is true for the user's own messages. `note` is the small text below `text`.
   */
  add({ id = "", mine, text, note }) {
    if (this.#lines.has(id))
      return this.#lines.get(id);
    const line = document.createElement("li");
    line.className = mine ? "mine" : "theirs";
    const words = document.createElement("span");
    words.textContent = text;
    const small = document.createElement("small");
    line.append(words, small);
    this.note(line, note);
    this.#place(line, id);
    this.#trim();
    if (this.#follows || (mine && !id))
      this.toEnd();
    else
      this.button.hidden = false;
    return line;
  }

  note(line, text) {
    line.lastChild.textContent = text;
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
    while (this.list.children.length > linesMax) {
      this.#lines.delete(this.list.firstElementChild.dataset.id);
      this.list.firstElementChild.remove();
    }
  }

  #look() {
    const { scrollHeight, scrollTop, clientHeight } = this.list;
    this.#follows = scrollHeight - scrollTop - clientHeight < nearEnd;
    if (this.#follows)
      this.button.hidden = true;
  }
}
