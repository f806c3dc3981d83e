#include "actors/pools/channel/channel_names.hpp"

#include "actors/pools/channel/channel.hpp"
#include "messages/catalog/command.hpp"
#include "messages/policy/audience.hpp"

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
name_handler::unnamed_senders(const channel_state& self,
                              const applier_event& x) {
  const auto* news = news_in(x);
  const auto* lists = news == nullptr ? nullptr : news->lists.get();
  const auto is_named = lists == nullptr
                          ? self.follower_.lists.is_crowd()
                          : is_crowd(self.follower_.key(), lists->flags,
                                     lists->subscribers.size());
  std::vector<std::string> res;
  if (!is_named || !self.services_->look_up)
    return res;
  const auto now_ms = self.services_->steady_ms();
  for (const auto& entry : pushed_entries_of(x))
    if (const auto body = command::decode_append(entry.record.span());
        body && !self.follower_.names.is_fresh(body->from_uid, now_ms))
      res.emplace_back(body->from_uid);
  return res;
}

void name_handler::take_in_order(channel_state& self, applier_event x) {
  if (self.unnamed_.empty() && unnamed_senders(self, x).empty())
    return take_now(self, x);
  self.unnamed_.push_back(std::move(x));
  self.follower_.pushes.expect_more(true);
}

/// One read serves all events that wait when it starts.
void name_handler::take_named(channel_state& self) {
  while (!self.unnamed_.empty()
         && self.follower_.names.finish_read(self.services_->steady_ms())) {
    if (self.named_count_ == 0) {
      read_names(self);
    } else {
      --self.named_count_;
      take_now(self, self.unnamed_.pop_front());
    }
  }
  self.follower_.pushes.expect_more(!self.unnamed_.empty());
}

void name_handler::read_names(channel_state& self) {
  std::vector<std::string> uids;
  for (const auto& x : self.unnamed_)
    std::ranges::move(unnamed_senders(self, x), std::back_inserter(uids));
  self.named_count_ = self.unnamed_.size();
  if (uids.empty())
    return;
  std::ranges::sort(uids);
  uids.erase(std::ranges::unique(uids).begin(), uids.end());
  self.follower_.names.read(self.follower_.lists.key, std::move(uids),
                            *self.services_, [me = channel_actor{self.self_}] {
                              caf::anon_send(me, atom::tick::value);
                            });
}

void name_handler::take_now(channel_state& self, const applier_event& x) {
  if (const auto* news = news_in(x))
    self.on_news(*news);
  else if (const auto* own = std::get_if<applied_ptr>(&x))
    self.on_applied(*own);
  else
    self.on_channel(std::get<channel_fetched>(x));
}

/// A request that comes after a change must not be decided by the old lists.
bool name_handler::awaits_change(const channel_state& self) {
  return std::any_of(self.unnamed_.begin(), self.unnamed_.end(),
                     [](const auto& x) {
                       const auto* news = news_in(x);
                       return news != nullptr && (news->changes || news->rows);
                     });
}

} // namespace jindou::actors
