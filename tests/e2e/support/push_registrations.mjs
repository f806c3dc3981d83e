// Reads the stored push registrations of a user.
import { exportedRecords } from './export.mjs';

/** Returns the lines of the user's export. They have no tokens. */
export const registrationsOf = async (node, uid, type = 'push_registration') =>
  (await exportedRecords(node, uid)).filter((x) => x.type === type);
