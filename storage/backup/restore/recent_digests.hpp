#pragma once

#include "messages/log/entries/record.hpp"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>

namespace jindou::storage::backup_log {

/// The digests of one replica after each of its last entries. A replay needs
/// them, because the log has a digest some time after its entry. Pure.
class recent_digests {
public:
  /// A node records the digest of its last state checkpoint, which is usually
  /// at most 4,096 messages old.
  static constexpr std::size_t count_max = 1 << 16;

  recent_digests(record::log_index index, std::uint64_t digest)
      : first_(index), all_{digest} {
    // nop
  }

  /// Adds the digest after the next entry.
  void add(std::uint64_t digest) {
    all_.push_back(digest);
    if (all_.size() > count_max)
      forget_before(first_ + 1);
  }

  /// Returns the digest after `index` if it is known, and forgets older ones.
  std::optional<std::uint64_t> take(record::log_index index) {
    if (index < first_ || index - first_ >= all_.size())
      return std::nullopt;
    forget_before(index);
    return all_.front();
  }

private:
  void forget_before(record::log_index index) {
    for (; first_ < index; ++first_)
      all_.pop_front();
  }

  record::log_index first_;
  std::deque<std::uint64_t> all_;
};

} // namespace jindou::storage::backup_log
