#pragma once

#include "messages/basics/ids.hpp"
#include "messages/log/commands/command_parts.hpp"
#include "messages/pools/views.hpp"
#include "storage/schema/tables.hpp"

#include <array>
#include <cstdint>
#include <string>

/// Rows of the tables that commands change. Times are milliseconds since 1970,
/// of the entry that changed the row. A row with `declared` declares a keyed
/// table. In front of the `columns` of another row stand those that say whose
/// row it is; see schema.cpp.
namespace jindou::storage {

/// A channel that was used: by a message, a list or a record.
struct channel_row {
  chan_t chan_no = 0;
  channel_key key;
  /// `command::channel_flags`.
  std::uint32_t flags = 0;
  /// Messages up to here have come from another server.
  std::uint32_t moved_to = 0;
  /// Messages up to here are hidden from reads, and up to there deleted.
  std::uint32_t hidden_to = 0;
  std::uint32_t removed_to = 0;
  /// So many behind `removed_to` have expired; see `expired_seqs`.
  std::uint32_t expired = 0;
  /// Sizes of the lists, by `command::list`.
  std::array<std::uint64_t, 3> counts{};
  std::uint64_t list_version = 0;
  std::uint64_t created = 0;
  std::uint64_t updated = 0;
  /// `members_add::reset_id` of the last reset of each list.
  std::array<std::uint64_t, 3> resets{};

  static constexpr auto in = table::channel;

  static void columns(auto& x, auto&& f) {
    f({"type"}, x.key.type);
    f({"id"}, x.key.id);
    f({"flags"}, x.flags);
    f({"members"}, x.counts[0]);
    f({"denied"}, x.counts[1]);
    f({"allowed"}, x.counts[2]);
    f({"list_version"}, x.list_version);
    f({"created"}, x.created);
    f({"updated"}, x.updated);
    f({.name = "members_reset", .since = 5}, x.resets[0]);
    f({.name = "denied_reset", .since = 5}, x.resets[1]);
    f({.name = "allowed_reset", .since = 5}, x.resets[2]);
    f({.name = "moved_to", .since = 5}, x.moved_to);
    f({.name = "hidden_to", .since = 5}, x.hidden_to);
    f({.name = "removed_to", .since = 5}, x.removed_to);
    f({.name = "expired", .since = 6}, x.expired);
  }

  friend bool operator==(const channel_row&, const channel_row&) = default;
};

/// Somebody on a list.
struct member_row : list_member {
  chan_t chan_no = 0;
  command::list list = command::list::subscriber;

  static constexpr keyed::declaration declared{
    .id = table::member,
    .name = "member",
    .key_columns = 3,
    .owned_by = keyed::owner::channel_number,
    .level = 1,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"k"}, x.chan_no);
    f({"list"}, x.list);
    f({"uid", content::uid}, x.uid);
    f({"since"}, x.since);
  }
};

struct user_row {
  std::string uid;
  std::string plugin_no;
  std::uint64_t created = 0;

  static constexpr keyed::declaration declared{
    .id = table::user,
    .name = "user",
    .key_columns = 1,
    .owned_by = keyed::owner::user,
    .level = 1,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"uid", content::uid}, x.uid);
    f({"plugin_no", content::plain}, x.plugin_no);
    f({"created"}, x.created);
  }

  friend bool operator==(const user_row&, const user_row&) = default;
};

struct device_row {
  std::string uid;
  std::uint8_t flag = 0;
  device_level level = device_level::slave;
  std::string token;
  std::uint64_t updated = 0;

  static constexpr keyed::declaration declared{
    .id = table::device,
    .name = "device",
    .key_columns = 2,
    .owned_by = keyed::owner::user,
    .level = 1,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"uid", content::uid}, x.uid);
    f({"flag"}, x.flag);
    f({"level"}, x.level);
    f({"token", content::user_text}, x.token);
    f({"updated"}, x.updated);
  }

  friend bool operator==(const device_row&, const device_row&) = default;
};

