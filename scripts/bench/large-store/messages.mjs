// The channels and messages of a large store.

let seed = 36;
const random = () => (seed = seed * 48_271 % 2_147_483_647) / 2_147_483_647;
/** Returns a number below `n`. Its frequency follows Zipf's law. */
const zipf = (n) => Math.floor((n + 1) ** random()) - 1;
export const some = (n, make) => Array.from({ length: n }, (_, i) => make(i));
export const base64 = (x) => Buffer.from(JSON.stringify(x)).toString('base64');

export const chinese = some(20_000, () =>
  String.fromCharCode(...some(2, () => 0x4e00 + zipf(3_000))));
export const english = some(20_000, () => String.fromCharCode(
  ...some(3 + Math.floor(random() * 5), () => 97 + Math.floor(random() * 26))));
const text = (words, gap) =>
  some(2 + Math.floor(random() * 15), () => words[zipf(words.length)]).join(gap);

/** The text has about 51 bytes on average. */
export function payload() {
  const kind = random();
  if (kind < 0.9)
    return { type: 1, content: kind < 0.7 ? text(chinese, '') : text(english, ' ') };
  const url = `file/preview/chat/2/${seed}`;
  return kind < 0.97 ? { type: 2, url, width: 800, height: 600 }
    : { type: 8, url, name: `${text(chinese, '').slice(0, 8)}.pdf` };
}

export const channel = (i) => ({ channel_id: `room${i}`, channel_type: 2 });
export const sum = (all) => all.reduce((a, b) => a + b, 0);

/** Returns the sizes of the channels for `count` messages. They follow Zipf's law. */
export function channelSizes(count) {
  const weights = some(Math.ceil(count / 100), (i) => 1 / (i + 1));
  const perWeight = count / sum(weights);
  return weights.map((x) => Math.max(1, Math.round(x * perWeight)));
}

/**
 * Yields the bodies of /import/messages. Each pass adds to all channels, so that
 * the index gets rows in the middle of its table, as on a live node.
 */
export function* imports(sizes) {
  const passes = 4, perCall = 5_000;
  const tails = some(Math.min(sum(sizes), 50_000), () =>
    `"from_uid":"user${zipf(100_000)}","payload":"${base64(payload())}"}`);
  let id = 0, parts = [];
  for (let pass = 0; pass < passes; ++pass) {
    for (const [i, size] of sizes.entries()) {
      const last = Math.ceil(size * (pass + 1) / passes);
      for (let seq = Math.ceil(size * pass / passes); seq < last;) {
        const rows = some(Math.min(last - seq, perCall - id % perCall), () =>
          `{"message_id":${++id},"message_seq":${++seq},"timestamp":${
            1_700_000_000 + id},${tails[id % tails.length]}`);
        parts.push(`{"channel_id":"room${i}","channel_type":2,"messages":[${rows}]}`);
        if (id % perCall === 0)
          yield `{"channels":[${parts.splice(0)}]}`;
      }
    }
    yield `{"channels":[${parts}]}`;
    parts = [];
  }
}
