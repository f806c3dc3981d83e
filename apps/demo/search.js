// The search form and its results.
import { call } from "./back_end.js";
import { shownText } from "./payload.js";
import { element } from "./timeline.js";

const hitsPerPage = 20;
const entities = { "&amp;": "&", "&lt;": "<", "&gt;": ">",
  "&#34;": '"', "&#39;": "'" };

const by = (id) => document.getElementById(id);

/**
 * Converts a highlighted text into text nodes and `mark` elements. The browser
 * never parses it as HTML, so the page does not depend on the node's escaping.
 */
function marked(html) {
  return html.split(/<\/?mark>/).map((part, i) => {
    const text = part.replace(/&#?\w+;/g, (x) => entities[x] ?? x);
    return i % 2 ? element("mark", text) : text;
  });
}

function summary({ total, incomplete }) {
  const count = total === 1 ? "1 message" : `${total || "No"} messages`;
  return `${count} found.${incomplete
    ? " The search index is incomplete, so messages can be missing." : ""}`;
}

export class Search {
  #query; // { keyword, page } of the results that are shown

  /**
   * `user()` returns the login. `noteOf(chat, hit)` returns the small text below
   * a hit. `onOpen(chat, hit)` is called when the user chooses one.
   */
  constructor({ user, noteOf, onOpen }) {
    Object.assign(this, { user, noteOf, onOpen });
    by("search").addEventListener("submit", (event) => {
      event.preventDefault();
      this.#start(by("keyword").value.trim());
    });
    by("more").addEventListener("click", () => this.#load(this.#query));
    by("back").addEventListener("click", () => this.#leave());
    for (const id of ["search", "results"])
      by(id).addEventListener("keydown", (event) =>
        event.key === "Escape" && !event.isComposing && this.#leave());
  }

  close() {
    this.#query = undefined;
    by("results").hidden = true;
    by("hits").replaceChildren();
    by("chat").inert = false;
  }

  /** Searches again if a message among the results has changed. */
  refresh(id) {
    if ([...by("hits").children].some((x) => x.dataset.id === id))
      this.#start(this.#query.keyword);
  }

  #leave() {
    this.close();
    by("text").focus();
  }

  #start(keyword) {
    this.close();
    if (!keyword)
      return;
    by("results").hidden = false;
    by("chat").inert = true;
    this.#query = { keyword, page: 0 };
    this.#load(this.#query);
  }

  async #load(query) {
    by("found").textContent = "Searching…";
    by("more").hidden = true;
    const res = await call(this.user(), "search", undefined, {
      payload: { content: query.keyword }, highlights: ["payload.content"],
      page: query.page + 1, limit: hitsPerPage }).catch((error) => ({ error }));
    if (query !== this.#query)
      return;
    by("found").textContent = res.error
      ? `Cannot search: ${res.error.message}` : summary(res);
    if (res.error)
      return;
    const lines = res.messages.map((x) => this.#lineOf(x));
    by("hits").append(...lines);
    if (query.page > 0)
      lines[0]?.firstChild.focus();
    by("more").hidden = ++query.page * hitsPerPage >= res.total;
  }

  #lineOf(hit) {
    const chat = { id: hit.channel_id, type: hit.channel_type };
    const button = element("button",
      element("span", ...marked(shownText(hit.payload))),
      element("small", this.noteOf(chat, hit)));
    button.addEventListener("click", () => {
      this.close();
      this.onOpen(chat, hit);
    });
    const line = element("li", button);
    line.dataset.id = hit.message_idstr;
    return line;
  }
}
