#pragma once

#include <array>
#include <cstddef>

/// AES-128-CBC, base64 and MD5 for eight texts of the same length. These
/// functions exist only on x86-64, and need AES-NI and AVX2.
namespace jindou::wire::avx2 {

constexpr std::size_t lanes = 8;

/// The functions may read and overwrite this many bytes behind each text and
/// each result.
constexpr std::size_t spare_bytes = 128;

/// One text for each lane. With a `stride` of 0, all lanes share one text.
struct rows {
  char* first = nullptr;
  std::size_t stride = 0;

  char* operator[](std::size_t lane) const {
    return first + (lane * stride);
  }
};

struct alignas(16) aes_keys {
  using block_of_each_lane = std::array<std::array<char, 16>, lanes>;

  std::array<block_of_each_lane, 11> rounds;
  block_of_each_lane iv;
};

/// Derives the other round keys from the first.
void expand_keys(aes_keys& x);

/// Reads a block of all lanes before it writes that block.
/// Shape: `size` is a multiple of 16.
void encrypt(const aes_keys& keys, rows from, std::size_t size, rows to);

/// Encodes one text, with padding.
void encode_base64(char* from, std::size_t size, char* to);

/// Writes the 32 hex digits of each digest.
void md5_hex(rows from, std::size_t size, rows to);

} // namespace jindou::wire::avx2
