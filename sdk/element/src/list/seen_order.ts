// The order of the list as the user saw it when choosing a chat.
//
// An answer moves its chat to the top, and a closed ticket leaves its tab. In the current order,
// the next chat would then be one that the user has handled already.

export class SeenOrder {
  private keys: readonly string[] = [];

  /** Takes the current order. */
  restart(listed: readonly string[]): void {
    this.keys = listed;
  }

  /** Adds each new chat above the row that follows it. The other chats keep their places. */
  add(listed: readonly string[]): void {
    const known = new Set(this.keys);
    const above = new Map<string, string[]>();
    const added: string[] = [];
    for (const key of listed) {
      if (!known.has(key)) added.push(key);
      else if (added.length > 0) above.set(key, added.splice(0));
    }
    this.keys = [...this.keys.flatMap((x) => [...(above.get(x) ?? []), x]), ...added];
  }

  /** Returns the nearest chat below or above `from` that is still listed. */
  neighbour(listed: readonly string[], from: string, step: number): string | undefined {
    const at = this.keys.indexOf(from);
    if (at < 0) return step > 0 ? listed[0] : undefined;
    const ahead = step > 0 ? this.keys.slice(at + 1) : this.keys.slice(0, at).reverse();
    const present = new Set(listed);
    return ahead.find((x) => present.has(x));
  }
}
