// The names that the host page's search has given. They stand in for missing profiles.
import type { Member } from '@jindou/client';

type Named = Pick<Member, 'uid' | 'name'>;

const namesMax = 5000;

export class FoundNames {
  private readonly names = new Map<string, string>();

  /** At the limit, the names that were found longest ago are dropped. */
  note(people: readonly Named[]): void {
    for (const { uid, name } of people.filter((x) => x.name !== x.uid)) {
      this.names.delete(uid);
      this.names.set(uid, name);
    }
    for (const uid of this.names.keys()) {
      if (this.names.size <= namesMax) break;
      this.names.delete(uid);
    }
  }

  /** A user without a profile has the uid as the name. Any other name wins. */
  of({ uid, name }: Named): string {
    return name === uid ? (this.names.get(uid) ?? uid) : name;
  }
}
