/** The failure of a call. */
export class ChatError extends Error {
  /**
   * `status` is the HTTP status, or 0 if there was no response. `code` is the code of the node,
   * or one of `network`, `no_token`, `other_user`, `closed`, `not_watching`, `upload_failed`,
   * `cancelled`, `unknown_file`, `unsupported_picture`, `file_unreadable`, `file_lost`,
   * `file_not_stored`, `storage`, `unsent` and `invalid_labels`.
   * `retryAfterMs` is the wait that the node has asked for, or 0. `setup` is true if the likely
   * cause is a mistake in the set-up of the application or the node. `message` then names it.
   */
  constructor(
    readonly status: number,
    readonly code: string,
    message: string,
    readonly retryAfterMs = 0,
    readonly setup = false,
  ) {
    super(message);
    this.name = 'ChatError';
  }

  /** Is true if the client should repeat the same call later. */
  get temporary(): boolean {
    const { code, status } = this;
    return (
      code !== 'closed' &&
      code !== 'files_full' &&
      code !== 'slow_mode' &&
      (status === 0 || status === 429 || status >= 500)
    );
  }
}
