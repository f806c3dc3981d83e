#pragma once

#include "actors/pools/user/mark_port.hpp"
#include "messages/chat/marks/mark_queries.hpp"
#include "messages/chat/marks/marks_put.hpp"

#include <optional>
#include <span>
#include <string>

/// What a read or delivery mark changes. Pure.
namespace jindou::actors {

/// Adds the chats of a user's marks to a query.
void ask_for_facts(const std::string& uid, std::span<const asked_mark> marks,
                   fetch_mark_facts& to);

/// True if facts from a replica that lags still give the right result.
/// Positions and the last message only rise, and the read lease covers the
/// removal of members.
bool decides_marks(std::span<const asked_mark> marks,
                   std::span<const mark_facts> known);

/// Returns the change of the user's conversation, unless there is none.
std::optional<command::conversation_mark>
conversation_mark_of(const std::string& uid, const asked_mark& x,
                     const mark_facts& facts);

/// Returns the change of the user's receipt, unless there is none.
std::optional<command::receipt_mark> receipt_mark_of(const std::string& uid,
                                                     const asked_mark& x,
                                                     const mark_facts& facts);

} // namespace jindou::actors
