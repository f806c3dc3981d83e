#pragma once

#include "actors/node_api/node_call.hpp"
#include "messages/chat/files/file_queries.hpp"

#include <optional>
#include <string>
#include <vector>

/// Reads the holds of files.
namespace jindou::actors {

/// Names a hold, and the owner whose Raft group stores it.
struct hold_place {
  data_owner owner;
  keyed::hold_id id;

  /// Shape: `channel` has its stored id.
  static hold_place in_chat(const channel_key& channel, std::string key);
  static hold_place in_profile(const channel_key& channel, std::string key);
  static hold_place in_report(group_id group, std::string id, std::string key);
};

/// Returns the hold at each place, in the same order.
waiting<result<std::vector<std::optional<file_hold>>>>
read_holds(node_call& call, std::vector<hold_place> places);

/// Returns the places at which a hold gives the readers of a chat a file: the
/// chat itself, and the profile whose pictures are uploaded to that chat.
std::vector<hold_place> places_for_readers(const channel_key& chat,
                                           const std::string& key);

/// Returns the first live hold of each list of places, in the same order. It
/// reads a later place only if it needs it.
waiting<result<std::vector<std::optional<file_hold>>>>
first_live_holds(node_call& call, std::vector<std::vector<hold_place>> lists);

/// Returns the query that continues after the last of `found`.
fetch_holds query_after(fetch_holds query, const std::vector<file_hold>& found);

/// Visits the holds whose keys begin with a prefix, in all Raft groups.
class hold_pages {
public:
  /// `prefix` can be a whole key, or the `files_prefix_of` a user.
  explicit hold_pages(std::string prefix, bool with_chats = false)
      : prefix_(std::move(prefix)), with_chats_(with_chats) {
    // nop
  }

  /// Returns the next holds, and renews the deadline of `call`.
  waiting<result<std::vector<file_hold>>> next(node_call& call);

  bool ended() const {
    return has_begun_ && open_.empty();
  }

private:
  std::string prefix_;
  bool with_chats_;
  bool has_begun_ = false;
  /// The queries for the groups that may have more.
  std::vector<fetch_holds> open_;
};

} // namespace jindou::actors
