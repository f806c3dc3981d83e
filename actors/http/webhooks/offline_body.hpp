#pragma once

#include "messages/basics/ids.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors::webhooks {

/// Returns the body of `msg.offline`: the JSON object `message` with the
/// receivers `uids` added. The list is compressed with gzip if it has more than
/// `plain_max` entries. If `plain_max` is 0, it is never compressed.
std::string offline_body(std::string_view message,
                         const std::vector<std::string_view>& uids,
                         std::size_t plain_max, node_id source);

/// Adds `muted_uids` to such a body: those of `uids` who are in `muting`. If
/// there are none, the body stays as WuKongIM v2 sends it.
/// Shape: `muting` is sorted.
void add_muted_uids(std::string& body, std::vector<std::string> uids,
                    const std::vector<std::string>& muting);

} // namespace jindou::actors::webhooks
