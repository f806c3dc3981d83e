#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/pools/channel.hpp"
#include "messages/pools/push.hpp"

#include <cstdint>
#include <memory>
#include <span>
#include <string_view>
#include <vector>

/// Turns applied edits, and all ways in which messages end, into EVENTs for
/// clients. Pure.
namespace jindou::actors {

/// One edit, deletion or expiry of a message, or the end of all messages up to
/// `seq`.
struct revised_message {
  /// The type of its EVENT, from `wire::update_events`.
  std::string_view type;
  /// It is 0 for all messages up to `seq`.
  message_id id = 0;
  message_seq seq = 0;
  /// It is 0 for an end, and for a reply that has only lost a quote.
  std::uint32_t version = 0;
  /// The edited message as an encoded `append_message`. It is empty for an
  /// end.
  shared_bytes record = {};
};

/// True if the entries of `x` edit or end messages. The applier never mixes
/// them with other entries in one notification.
bool revises_messages(const channel_news& x);

/// Returns what the entries of `x` have changed, in log order.
std::vector<revised_message> revised_by(const channel_news& x);

/// Returns the pushes that announce `changes`. Each holds many EVENTs of one
/// type, and keeps the credit of `from`. So the applier waits if the pushers
/// fall behind. `receiver` matters only in a person channel, which the EVENTs
/// name after the receiver's peer.
std::vector<std::shared_ptr<push_content>>
revision_pushes(const channel_news& from,
                std::span<const revised_message> changes,
                std::string_view receiver = {}, bool with_payloads = false);

} // namespace jindou::actors
