// Converts between message payloads and the text on the page. A payload can be
// any bytes. The SDKs send JSON with a field `type`, where type 1 means text.

const bytesOf = (base64) =>
  Uint8Array.from(atob(base64), (c) => c.charCodeAt(0));

function textIn(bytes) {
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

function jsonIn(text) {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Returns the JSON of a payload if it is a text message. */
export function textMessageIn(base64) {
  const x = jsonIn(textIn(bytesOf(base64)));
  return x?.type === 1 && typeof x.content === "string" ? x : undefined;
}

/**
 * Returns the base64-encoded payload of a text message. It keeps the other
 * fields of `before`.
 */
export function textPayload(text, before = {}) {
  const bytes = new TextEncoder().encode(
    JSON.stringify({ ...before, type: 1, content: text }));
  return btoa(Array.from(bytes, (x) => String.fromCharCode(x)).join(""));
}

/** Returns the text to show for any base64-encoded payload. */
export function shownText(base64) {
  const bytes = bytesOf(base64);
  const text = textIn(bytes);
  if (text === undefined)
    return `[${bytes.length} bytes that are no text]`;
  const x = jsonIn(text);
  if (x?.type === undefined)
    return text.trim() ? text : "[empty message]";
  const content = typeof x.content === "string" ? x.content : "";
  if (x.type === 1)
    return content || "[empty message]";
  const kind = { 2: "image", 99: "command" }[x.type]
    ?? `message of type ${x.type}`;
  return `[${kind}] ${content || x.cmd || ""}`.trim();
}
