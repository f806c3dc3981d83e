// The messages on the page, in the order of their ids; those on their way have
// none yet and stand last. Everything is shown as text, never as HTML.

const linesMax = 500;
const nearEnd = 40; // pixels

export class Timeline {
  #lines = new Map(); // message id -> line
  #follows = true;

  /** `button` appears while there is something new below. */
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
   * Shows a message once: `id` (text, empty while it is on its way), `mine`,
   * `text`, `note`. Returns its line.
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

  /** Gives a line that was on its way its id. */
  settle(line, id) {
    if (this.#lines.has(id))
      line.remove(); // the node has told of it already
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
