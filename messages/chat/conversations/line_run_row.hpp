#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <cstddef>
#include <cstdint>

namespace jindou::keyed {

/// One read takes so many runs, which needs well under a millisecond.
constexpr std::size_t counted_runs_max = 256;

/// Consecutive quiet lines and quiet presses of a chat, which no member counts
/// as unread. With one row for each run, any number of them costs a reader the
/// same.
struct line_run_row {
  channel_key channel;
  /// It is in the key, so that a scan can begin at a read position.
  message_seq last = 0;
  message_seq first = 0;

  static constexpr declaration declared{
    .id = feature_table(53),
    .name = "line_run",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = sixth_feature_level,
    .goes_at = message_stage::removal,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({.name = "last_seq", .most = UINT32_MAX}, x.last);
    f({.name = "first_seq", .most = UINT32_MAX}, x.first);
  }
};

/// Consecutive *quiet presses*, which are valid presses in a large group. They
/// are also in a `line_run_row`, and this row excepts the sender of their card.
struct press_run_row {
  channel_key channel;
  message_seq last = 0;
  message_seq first = 0;
  /// The `sender_digest`.
  std::uint64_t card_sender = 0;

  static constexpr declaration declared{
    .id = feature_table(77),
    .name = "press_run",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = eighth_feature_level,
    .goes_at = message_stage::removal,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({.name = "last_seq", .most = UINT32_MAX}, x.last);
    f({.name = "first_seq", .most = UINT32_MAX}, x.first);
    f({"sender_digest"}, x.card_sender);
  }
};

} // namespace jindou::keyed
