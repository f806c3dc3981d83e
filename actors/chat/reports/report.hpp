#pragma once

#include "messages/basics/ids.hpp"
#include "messages/chat/reports/report.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// A report as the moderators see it. The uids, ids and texts of an erased user
/// are empty. Times are milliseconds since 1970.
namespace jindou::actors {

/// A message as it was when the report was filed.
struct copied_message {
  std::string from_uid;
  jindou::message_id message_id = 0;
  message_seq seq = 0;
  std::uint64_t time = 0;
  /// Any bytes. It is empty if the message was already recalled.
  std::string payload = {};
  bool is_recalled = false;
  /// True if the payload was longer than this copy.
  bool is_cut = false;
  /// The keys of the channel's files that the whole payload has named.
  std::vector<std::string> file_keys = {};
  /// When it was last edited, and when it was recalled, before this copy, or 0.
  std::uint64_t edited = 0;
  std::uint64_t recalled_at = 0;
  /// The text that users see, if `is_cut` is true. It can be much longer than
  /// `payload`, and can be any bytes too.
  std::string shown_text = {};
};

/// The target's profile as it was when the report was filed.
struct copied_profile {
  std::string name = {};
  std::string logo = {};
  std::string extra = {};
  /// Has `logo` if that is the key of an uploaded picture.
  std::vector<std::string> file_keys = {};
};

/// What one filing of a report has copied.
struct evidence_copy {
  std::uint64_t time = 0;
  /// The reported message.
  std::optional<copied_message> message = {};
  /// The messages before it, or the newest of the chat. The oldest is first.
  std::vector<copied_message> earlier = {};
  copied_profile profile = {};
  /// It is 0 for a copy from before feature level 5.
  std::uint32_t filing = 0;
};

/// The oldest copy, and those that later filings have added.
struct report_evidence : evidence_copy {
  std::vector<evidence_copy> additions = {};

  /// It grows whenever the reporter adds evidence.
  std::uint32_t newest_filing() const {
    return additions.empty() ? filing : additions.back().filing;
  }
};

struct report {
  std::string id;
  report_state state = report_state::open;
  report_kind kind = report_kind::message;
  report_reason reason = report_reason::other;
  std::string reporter = {};
  std::string note = {};
  /// The channel (uid, person) of the sender or the user, or the group.
  channel_key target = {};
  /// The chat, with its stored id.
  channel_key channel = {};
  /// Both are 0 unless a message is reported.
  jindou::message_id message_id = 0;
  message_seq seq = 0;
  /// When it was last filed or reopened.
  std::uint64_t opened = 0;
  /// 0 while it is open.
  std::uint64_t closed = 0;
  /// When the node deletes it.
  std::uint64_t expires = 0;
  /// A closed report without actions is dismissed.
  report_actions actions = 0;
  std::string moderator_note = {};
  /// The user who has created a reported group, if that is known.
  std::string creator = {};
  /// True if the target or the creator is erased. The report then keeps the uid
  /// and the evidence until it is closed.
  bool is_target_erased = false;
  /// Only `read_report` fills this in, and only if evidence may be shown.
  std::optional<report_evidence> evidence = {};
};

} // namespace jindou::actors
