#pragma once

#include "actors/http/api/conversations/newest_conversations.hpp"
#include "actors/node_api/node_call.hpp"

#include <string>
#include <vector>

namespace jindou::actors::http {

/// Drops the conversations in which the user wrote last, and those in which
/// only system lines and quiet presses are new. The order of the others can
/// change.
waiting<errc> keep_unread(node_call& call, const std::string& uid,
                          std::vector<listed_conversation>& all);

/// Fills in `unread`, and drops the conversations that have neither unread
/// messages nor an unread mark.
waiting<errc> count_unread(node_call& call, const std::string& uid,
                           std::vector<listed_conversation>& all);

} // namespace jindou::actors::http
