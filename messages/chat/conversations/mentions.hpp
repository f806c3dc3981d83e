#pragma once

#include "messages/wire/json/json_reader.hpp"

#include <cstddef>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

/// Finds the users whom a payload mentions. The node that proposes a message
/// does this, so the replicas parse no payload. Pure.
///
/// A *mention list* has each uid once, followed by a NUL. The empty uid stands
/// for all members. The list is written to disk, so its form must never change.
namespace jindou {

/// A list has at most so many uids, and the empty one.
constexpr std::size_t mentioned_uids_max = 50;

struct payload_mentions {
  /// It is empty if the payload mentions nobody.
  std::string list = {};
  /// True if the payload names more uids than the list can have.
  bool is_shortened = false;
};

/// Reads `mention.uids` and `mention.all` of a payload that is a JSON object.
/// It ignores values of other types, and texts that cannot be uids.
payload_mentions mentions_in(std::string_view payload);

/// False if the payload lacks the key `mention`. Few payloads have it, and this
/// search is much cheaper than parsing.
bool may_mention(std::string_view payload);

/// Returns the reader of `mentions_in`, for a payload that `may_mention`.
std::unique_ptr<wire::text_reader<payload_mentions>> mention_reader();

/// Returns the entries of a mention list, which may come from a corrupt log. It
/// leaves out those beyond the limits.
std::vector<std::string_view> split_mentions(std::string_view list);

} // namespace jindou
