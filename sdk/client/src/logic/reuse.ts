/** A payload can be nested very deeply. Beyond this depth, values count as changed. */
const depthMax = 12;

type Fields = Record<string, unknown>;

const isEmptyList = (x: unknown) => Array.isArray(x) && x.length === 0;

/** A quick test for the usual case. After each change, it runs for every chat of the list. */
function hasSameFields(old: Fields, next: Fields): boolean {
  const names = Object.keys(next);
  return (
    names.length === Object.keys(old).length &&
    names.every(
      (x) => x in old && (old[x] === next[x] || (isEmptyList(old[x]) && isEmptyList(next[x]))),
    )
  );
}

/**
 * Returns a value that equals `next`, in which each unchanged part is the object of `old`.
 * UI libraries compare by identity, so they then render only what has changed.
 */
export function reuse<Value>(old: unknown, next: Value, depth = depthMax): Value {
  if (
    old === next ||
    depth === 0 ||
    !old ||
    !next ||
    typeof old !== 'object' ||
    typeof next !== 'object' ||
    Array.isArray(old) !== Array.isArray(next)
  )
    return next;
  if (hasSameFields(old as Fields, next as Fields)) return old as Value;
  const isList = Array.isArray(old);
  // An element of a list is found by its key, also if it has moved.
  const idOf = (name: string, x?: Fields) => (isList && (x?.key ?? x?.uid)) || name;
  const before = new Map(
    Object.entries(old as Record<string, Fields>).map(([name, x]) => [idOf(name, x), x]),
  );
  const merged = Object.fromEntries(
    Object.entries(next as Record<string, Fields>).map(([name, x]) => [
      name,
      reuse(before.get(idOf(name, x)), x, depth - 1),
    ]),
  );
  const same = [old, next].find((other) =>
    Object.keys({ ...other, ...merged }).every((x) => (other as Fields)[x] === merged[x]),
  );
  return (same ?? (isList ? Object.values(merged) : merged)) as Value;
}
