#pragma once

#include "messages/chat/threads/quotes.hpp"
#include "messages/pools/push.hpp"

#include <cstdint>
#include <memory>
#include <string>
#include <utility>

namespace jindou::actors {

/// Adds a message to the batch `to` that will be pushed to clients. The
/// connection `origin`, which sent the message, does not receive it.
inline void add_item(push_content& to, stored_message&& x,
                     connection_id origin = 0,
                     const command::applied& as = {}) {
  if (as.removed_quotes != 0) {
    x.record = as_stored(std::move(x.record), as);
    x.body = *command::decode_append(x.record.span());
  }
  read_mark_ptr mark;
  if (x.seq != 0 && (x.body.flags & command::append_flags::sync_once) != 0)
    mark = std::make_shared<const read_mark>(read_mark{to.channel, x.seq});
  auto stream = x.body.stream_no;
  to.items.push_back({std::move(x), origin, std::string{stream},
                      std::move(mark), as.card_sender, as.press});
}

} // namespace jindou::actors
