#pragma once

#include "storage/chat/users/scans/removal_step.hpp"
#include "storage/chat/users/scans/user_scan.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace jindou::storage {

/// Returns the tables in which a row of another owner can name a channel.
/// `group_erase` deletes the rows that the channel owns.
std::vector<const keyed::description*> tables_naming_channels();

/// One round of the erasure of many groups in one Raft group. It finds what
/// `group_erase` has left, and reads each table once for all of them. Like
/// `user_removal`, it only reads and keeps no lasting state.
class group_removal {
public:
  /// `first_round` also reads what only the first round can find.
  group_removal(scanned_store& store, group_id group,
                const std::vector<std::string>& ids, bool first_round);

  bool busy() const {
    return !channels_left_.empty() || !ranges_left_.empty();
  }

  /// Errors: errors from reading. The round must then start again.
  result<removal_step> step();

private:
  bool is_full(const removal_step& x) const;
  bool visit_channel(const channel_key& key, removal_step& out);
  bool delete_messages(user_channel& in, removal_step& out);
  void load_journal_senders();
  bool drop_senders(const channel_row& of, removal_step& out);
  bool visit_range(row_range& range, removal_step& out);
  std::optional<command::any> removal_of(const keyed::description& from,
                                         const row_values& row) const;

  scanned_store& store_;
  user_scan scan_;
  bool first_round_;
  /// The groups and their command channels, their hashes in the holds of files,
  /// and the beginnings of their stream notes.
  std::set<channel_key> channels_;
  std::set<std::string> holders_;
  std::set<std::string, std::less<>> note_heads_;

  std::vector<channel_key> channels_left_;
  std::vector<row_range> ranges_left_;
  /// The last visited message and sender of the last of `channels_left_`.
  message_seq seq_ = 0;
  std::string sender_;
  /// The senders whom journal compaction had not moved into their table yet.
  std::optional<std::map<chan_t, std::set<std::string>>> journal_senders_;
};

} // namespace jindou::storage
