import type { Profile } from '../types.js';

/** This is more than a page shows. Any other name is loaded, or comes with the next message. */
const namesMax = 2000;

/** The names that have travelled with the messages of crowds. The last one used is at the end. */
export class CarriedNames {
  private readonly byUid = new Map<string, { profile: Profile; time: number }>();

  /** The name of a newer message wins. `make` returns a profile with that name. */
  note(uid: string, name: string, time: number, make: () => Profile): void {
    const known = this.byUid.get(uid);
    const stays = known && (known.time > time || known.profile.name === name);
    this.byUid.delete(uid);
    this.byUid.set(uid, {
      profile: stays ? known.profile : make(),
      time: Math.max(time, known?.time ?? 0),
    });
    if (this.byUid.size > namesMax) this.byUid.delete(this.byUid.keys().next().value as string);
  }

  of(uid: string): Profile | undefined {
    return this.byUid.get(uid)?.profile;
  }

  forget(uid: string): void {
    this.byUid.delete(uid);
  }
}
