#pragma once

#include "messages/basics/reply.hpp"
#include "messages/chat/streams/answer_tables.hpp"
#include "messages/chat/streams/message_event.hpp"
#include "messages/log/queries/data_owner.hpp"
#include "messages/pools/views.hpp"

#include <cstddef>
#include <cstdint>
#include <vector>

namespace jindou {

struct listed_answer {
  keyed::answer_row row;
  stored_message message;
  /// Only an ended answer has them.
  std::vector<stream_state> streams = {};
};

struct listed_answers {
  /// Those whose message cannot be read any more are left out.
  std::vector<listed_answer> answers = {};
  /// If more answers may follow, the position after which they do. Otherwise 0.
  std::uint64_t full_at = 0;
  /// The last log index that the group had applied.
  std::uint64_t applied = 0;
};

/// Asks for the first answers after a position in a list of `answer_list_row`.
struct fetch_answers {
  /// The response has at most so many answers, whatever `limit` is.
  static constexpr std::size_t answers_max = 100;

  group_id group = 0;
  bool are_ended = false;
  std::uint64_t after = 0;
  std::uint64_t up_to = UINT64_MAX;
  std::size_t limit = answers_max;
  reply_ptr<listed_answers> answer = {};
};

inline data_owner owner_of(const fetch_answers& x) {
  return data_owner::group(x.group);
}

} // namespace jindou
