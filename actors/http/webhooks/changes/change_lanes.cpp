#include "actors/http/webhooks/changes/change_lanes.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace jindou::actors::webhooks {

namespace {

bool is_lane_due(const change_lanes::lane& x, const rejection::context& now) {
  return now.now_ms >= x.next_read_ms
         && (!x.blocked || now.now_ms >= x.blocked->state.due_ms(now));
}

} // namespace

std::optional<channel_key>
change_lanes::take_turn(const rejection::context& now) {
  const auto* next = is_lane_due(main_, now) ? &main_name : nullptr;
  for (const auto& [chat, x] : held_)
    if (is_lane_due(x, now) && (next == nullptr || x.turn < at(*next).turn))
      next = &chat;
  if (next == nullptr)
    return std::nullopt;
  at(*next).turn = ++turns_;
  return *next;
}

void change_lanes::select(const channel_key& name,
                          change_event_page& page) const {
  if (name == main_name) {
    std::erase_if(page.events,
                  [this](const auto& x) { return held_.contains(x.chat); });
    return;
  }
  std::erase_if(page.events, [&](const change_event& x) {
    return x.chat != name || x.change > main_.passed;
  });
  page.passed = std::min(page.passed, main_.passed);
  page.latest = main_.passed;
}

void change_lanes::pass(const channel_key& name, change_number end, bool more) {
  auto& x = at(name);
  x.passed = std::max(x.passed, end);
  x.blocked.reset();
  if (more) {
    x.next_read_ms = 0;
    return;
  }
  x.oldest_ms = 0;
  held_.erase(name);
}

/// An outage says nothing about an event, unless other requests succeed.
bool change_lanes::hold(const channel_key& chat, bool after_outage,
                        const rejection::context& now) {
  const auto is_unconfirmed = [&now](const lane& x) {
    return x.blocked && !x.blocked->state.is_confirmed(now);
  };
  std::size_t unconfirmed = 0;
  for (const auto& one : held_)
    unconfirmed += is_unconfirmed(one.second) ? 1 : 0;
  if (!main_.blocked || held_.size() >= held_max
      || (is_unconfirmed(main_)
          && (after_outage || unconfirmed >= unconfirmed_max)))
    return false;
  held_.emplace(chat, main_);
  main_.blocked.reset();
  return true;
}

change_number change_lanes::complete_to() const {
  auto res = main_.passed;
  for (const auto& [chat, x] : held_)
    res = std::min(res, x.passed);
  return res;
}

std::int64_t change_lanes::oldest_ms() const {
  auto res = main_.oldest_ms;
  for (const auto& [chat, x] : held_)
    res = res == 0 ? x.oldest_ms : std::min(res, x.oldest_ms);
  return res;
}

bool change_lanes::awaits_retry(change_number goal) const {
  const auto is_blocked = [](const auto& x) { return !!x.second.blocked; };
  return main_.blocked
         || (!held_.empty() && main_.passed >= goal
             && std::ranges::all_of(held_, is_blocked));
}

} // namespace jindou::actors::webhooks
