#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <cstddef>
#include <cstdint>
#include <string>

/// The feature tables of the webhook `msg.unread`. Only `reminders_put` writes
/// them. Times are milliseconds since 1970. Every replica applies the limits in
/// this file, so they must never change.
namespace jindou::keyed {

/// A chat that waits for a reminder, or that has had one within the last day.
/// actors/chat/reminders/service/README.md explains the life of a row.
struct reminder_row {
  static constexpr std::size_t waiting_bytes_max = 512;
  static constexpr std::size_t request_id_bytes = 32;

  std::string uid;
  channel_key channel = {};
  /// The log index of the last change, or 0 for a row that is not stored.
  std::uint64_t version = 0;
  /// The leader checks the chat at this time.
  std::uint64_t due_ms = 0;
  /// Earlier messages cause no reminder.
  message_seq first_seq = 0;
  /// The sequence numbers and times of a few unread messages.
  std::string waiting = {};
  /// The newest message of the last accepted request, and when it was accepted.
  message_seq reported_seq = 0;
  std::uint64_t reported_ms = 0;
  /// The request that the back end has not accepted yet, or "". It covers the
  /// messages up to `request_seq`, and was first tried at `request_ms`.
  std::string request_id = {};
  message_seq request_seq = 0;
  std::uint64_t request_ms = 0;

  static constexpr declaration declared{
    .id = feature_table(57),
    .name = "reminder",
    .key_columns = 3,
    .owned_by = owner::user,
    .level = sixth_feature_level,
    .rows_per_owner_max = 1'000,
    .goes_at = message_stage::never,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"uid", content::uid}, x.uid);
    f({"channel_type"}, x.channel.type);
    f({"channel_id", content::channel_id}, x.channel.id);
    f({.name = "version", .is_exported = false}, x.version);
    f({"due_at"}, x.due_ms);
    f({"first_seq"}, x.first_seq);
    f({"waiting", content::plain, 0, waiting_bytes_max}, x.waiting);
    f({"reported_seq"}, x.reported_seq);
    f({"reported_at"}, x.reported_ms);
    f({"request_id", content::plain, 0, request_id_bytes}, x.request_id);
    f({"request_seq"}, x.request_seq);
    f({"request_at"}, x.request_ms);
  }

  /// The layout in the command `reminders_put`.
  static void fields(auto& x, auto& f) {
    f.name(x.uid).channel(x.channel).number(x.version).number(x.due_ms);
    f.number(x.first_seq).name(x.waiting);
    f.number(x.reported_seq).number(x.reported_ms);
    f.name(x.request_id).number(x.request_seq).number(x.request_ms);
  }

  bool operator==(const reminder_row&) const = default;
};

/// Has the key of each `reminder_row` of a Raft group, in the order of time.
struct reminder_due_row {
  std::uint64_t due_ms = 0;
  /// The export of the user has the `reminder_row` instead of this one.
  std::string uid = {};
  channel_key channel = {};

  static constexpr declaration declared{
    .id = feature_table(58),
    .name = "reminder_due",
    .key_columns = 4,
    .owned_by = owner::group,
    .level = sixth_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"due_at"}, x.due_ms);
    f({"uid", content::other_uid}, x.uid);
    f({"channel_type"}, x.channel.type);
    f({"channel_id", content::channel_id}, x.channel.id);
  }
};

} // namespace jindou::keyed
