import type { Payload } from '../types.js';
import { fromBase64, objectIn, textIn } from './payloads.js';

/** Returns the claims of a JWT without verifying it, or nothing for another kind of token. */
export function claimsOf(token: string): Payload {
  const part = token.split('.')[1]?.replace(/-/g, '+').replace(/_/g, '/');
  return objectIn(textIn(fromBase64(part))) ?? {};
}

/** Returns the milliseconds for which a token that has just arrived is valid. */
export function lifeOf(token: string, nodeTime: number): number {
  const { exp, iat } = claimsOf(token);
  if (typeof exp !== 'number' || typeof iat !== 'number') return Infinity;
  const whole = (exp - iat) * 1000;
  const left = exp * 1000 - nodeTime;
  // Before the first login, that time can be hours off. So it may shorten a life, but not end it.
  return left > 0 ? Math.min(whole, left) : whole;
}

/** The node's time is known only up to the delay of the network. */
const clockErrorMs = 10_000;

/** Returns true if its expiry can be the reason why the node has rejected a token. */
export const hasExpired = (token: string, nodeTime: number): boolean =>
  Number(claimsOf(token).exp) * 1000 < nodeTime + clockErrorMs;

/** A token is renewed after this part of its life. */
export const renewalPoint = 0.8;

/** Keeps a token, and gets a new one before it expires. */
export class Tokens {
  private current?: { token: string; renewAt: number; endsAt: number };
  private rejected = false;
  private renewal?: Promise<string>;

  constructor(
    private readonly source: (rejected: boolean) => Promise<string>,
    private readonly now: () => number,
    private readonly nodeTime = now,
  ) {}

  async token(): Promise<string> {
    if (this.current && this.now() < this.current.renewAt) return this.current.token;
    this.renewal ??= this.renew().finally(() => {
      this.renewal = undefined;
    });
    return this.renewal;
  }

  /** Forgets a token that the node has rejected. A newer token stays. */
  reject(token: string): void {
    if (this.current?.token !== token) return;
    this.current = undefined;
    this.rejected = true;
  }

  private async renew(): Promise<string> {
    try {
      const token = await this.source(this.rejected);
      this.rejected = false;
      const now = this.now();
      const life = lifeOf(token, this.nodeTime());
      this.current = { token, renewAt: now + life * renewalPoint, endsAt: now + life };
      return token;
    } catch (error) {
      if (this.current && this.now() < this.current.endsAt) return this.current.token;
      throw error;
    }
  }
}
