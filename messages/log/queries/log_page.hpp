#pragma once

#include "messages/basics/ids.hpp"
#include "messages/basics/reply.hpp"
#include "messages/chat/conversations/alert_tables.hpp"
#include "messages/log/entries/record.hpp"
#include "messages/pools/views.hpp"

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

/// Types for reading stored messages in log order, one page at a time. The
/// webhooks use them to report messages.
namespace jindou {

/// A position in the log of one Raft group. Both the request and the response
/// contain it.
struct log_cursor {
  group_id group = 0;
  /// The index of the last entry that has been processed. In a response, this
  /// includes the entries of the returned page.
  record::log_index passed = 0;
  /// If false, the caller wants no messages of this group, only the index of
  /// its last applied entry.
  bool wanted = true;
  /// The index of the last applied entry. 0 means that this node cannot read
  /// the group.
  record::log_index applied = 0;
  /// The value that the group stores under `log_page_request::value_name`, or
  /// an empty string.
  std::string value = {};
  /// True if the page covered at least one stored message of this group, even
  /// if that message was left out of the page.
  bool had_messages = false;
  /// The number of the replica on this node. A snapshot changes it.
  record::rep_t rep = 0;
};

/// A message that got its sequence number from the log entry `index`. It is
/// never a duplicate or a rejected message.
/// Shape: `stored.body.chan_no` is set, also if the entry names its channel by
/// type and id.
struct logged_message {
  group_id group = 0;
  record::log_index index = 0;
  channel_key channel;
  stored_message stored;
  /// It is `no_card` unless the message is a press whose card still exists.
  press_verdict verdict = press_verdict::no_card;
};

/// An announcement that the log entry `index` has made for one user.
struct logged_announcement {
  group_id group = 0;
  record::log_index index = 0;
  keyed::alert_row what;
};

struct log_page {
  std::vector<log_cursor> cursors;
  /// The messages, ordered by group and then by log index. Edited messages
  /// have their latest payload, and deleted messages are left out.
  std::vector<logged_message> messages = {};
  /// The number of rows that were skipped because they are corrupt.
  std::size_t damaged = 0;
  /// True if the page ended at a size limit, so that more messages may follow.
  bool more = false;
  /// They are ordered like the messages.
  std::vector<logged_announcement> announcements = {};
};

/// Asks the applier for the next page of stored messages, continuing after the
/// cursor of each Raft group in the given order. A separate reader actor reads
/// the rows from disk, so that reading old rows does not delay new entries.
struct log_page_request {
  log_page page;
  /// If fewer than `messages_min` messages are available, the page contains no
  /// messages.
  std::size_t messages_min = 1;
  std::size_t messages_max = 0;
  /// Optionally names a stored key-value pair (see `command::control_put`) to
  /// read together with the page. The response contains the value of each Raft
  /// group in that group's cursor. An empty name requests no value.
  std::string value_name = {};
  reply_ptr<log_page> answer = {};
  /// If false, imported messages are left out.
  bool with_imported = false;
  /// If true, messages that are hidden or marked as expired are left out.
  bool only_kept = false;
  /// If true, the page also has the tombstones that are not hidden.
  bool with_deleted = false;
  /// If true, the page has the announcements of the entries that it passes.
  bool with_announcements = false;

  /// A log row to fetch. It is internal to the store: the applier and a reader
  /// pass it to each other.
  struct row {
    group_id group = 0;
    record::log_index index = 0;
    std::uint64_t pos = 0;
    std::uint16_t seq_hint = 0;
    shared_bytes record = {};
  };
  std::vector<row> rows = {};

  /// Keeps only the first `n` rows. It moves the cursors back, so that the next
  /// page contains the other rows.
  void keep_rows(std::size_t n) {
    for (; rows.size() > n; rows.pop_back())
      for (auto& at : page.cursors)
        if (at.group == rows.back().group)
          at.passed = rows.back().index - 1;
    for (const auto& at : page.cursors)
      drop_announcements_after(at);
  }

  void drop_announcements_after(const log_cursor& at) {
    std::erase_if(page.announcements, [&at](const logged_announcement& x) {
      return x.group == at.group && x.index > at.passed;
    });
  }
};
using log_page_request_ptr = std::shared_ptr<log_page_request>;

} // namespace jindou
