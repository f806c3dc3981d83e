#pragma once

#include "storage/start/store_start.hpp"
#include "storage/state/applier/lock_protocol.hpp"
#include "storage/state/changed_channels.hpp"
#include "storage/state/state_connection.hpp"

#include <algorithm>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <mutex>
#include <vector>

namespace jindou::storage {

/// The replicas of a node, which all its appliers can read (ADR 19). Each
/// applier reaches them through its own `served_replicas`, which has the rules
/// for the locks.
struct shared_replicas {
  /// With this many locks, eight appliers rarely want the same one.
  static constexpr std::size_t stripes_max = 32;

  /// A start reads all row journals, and an export of a user waits for the
  /// compaction of each. The minimum holds two large state checkpoints.
  static constexpr std::size_t row_journals_bytes_max = 128 << 20;
  static constexpr std::size_t row_journal_bytes_max = 4 << 20;
  static constexpr std::size_t row_journal_bytes_min = 128 << 10;

  /// The caches of the replicas that one lock protects. A read changes the
  /// caches too, so readers cannot share the lock.
  struct stripe {
    stripe(std::size_t number, std::size_t cache_bytes)
        : lock(number), clean(cache_bytes), rows(cache_bytes) {
      // nop
    }

    /// Its number in `locks`.
    const std::size_t lock;
    clean_channels clean;
    row_cache rows;
    /// The value of `transactions` when a replica was last changed.
    std::uint64_t changed_at = 0;
  };

  /// A replica is absent if it was corrupt at the start.
  enum class health : std::uint8_t { absent, healthy, broken };

  struct replica {
    std::unique_ptr<replica_store> store;
    std::atomic<health> state{health::absent};
  };

  /// Shape: the ids of the groups are below `groups`, which counts group 0.
  shared_replicas(std::size_t groups, std::size_t appliers,
                  std::size_t cache_bytes)
      : all(groups),
        locks(stripes_for(groups, appliers), appliers),
        changes(groups, changes_per_group(groups, cache_bytes)) {
    // The row journals get up to a quarter of each of the two caches.
    const auto journals = std::min(cache_bytes / 2, row_journals_bytes_max);
    row_journal_bytes
      = std::clamp(journals / std::max<std::size_t>(groups - 1, 1),
                   row_journal_bytes_min, row_journal_bytes_max);
    const auto n = stripes_for(groups, appliers);
    for (std::size_t i = 0; i < n; ++i)
      stripes.emplace_back(i, (cache_bytes - (journals / 2)) / n);
  }

  static std::size_t stripes_for(std::size_t groups, std::size_t appliers) {
    return appliers == 1 ? 1
                         : std::clamp<std::size_t>(groups - 1, 1, stripes_max);
  }

  /// They take up to a tenth of one cache, which is 35,000 channels of 64 MiB.
  static std::size_t changes_per_group(std::size_t groups,
                                       std::size_t cache_bytes) {
    return std::max<std::size_t>(
      cache_bytes / 10 / changed_channels::bytes_per_channel / groups, 64);
  }

  stripe& stripe_of(std::size_t group) {
    return stripes[group % stripes.size()];
  }

  std::deque<stripe> stripes;
  /// See `replica_context::row_journal_bytes`.
  std::size_t row_journal_bytes = 0;
  /// By group id. A replica uses the caches of its stripe until it has ended.
  std::vector<replica> all;
  lock_protocol<std::timed_mutex, std::atomic<std::uint32_t>> locks;
  std::once_flag filled;
  /// Counts the read transactions that span several locks.
  std::atomic<std::uint64_t> transactions{0};
  /// Counts the snapshots that were installed.
  std::atomic<std::uint64_t> replacements{0};
  changed_channels changes;
  /// True after a fatal error.
  std::atomic<bool> dead{false};
};

} // namespace jindou::storage
