#pragma once

#include "storage/chat/users/scans/user_scan.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::storage {

/// Where a replica may have data of one user. It has none anywhere else, except
/// in rows whose key begins with the uid. Only the user's own Raft group has
/// those.
struct user_places {
  std::set<chan_t> channels;
  /// The keys of rows, for each table that must otherwise be read whole.
  std::multimap<const keyed::description*, row_values> rows;
  /// True if a note of a stream or of /message/sync may name the user.
  bool has_notes = false;

  std::size_t size() const {
    return channels.size() + rows.size() + (has_notes ? 1 : 0);
  }
};

/// Reads one replica once for many users, so that their erasures need not each
/// read it. It finds everything that was on disk at its first step.
class user_finder {
public:
  /// A user with more places has so much to delete that an own scan adds
  /// little.
  static constexpr std::size_t places_max = 1'000;

  /// This limits the memory to about 20 MB. Beyond `total_max` places, the
  /// finder postpones the last of `uids`.
  static constexpr std::size_t places_total_max = 64 * places_max;

  user_finder(scanned_store& store, group_id group,
              std::vector<std::string> uids,
              std::size_t total_max = places_total_max);

  /// True until all tables are read.
  bool busy() const;

  /// Reads for about 2 ms.
  /// Errors: errors from reading. The finder then ends without any places.
  result<void> step();

  /// Returns nothing if the user needs a scan of the whole replica.
  /// Shape: the finder is not `busy`.
  std::optional<user_places> places_of(const std::string& uid) const;

  /// True if the user should wait for another finder.
  bool is_postponed(const std::string& uid) const {
    return postponed_.contains(uid);
  }

  /// True if only the user's own Raft group can have something to remove in a
  /// round. Shape: the finder is not `busy`.
  bool has_found_nothing(const std::string& uid, bool first_round) const;

private:
  /// The key of a row of the tables `channel`, `sender` and `member`.
  struct name_cursor {
    chan_t chan_no = 0;
    std::int64_t list = 0;
    std::string uid;
  };

  void read_journal();
  bool read_names();
  bool read_channels();
  bool read_lists(const char* sql);
  bool note_listed(const statement& row);
  bool read_notes();
  void note_senders(std::string_view note);
  bool read_table(const keyed::description& of);
  std::vector<std::string_view> users_in(const channel_key& x) const;
  user_places* places_for(std::string_view uid);
  void forget(std::string_view uid);
  void note_notes(std::string_view uid);
  void note_channel(std::string_view uid, chan_t no);
  void note_row(const keyed::description& of, const row_values& row);

  scanned_store& store_;
  user_scan scan_;
  /// The users who are not postponed.
  std::vector<std::string> uids_;
  std::set<std::string> postponed_;
  std::map<std::string, user_places, std::less<>> found_;
  /// The sum of the sizes in `found_`, and its limit.
  std::size_t total_ = 0;
  std::size_t total_max_;
  /// The uid for its JSON string.
  std::map<std::string, std::string, std::less<>> by_json_;
  /// The uid for its `erasure_key`.
  std::map<std::string, std::string, std::less<>> by_hash_;
  /// The uid for the id of each channel of commands to that user alone.
  std::multimap<std::string, std::string> by_temp_id_;
  std::vector<const keyed::description*> tables_left_;
  /// The replica that is read. It is 0 before the first step.
  rep_t rep_ = 0;
  bool has_unnoted_ = false;
  /// The prefixes of the notes that are not read yet.
  std::vector<std::string_view> notes_left_;
  std::size_t name_tables_done_ = 0;
  name_cursor next_name_;
  std::optional<row_range> rows_left_;
};

} // namespace jindou::storage
