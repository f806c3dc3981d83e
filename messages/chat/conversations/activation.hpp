#pragma once

#include "messages/basics/ids.hpp"
#include "messages/log/commands/traits.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <cstdint>
#include <string>

/// An *activation* says when a user last opened a chat. It orders the list of
/// `/conversation/list`. A message does not change it.
namespace jindou::keyed {

/// Only the rules of `apply` write it. It ends with the user's conversation.
struct activation_row {
  std::string uid;
  /// The stored id.
  channel_key channel;
  /// No two rows of a user have the same one. Units: µs since 1970.
  std::uint64_t time_us = 0;

  static constexpr declaration declared{
    .id = feature_table(108),
    .name = "activation",
    .key_columns = 3,
    .owned_by = owner::user,
    .level = eleventh_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"uid", content::uid}, x.uid);
    f({"channel_type"}, x.channel.type);
    f({"channel_id", content::channel_id}, x.channel.id);
    f({"activated_at_us"}, x.time_us);
  }
};

/// The index of `activation_row`, with the latest activation first.
struct activation_order_row {
  std::string uid;
  /// See `activation_rank`.
  std::uint64_t rank = 0;
  channel_key channel;

  static constexpr declaration declared{
    .id = feature_table(109),
    .name = "activation_order",
    .key_columns = 2,
    .owned_by = owner::user,
    .level = eleventh_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"uid", content::uid}, x.uid);
    f({"place"}, x.rank);
    f({"channel_type"}, x.channel.type);
    f({"channel_id", content::channel_id}, x.channel.id);
  }
};

/// Converts the time of an activation to its rank, and a rank back to its time.
constexpr std::uint64_t activation_rank(std::uint64_t x) {
  return INT64_MAX - x;
}

} // namespace jindou::keyed

namespace jindou::command {

/// Makes a chat the one that the user has activated last, or ends its
/// activation.
struct activation_put {
  std::string uid;
  channel_key channel;
  bool is_active = true;

  static constexpr traits declared{
    .code = op{93},
    .level = eleventh_feature_level,
    .revokes = revokes::no,
    .is_essential = true, // It shares a proposal with `conversation_put`.
  };

  static void fields(auto& x, auto& f) {
    f.name(x.uid).channel(x.channel).flag(x.is_active);
  }

  bool operator==(const activation_put&) const = default;
};

} // namespace jindou::command
