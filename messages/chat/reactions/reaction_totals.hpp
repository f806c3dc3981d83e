#pragma once

#include "messages/chat/reactions/reaction_queries.hpp"

#include <span>
#include <string>
#include <string_view>

/// Counts reactions, and writes their totals. Pure.
namespace jindou {

/// Shape: `all` has the reactions to one message, oldest first.
reaction_totals totals_of(std::span<const keyed::reaction_row> all,
                          std::string_view reader);

/// Returns a JSON object with the members that a message gets.
std::string totals_json(const reaction_totals& x);

/// The same as an element of a list, which also names its message.
std::string listed_totals_json(const reaction_totals& x);

} // namespace jindou
