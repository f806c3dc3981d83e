#pragma once

#include "messages/basics/ids.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors::webhooks {

/// Returns the body of `msg.offline`: the object `message` with the receivers,
/// which are gzipped if they are more than `plain_max` and that is not 0.
std::string offline_body(std::string_view message,
                         const std::vector<std::string_view>& uids,
                         std::size_t plain_max, node_id source);

} // namespace jindou::actors::webhooks
