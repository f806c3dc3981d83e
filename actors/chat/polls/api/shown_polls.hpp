#pragma once

#include "actors/chat/history/api/message_json.hpp"
#include "actors/http/api/http_call.hpp"

#include <map>
#include <span>
#include <string>
#include <vector>

/// Shows the totals of polls. Only a user gets the own choice, so the back end
/// cannot ask for it with `login_uid`.
namespace jindou::actors::http {

/// Returns the JSON of those of the messages `seqs` that are polls.
waiting<result<std::map<message_seq, std::string>>>
read_polls(http_call& call, channel_key channel, std::vector<message_seq> seqs);

/// Adds the member `poll` to `to`, for each message that is one.
waiting<result<void>> add_polls(http_call& call, const channel_key& channel,
                                std::span<const stored_message> messages,
                                shown_streams& to);

} // namespace jindou::actors::http
