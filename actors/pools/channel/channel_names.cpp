// The messages of a crowd travel with the names of their senders. What the
// applier tells the channel actor waits here, in order, until those are read.

#include "actors/pools/channel/channel.hpp"
#include "messages/log/commands/command.hpp"
#include "messages/users/audience.hpp"

#include <caf/send.hpp>

#include <algorithm>
#include <iterator>
#include <span>
#include <utility>

namespace jindou::actors {

namespace {

const channel_news* news_in(const applier_event& x) {
  const auto* delivery = std::get_if<channel_delivery_ptr>(&x);
  return delivery == nullptr ? nullptr
                             : &std::get<channel_news>((*delivery)->content);
}

/// Returns the entries that can become pushes.
std::span<const apply_item> pushed_entries_of(const applier_event& x) {
  if (const auto* news = news_in(x); news != nullptr && news->pushed)
    return news->entries;
  const auto* own = std::get_if<applied_ptr>(&x);
  if (own == nullptr || !(*own)->entries)
    return {};
  return {(*own)->entries.get(), (*own)->results.size()};
}

} // namespace

/// The first notification of a new actor brings the lists.
std::vector<std::string>
channel_state::unnamed_senders(const applier_event& x) const {
  const auto* news = news_in(x);
  const auto* lists = news == nullptr ? nullptr : news->lists.get();
  const auto is_named
    = lists == nullptr
        ? follower_.lists.is_crowd()
        : is_crowd(follower_.key(), lists->flags, lists->subscribers.size());
  std::vector<std::string> res;
  if (!is_named || !services_->look_up)
    return res;
  const auto now_ms = services_->steady_ms();
  for (const auto& entry : pushed_entries_of(x))
    if (const auto body = command::decode_append(entry.record.span());
        body && !follower_.names.is_fresh(body->from_uid, now_ms))
      res.emplace_back(body->from_uid);
  return res;
}

void channel_state::take_in_order(applier_event x) {
  if (unnamed_.empty() && unnamed_senders(x).empty())
    return take_now(x);
  unnamed_.push_back(std::move(x));
  follower_.pushes.expect_more(true);
}

/// One read serves all events that wait when it starts.
void channel_state::take_named() {
  while (!unnamed_.empty()
         && follower_.names.finish_read(services_->steady_ms())) {
    if (named_count_ == 0) {
      read_names();
    } else {
      --named_count_;
      take_now(unnamed_.pop_front());
    }
  }
  follower_.pushes.expect_more(!unnamed_.empty());
}

void channel_state::read_names() {
  std::vector<std::string> uids;
  for (const auto& x : unnamed_)
    std::ranges::move(unnamed_senders(x), std::back_inserter(uids));
  named_count_ = unnamed_.size();
  if (uids.empty())
    return;
  std::ranges::sort(uids);
  uids.erase(std::ranges::unique(uids).begin(), uids.end());
  follower_.names.read(
    follower_.lists.key, std::move(uids), *services_,
    [me = channel_actor{self_}] { caf::anon_send(me, atom::tick::value); });
}

void channel_state::take_now(const applier_event& x) {
  if (const auto* news = news_in(x))
    on_news(*news);
  else if (const auto* own = std::get_if<applied_ptr>(&x))
    settle_proposal(*own);
  else
    settle_view(std::get<channel_fetched>(x));
}

/// A request that comes after a change must not be decided by the old lists.
bool channel_state::awaits_change() const {
  return std::any_of(unnamed_.begin(), unnamed_.end(), [](const auto& x) {
    const auto* news = news_in(x);
    return news != nullptr && (news->changes || news->rows);
  });
}

} // namespace jindou::actors
