#pragma once

#include "actors/basics/moderation/payload_facts.hpp"
#include "messages/chat/conversations/mentions.hpp"
#include "messages/chat/threads/reply_claim.hpp"
#include "messages/wire/strict_payload.hpp"

#include <optional>
#include <string_view>

/// Parses the payload of a SEND once, for all steps that need a part of it.
/// Pure.
namespace jindou::moderation {

/// The parts that the options of the node need, besides the mentions and the
/// reply.
struct wanted_parts {
  /// The second argument of `wire::check_payload`, if that rule is on.
  std::optional<std::string_view> strict_commands = {};
  bool facts = false;
};

/// Each part equals the result of the function that reads it alone.
struct payload_reading {
  /// It is `good` if it was not wanted.
  wire::payload_check check = wire::payload_check::good;
  std::optional<payload_facts> facts = {};
  payload_mentions mentions = {};
  reply_claim reply = {};
};

payload_reading read_payload(std::string_view payload, wanted_parts wanted);

} // namespace jindou::moderation
