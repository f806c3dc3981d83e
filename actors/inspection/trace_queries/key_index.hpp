#pragma once

#include <bit>
#include <cstddef>
#include <cstdint>
#include <vector>

namespace jindou::actors::inspection {

/// A hash table from 64-bit keys to the indexes of a vector. It is one array,
/// so a join of all traces needs no allocation for each message.
class key_index {
public:
  static constexpr std::uint32_t none = UINT32_MAX;

  /// Clients choose some keys, so they must not know `seed`.
  /// Shape: at most `keys_max` different keys are added.
  explicit key_index(std::size_t keys_max = 0, std::uint64_t seed = 0)
      : slots_(std::bit_ceil(keys_max + (keys_max / 2) + 1)), seed_(seed) {
    // nop
  }

  /// Returns the index for `key`, or `none`.
  std::uint32_t find(std::uint64_t key) const {
    return slots_[slot_of(key)].index;
  }

  /// Returns the index for `key`. For a new key it is `none`, and the caller
  /// assigns it.
  std::uint32_t& operator[](std::uint64_t key) {
    auto& x = slots_[slot_of(key)];
    x.key = key;
    return x.index;
  }

  /// Starts to load the memory for `key`, so that the cache misses of several
  /// keys overlap.
  void prefetch(std::uint64_t key) const {
    __builtin_prefetch(&slots_[first_slot_of(key)]);
  }

private:
  struct slot {
    std::uint64_t key = 0;
    std::uint32_t index = none;
  };

  /// The messages of a batch have consecutive keys. The hash keeps four of them
  /// together, which saves cache misses.
  std::size_t first_slot_of(std::uint64_t key) const {
    auto x = ((key >> 2) ^ seed_) * 0xbf58476d1ce4e5b9ULL;
    x = (x ^ (x >> 32)) * 0x94d049bb133111ebULL;
    return ((x >> 32 << 2) | (key & 3)) & (slots_.size() - 1);
  }

  std::size_t slot_of(std::uint64_t key) const {
    auto i = first_slot_of(key);
    while (slots_[i].index != none && slots_[i].key != key)
      i = (i + 1) & (slots_.size() - 1);
    return i;
  }

  std::vector<slot> slots_;
  std::uint64_t seed_;
};

} // namespace jindou::actors::inspection
