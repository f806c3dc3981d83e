#pragma once

#include "messages/basics/try.hpp"
#include "messages/chat/reactions/reaction_tables.hpp"
#include "storage/state/state.hpp"

/// A channel gets its `reaction_state_row` also with its first reply, and a
/// one-to-one chat with its first quiet line. Most reads need that row anyway,
/// so a plain chat pays for no scan of these features' tables.
namespace jindou::storage {

inline result<bool> has_feature_mark(state& in, const channel_key& channel) {
  TRY(row, in.rows().find<keyed::reaction_state_row>(channel));
  return result<bool>{row.has_value()};
}

inline result<void> add_feature_mark(state& in, const channel_key& channel) {
  TRY(exists, has_feature_mark(in, channel));
  if (!exists)
    in.rows().put(keyed::reaction_state_row{channel});
  return {};
}

} // namespace jindou::storage
