import type { ChatId } from '../types.js';
import { unaskedBytesMax } from './attachments.js';
import { chatKey } from './ids.js';

interface LogoRow {
  logo: string;
  logo_url?: string;
  logo_size?: number;
}

/** Returns no address for a picture that is too large. */
export const logoUrlIn = (row: LogoRow): string | undefined =>
  (row.logo_size ?? 0) <= unaskedBytesMax.small ? row.logo_url : undefined;

/** The node signs an address for at least an hour. */
const renewalMs = 45 * 60_000;

/**
 * The addresses of uploaded profile pictures. A later response can have a new address, for which a
 * browser would load the picture again. So the first one stays until all are renewed.
 */
export class LogoLinks {
  private readonly urls = new Map<string, string>();
  private oldestAt = 0;

  /** Returns the field `logoUrl` for a row of the profile of `chat`, or no field. */
  take(chat: ChatId, row: LogoRow, now: number): { logoUrl?: string } {
    const given = logoUrlIn(row);
    if (!given) return {};
    if (this.urls.size === 0) this.oldestAt = now;
    const key = JSON.stringify([chatKey(chat), row.logo]);
    const logoUrl = this.urls.get(key) ?? given;
    this.urls.set(key, logoUrl);
    return { logoUrl };
  }

  /** Forgets all addresses if one will soon expire. Returns true then. */
  expire(now: number): boolean {
    if (this.urls.size === 0 || now - this.oldestAt < renewalMs) return false;
    this.urls.clear();
    return true;
  }
}
