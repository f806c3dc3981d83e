#include "cluster/batch_wait.hpp"

#include "messages/catalog/command.hpp"
#include "messages/log/entries/record.hpp"

#include <algorithm>
#include <utility>

namespace jindou::cluster {

namespace {

/// The host rejects a malformed proposal later.
bool begins_with_message(const propose& x) {
  return x.block && x.block->size() >= record::head_bytes
         && command::op{record::peek(*x.block).op}
              == command::append_message::declared.code;
}

} // namespace

void batch_wait::add(sender_id from, propose_ptr what, time_point now) {
  if (held_.empty())
    due_ = now + wait_max;
  entries_ += what->ends.size();
  const auto is_message = begins_with_message(*what);
  if (is_message) {
    waiting_.insert_or_assign(from, what->request);
    count_senders(now);
  }
  if (!is_message || entries_ >= entries_enough
      || waiting_.size() >= std::max(senders_now_, senders_before_))
    due_ = now;
  held_.push_back(std::move(what));
}

void batch_wait::count_senders(time_point now) {
  if (now >= period_end_) {
    senders_before_ = now < period_end_ + activity_period ? senders_now_ : 0;
    senders_now_ = 0;
    period_end_ = now + activity_period;
  }
  senders_now_ = std::max(senders_now_, waiting_.size());
}

void batch_wait::note_response(sender_id to, std::uint64_t request) {
  if (const auto i = waiting_.find(to);
      i != waiting_.end() && i->second == request)
    waiting_.erase(i);
}

std::optional<batch_wait::time_point> batch_wait::due() const {
  return held_.empty() ? std::nullopt : std::optional{due_};
}

std::vector<propose_ptr> batch_wait::take_due(time_point now) {
  if (held_.empty() || now < due_)
    return {};
  // The others have stopped, so the next message must not wait for them again.
  if (waiting_.size() == 1 && entries_ == 1 && begins_with_message(*held_[0]))
    senders_now_ = senders_before_ = 1;
  return take_all();
}

std::vector<propose_ptr> batch_wait::take_all() {
  entries_ = 0;
  return std::exchange(held_, {});
}

} // namespace jindou::cluster
