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

} // namespace jindou::actors::webhooks
