#include "actors/services/log_feeds/log_follower.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

namespace jindou::actors::webhooks {

namespace {

constexpr std::size_t followed_page_size = 256;

} // namespace

log_follower::log_follower(const feed_services& services, hook which,
                           const std::vector<log_cursor>& at_start,
                           std::function<void(const log_page&)> on_page)
    : services_(services),
      positions_(services, which, at_start),
      on_page_(std::move(on_page)),
      which_(which) {
  // nop
}

void log_follower::step(bool stopping, bool has_room) {
  for (auto& [group, x] : windows_)
    if (std::exchange(x->has_closed, false))
      advance(*x, true);
  positions_.step(stopping);
  for (auto& [group, x] : windows_)
    note_loss(*x);
  if (!stopping && has_room && !reading_
      && services_.steady_ms() >= next_look_ms_)
    read();
}

log_window_ptr log_follower::open(group_id group, record::log_index index) {
  const auto& res = windows_.at(group);
  res->open.insert(index);
  return res;
}

log_window_ptr log_follower::park(const logged_message& x) {
  const auto& res = windows_.at(x.group);
  (res->parked.size() < parked_max ? res->parked : res->open).insert(x.index);
  return res;
}

waiting<void> log_follower::settle(settling& wait, settling::condition paused) {
  const auto is_read = [this, &wait](group_id group) {
    const auto x = windows_.find(group);
    return x != windows_.end() && !x->second->lost
           && x->second->read >= wait.applied_in(group);
  };
  const auto passed = [this, &wait, is_read] {
    if (std::ranges::all_of(positions_.groups_behind(wait), is_read))
      return true;
    next_look_ms_ = 0;
    return false;
  };
  return wait.until(lag_of(which_), passed, std::move(paused));
}

bool log_follower::note_loss(log_window& x) const {
  x.lost = x.lost || !positions_.leads(x.group);
  return x.lost;
}

void log_follower::read() {
  log_page_request x;
  x.page.cursors = positions_.cursors();
  if (x.page.cursors.empty())
    return;
  next_look_ms_ = services_.steady_ms() + poll_interval_ms;
  for (auto& one : x.page.cursors) {
    auto& in = windows_[one.group];
    if (!in || in->lost) {
      in = std::make_shared<log_window>(log_window{one.group, one.passed});
      in->parked = in->inherited = positions_.progress(one.group).parked;
    }
    if (!in->inherited.empty()) {
      reading_ = true;
      return services_.loop->start(read_inherited(in));
    }
    one.passed = in->read;
  }
  if (services_.logs_end_at(x.page.cursors))
    return;
  x.messages_max = followed_page_size;
  x.with_announcements = with_announcements_;
  reading_ = true;
  services_.loop->start(read_page(std::move(x)));
}

waiting<void> log_follower::read_page(log_page_request query) {
  const auto page = co_await services_.call().read_local(std::move(query));
  reading_ = false;
  if (!page)
    co_return;
  positions_.saw(*page);
  if (page->more)
    next_look_ms_ = 0;
  on_page_(*page);
  for (const auto& x : page->cursors) {
    auto& in = *windows_.at(x.group);
    in.read = x.passed;
    advance(in, x.had_messages);
  }
}

waiting<void> log_follower::read_inherited(log_window_ptr in) {
  const auto index = *in->inherited.begin();
  log_page_request query;
  query.page.cursors.push_back({in->group, index - 1});
  query.messages_max = 1;
  auto page = co_await services_.call().read_local(std::move(query));
  reading_ = false;
  if (!page)
    co_return;
  next_look_ms_ = 0;
  in->inherited.erase(index);
  in->close(index);
  std::erase_if(page->messages, [index](auto& x) { return x.index != index; });
  on_page_(*page);
}

void log_follower::advance(const log_window& x, bool had_messages) {
  if (x.lost)
    return;
  positions_.pass(x.group, x.open.empty() ? x.read : *x.open.begin() - 1,
                  had_messages);
  auto& done = positions_.progress(x.group);
  const std::ranges::subrange passed{x.parked.begin(),
                                     x.parked.upper_bound(done.passed)};
  if (std::ranges::equal(passed, done.parked))
    return;
  done.parked = {passed.begin(), passed.end()};
  positions_.note_held(x.group);
}

} // namespace jindou::actors::webhooks
