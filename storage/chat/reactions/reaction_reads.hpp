#pragma once

#include "messages/chat/reactions/reaction_queries.hpp"
#include "storage/chat/history/message_lifetimes.hpp"
#include "storage/state/state.hpp"

/// Reads reactions.
namespace jindou::storage {

/// Returns a row with zeros if the channel has had no reaction and no mention.
result<keyed::reaction_state_row> reaction_state_of(state& in,
                                                    const channel_key& channel);

/// Answer the queries. `lifetimes` is null if messages do not expire.
result<message_reactions> view_of(const fetch_reactions& what, state& of);
result<reaction_page> view_of(const fetch_reaction_feed& what, state& of,
                              message_lifetimes* lifetimes);
result<reaction_page> view_of(const fetch_changed_totals& what, state& of,
                              message_lifetimes* lifetimes);

} // namespace jindou::storage
