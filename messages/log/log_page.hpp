#pragma once

#include "messages/basics/ids.hpp"
#include "messages/basics/reply.hpp"
#include "messages/log/record.hpp"
#include "messages/pools/views.hpp"

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

/// Stored messages in the order of the log, for who reports them.
namespace jindou {

/// A place in the log of one group, as it is asked for and as it is answered.
struct log_cursor {
  group_id group = 0;
  /// Entries up to here are passed; in an answer, those of its page, too.
  record::log_index passed = 0;
  /// False asks for `applied` alone.
  bool wanted = true;
  /// The last entry that is applied; 0: this node cannot read the group.
  record::log_index applied = 0;
  /// The group's value of `log_page_request::value_name`, or empty.
  std::string value = {};
  /// The page has passed a stored message, be it one that is left out.
  bool had_messages = false;
};

/// A message that got its seq by entry `index`: no repeat, no refused one.
struct logged_message {
  group_id group = 0;
  record::log_index index = 0;
  channel_key channel;
  stored_message stored;
};

struct log_page {
  std::vector<log_cursor> cursors;
  /// Group by group. History that was moved in is left out.
  std::vector<logged_message> messages = {};
  /// Rows that were passed because they cannot be read.
  std::size_t damaged = 0;
  /// It ends at a bound, not with the logs.
  bool more = false;
};

/// Asks the APPLIER for what follows the cursors, first cursor first. A READER
/// fetches the rows: nothing that is to be applied waits for an old one.
struct log_page_request {
  log_page page;
  /// While there are fewer than `messages_min`, the page has none.
  std::size_t messages_min = 1;
  std::size_t messages_max = 0;
  /// What `command::control_put` has named; empty asks for none.
  std::string value_name = {};
  reply_ptr<log_page> answer = {};

  /// The store's own, between APPLIER and READER.
  struct row {
    group_id group = 0;
    record::log_index index = 0;
    std::uint64_t pos = 0;
    std::uint16_t seq_hint = 0;
    shared_bytes record = {};
  };
  std::vector<row> rows = {};

  /// Leaves all but the first `n` rows to the next page.
  void keep_rows(std::size_t n) {
    for (; rows.size() > n; rows.pop_back())
      for (auto& at : page.cursors)
        if (at.group == rows.back().group)
          at.passed = rows.back().index - 1;
  }
};
using log_page_request_ptr = std::shared_ptr<log_page_request>;

} // namespace jindou
