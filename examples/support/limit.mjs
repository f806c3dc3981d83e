const hourMs = 3_600_000;

/** Allows an action `each` times an hour for one key, and `total` times for all keys together. */
export class HourlyLimit {
  /** It has at most `total` entries. @type {Map<string, number>} */
  #counts = new Map();
  #sum = 0;
  #endMs = 0;

  /** @param {number} each @param {number} total */
  constructor(each, total) {
    this.each = each;
    this.total = total;
  }

  /** Counts one action, or returns false. @param {string} key */
  take(key, nowMs = Date.now()) {
    if (nowMs >= this.#endMs) {
      this.#counts.clear();
      this.#sum = 0;
      this.#endMs = nowMs + hourMs;
    }
    const count = this.#counts.get(key) ?? 0;
    if (count >= this.each || this.#sum >= this.total) return false;
    this.#counts.set(key, count + 1);
    this.#sum += 1;
    return true;
  }
}
