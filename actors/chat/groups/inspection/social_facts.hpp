#pragma once

#include "actors/inspection/shell_call.hpp"

#include <string>
#include <vector>

/// Adds names, roles and settings to the responses about users and channels.
/// The rest of a response is useful without them. So a failed read leaves its
/// values empty, and sets the fact `stale`. A failed response stays as it is.
namespace jindou::actors::inspection {

/// Appends the column `name`. A row names a user in the column `uid` or `peer`
/// of a one-to-one chat, or else a channel in the column `channel`.
waiting<table> with_names(shell_call& call, table x);

/// Appends the column `role`, which is empty outside user groups. `channel` or
/// `uid` is empty, and the column of that name then has its value.
waiting<table> with_roles(shell_call& call, table x, channel_key channel,
                          std::string uid);

/// Appends the name, the privacy settings and the last logout of a user.
waiting<table> with_user_facts(shell_call& call, table x, std::string uid);

/// Appends the name of a channel, and the facts of a user group.
waiting<table> with_group_facts(shell_call& call, table x, channel_key channel);

/// Reads for each user whether `hide_read_marks` is set.
waiting<result<std::vector<bool>>>
read_hidden_marks(node_call& call, std::vector<std::string> uids);

} // namespace jindou::actors::inspection
