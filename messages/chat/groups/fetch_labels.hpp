#pragma once

#include "messages/basics/ids.hpp"
#include "messages/basics/reply.hpp"
#include "messages/log/queries/data_owner.hpp"

#include <cstddef>
#include <string>
#include <vector>

namespace jindou {

/// Asks for the label lists of groups in any Raft groups. A filter asks about
/// every chat of its user, so this is cheaper than one `fetch_rows` for each.
/// Shape: the response follows the order of `channels`. It has "" for a channel
/// whose Raft group cannot be read, which `fetch_access` rejects too.
struct fetch_labels {
  /// The applier looks up this many groups in about a millisecond.
  static constexpr std::size_t channels_max = 500;

  std::vector<channel_key> channels;
  reply_ptr<std::vector<std::string>> answer;
};

data_owners owner_of(const fetch_labels& x);

} // namespace jindou
