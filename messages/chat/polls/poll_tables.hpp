#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace jindou {

/// Has one bit for each option of a poll.
using poll_choice = std::uint16_t;

/// What the payload of a poll says, besides its texts.
struct poll_terms {
  static constexpr std::size_t options_min = 2;
  static constexpr std::size_t options_max = 10;

  std::uint8_t options = 0;
  bool multiple = false;
  bool anonymous = false;
  /// 0 means never. Units: seconds since 1970.
  std::uint32_t closes_at = 0;

  bool operator==(const poll_terms&) const = default;
};

} // namespace jindou

/// The feature tables of polls. Only the rules of `apply` write them.
namespace jindou::keyed {

/// A message is a poll if it has this row.
struct poll_row {
  channel_key channel;
  message_seq seq = 0;
  jindou::message_id message_id = 0;
  poll_terms terms = {};
  /// The reaction number of the last change, or 0.
  std::uint32_t number = 0;
  /// The `change_number` of the close. It is 0 while the poll is open.
  std::uint64_t close_event = 0;
  /// Units: ms since 1970.
  std::uint64_t closed_at = 0;
  std::uint32_t voters = 0;
  /// No `std::array`, because `describe` cannot call a member of its sample.
  std::uint32_t votes[poll_terms::options_max] = {};

  static constexpr declaration declared{
    .id = feature_table(92),
    .name = "poll",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = tenth_feature_level,
    // A purge would have to read all polls, to find their `poll_list_row`.
    .goes_at = message_stage::deletion,
    .dropped = drop_method::by_function,
  };

  static constexpr std::array<std::string_view, poll_terms::options_max>
    vote_columns{"votes_0", "votes_1", "votes_2", "votes_3", "votes_4",
                 "votes_5", "votes_6", "votes_7", "votes_8", "votes_9"};

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"message_seq"}, x.seq);
    f({"message_id"}, x.message_id);
    f({.name = "options", .most = poll_terms::options_max}, x.terms.options);
    f({"multiple"}, x.terms.multiple);
    f({"anonymous"}, x.terms.anonymous);
    f({"closes_at"}, x.terms.closes_at);
    f({"number"}, x.number);
    f({"close_event"}, x.close_event);
    f({"closed_at"}, x.closed_at);
    f({"voters"}, x.voters);
    for (std::size_t i = 0; i < vote_columns.size(); ++i)
      f({vote_columns[i]}, x.votes[i]);
  }
};

/// The vote of one user. It has no time and no number, which could be compared
/// with the changes of the totals.
struct vote_row {
  channel_key channel;
  message_seq seq = 0;
  std::string uid = {};
  /// It is 0 in an anonymous poll.
  poll_choice choice = 0;
  /// The choice in an anonymous poll. Only the voter gets it.
  poll_choice secret_choice = 0;

  poll_choice own_choice() const {
    return choice | secret_choice;
  }

  static constexpr declaration declared{
    .id = feature_table(93),
    .name = "poll_vote",
    .key_columns = 4,
    .owned_by = owner::channel,
    .level = tenth_feature_level,
    .goes_at = message_stage::purge,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"message_seq"}, x.seq);
    f({"uid", content::uid}, x.uid);
    f({"choice"}, x.choice);
    f({.name = "secret_choice", .is_exported = false}, x.secret_choice);
  }
};

/// Orders the polls of a Raft group: the open ones by their `closes_at`, if
/// they have one, and the closed ones by their `close_event`.
struct poll_list_row {
  bool closed = false;
  std::uint64_t position = 0;
  channel_key channel = {};
  message_seq seq = 0;

  static constexpr declaration declared{
    .id = feature_table(94),
    .name = "poll_list",
    .key_columns = 5,
    .owned_by = owner::group,
    .level = tenth_feature_level,
    .goes_at = message_stage::deletion,
    .dropped = drop_method::with_other_table,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"closed"}, x.closed);
    f({"position"}, x.position);
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"message_seq"}, x.seq);
  }
};

} // namespace jindou::keyed
