// Many models write their thinking into the answer, between <think> and </think>.

const tag = /<(\/?)think(?:ing)?>/i;

/** Returns how many characters at the end of `text` can begin a tag. @param {string} text */
function openEndOf(text) {
  const end = /<[/a-z]{0,9}$/i.exec(text)?.[0].toLowerCase() ?? '';
  return ['<thinking>', '</thinking>'].some((x) => x.startsWith(end)) ? end.length : 0;
}

/** Separates the answer of a model from its thinking, piece by piece. */
export class Answer {
  /** Is true if the model has closed a tag that only its template had opened. */
  lackedOpening = false;
  #text = '';
  /** A piece can end inside a tag. */
  #rest = '';
  #thinks = false;
  #hasTag = false;
  #waits;

  /** @param {boolean} mayLackOpening Holds all text back until a tag or the end. */
  constructor(mayLackOpening) {
    this.#waits = mayLackOpening;
  }

  /** What the visitor may see now. It shrinks if its start turns out to be thinking. */
  get text() {
    return this.#waits ? '' : this.#text.trimStart();
  }

  /** @param {string} piece */
  add(piece) {
    let rest = this.#rest + piece;
    for (let found; (found = tag.exec(rest)); rest = rest.slice(found.index + found[0].length)) {
      this.#keep(rest.slice(0, found.index));
      if (found[1] && !this.#hasTag) [this.#text, this.lackedOpening] = ['', true];
      [this.#thinks, this.#hasTag, this.#waits] = [!found[1], true, false];
    }
    const end = rest.length - openEndOf(rest);
    this.#keep(rest.slice(0, end));
    this.#rest = rest.slice(end);
  }

  /** Call this if the model has ended by itself. Text without any tag was then no thinking. */
  end() {
    this.#keep(this.#rest);
    [this.#rest, this.#waits] = ['', false];
  }

  /** @param {string} text */
  #keep(text) {
    if (!this.#thinks) this.#text += text;
  }
}
