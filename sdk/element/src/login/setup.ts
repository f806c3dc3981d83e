// What the node tells the page about itself.

/** The response of `GET /demo/setup`. */
export interface Setup {
  /** Is true if the node signs tokens for the holder of `demo.secret`. */
  signer_on: boolean;
  /** The signers of other nodes, and the client API of all nodes. */
  signer_urls: string[];
  client_api_urls: string[];
  ws_addr: string;
  wss_addr: string;
  groups_on: boolean;
  search_on: boolean;
  /** The options of the calls below /demo/. */
  data_on: boolean;
  edits_on: boolean;
}

const script = (document.currentScript as HTMLScriptElement).src;

/** Resolves a path against the folder of the page, which a proxy can give any prefix. */
export const urlOf = (path: string): string => new URL(path, script).href;

export async function loadSetup(): Promise<Setup> {
  const response = await fetch(urlOf('setup'), { signal: AbortSignal.timeout(10_000) });
  if (!response.ok) throw new Error(`status ${response.status}`);
  return (await response.json()) as Setup;
}
