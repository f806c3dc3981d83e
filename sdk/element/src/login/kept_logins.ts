// The logins that outlive their tab. These are only JWTs that expire.

export interface KeptLogin {
  uid: string;
  token: string;
  /** How far the clock of this device can be ahead of the clock that has dated the token. */
  aheadMs?: number;
}

/** Beyond this many users in one browser, the oldest login ends. */
const loginsMax = 20;

/** Returns a claim of a JWT in milliseconds, or 0 if the token has no such time. */
function timeIn(token: string, claim: 'exp' | 'iat'): number {
  try {
    const payload = token.split('.')[1]?.replace(/-/g, '+').replace(/_/g, '/');
    const time = (JSON.parse(atob(payload ?? '')) as Record<string, unknown>)[claim];
    return typeof time === 'number' ? time * 1000 : 0;
  } catch {
    return 0;
  }
}

const expiryOf = ({ token, aheadMs = 0 }: KeptLogin) => timeIn(token, 'exp') + aheadMs;

export class KeptLogins {
  /** `storage` throws if the browser forbids it. */
  constructor(
    private readonly storage: () => Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>,
    private readonly key: string,
    private readonly now: () => number = Date.now,
  ) {}

  /** Returns the logins, the latest first, and deletes those that have expired. */
  all(): KeptLogin[] {
    try {
      const stored = JSON.parse(this.storage().getItem(this.key) ?? '[]') as KeptLogin[];
      const valid = stored.filter((x) => expiryOf(x) > this.now());
      if (valid.length < stored.length) this.write(valid);
      return valid;
    } catch {
      return [];
    }
  }

  tokenOf(uid: string): string | undefined {
    return this.all().find((x) => x.uid === uid)?.token;
  }

  /** Returns false if the token does not outlive the tab. */
  keep(uid: string, token: string): boolean {
    const others = this.all().filter((x) => x.uid !== uid);
    // The node has just accepted the token, so it lasts at most for its whole life from now on.
    const issuedAt = timeIn(token, 'iat');
    const login = { uid, token, ...(issuedAt > 0 && { aheadMs: this.now() - issuedAt }) };
    return expiryOf(login) > this.now() && this.write([login, ...others].slice(0, loginsMax));
  }

  /** With `token`, a newer login of the user stays. */
  forget(uid: string, token?: string): void {
    this.write(this.all().filter((x) => x.uid !== uid || x.token !== (token ?? x.token)));
  }

  private write(all: KeptLogin[]): boolean {
    try {
      if (all.length > 0) this.storage().setItem(this.key, JSON.stringify(all));
      else this.storage().removeItem(this.key);
      return true;
    } catch {
      return false;
    }
  }
}
