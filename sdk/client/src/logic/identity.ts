import { fromBase64, objectIn, textIn } from './payloads.js';

/** The claims of a JWT that can be a uid, each as a text. */
export type Claims = Readonly<Record<string, string>>;

export const isGuest = (uid = ''): boolean => uid.startsWith('guest#');

const times = ['exp', 'iat', 'nbf'];

/** Returns nothing for another kind of token. */
export function uidClaimsOf(token: string): Claims {
  const part = token.split('.')[1]?.replace(/-/g, '+').replace(/_/g, '/');
  // The quotes keep the digits of a number above 2^53.
  const json = textIn(fromBase64(part)).replace(/"(?:[^"\\]|\\.)*"|-?\d[\d.eE+-]*/g, (x) =>
    x[0] === '"' ? x : `"${x}"`,
  );
  return Object.fromEntries(
    Object.entries(objectIn(json) ?? {}).filter(
      ([name, x]) => typeof x === 'string' && x && !times.includes(name),
    ),
  ) as Claims;
}

/**
 * Decides whose tokens these are. Only the node knows which claim has the uid. When it has named
 * the uid of one token, that claim is among those with this value, so most later tokens need no
 * further question.
 */
export class Identity {
  /** Until `confirmed`, this is a guess, or empty. */
  uid: string;
  confirmed: boolean;
  /** The claims of the first token. */
  first?: Claims;
  /** The claims that can be the one in `jwt.uid-claim`. */
  names: readonly string[] = [];

  /** With a `given` uid, the node rejects the tokens of other users. */
  constructor(private readonly given?: string) {
    this.uid = given ?? '';
    this.confirmed = given !== undefined;
  }

  /** Takes a new token. After `unknown`, the node must name its uid. */
  take(claims: Claims): 'same' | 'other' | 'unknown' {
    // Each token of a guest has a new uid. A guest owns nothing, so all count as one user.
    if (isGuest(claims.sub) && isGuest(this.uid || this.first?.sub || claims.sub)) {
      Object.assign(this, { uid: claims.sub, confirmed: true, first: claims, names: ['sub'] });
      return 'same';
    }
    if (!this.first && this.confirmed) this.names = this.namesIn(claims, this.uid);
    const { sub } = (this.first ??= claims);
    if (this.given === undefined && this.confirmed)
      return this.owns(claims) ? 'same' : this.contradicts(claims) ? 'other' : 'unknown';
    if (sub && claims.sub && claims.sub !== sub) return 'other';
    return this.confirmed ? 'same' : 'unknown';
  }

  /** Guesses the uid without the node. `names` are those of an earlier page. */
  guess(names: readonly string[] = ['sub']): void {
    const [uid, ...others] = new Set(names.map((x) => this.first?.[x]));
    if (!this.confirmed && others.length === 0) this.uid = uid ?? '';
  }

  /** Takes the uid of a token from the node. Returns false if that is another user. */
  confirm(claims: Claims, uid: string): boolean {
    const names = this.namesIn(claims, uid);
    // The user can have written messages under the first token.
    if (this.confirmed ? uid !== this.uid : names.some((x) => (this.first?.[x] ?? uid) !== uid))
      return false;
    Object.assign(this, { uid, names, confirmed: true });
    return true;
  }

  /** Returns true if a token with these claims is certainly one of this user. */
  owns(claims?: Claims): boolean {
    return this.names.length > 0 && this.names.every((x) => claims?.[x] === this.uid);
  }

  /** Returns true if it is certainly one of another user. */
  contradicts(claims: Claims): boolean {
    if (isGuest(claims.sub) && isGuest(this.uid)) return false;
    return this.names.length > 0 && this.names.every((x) => (claims[x] ?? this.uid) !== this.uid);
  }

  private namesIn(claims: Claims, uid: string): string[] {
    return Object.keys(claims).filter((x) => claims[x] === uid);
  }
}
