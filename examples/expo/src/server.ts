// The addresses. The defaults fit `make run` and the back end of the tutorial.
export const clientApi: string = process.env.EXPO_PUBLIC_CLIENT_API ?? 'http://127.0.0.1:5002';

const backEnd: string = process.env.EXPO_PUBLIC_BACK_END ?? 'http://127.0.0.1:8080';

/** This back end has no login. In a product, send the user's session instead of the uid. */
export async function fetchToken(uid: string): Promise<string> {
  const response = await fetch(`${backEnd}/${encodeURIComponent(uid)}/token`);
  if (!response.ok) throw new Error(`the back end has responded with ${response.status}`);
  return ((await response.json()) as { token: string }).token;
}
