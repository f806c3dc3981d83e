#pragma once

#include "messages/chat/polls/poll_tables.hpp"
#include "messages/chat/reactions/reaction_tables.hpp"
#include "messages/log/changes/chat_change.hpp"
#include "messages/pools/push.hpp"

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>

/// The form in which clients get a notice. Pure.
namespace jindou::actors {

/// What `unreadClear` says about a conversation.
struct read_state {
  message_seq unread = 0;
  message_seq read_to = 0;
  message_seq deleted_to = 0;
};

/// What the feed shows to a reader above one reaction number, up to the latest.
struct carried_reactions {
  std::uint32_t after = 0;
  std::uint32_t latest = 0;
  std::span<const keyed::reaction_row> rows;
  std::span<const keyed::poll_row> polls = {};
};

/// Returns the payload of a notice. `shown` is the channel as the receivers
/// name it.
std::string notice_payload(chat_change::kind what, const channel_key& shown,
                           const std::optional<read_state>& read = {},
                           std::span<const receipt> receipts = {});

/// The same for a notice of reactions that carries the changes.
std::string notice_payload(const channel_key& shown,
                           const carried_reactions& x);

/// Returns a reaction as notices, the feed and a message show it.
std::string reaction_json(const keyed::reaction_row& x);

/// Returns a receipt as notices and /channel/receipts show it.
std::string receipt_json(const receipt& x);

/// Returns a noPersist message of the system account, without redDot.
/// Units: `time` is in ms since 1970.
std::shared_ptr<push_content> notice_message(std::string payload, message_id id,
                                             std::uint64_t time);

} // namespace jindou::actors
