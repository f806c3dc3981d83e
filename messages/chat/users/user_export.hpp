#pragma once

#include "messages/basics/ids.hpp"
#include "messages/basics/reply.hpp"
#include "messages/chat/streams/message_event.hpp"
#include "messages/log/commands/command_parts.hpp"
#include "messages/log/queries/data_owner.hpp"
#include "messages/pools/views.hpp"
#include "messages/tables/rows.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

/// The export of what is stored of one user. Times are in ms since 1970, and
/// channels have their stored ids.
namespace jindou {

struct exported_user {
  std::uint64_t created = 0;
};

struct exported_device {
  std::uint8_t flag = 0;
  device_level level = device_level::slave;
  bool has_token = false;
  std::uint64_t updated = 0;
};

struct exported_conversation {
  conversation_view view;
  /// One of `command::conversation_kind`.
  std::uint8_t kind = 0;
};

/// The user's entry in a list of a channel.
struct exported_membership {
  channel_key channel;
  command::list list = command::list::subscriber;
  std::uint64_t since = 0;
  /// The `command::channel_flags` of a channel that the user subscribes to.
  std::uint32_t flags = 0;
  /// The label list of a group that the user subscribes to.
  std::string labels = {};
  std::uint32_t slow_seconds = 0;
};

/// The `command::channel_flags` of the channel (uid, person).
struct exported_settings {
  std::uint32_t flags = 0;
};

/// An entry in a list of the channel (uid, person).
struct exported_list_entry {
  command::list list = command::list::subscriber;
  list_member member;
};

struct exported_message {
  channel_key channel;
  stored_message message;
  std::vector<stream_state> streams;
};

/// A row of a feature table.
struct exported_feature_row {
  const keyed::description* of = nullptr;
  keyed::row_values values;
};

/// A file with a managed key that the user has uploaded, and that is not
/// deleted.
struct exported_file {
  std::string key;
  std::uint64_t size = 0;
};

using exported_record
  = std::variant<exported_user, exported_device, exported_conversation,
                 exported_membership, exported_settings, exported_list_entry,
                 exported_message, exported_feature_row, exported_file>;

/// Where an export continues. It is valid on every node.
struct export_cursor {
  /// 0 stands for the user's account, which comes first. Any other value is the
  /// Raft group whose channels are exported.
  group_id part = 0;
  std::uint32_t chan_no = 0;
  /// The kind of records, within the account or the channel.
  std::uint8_t stage = 0;
  /// The last exported message.
  message_seq seq = 0;
  /// The last exported conversation. In a list, the id is the last uid.
  channel_key after = {};

  bool operator==(const export_cursor&) const = default;
};

std::string to_string(const export_cursor& x);

/// Returns nothing if `text` is not a result of `to_string`.
std::optional<export_cursor> parse_export_cursor(std::string_view text);

struct export_page {
  std::vector<exported_record> records;
  /// It is empty after the last page.
  std::optional<export_cursor> next;
};

/// Asks for the next records of a user, as of what this node has applied. A
/// page ends early at a limit of bytes or time, so it can even be empty.
/// Errors: `busy` if too many exports wait, `unavailable` for a corrupt group.
struct export_request {
  std::string uid;
  export_cursor from = {};
  std::size_t records_max = 0;
  reply_ptr<export_page> answer = {};
};

inline data_owners owner_of(const export_request&) {
  return data_owner::all();
}

} // namespace jindou
