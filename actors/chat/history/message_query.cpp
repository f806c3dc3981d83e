#include "actors/chat/history/message_query.hpp"

#include <numeric>

namespace jindou::actors {

history_range bisection::next(const channel_key& channel) const {
  history_range res{channel, std::midpoint(left.first, left.last), left.last, 1,
                    history_range::order::oldest};
  res.with_deleted = with_deleted;
  res.with_expired = with_expired;
  return res;
}

void bisection::take(const history& read) {
  const auto* x = read.messages.empty() ? nullptr : &read.messages.front();
  if (x != nullptr && (id == 0 || x->body.message_id == id))
    found = *x;
  else if (x != nullptr && x->body.message_id < id)
    left.first = x->seq + 1;
  else
    left.last = std::midpoint(left.first, left.last) - 1;
}

} // namespace jindou::actors
