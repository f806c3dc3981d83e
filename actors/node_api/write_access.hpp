#pragma once

#include "actors/node_api/node_call.hpp"
#include "messages/basics/rejection_cause.hpp"

#include <string>
#include <vector>

namespace jindou {
struct option_values;
} // namespace jindou

namespace jindou::actors {

/// Returns `errc::banned` or `errc::send_banned` if the user has such a ban.
waiting<errc> check_bans(node_call& call, std::string uid);

/// Like `check_bans`, with the cause.
waiting<ruling> rule_on_bans(node_call& call, std::string uid);

/// Answers whether a user may write in channels: with a message, an edit or a
/// reaction. It applies the bans of the user and the rules of `permission`,
/// which a channel actor applies to a SEND. It counts toward no rate limit.
/// Shape: `channels` have stored ids, and are no command channels. The result
/// has `errc::none` or the reason for each of them.
waiting<result<std::vector<ruling>>>
may_write(node_call& call, std::string uid, std::vector<channel_key> channels,
          const option_values& options);

/// Like `may_write`, as if nobody had blocked the user, who must not learn
/// that.
waiting<result<std::vector<ruling>>>
may_write_unless_blocked(node_call& call, std::string uid,
                         std::vector<channel_key> channels,
                         const option_values& options);

/// Like `may_write` for a file. The user's own profile needs only no ban.
waiting<result<ruling>> may_upload(node_call& call, std::string uid,
                                   channel_key channel,
                                   const option_values& options);

} // namespace jindou::actors
