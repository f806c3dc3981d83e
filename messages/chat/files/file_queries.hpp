#pragma once

#include "messages/basics/reply.hpp"
#include "messages/chat/files/file_tables.hpp"
#include "messages/log/queries/data_owner.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

/// The queries for the holds of one Raft group.
namespace jindou {

/// A hold, and where it lies.
struct file_hold : keyed::file_hold_row {
  group_id group = 0;
  /// The holder, if it is a chat that has used the file and the query asks.
  channel_key chat = {};
};

/// A response has at most so many holds, whatever the query's `limit` is.
constexpr std::size_t fetched_holds_max = 1'000;

/// Asks for the first `limit` holds from `from` on, in the order of their ids.
struct fetch_holds {
  group_id group = 0;
  keyed::hold_id from;
  /// The response ends at the first key that does not begin with this.
  std::string prefix;
  std::size_t limit = 0;
  bool with_chats = false;
  reply_ptr<std::vector<file_hold>> answer = {};
};

/// Asks for the holds in `phase` that have waited longest, as far as their
/// `waits_from` is at most `until`.
struct fetch_due_holds {
  group_id group = 0;
  keyed::hold_phase phase = keyed::hold_phase::unsent;
  std::uint64_t until = 0;
  std::size_t limit = 0;
  /// The response begins at this `waits_from` and id.
  std::uint64_t since = 0;
  keyed::hold_id from = {};
  reply_ptr<std::vector<file_hold>> answer = {};
};

struct fetch_file_totals {
  group_id group = 0;
  reply_ptr<std::vector<keyed::file_totals_row>> answer = {};
};

/// The tables in which an uploader can have a row, the most probable first.
enum class uid_table : std::uint8_t { upload, user, last_seen, conversation };

/// Asks for the next uids of a table, in their order. A hold has only the hash
/// of a uid. The response is empty after the last one.
struct fetch_uids {
  /// The applier reads at most so many rows for one response.
  static constexpr std::size_t rows_max = 1'000;

  group_id group = 0;
  uid_table table = uid_table::upload;
  std::string after = {};
  reply_ptr<std::vector<std::string>> answer = {};
};

inline data_owner owner_of(const fetch_uids& x) {
  return data_owner::group(x.group);
}

inline data_owner owner_of(const fetch_holds& x) {
  return data_owner::group(x.group);
}

inline data_owner owner_of(const fetch_due_holds& x) {
  return data_owner::group(x.group);
}

inline data_owner owner_of(const fetch_file_totals& x) {
  return data_owner::group(x.group);
}

} // namespace jindou
