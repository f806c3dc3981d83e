#pragma once

#include "storage/state/state.hpp"

#include <array>
#include <cstdint>

namespace jindou::storage {

/// The seqs of one channel whose messages have expired; all others are *kept*.
/// A tree of counts over the four bytes of `seq - 1`: passing or counting any
/// number of them reads four nodes, however they are spread. Its total stands
/// in the channel's row. A node that counts none or all of its seqs has no row,
/// so a channel without any costs no look-up, and a long run no space.
/// On disk: a varint for each child, without the zeros at the end.
/// Shape: it remembers the nodes it has read, so it serves one request.
/// Errors: of the tables; damage if a node contradicts its parent.
class expired_seqs {
public:
  expired_seqs(message_tables& tables, channel_row& of)
      : tables_(tables), of_(of) {
    // nop
  }

  /// Shape: `1 <= seq <= seq_max`.
  result<bool> contains(message_seq seq);

  /// Counts the kept seqs of 1...`seq`. Shape: `seq <= seq_max`.
  result<message_seq> kept_to(message_seq seq);

  /// Returns the `n`th kept seq; 0 for 0. Shape: there are so many.
  result<message_seq> nth_kept(message_seq n);

  /// Returns the last kept seq of 1...`seq` but `skipped`; 0: there is none.
  result<message_seq> last_kept(message_seq seq, message_seq skipped = 0);

  /// Shape: `1 <= seq <= seq_max`; the caller has the channel's row written.
  result<void> mark(message_seq seq, bool expired);

private:
  static constexpr unsigned levels = 4;

  struct tree_node {
    std::uint32_t no = UINT32_MAX;
    std::array<std::uint32_t, 256> counts{};
  };

  result<void> load(unsigned level, std::uint64_t index, std::uint64_t total);
  result<void> load_path(std::uint64_t index);
  void store(unsigned level, std::uint64_t total);

  message_tables& tables_;
  channel_row& of_;
  /// From the leaf to the root.
  std::array<tree_node, levels> path_;
};

} // namespace jindou::storage
