import { ChatError, type ClientApi } from '../api.js';
import type { CallRequest, CallResponse } from '../calls.js';

export type SyncPage = Extract<CallResponse<'/conversation/sync'>, { cursor: string }>;

/** The two calls that return rows of the list, with the previews that the application wants. */
export class ListCalls {
  constructor(
    private readonly api: ClientApi,
    private readonly previewBytes: number,
  ) {}

  page(which: CallRequest<'/conversation/page'>): Promise<CallResponse<'/conversation/page'>> {
    return this.api.call('/conversation/page', { ...which, ...this.previews() });
  }

  /** Begins a full list if the node rejects `cursor`. Each row has up to `count` messages. */
  async sync(cursor: string, count: number): Promise<SyncPage> {
    try {
      // With a cursor, also an empty one, the response is a page.
      const body = { cursor, msg_count: count, ...this.previews() };
      return (await this.api.call('/conversation/sync', body)) as SyncPage;
    } catch (error) {
      const code = error instanceof ChatError && error.code;
      if (code === 'invalid_cursor' && cursor) return this.sync('', count);
      throw error;
    }
  }

  private previews() {
    return this.previewBytes > 0 && { preview_bytes: this.previewBytes, reactions_max: 0 };
  }
}
