// Says why an action has failed.
import { ChatError } from '@jindou/client';

import type { Label, Translate } from './language';

const ofCodes = new Map<string, Label>([
  ['channel_not_accessible', 'notMember'],
  ['not_allowed', 'notAllowed'],
  ['channel_frozen', 'frozen'],
  ['final_messages', 'finalMessages'],
  ['observer_only', 'observing'],
  ['version_conflict', 'conflict'],
  ['limit_reached', 'limitReached'],
  ['resource_exhausted', 'tooFast'],
  ['slow_mode', 'tooFast'],
  ['invalid_uid', 'invalidUid'],
  ['no_members', 'noMembers'],
  ['invalid_picture', 'invalidPicture'],
  ['file_too_large', 'fileTooLarge'],
  ['too_many_files', 'tooManyFiles'],
  ['files_full', 'filesFull'],
  ['file_not_found', 'fileGone'],
  ['file_lost', 'fileLost'],
  ['file_unreadable', 'fileChanged'],
  ['upload_failed', 'uploadFailed'],
  ['unsupported_picture', 'unsupportedPicture'],
  ['not_a_picture', 'notAPicture'],
  ['message_not_found', 'messageGone'],
  ['poll_closed', 'pollClosed'],
  ['poll_not_found', 'messageGone'],
  ['user_banned', 'banned'],
  ['unavailable', 'serverFailed'],
]);

/** A rejection that has a more exact text than its code. */
export class Explained extends Error {
  constructor(readonly label: Label) {
    super(label);
  }
}

/** Gives the codes in `labels` the meaning that they have for this action. */
export const explained = <T>(action: Promise<T>, labels: Record<string, Label>): Promise<T> =>
  action.catch((error: unknown) => {
    const label = error instanceof ChatError && labels[error.code];
    throw label ? new Explained(label) : error;
  });

export function failureText(t: Translate, error: unknown): string {
  if (error instanceof Explained) return t(error.label);
  if (!(error instanceof ChatError)) return t('failed', String(error));
  const label = ofCodes.get(error.code) ?? (error.temporary ? 'unreachable' : undefined);
  return label ? t(label) : t('failed', error.message);
}

/** Explains the `fileError` of a message. */
export const fileErrorText = (t: Translate, code: string) => t(ofCodes.get(code) ?? 'uploadFailed');

const ofReasons = new Map<number, Label>([
  [2, 'rejected'],
  [3, 'notMember'],
  [4, 'blocked'],
  [5, 'notMember'],
  [9, 'tooLong'],
  [11, 'refused'],
  [13, 'blocked'],
  [15, 'serverFailed'],
  [19, 'blocked'],
  [22, 'tooFast'],
  [24, 'disbanded'],
  [25, 'notAllowed'],
]);

/**
 * Explains the reason code of a SENDACK. The client uses 9 for a message that is too large. Only a
 * code that the product's veto has chosen is shown as a number.
 */
export const reasonText = (t: Translate, reason = 0) =>
  t(ofReasons.get(reason) ?? 'reason', reason);
