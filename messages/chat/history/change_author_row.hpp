#pragma once

#include "messages/basics/ids.hpp"
#include "messages/chat/history/revision_commands.hpp"
#include "messages/pools/views.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <span>
#include <string>
#include <string_view>

namespace jindou::keyed {

/// Who has made the last edit or the deletion of a message. An administrator
/// has a second row with the uid, so that an erasure removes only the name.
/// The deletions of an erasure have no row, because the id of a one-to-one chat
/// would name the erased user.
struct change_author_row {
  channel_key channel;
  message_seq seq = 0;
  std::string uid = {};
  command::changer kind = command::changer::unknown;

  static constexpr declaration declared{
    .id = feature_table(83),
    .name = "change_author",
    .key_columns = 4,
    .owned_by = owner::channel,
    .level = ninth_feature_level,
    .goes_at = message_stage::expiry,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"message_seq"}, x.seq);
    f({"uid", content::other_uid}, x.uid);
    f({"kind"}, x.kind);
  }
};

/// Returns who has last changed `x`, whose rows are `all`.
inline command::change_author
author_of_change(const stored_message& x,
                 std::span<const change_author_row> all) {
  if (!all.empty())
    return {all.back().kind, all.back().uid};
  // Only an erasure leaves a tombstone without a sender.
  return {x.deleted && x.body.from_uid.empty() ? command::changer::erasure
                                               : command::changer::unknown};
}

/// Returns "" for `unknown`. Webhooks and the shell have these names, so never
/// change them.
constexpr std::string_view name_of_changer(command::changer x) {
  switch (x) {
  case command::changer::author:
    return "author";
  case command::changer::administrator:
    return "administrator";
  case command::changer::moderator:
    return "moderator";
  case command::changer::back_end:
    return "back_end";
  case command::changer::erasure:
    return "erasure";
  default:
    return {};
  }
}

} // namespace jindou::keyed
