#pragma once

#include "messages/basics/ids.hpp"
#include "messages/limits.hpp"
#include "storage/log/write_timer.hpp"

#include <array>
#include <atomic>
#include <cstdint>
#include <memory>
#include <string>

namespace jindou::storage {

/// What the log writer shows of the store. Read by any thread.
class store_health {
public:
  /// Nothing new may be taken: too little of the disk is free.
  std::atomic<bool> no_space{false};
  /// Not even the essential commands have space. See `disk_state`.
  std::atomic<bool> exhausted{false};
  std::atomic<std::uint64_t> free_bytes{0};
  /// The free pages of the store, as far as they count as free space.
  std::atomic<std::uint64_t> reusable_bytes{0};
  /// The old backups that the node deletes when messages need their space. The
  /// service of the backups sets it.
  std::atomic<std::uint64_t> spare_backup_bytes{0};
  write_timer writing;
  /// What keeps new messages out, in words; null: nothing does.
  std::atomic<std::shared_ptr<const std::string>> lacks{};
  /// Groups in which removing messages waits for a member or a webhook.
  std::atomic<std::size_t> retention_held{0};
  /// The open reports of all groups, and how long the oldest has waited.
  std::atomic<std::size_t> open_reports{0};
  std::atomic<std::uint64_t> report_waited_s{0};
  /// What was removed before is erased. Units: ms since 1970.
  std::atomic<std::int64_t> erased_to_ms{0};
  /// How often in a row a reader has kept `erased_to_ms` from advancing.
  std::atomic<std::size_t> blocked_checkpoints{0};
  /// What was edited, deleted or removed before has left the files of the
  /// search index. It is the maximum if there is no index. Units: ms since
  /// 1970.
  std::atomic<std::int64_t> search_erased_to_ms{INT64_MAX};
  /// The unfinished jobs in the cluster that erase a user or a group.
  std::atomic<std::size_t> user_erasures{0};
  std::atomic<std::size_t> group_erasures{0};
  /// When a step of such a job has last failed on this node. Units: ms of the
  /// steady clock.
  std::atomic<std::int64_t> erasure_failed_at_ms{INT64_MIN};
  /// The last log index that the applier has applied since the start, by group.
  std::array<std::atomic<std::uint64_t>, limits::slots + 1> applied{};
  /// The last of these entries that was no routine change, by group.
  std::array<std::atomic<std::uint64_t>, limits::slots + 1> awaited{};
  /// The index up to which these entries have trimmed the log, by group.
  std::array<std::atomic<std::uint64_t>, limits::slots + 1> trimmed{};

  bool damaged(group_id group) const {
    return group < groups_.size() && groups_[group];
  }

  /// A group stays damaged until a snapshot replaces its replica.
  void set_damaged(group_id group, bool damaged = true) {
    if (group < groups_.size())
      groups_[group] = damaged;
  }

private:
  std::array<std::atomic<bool>, limits::slots + 1> groups_{};
};

} // namespace jindou::storage
