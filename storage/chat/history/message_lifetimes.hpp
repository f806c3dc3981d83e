#pragma once

#include "messages/basics/channel_flags.hpp"
#include "storage/state/state.hpp"

#include <cstddef>
#include <cstdint>
#include <unordered_map>
#include <vector>

namespace jindou::storage {

/// Tells reads which messages have passed their `expire` time. Removal marks
/// such a message in `expired_seqs` only later, and it may wait for a webhook
/// or a member for any time.
///
/// Only a message's record has its lifetime. This class reads each record once
/// and caches the result, so it adds no cost to sending. The cache is local to
/// a node and is not replicated state.
class message_lifetimes {
public:
  /// The applier applies no entries during a step, so a step reads at most this
  /// many records. That takes about 1 ms if their pages are cached.
  static constexpr std::size_t step_reads_max = 256;

  /// A full cache is emptied. It holds 16 million messages without a lifetime,
  /// or a million that have not expired yet.
  static constexpr std::size_t cache_bytes_max = 16 << 20;

  /// The appliers of a node each have a part of `cache_bytes_max`.
  explicit message_lifetimes(std::size_t appliers = 1)
      : bytes_max_(cache_bytes_max / appliers) {
    // nop
  }

  /// True for the error of a call that `exhausted` the step.
  static bool is_step_limit(const error& x);

  /// Begins a step of a read request. Units: ms since 1970.
  /// Shape: `all_expire` is `retention.expire-on`, and so never changes.
  void begin_step(std::uint64_t now, bool all_expire);

  /// False if no message of the channel can expire.
  bool apply_to(const channel_row& x) const {
    return all_expire_
           || (x.flags & command::channel_flags::has_lifetimes) != 0;
  }

  /// True if a call has failed because the step has reached its limit. The
  /// request gets further if it is repeated in a new step.
  bool exhausted() const {
    return exhausted_;
  }

  /// True if the lifetime of a message has ended. The lifetime of a corrupt
  /// message never ends.
  /// Shape: `hidden_to < seq <= last_seq`.
  result<bool> has_ended(state& in, channel& of, message_seq seq);

  /// Returns the nearest sequence number from `seq` on, upwards or downwards,
  /// whose lifetime is not known to have ended. It reads no record.
  message_seq skip_ended(const state& in, const channel& of, message_seq seq,
                         bool upwards) const;

  /// Forgets everything. A snapshot can give a replica's number to another one.
  void clear();

private:
  /// The lifetimes of 64 consecutive messages, with one bit for each.
  struct block {
    std::uint64_t known = 0;
    std::uint64_t ended = 0;
    /// The lifetimes that have not ended, the earliest last. Each element is
    /// the end in ms times 64, plus the message's place in the block.
    std::vector<std::uint64_t> pending;
  };

  result<std::uint64_t> read_end(state& in, channel& of, message_seq seq);

  std::unordered_map<std::int64_t, block> blocks_;
  std::size_t bytes_max_;
  std::size_t bytes_ = 0;
  std::uint64_t now_ = 0;
  std::size_t reads_ = 0;
  bool exhausted_ = false;
  bool all_expire_ = false;
};

} // namespace jindou::storage
