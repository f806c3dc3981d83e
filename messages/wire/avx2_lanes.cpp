#include "messages/wire/avx2_lanes.hpp"

#ifdef __x86_64__

#include "messages/wire/base64.hpp"

#include <cmath>
#include <cstdint>
#include <cstring>
#include <immintrin.h>

// The rest of the program must run on processors without these instructions.
#define JINDOU_AVX2 [[gnu::target("aes,avx2")]]
#define JINDOU_AVX2_INLINE                                                     \
  [[gnu::target("aes,avx2"), gnu::always_inline]] inline

namespace jindou::wire::avx2 {

namespace {

/// One word for each lane, or 32 bytes of one text.
using words = std::uint32_t __attribute__((vector_size(32)));
using chars = std::int8_t __attribute__((vector_size(32)));

JINDOU_AVX2_INLINE __m128i load_block(const void* from) {
  return _mm_loadu_si128(static_cast<const __m128i*>(from));
}

JINDOU_AVX2_INLINE void store_block(void* to, __m128i x) {
  _mm_storeu_si128(static_cast<__m128i*>(to), x);
}

JINDOU_AVX2_INLINE __m256i load_blocks(const char* low, const char* high) {
  return _mm256_set_m128i(load_block(high), load_block(low));
}

// -- base64 -------------------------------------------------------------------

/// Encodes 24 bytes.
JINDOU_AVX2_INLINE chars base64_of(const char* from) {
  // Each word gets three bytes, as a big-endian number.
  const auto order = _mm256_broadcastsi128_si256(
    _mm_setr_epi8(2, 1, 0, -1, 5, 4, 3, -1, 8, 7, 6, -1, 11, 10, 9, -1));
  const auto x = reinterpret_cast<words>(
    _mm256_shuffle_epi8(load_blocks(from, from + 12), order));
  const auto digits = reinterpret_cast<chars>(x >> 18 | (x >> 4 & 0x3f00)
                                              | (x << 10 & 0x3f'0000)
                                              | (x << 24 & 0x3f00'0000));
  // The alphabet has five runs. A comparison gives -1 where it holds.
  const chars run
    = -((digits > 25) + (digits > 51) + (digits > 61) + (digits > 62));
  const auto offsets = _mm256_broadcastsi128_si256(
    _mm_setr_epi8('A', 'a' - 26, '0' - 52, '+' - 62, '/' - 63, 0, 0, 0, 0, 0, 0,
                  0, 0, 0, 0, 0));
  return digits
         + reinterpret_cast<chars>(
           _mm256_shuffle_epi8(offsets, reinterpret_cast<__m256i>(run)));
}

// -- MD5 (RFC 1321) -----------------------------------------------------------

using md5_table = std::array<std::uint32_t, 64>;

const md5_table& md5_sines() {
  static const auto all = [] {
    md5_table res{};
    for (std::size_t i = 0; i < res.size(); ++i)
      res[i] = static_cast<std::uint32_t>(
        std::ldexp(std::abs(std::sin(static_cast<double>(i + 1))), 32));
    return res;
  }();
  return all;
}

/// Exchanges rows and columns in each half of four vectors.
JINDOU_AVX2_INLINE void transpose(words* x) {
  __m256i pairs[4];
#pragma GCC unroll 2
  for (std::size_t i = 0; i < 4; i += 2) {
    const auto upper = reinterpret_cast<__m256i>(x[i]);
    const auto lower = reinterpret_cast<__m256i>(x[i + 1]);
    pairs[i] = _mm256_unpacklo_epi32(upper, lower);
    pairs[i + 1] = _mm256_unpackhi_epi32(upper, lower);
  }
  x[0] = reinterpret_cast<words>(_mm256_unpacklo_epi64(pairs[0], pairs[2]));
  x[1] = reinterpret_cast<words>(_mm256_unpackhi_epi64(pairs[0], pairs[2]));
  x[2] = reinterpret_cast<words>(_mm256_unpacklo_epi64(pairs[1], pairs[3]));
  x[3] = reinterpret_cast<words>(_mm256_unpackhi_epi64(pairs[1], pairs[3]));
}

/// Loads four words of each lane. `to[i]` gets the word `i` of all lanes.
JINDOU_AVX2_INLINE void load_words(rows from, std::size_t at, words* to) {
#pragma GCC unroll 4
  for (std::size_t i = 0; i < 4; ++i)
    to[i]
      = reinterpret_cast<words>(load_blocks(from[i] + at, from[i + 4] + at));
  transpose(to);
}

JINDOU_AVX2_INLINE words md5_mix(std::size_t round, words b, words c, words d) {
  switch (round) {
  case 0:
    return d ^ (b & (c ^ d));
  case 1:
    return (b & d) + (c & ~d);
  case 2:
    return b ^ c ^ d;
  default:
    return c ^ (b | ~d);
  }
}

JINDOU_AVX2_INLINE void md5_block(words* state, const words* block,
                                  const md5_table& sines) {
  constexpr int shifts[4][4]
    = {{7, 12, 17, 22}, {5, 9, 14, 20}, {4, 11, 16, 23}, {6, 10, 15, 21}};
  constexpr std::size_t first_word[4] = {0, 1, 5, 0};
  constexpr std::size_t word_step[4] = {1, 5, 3, 7};
  words a = state[0];
  words b = state[1];
  words c = state[2];
  words d = state[3];
#pragma GCC unroll 64
  for (std::size_t i = 0; i < 64; ++i) {
    const auto round = i / 16;
    const auto word = block[(first_word[round] + (word_step[round] * i)) % 16];
    const auto sum = a + word + sines[i] + md5_mix(round, b, c, d);
    const auto shift = shifts[round][i % 4];
    a = d;
    d = c;
    c = b;
    b += sum << shift | sum >> (32 - shift);
  }
  state[0] += a;
  state[1] += b;
  state[2] += c;
  state[3] += d;
}

/// Returns the size with the padding and the length.
JINDOU_AVX2_INLINE std::size_t add_md5_padding(rows to, std::size_t size) {
  const auto padded = (size + 8) / 64 * 64 + 64;
  const std::uint64_t bits = size * 8;
  for (std::size_t i = 0; i < lanes; ++i) {
    to[i][size] = '\x80';
    std::memset(to[i] + size + 1, 0, 64);
    std::memcpy(to[i] + padded - sizeof(bits), &bits, sizeof(bits));
  }
  return padded;
}

JINDOU_AVX2_INLINE void write_hex(__m128i bytes, char* to) {
  const auto digits = load_block("0123456789abcdef");
  const auto mask = _mm_set1_epi8(0xf);
  const auto high = _mm_shuffle_epi8(digits, _mm_srli_epi16(bytes, 4) & mask);
  const auto low = _mm_shuffle_epi8(digits, bytes & mask);
  store_block(to, _mm_unpacklo_epi8(high, low));
  store_block(to + 16, _mm_unpackhi_epi8(high, low));
}

} // namespace

/// The last round of AES is the S-box alone if all four words are equal. It is
/// several times as fast as the instruction for key expansion.
JINDOU_AVX2 void expand_keys(aes_keys& x) {
  constexpr int constants[] = {1, 2, 4, 8, 0x10, 0x20, 0x40, 0x80, 0x1b, 0x36};
  const auto last_word_rotated = _mm_set1_epi32(0x0c0f'0e0d);
  for (std::size_t round = 0; round < std::size(constants); ++round) {
    const auto constant = _mm_set1_epi32(constants[round]);
#pragma GCC unroll 8
    for (std::size_t i = 0; i < lanes; ++i) {
      auto key = load_block(&x.rounds[round][i]);
      const auto mixed = _mm_aesenclast_si128(
        _mm_shuffle_epi8(key, last_word_rotated), constant);
      key ^= _mm_slli_si128(key, 4);
      key ^= _mm_slli_si128(key, 8);
      store_block(&x.rounds[round + 1][i], key ^ mixed);
    }
  }
}

JINDOU_AVX2 void encrypt(const aes_keys& keys, rows from, std::size_t size,
                         rows to) {
  __m128i state[lanes];
#pragma GCC unroll 8
  for (std::size_t i = 0; i < lanes; ++i)
    state[i] = load_block(&keys.iv[i]);
  for (std::size_t at = 0; at < size; at += 16) {
#pragma GCC unroll 8
    for (std::size_t i = 0; i < lanes; ++i)
      state[i] ^= load_block(from[i] + at) ^ load_block(&keys.rounds[0][i]);
    for (std::size_t round = 1; round < 10; ++round) {
#pragma GCC unroll 8
      for (std::size_t i = 0; i < lanes; ++i)
        state[i]
          = _mm_aesenc_si128(state[i], load_block(&keys.rounds[round][i]));
    }
#pragma GCC unroll 8
    for (std::size_t i = 0; i < lanes; ++i) {
      state[i]
        = _mm_aesenclast_si128(state[i], load_block(&keys.rounds[10][i]));
      store_block(to[i] + at, state[i]);
    }
  }
}

JINDOU_AVX2 void encode_base64(char* from, std::size_t size, char* to) {
  std::memset(from + size, 0, 2);
  for (std::size_t i = 0; i * 24 < size; ++i) {
    const auto text = base64_of(from + (i * 24));
    std::memcpy(to + (i * sizeof(text)), &text, sizeof(text));
  }
  auto* end = to + base64_size(size);
  if (size % 3 != 0)
    end[-1] = '=';
  if (size % 3 == 1)
    end[-2] = '=';
}

JINDOU_AVX2 void md5_hex(rows from, std::size_t size, rows to) {
  const auto& sines = md5_sines();
  const auto padded = add_md5_padding(from, size);
  words state[] = {words{} + 0x6745'2301, words{} + 0xefcd'ab89,
                   words{} + 0x98ba'dcfe, words{} + 0x1032'5476};
  for (std::size_t at = 0; at < padded; at += 64) {
    words block[16];
    for (std::size_t i = 0; i < 4; ++i)
      load_words(from, at + (i * 16), &block[i * 4]);
    md5_block(state, block, sines);
  }
  transpose(state);
  for (std::size_t i = 0; i < 4; ++i) {
    const auto two = reinterpret_cast<__m256i>(state[i]);
    write_hex(_mm256_castsi256_si128(two), to[i]);
    write_hex(_mm256_extracti128_si256(two, 1), to[i + 4]);
  }
}

} // namespace jindou::wire::avx2

#undef JINDOU_AVX2
#undef JINDOU_AVX2_INLINE

#endif
