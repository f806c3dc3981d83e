#pragma once

#include "storage/state/state.hpp"

#include <array>
#include <cstdint>

namespace jindou::storage {

/// The set of sequence numbers in one channel whose messages have expired. All
/// other sequence numbers are called *kept*.
///
/// The set is a tree of counts with one level for each of the four bytes of
/// `seq - 1`. Skipping or counting any number of expired messages reads four
/// tree nodes, however the messages are spread. The total is stored in the
/// channel's row. A tree node has no row if none or all of its messages have
/// expired. So a channel without expired messages needs no lookup, and a long
/// run of them needs almost no space.
///
/// On disk: one varint for each child, without trailing zeros.
/// Shape: an object caches the tree nodes that it reads, so use it for one
/// request only.
/// Errors: errors from the tables, and a corruption error if a tree node
/// contradicts its parent.
class expired_seqs {
public:
  expired_seqs(keyed_tables& tables, channel_row& of)
      : tables_(tables), of_(of) {
    // nop
  }

  /// True if the message `seq` has expired.
  /// Shape: `1 <= seq <= seq_max`.
  result<bool> contains(message_seq seq);

  /// Returns how many messages from 1 to `seq` have not expired.
  /// Shape: `seq <= seq_max`.
  result<message_seq> kept_to(message_seq seq);

  /// Returns the sequence number of the `n`th message that has not expired, or
  /// 0 if `n` is 0.
  /// Shape: at least `n` such messages exist.
  result<message_seq> nth_kept(message_seq n);

  /// Returns the highest sequence number up to `seq` that has not expired,
  /// after skipping the `skipped` highest ones. Returns 0 if there is none.
  result<message_seq> last_kept(message_seq seq, message_seq skipped = 0);

  /// Sets or clears the expired mark of a message. This changes the total in
  /// the channel's row, so the caller must have that row written.
  /// Shape: `1 <= seq <= seq_max`.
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

  keyed_tables& tables_;
  channel_row& of_;
  /// The cached tree nodes, one per level, from the leaf (index 0) to the root.
  std::array<tree_node, levels> path_;
};

} // namespace jindou::storage
