// Reads the stored push registrations of a user.
import { httpCall } from './http_call.mjs';

/** Returns the lines of the user's export. They have no tokens. */
export async function registrationsOf(node, uid, type = 'push_registration') {
  const { text } = await httpCall(node.http, '/user/export',
    { headers: { token: node.token }, body: JSON.stringify({ uid }) });
  return text.trim().split('\n').map((x) => JSON.parse(x)).filter((x) => x.type === type);
}
