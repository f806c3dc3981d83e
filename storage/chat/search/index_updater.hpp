#pragma once

#include "storage/chat/search/index_source.hpp"
#include "storage/chat/search/index_tables.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

namespace jindou::storage {

/// The options that decide what the rows of the search index contain.
struct index_rules {
  std::vector<std::string> keys;
  bool expire_on = false;
};

/// Brings the search index up to date with the Raft groups, in short steps.
///
/// New messages come from log pages, and edits and deletions from revisions.
/// Purges and stream events come from the newest log entries. These entries can
/// be trimmed before the index reads them. A *sweep* then compares the group's
/// channels and open streams with the store. Each source returns the current
/// state, so the order of the steps does not matter.
///
/// The file may be committed while a step waits for its source. So the progress
/// never changes before the rows do.
class index_updater {
public:
  index_updater(index_file& file, index_source& source,
                const index_rules& rules)
      : file_(file), tables_(file), source_(source), rules_(rules) {
    // nop
  }

  /// Checks that the rows of a group come from its current log, and drops them
  /// otherwise. Returns false if the group cannot be followed now.
  index_task<bool> attach(const log_cursor& end);

  /// True if all that removes or changes text is followed up to `end`.
  bool has_changes_to(const log_cursor& end);

  /// Returns the number of log entries that were not read for messages yet.
  std::uint64_t lag(const log_cursor& end);

  /// These two take one step. They return false if the source has failed.
  index_task<bool> follow_changes(const log_cursor& end);
  index_task<bool> follow_messages(group_id group);

  /// Deletes some hidden and expired rows. Returns true if none are left.
  bool purge(std::uint64_t now);

  /// Returns the number of messages that were written since the last call.
  std::uint64_t take_written() {
    return std::exchange(written_, 0);
  }

private:
  /// What some log entries have changed.
  struct entry_effects {
    std::vector<channel_key> hidden;
    std::set<std::pair<channel_key, std::string>> streams;
    std::vector<message_place> expired;

    void add(group_id group, const raft::entry& x);
  };

  /// A message of a page, and what the index keeps of it.
  struct new_row {
    const channel_key& channel;
    const stored_message& message;
    std::optional<index_row> row = {};
    bool has_open_stream = false;
  };

  void drop_group(group_id group);
  index_task<std::uint32_t> crc_of(group_id group, std::uint64_t index);
  index_task<bool> follow_entries(const log_cursor& end);
  index_task<bool> follow_revisions(group_id group);
  index_task<bool> sweep_channels(group_id group);
  index_task<bool> sweep_streams(group_id group);
  index_task<bool> hide(std::span<const channel_key> channels);
  index_task<bool> refresh_stream(const channel_key& channel,
                                  const std::string& number);
  index_task<bool> make_rows(std::span<new_row> all);
  void put(group_id group, const new_row& x);

  index_file& file_;
  index_tables tables_;
  index_source& source_;
  const index_rules& rules_;
  /// The groups whose log was compared with the index since it was opened.
  std::set<group_id> verified_;
  std::uint64_t written_ = 0;
};

} // namespace jindou::storage
