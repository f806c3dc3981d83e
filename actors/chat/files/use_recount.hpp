#pragma once

#include "actors/chat/files/hold_reads.hpp"
#include "messages/log/queries/browse.hpp"

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>

namespace jindou::actors {

/// Below feature level 6, three kinds of message did not count as a use of
/// their file: imported ones, those that came before the forward, and those of
/// the back end that named a released file. This class finds them once, after
/// the upgrade. It reads only the chats whose holds can be wrong. It stores no
/// progress, so another node begins again, which does no harm.
class use_recount {
public:
  /// Does a small part of the work. After an error, the next call repeats it.
  /// Shape: all groups have feature level 6.
  waiting<result<void>> step(node_call& call);

  bool ended() const {
    return stage_ == stage::ended;
  }

  /// False if the sweeper must leave the hold as it is, because a message may
  /// still need it.
  bool may_end(const file_hold& x) const;

private:
  enum class stage : std::uint8_t { unchecked, holds, chats, ended };

  /// A chat whose messages are being read.
  struct open_chat {
    channel_key key;
    /// Its files that are unsent or released.
    std::set<std::string> unused;
    message_seq next = 1;
  };

  waiting<result<void>> check_requests(node_call& call);
  waiting<result<void>> read_holds(node_call& call);
  waiting<result<void>> read_chats(node_call& call);
  waiting<result<void>> read_messages(node_call& call);
  waiting<result<void>> drop_requests(node_call& call);

  stage stage_ = stage::unchecked;
  hold_pages holds_{""};
  /// `open_chat::unused` for the hash of each chat that has a tracked hold.
  std::map<std::string, std::set<std::string>> unused_;
  /// It is empty after the last page of chats.
  std::optional<browse_cursor> after_ = browse_cursor{};
  std::deque<open_chat> open_;
};

} // namespace jindou::actors