struct conversation_row {
  std::string uid;
  channel_key channel;
  std::uint8_t kind = 0;
  message_seq read_to = 0;
  message_seq deleted_at = 0;
  std::uint64_t created = 0;
  std::uint64_t updated = 0;

  static constexpr keyed::declaration declared{
    .id = table::conversation,
    .name = "conversation",
    .key_columns = 3,
    .owned_by = keyed::owner::user,
    .level = 1,
    .goes_at = keyed::message_stage::never,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"uid", content::uid}, x.uid);
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"kind"}, x.kind);
    f({"read_to"}, x.read_to);
    f({"deleted_at"}, x.deleted_at);
    f({"created"}, x.created);
    f({"updated"}, x.updated);
  }

  friend bool operator==(const conversation_row&, const conversation_row&)
    = default;
};

/// The last message that somebody sent to a channel: number `seq`. If not
/// `exact`, there is none above it, and those up to it nobody has looked at.
struct last_sent {
  message_seq seq = 0;
  bool exact = true;

  static constexpr auto in = table::sender;

  static void columns(auto& x, auto&& f) {
    f({"seq"}, x.seq);
    f({"exact"}, x.exact);
  }

  friend bool operator==(const last_sent&, const last_sent&) = default;
};

/// A stream of the message with that number.
struct stream_row : stream_state {
  chan_t chan_no = 0;
  std::string client_msg_no;

  static constexpr keyed::declaration declared{
    .id = table::msg_event,
    .name = "msg_event",
    .key_columns = 3,
    .owned_by = keyed::owner::channel_number,
    .level = 1,
    .goes_at = keyed::message_stage::purge,
    .dropped = keyed::drop_method::by_function,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"k"}, x.chan_no);
    f({"client_msg_no", content::plain}, x.client_msg_no);
    f({"event_key", content::plain}, x.key);
    f({"seq"}, x.seq);
    f({.name = "status", .most = stream_status_names.size() - 1}, x.status);
    f({"body", content::user_text}, x.text);
    f({.name = "snapshot", .holds = content::user_text, .since = 5},
      x.snapshot);
    f({.name = "event_id", .holds = content::plain, .since = 5}, x.event_id);
    f({.name = "event_type", .holds = content::plain, .since = 5},
      x.event_type);
    f({.name = "visibility", .holds = content::plain, .since = 5},
      x.visibility);
    f({.name = "occurred_at", .since = 5}, x.occurred_at);
    f({.name = "end_reason", .since = 5}, x.end_reason);
    f({.name = "error", .holds = content::plain, .since = 5}, x.error);
  }
};

/// Where a message of another server stands in its channel.
struct moved_row {
  chan_t chan_no = 0;
  message_id id = 0;
  message_seq seq = 0;

  static constexpr keyed::declaration declared{
    .id = table::moved,
    .name = "moved",
    .key_columns = 2,
    .owned_by = keyed::owner::channel_number,
    .level = 1,
    .goes_at = keyed::message_stage::expiry,
    .dropped = keyed::drop_method::by_function,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"k"}, x.chan_no);
    f({"id"}, x.id);
    f({"seq"}, x.seq);
  }
};

/// A node of the tree of `expired_seqs`.
struct expired_row {
  /// The `ix_key` of the channel and the node, with the replica 0.
  std::int64_t node = 0;
  byte_vector counts;

  static constexpr keyed::declaration declared{
    .id = table::expired,
    .name = "expired",
    .key_columns = 1,
    .owned_by = keyed::owner::channel_part,
    .level = 1,
    .goes_at = keyed::message_stage::removal,
    .dropped = keyed::drop_method::by_function,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"k"}, x.node);
    f({"b", content::plain}, x.counts);
  }
};

/// A value that `control_put` or `apply` itself has stored under a name.
struct control_row {
  std::string name;
  byte_vector bytes;

  static constexpr keyed::declaration declared{
    .id = table::control,
    .name = "control",
    .key_columns = 1,
    .owned_by = keyed::owner::group,
    .level = 1,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"name", content::plain}, x.name);
    f({"value", content::plain}, x.bytes);
  }
};

} // namespace jindou::storage
