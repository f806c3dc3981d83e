#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors::device_push {

struct push_mentions {
  std::vector<std::string> uids = {};
  bool all = false;
};

/// Returns whom a payload mentions. The user in `reply.from_uid` counts as one
/// of the 50 uids. The node does not check that claim, because the sender could
/// as well put that uid into `mention.uids`. Pure.
push_mentions push_mentions_in(std::string_view payload,
                               bool with_reply = true);

} // namespace jindou::actors::device_push
