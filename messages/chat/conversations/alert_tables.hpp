#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <cstdint>
#include <string>

/// An *announcement* causes one push and one reminder for the earlier messages
/// of a group. Only the rules of `apply` write these tables. Times are
/// milliseconds since 1970.
namespace jindou::keyed {

/// The cause of an announcement. The values are written to disk, so never
/// renumber them.
enum class announced_by : std::uint8_t {
  nothing,
  /// The back end has turned `alert_observers` on.
  switch_on,
  /// The user has become an observer while that was on. `alert_again` treats
  /// every observer as such a user.
  new_observer,
  /// The user has become a member by a `members_assign`.
  assignment,
};

/// A time in which an observer was alerted, and the last message at its end.
struct alerted_period {
  message_seq last_seq = 0;
  std::uint64_t from_ms = 0;
  std::uint64_t until_ms = 0;
};

/// The last announcement for a user in a group. It can outlive the membership.
struct alert_row {
  channel_key channel;
  std::string uid;
  announced_by cause = announced_by::nothing;
  /// The last message of the group at that time.
  message_seq last_seq = 0;
  std::uint64_t announced_ms = 0;
  /// The longest of the periods that have ended with the newest message.
  alerted_period earlier = {};

  static constexpr declaration declared{
    .id = feature_table(75),
    .name = "alert",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = eighth_feature_level,
    .goes_at = message_stage::never,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"channel_type"}, x.channel.type);
    f({"channel_id", content::channel_id}, x.channel.id);
    // The export already has the membership or the observation.
    f({"uid", content::other_uid}, x.uid);
    columns_after_key(x, f);
  }

  static constexpr void columns_after_key(auto& x, auto& f) {
    f({.name = "cause", .most = 3}, x.cause);
    f({"last_seq"}, x.last_seq);
    f({"announced_at"}, x.announced_ms);
    f({"earlier_seq"}, x.earlier.last_seq);
    f({"earlier_from"}, x.earlier.from_ms);
    f({"earlier_until"}, x.earlier.until_ms);
  }
};

/// Has a copy of each announcement in the order of the log, where the feeds of
/// pushes and reminders read it beside the messages.
struct announcement_row {
  /// A later announcement deletes the row after this time.
  static constexpr std::uint64_t kept_ms = 7 * 86'400'000ULL;

  /// The log index of the entry.
  std::uint64_t position = 0;
  alert_row what = {};

  static constexpr declaration declared{
    .id = feature_table(76),
    .name = "announcement",
    .key_columns = 2,
    .owned_by = owner::group,
    .level = eighth_feature_level,
    .goes_at = message_stage::never,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"position"}, x.position);
    f({"uid", content::other_uid}, x.what.uid);
    f({"channel_type"}, x.what.channel.type);
    f({"channel_id", content::channel_id}, x.what.channel.id);
    alert_row::columns_after_key(x.what, f);
  }
};

/// An announcement that waits until the user's conversation is unread. Another
/// Raft group stores that. A `group_put` writes the row with a pending change,
/// and an `announcements_put` deletes it.
struct due_alert_row {
  channel_key channel;
  std::string uid;
  announced_by cause = announced_by::nothing;
  /// The messages after this one become unread.
  message_seq read_to = 0;
  /// The log index of the `group_put`.
  std::uint64_t position = 0;

  static constexpr declaration declared{
    .id = feature_table(80),
    .name = "due_alert",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = ninth_feature_level,
    .goes_at = message_stage::never,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"channel_type"}, x.channel.type);
    f({"channel_id", content::channel_id}, x.channel.id);
    f({"uid", content::other_uid}, x.uid);
    f({.name = "cause", .most = 3}, x.cause);
    f({"read_to_seq"}, x.read_to);
    f({"position"}, x.position);
  }
};

} // namespace jindou::keyed
