#pragma once

#include "messages/basics/reply.hpp"
#include "messages/pools/channel.hpp"

#include <functional>
#include <string_view>
#include <vector>

namespace jindou::actors {

/// A SEND that is put before the back end. Its views last for the call.
struct veto_question {
  /// As the sender named it.
  channel_key channel;
  std::string_view from_uid;
  const submit_item* item = nullptr;
};

/// Asks whether messages may be sent. Does not block, and answers in time with
/// one verdict for each.
using veto_fun = std::function<void(const std::vector<veto_question>&,
                                    reply_ptr<std::vector<errc>>)>;

} // namespace jindou::actors
