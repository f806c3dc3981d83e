#pragma once

#include "messages/chat/polls/poll_tables.hpp"
#include "messages/log/commands/command_parts.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

/// A *poll* is a text message with the member `poll`, so an SDK that knows no
/// polls shows its question. Pure.
namespace jindou {

/// False for nearly all messages that are no poll. It parses nothing.
bool may_be_poll(const command::append_message& x);

/// Returns nothing if `x` is no valid poll. That includes a payload with a
/// repeated member, in which a client could read other terms than the node.
/// Replicas decide by this function, so a change needs a feature level.
std::optional<poll_terms> poll_terms_of(const command::append_message& x);

/// Says why `x` is no valid poll, or returns "" if it is one.
std::string_view broken_poll_rule(const command::append_message& x);

/// True if a user can make this choice. 0 is always possible.
bool offers(const poll_terms& terms, poll_choice choice);

/// Units: `now` is in ms since 1970.
bool takes_votes(const keyed::poll_row& x, std::uint64_t now);

/// Moves one user's vote in the totals. The choice 0 is no vote.
void move_vote(keyed::poll_row& in, poll_choice from, poll_choice to);

/// Returns the numbers of the options as a JSON array.
std::string choice_json(poll_choice x);

/// Returns the votes of each option as a JSON array.
std::string votes_json(const keyed::poll_row& x);

/// Returns the totals, with the choice of the user who gets them, if any.
/// An anonymous poll has no counts until it is closed.
std::string poll_json(const keyed::poll_row& x, std::optional<poll_choice> own);

/// Returns the totals as every reader gets them.
inline std::string listed_poll_json(const keyed::poll_row& x) {
  return poll_json(x, std::nullopt);
}

} // namespace jindou
