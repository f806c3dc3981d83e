import { ChatError } from '../api.js';
import { blobOf, type FileData } from '../logic/file_data.js';
import type { Claims } from '../logic/identity.js';
import { objectIn } from '../logic/payloads.js';
import type { ChatStorage } from '../option_types.js';

/** A storage, or another tab, that takes longer than this no longer delays a message. */
const waitMs = 5000;

/** The keys of all users begin with this. */
const anyUser = '"';

/** The names of the claims that can have the uid. It is the only key that has no user. */
const claimsKey = 'jindou uid claims';

/** The file of a value has the key of that value, and then this. */
export const fileSuffix = ' file';

/** Returns the result of `work`, or nothing if that takes longer than `ms`. */
export function within<Result>(ms: number, work: Promise<Result>): Promise<Result | undefined> {
  return new Promise((done, fail) => {
    const timer = setTimeout(() => done(undefined), ms);
    work.then(done, fail).finally(() => clearTimeout(timer));
  });
}

/** The JSON objects of one user in a `ChatStorage`. Only `clear` can fail. */
export class UserStorage {
  /** Is false until the user is known, and after a logout. */
  active = false;
  private cleared = false;
  private prefix = anyUser;
  private writer?: Claims;
  private failing = false;
  private hangs = false;

  constructor(
    private readonly storage: ChatStorage | false | undefined,
    private readonly onError: (error: ChatError) => void,
  ) {}

  /** While `uid` is only a guess, each value also gets the claims of its `writer`. */
  open(uid: string, writer?: Claims): void {
    this.writer = writer;
    // The quotes keep `ann` from being a prefix of `anna`.
    this.prefix = JSON.stringify(uid);
    this.active = !this.cleared;
  }

  /** Returns the objects whose keys begin with `start`, or nothing if the storage has failed. */
  read<Value>(start: string): Promise<Value[] | undefined> {
    return this.guard(async (storage) =>
      (await storage.read(this.prefix + start)).flatMap(
        ([, text]) => (objectIn(text) as Value) ?? [],
      ),
    );
  }

  /** Returns true if the storage has taken the change. */
  write(key: string, value?: object | string): Promise<boolean | undefined> {
    return this.guard(async (storage) => {
      await storage.write(
        this.prefix + key,
        typeof value === 'object' ? JSON.stringify({ ...value, writer: this.writer }) : value,
      );
      this.failing &&= !value;
      return true;
    });
  }

  keys(start: string): Promise<string[] | undefined> {
    const { prefix } = this;
    return this.guard(async (storage) =>
      (await storage.read(prefix + start)).map(([key]) => key.slice(prefix.length)),
    );
  }

  /** Returns the file that belongs to the value `key`. */
  readFile(key: string): Promise<Blob | undefined> {
    return this.guard((storage) => storage.readFile?.(this.prefix + key + fileSuffix));
  }

  /** Returns true if the storage has taken the file. */
  writeFile(key: string, file: FileData): Promise<boolean | undefined> {
    return this.guard(async (storage) => {
      await storage.writeFile?.(this.prefix + key + fileSuffix, blobOf(file));
      return !!storage.writeFile;
    });
  }

  /** Moves the values here that this user has written under the wrong guess `uid`. */
  async takeFrom(uid: string, owns: (writer?: Claims) => boolean): Promise<void> {
    const from = JSON.stringify(uid);
    await this.guard(async (storage) => {
      for (const [key, text] of await storage.read(from)) {
        const value = objectIn(text);
        const own = key.slice(from.length);
        if (!value || !owns(value.writer as Claims) || !(await this.write(own, value))) continue;
        const file = await storage.readFile?.(key + fileSuffix);
        if (file) await this.writeFile(own, file).then(() => storage.write(key + fileSuffix));
        await storage.write(key);
      }
    });
  }

  /** Returns the claims in which an earlier page has found the uid, unless that was `sub`. */
  async readUidClaims(): Promise<string[] | undefined> {
    const found = await this.guard((storage) => storage.read(claimsKey), true);
    const { names } = objectIn(found?.[0]?.[1] ?? '') ?? {};
    return Array.isArray(names) ? names : undefined;
  }

  writeUidClaims(names?: readonly string[]): void {
    void this.guard((storage) => storage.write(claimsKey, names && JSON.stringify({ names })));
  }

  /** Waits for the lock `name`, and holds it until `released`. */
  async lock(name: string, released: Promise<void>, ms = waitMs): Promise<void> {
    await within(
      ms,
      new Promise<unknown>((go) => {
        void this.guard((storage) =>
          storage.lock?.(this.prefix + name, () => {
            go(0);
            return released;
          }),
        ).then(go);
      }),
    );
  }

  announce(key: string): void {
    void this.guard((storage) => storage.announce?.(this.prefix + key));
  }

  /** Calls `listener` with the keys of this user that other tabs announce. */
  listen(listener: (key: string) => void): Promise<(() => void) | undefined> {
    return this.guard((storage) =>
      storage.listen?.((text) => {
        if (text.startsWith(this.prefix)) listener(text.slice(this.prefix.length));
      }),
    );
  }

  /** Waits for work on the storage, unless the storage hangs. */
  async soon<Result>(work: Promise<Result>): Promise<Result | undefined> {
    let hangs = true;
    const result = await within(
      this.hangs ? 0 : waitMs,
      work.finally(() => {
        this.hangs = hangs = false;
      }),
    );
    this.hangs = hangs;
    return result;
  }

  /** Deletes all of this user, or of all users while the user is not known. */
  async clear(): Promise<void> {
    const { storage } = this;
    this.active = false;
    this.cleared = true;
    // The second round finds what another tab has written during the first.
    for (let round = 0; storage && round < 2; round += 1)
      await Promise.all((await storage.read(this.prefix)).map(([key]) => storage.write(key)));
    if (storage && (await storage.read(anyUser)).length === 0) await storage.write(claimsKey);
  }

  private async guard<Result>(
    work: (storage: ChatStorage) => Result | Promise<Result>,
    active = this.active,
  ) {
    try {
      return active ? await work(this.storage as ChatStorage) : undefined;
    } catch (error) {
      if (!this.failing) this.onError(new ChatError(0, 'storage', String(error)));
      this.failing = true;
      return undefined;
    }
  }
}
