/** Calls `f` for each of `all`, 64 at a time. */
export async function forAll(all, f) {
  const rest = all.values();
  await Promise.all(Array.from({ length: 64 }, async () => {
    for (const x of rest)
      await f(x);
  }));
}
