#pragma once

#include "messages/basics/ids.hpp"

#include <cstdint>
#include <string_view>

/// Decides who may read the messages of a channel. Every access check of a read
/// calls `may_read`. Pure.
namespace jindou {

/// What the store knows about a user and a channel. A conversation of the kind
/// `chat` is not among these facts, because it can outlive a membership, and
/// any user can create one.
struct reader_facts {
  /// The user is a subscriber now. A command channel has the subscribers of its
  /// base channel.
  bool subscribed = false;
  /// The node has delivered commands of this channel to the user, and the
  /// channel has never had a list. It counts only for commands that were sent
  /// to a list of users, because the node does not store that list.
  bool addressed = false;
  /// The user is an observer of the group now.
  bool observer = false;
};

/// True if `uid` may read the channel, which has its stored id:
/// - A one-to-one chat or an agent chat: one of its two ends.
/// - Any other channel: a subscriber, an observer, or the visitor.
/// - A command channel: a user who may read its base channel, or to whom the
///   commands are addressed.
/// Deny lists, bans and a disbanding restrict only sending.
bool may_read(const channel_key& channel, std::string_view uid,
              reader_facts facts = {});

/// True if the id of the channel alone does not decide `may_read`.
bool needs_reader_facts(const channel_key& channel, std::string_view uid);

/// True if the channel has the form that `temp_channel_id` makes.
bool is_for_listed_receivers(const channel_key& x);

/// True if the members of the channel are the two uids in its id.
inline bool has_two_ends(const channel_key& x) {
  return x.type == channel_type::person || x.type == channel_type::agent;
}

/// Returns the visitor of a customer service or visitor channel, and "" for all
/// other types. `id` has no command suffix.
std::string_view visitor_in(std::uint8_t type, std::string_view id);

} // namespace jindou
