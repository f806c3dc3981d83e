#include "actors/http/webhooks/presence/status_entries.hpp"

#include <algorithm>
#include <iterator>

namespace jindou::actors::webhooks {

namespace {

constexpr std::int64_t status_scan_ms = 500;

std::size_t count_with_flag(const std::vector<online_device>& all,
                            std::uint8_t flag) {
  return static_cast<std::size_t>(
    std::ranges::count(all, flag, &online_device::flag));
}

bool has_connection(const std::vector<online_device>& all, connection_id x) {
  return std::ranges::count(all, x, &online_device::connection) != 0;
}

} // namespace

bool status_entries::on_change(const online_change& x,
                               session_ledger::duty whose) {
  if (whose == session_ledger::duty::this_node) {
    report_own(x);
    return true;
  }
  review(x.uid);
  if (whose == session_ledger::duty::other_node)
    return true;
  if (orphans_.size() == orphans_max)
    return false;
  orphans_[session_key{x.uid, x.device.connection}]
    = {x.device, now_ms_ + orphan_ms, std::string{x.device_id}};
  return true;
}

void status_entries::on_finished(std::string_view uid) {
  if (auto i = watches_.find(uid); i != watches_.end()) {
    --i->second.unfinished;
    i->second.until_ms = now_ms_ + watch_ms;
  }
}

void status_entries::advance(std::int64_t contact_ms) {
  now_ms_ = contact_ms;
  // In a cluster, the counts are right only after the other nodes have sent
  // their sessions.
  if (!in_cluster_ || now_ms_ >= session_ledger::grace_ms)
    for (; !lost_.empty() && to_.has_space(); lost_.pop_back())
      report_lost(lost_.back());
  if (now_ms_ < next_scan_ms_)
    return;
  next_scan_ms_ = now_ms_ + status_scan_ms;
  std::erase_if(watches_, [this](auto& x) {
    return x.second.unfinished == 0 && now_ms_ >= x.second.until_ms;
  });
  for (auto i = orphans_.begin(); i != orphans_.end() && to_.has_space();) {
    auto leads = to_.leads_user(i->first.first);
    if (leads)
      report_lost({i->first.first, i->second.device, i->second.device_id});
    auto done = leads || now_ms_ >= i->second.until_ms;
    i = done ? orphans_.erase(i) : std::next(i);
  }
}

void status_entries::queue(const online_change& x) {
  auto all = sessions_.devices(x.uid);
  auto of_flag = count_with_flag(all, x.device.flag);
  if (!to_.queue({x, of_flag, all.size()}) || !in_cluster_ || !corrects_)
    return;
  auto& user = watches_[std::string{x.uid}];
  std::erase_if(user.last,
                [&](auto& old) { return old.device.flag == x.device.flag; });
  user.last.push_back({x.device, x.online, of_flag});
  user.total = all.size();
  ++user.unfinished;
}

/// A logout can arrive after the login that replaced it on another node. That
/// login is therefore repeated.
void status_entries::report_own(const online_change& x) {
  queue(x);
  if (x.online || !corrects_)
    return;
  for (auto& other : sessions_.devices(x.uid))
    if (other.flag == x.device.flag && other.node() != x.device.node())
      return queue({x.uid, other, true});
}

/// Queues the current state of one session. If it has ended, another session
/// with its flag is reported last. The logout is then left out unless
/// `with_logout` is true.
void status_entries::restate(std::string_view uid, const online_device& device,
                             bool with_logout) {
  auto all = sessions_.devices(uid);
  if (has_connection(all, device.connection))
    return queue({uid, device, true});
  auto other = std::ranges::find(all, device.flag, &online_device::flag);
  if (with_logout || other == all.end())
    queue({uid, device, false});
  if (other != all.end())
    queue({uid, *other, true});
}

void status_entries::report_lost(const online_session& x) {
  if (corrects_)
    return restate(x.uid, x.device, true);
  const auto all = sessions_.devices(x.uid);
  queue(change_of(x, has_connection(all, x.device.connection)));
}

void status_entries::review(std::string_view uid) {
  auto i = watches_.find(uid);
  if (i == watches_.end())
    return;
  auto all = sessions_.devices(uid);
  const auto before = i->second.last; // `restate` changes the original.
  for (auto& x : before)
    if (x.of_flag != count_with_flag(all, x.device.flag)
        || (x.online && !has_connection(all, x.device.connection)))
      restate(uid, x.device, x.online);
  if (i->second.total == all.size())
    return;
  // Only the sessions with another flag have changed. Report one of them, so
  // that the last entry of a user who is online is a login.
  restate(uid, all.empty() ? before.back().device : all.back(), false);
}

} // namespace jindou::actors::webhooks
