#pragma once

#include "apps/move/v2/old_state.hpp"

#include <functional>
#include <string>
#include <string_view>

/// Decides which data of v2 jindou cannot store. Each `why_` function returns
/// the reason, or "" if jindou can store the item. Pure.
namespace jindou::moving {

/// For a uid, or for the id of a channel record.
std::string why_no_name(std::string_view name);

/// For a channel id as messages and conversations have it.
std::string why_unusable(const channel_key& stored);

std::string why_unstorable(const channel_key& channel, const json& message);

/// Removes the payload and the names that are too long from a skipped message.
/// The rest is imported, so that later messages keep their sequence numbers.
void make_placeholder(json& message);

/// Takes the name of an item for the report, the reason and the item itself.
using unstorable_fun
  = std::function<void(const std::string&, const std::string&, const json&)>;

/// Removes the users, conversations, records and list members that jindou
/// cannot store, and passes each to `take`. Tokens are not passed.
void remove_unstorable(old_state& from, const unstorable_fun& take);

} // namespace jindou::moving
