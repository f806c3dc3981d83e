#pragma once

#include "messages/basics/reply.hpp"
#include "messages/chat/polls/poll_tables.hpp"
#include "messages/log/queries/data_owner.hpp"

#include <cstddef>
#include <cstdint>
#include <vector>

namespace jindou {

struct listed_polls {
  std::vector<keyed::poll_row> polls = {};
  /// The position of the last poll if the page is full, and otherwise 0.
  std::uint64_t full_at = 0;
  /// The last log index that the group had applied.
  std::uint64_t applied = 0;
};

/// Asks for the first polls after a position in a list of `poll_list_row`.
struct fetch_polls {
  /// The response has at most so many polls, whatever `limit` is.
  static constexpr std::size_t polls_max = 200;

  group_id group = 0;
  bool closed = false;
  std::uint64_t after = 0;
  std::size_t limit = polls_max;
  reply_ptr<listed_polls> answer = {};
};

inline data_owner owner_of(const fetch_polls& x) {
  return data_owner::group(x.group);
}

} // namespace jindou
