import { ChatError, type ClientApi } from '../api.js';
import type { CallRequest, CallResponse } from '../calls.js';

export type SyncPage = Extract<CallResponse<'/conversation/sync'>, { cursor: string }>;

/** The two calls that return rows of the list, with the previews that the application wants. */
export class ListCalls {
  /** Is false if a node has rejected the fields for short previews. */
  shortens = true;

  constructor(
    private readonly api: ClientApi,
    private readonly previewBytes: number,
  ) {}

  page(which: CallRequest<'/conversation/page'>): Promise<CallResponse<'/conversation/page'>> {
    return this.api.call('/conversation/page', { ...which, ...this.previews() });
  }

  /** Begins a full list if the node rejects `cursor`. Each row has up to `count` messages. */
  async sync(cursor: string, count: number): Promise<SyncPage> {
    const short = this.shortens && this.previews();
    try {
      // With a cursor, also an empty one, the response is a page.
      const body = { cursor, msg_count: count, ...short };
      return (await this.api.call('/conversation/sync', body)) as SyncPage;
    } catch (error) {
      const code = error instanceof ChatError && error.code;
      if (code === 'invalid_cursor' && cursor) return this.sync('', count);
      if (code !== 'invalid_request' || !short) throw error;
      this.shortens = false; // The node is older than 0.5.0.
      return this.sync(cursor, count);
    }
  }

  private previews() {
    return this.previewBytes > 0 && { preview_bytes: this.previewBytes, reactions_max: 0 };
  }
}
