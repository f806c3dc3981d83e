#pragma once

#include "messages/basics/ids.hpp"
#include "messages/options.hpp"
#include "messages/pools/views.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors::webhooks {

/// Returns the JSON of a message for `offline_body`. `sent_id` is the id of the
/// channel as the sender gave it.
std::string offline_message_json(const option_values& options,
                                 const channel_key& channel,
                                 std::string_view sent_id,
                                 const stored_message& x);

/// Returns the body of `msg.offline`: the JSON object `message` with the
/// receivers `uids` added. A long list is compressed with gzip, as
/// `channel.subscriber-compress-of-count` says.
std::string offline_body(std::string_view message,
                         const std::vector<std::string_view>& uids,
                         const option_values& options, node_id source);

/// Adds `muted_uids` to such a body: those of `uids` who are in `muting`. If
/// there are none, the body stays as WuKongIM v2 sends it.
/// Shape: `muting` is sorted.
void add_muted_uids(std::string& body, std::vector<std::string> uids,
                    const std::vector<std::string>& muting);

} // namespace jindou::actors::webhooks
