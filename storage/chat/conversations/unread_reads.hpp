#pragma once

#include "messages/policy/attention.hpp"
#include "storage/chat/history/message_lifetimes.hpp"
#include "storage/state/state.hpp"

#include <cstdint>
#include <string>

/// Reads the facts of `policy::attention_of`. Positions decide, so a message is
/// read only for its lifetime.
namespace jindou::storage {

/// What says which messages a chat list shows.
struct listing_rules {
  /// Null if messages do not expire.
  message_lifetimes* lifetimes = nullptr;
  /// Members see no messages from before their join.
  bool since_join = false;
};

/// The last member of `policy::attention` that must be right. Each costs reads.
enum class attention_depth : std::uint8_t {
  gets_alerts,
  is_alerting,
  is_unread,
  unread,
};

/// One chat of a user in the replica of its channel.
struct attended_chat {
  conversation_view view;
  /// `muted` is in the replica of the user.
  policy::attention_facts facts = {};
  std::uint32_t flags = 0;

  policy::attention now() const {
    return policy::attention_of(view, facts);
  }
};

result<attended_chat> attended_chat_of(state& in, const std::string& uid,
                                       conversation_view x,
                                       attention_depth depth,
                                       listing_rules rules = {});

} // namespace jindou::storage
