#pragma once

#include "messages/basics/reply.hpp"
#include "messages/pools/channel.hpp"

#include <functional>
#include <string_view>
#include <vector>

namespace jindou::actors {

/// One SEND that the back end must allow or reject. `from_uid` and `item` are
/// valid only during the call of `veto_fun`.
struct veto_question {
  /// The channel as the sender named it, not its stored id.
  channel_key channel;
  std::string_view from_uid;
  const submit_item* item = nullptr;
};

/// Asks the back end whether messages may be sent. The function must not block.
/// It must reply within a limited time, with one result for each message.
using veto_fun = std::function<void(const std::vector<veto_question>&,
                                    reply_ptr<std::vector<errc>>)>;

} // namespace jindou::actors
