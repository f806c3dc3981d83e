// The emojis of the picker. All are in Unicode 12, so older systems can draw them too.

/** Each line is one row of the picker. */
export const emojiColumns = 8;

const rows = (text: string) => text.trim().split(/\s+/);

export const emojiGroups = {
  emojiFaces: rows(`
    😀 😃 😄 😁 😆 😅 😂 🤣
    😊 🙂 🙃 😉 😌 😇 😍 🥰
    😘 😋 😛 😜 🤪 🤗 🤭 🤫
    🤔 🤨 😐 😑 😶 😏 😒 🙄
    😬 😔 😪 😴 🥱 😷 🤒 🤢
    🥵 🥶 😵 🤯 🥳 😎 🤓 🤩
    😕 😟 🙁 😮 😲 😳 🥺 😨
    😰 😢 😭 😱 😖 😞 😓 😩
    😤 😠 😡 😈 💀 💩 👻 🤖`),
  emojiHands: rows(`
    👍 👎 👌 ✌️ 🤞 🤟 🤘 🤙
    👈 👉 👆 👇 ☝️ ✋ 👋 👊
    👏 🙌 🤝 🙏 💪 ✍️ 👀 🧠
    🙋 🤷 🤦 🙇 🙆 🙅 🏃 💃`),
  emojiNature: rows(`
    🐶 🐱 🐭 🐰 🦊 🐻 🐼 🐨
    🐯 🦁 🐮 🐷 🐸 🐵 🙈 🐔
    🐧 🦉 🦄 🐝 🦋 🐢 🐟 🐉
    🌸 🌹 🌻 🌷 🌱 🌲 🍀 🍁
    ☀️ 🌙 ⭐ 🌈 ☁️ ⚡ ❄️ 🔥`),
  emojiFood: rows(`
    🍎 🍊 🍋 🍌 🍉 🍇 🍓 🍑
    🥑 🌶️ 🍞 🧀 🍳 🍔 🍟 🍕
    🌮 🥗 🍜 🍚 🍣 🥟 🍲 🥮
    🍦 🍰 🎂 🍫 ☕ 🍵 🍺 🥂`),
  emojiPlaces: rows(`
    ⚽ 🏀 🎾 🏓 🏆 🎮 🎲 🎯
    🎵 🎸 🎬 🎨 🎉 🎈 🎁 🧧
    🚗 🚕 🚌 🚚 🚲 🚄 ✈️ 🚀
    🏠 🏢 🏥 🏫 🏖️ ⛰️ 🌍 📍`),
  emojiThings: rows(`
    📱 💻 📷 📞 💡 🔑 🔒 🔧
    💰 💳 🛒 📦 ✉️ 📎 📌 📝
    📚 📅 📈 ⏰ ⌛ 🔔 🔍 💬`),
  emojiSigns: rows(`
    ❤️ 🧡 💛 💚 💙 💜 🖤 💔
    💕 ✨ 💯 💥 💤 ✅ ❌ ⚠️
    ❓ ❗ ➕ ➖ 🆗 🆕 🚫 🚩`),
};

/** Returns the position that a key leads to from `at`, or nothing for other keys. */
export function positionAfter(key: string, at: number, count: number): number | undefined {
  const page = 5 * emojiColumns;
  const step = new Map([
    ['ArrowLeft', -1],
    ['ArrowRight', 1],
    ['ArrowUp', -emojiColumns],
    ['ArrowDown', emojiColumns],
    ['PageUp', -page],
    ['PageDown', page],
    ['Home', -at],
    ['End', count - 1 - at],
  ]).get(key);
  if (step === undefined) return undefined;
  return at + step >= 0 && at + step < count ? at + step : at;
}
