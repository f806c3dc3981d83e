/** Waits until `probe` gives something, at most `ms`. */
export async function eventually(probe, what, ms = 10_000) {
  const end = Date.now() + ms;
  for (;;) {
    const res = await probe();
    if (res)
      return res;
    if (Date.now() > end)
      throw new Error(`timed out waiting for ${what}`);
    await new Promise((done) => setTimeout(done, 10));
  }
}
