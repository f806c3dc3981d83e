#include "actors/pools/channel/delivery/listener_set.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors {

void listener_set::add(session_ptr x, bool is_member) {
  const auto id = x->id();
  auto who = x->identity();
  watcher fresh{std::move(x), std::move(who), start_for(is_member)};
  if (watchers_.try_emplace(id, std::move(fresh)).second)
    parts_.clear();
  // The end of its earlier watching would arrive after its SUBACK.
  for (auto& one : leaving_)
    one.is_ended = one.is_ended && one.to->id() != id;
}

bool listener_set::remove(connection_id session) {
  if (watchers_.erase(session) == 0)
    return false;
  parts_.clear();
  return true;
}

std::vector<session_ptr>
listener_set::remove_users(const std::function<bool(std::string_view)>& gone,
                           std::shared_ptr<push_content> last) {
  std::vector<session_ptr> res;
  for (const auto& [id, x] : watchers_) {
    if (!gone(x.who->uid))
      continue;
    res.push_back(x.to);
    if (last)
      leaving_.push_back({x.to, x.who, x.from, queue_.next() + 1, true});
    else
      end_here(x);
  }
  for (const auto& x : res)
    remove(x->id());
  if (last && !res.empty()) {
    last->ends_watching = true;
    queue_.add(std::move(last));
  }
  return res;
}

std::set<errc> listener_set::objections(
  const std::function<errc(std::string_view)>& ask) const {
  std::set<errc> res;
  for (const auto& [id, x] : watchers_)
    res.insert(ask(x.who->uid));
  res.erase(errc::none);
  return res;
}

void listener_set::review_members(const subscriber_set& members) {
  for (auto& [id, x] : watchers_)
    if (const bool is_member = members.contains(x.who->uid);
        is_member != (x.from == watcher::for_ever)) {
      end_here(x);
      x.from = start_for(is_member);
    }
}

/// Keeps a copy of `x` for the pushes that wait now.
void listener_set::end_here(const watcher& x) {
  parts_.clear();
  if (std::max(x.from, queue_.first()) < queue_.next())
    leaving_.emplace_back(x).until = queue_.next();
}

void listener_set::gather(std::shared_ptr<const push_content> x) {
  if (!watchers_.empty())
    queue_.add(std::move(x));
}

std::optional<std::int64_t> listener_set::due_ms() const {
  return queue_.empty() ? std::nullopt : std::optional{queue_.due_ms()};
}

std::vector<watcher_round> listener_set::take_round(std::int64_t now_ms) {
  const auto round = queue_.take(size(), now_ms);
  std::vector<watcher_round> res;
  for (const auto& part : parts())
    res.emplace_back(round).watchers = part;
  const auto is_served = [this](auto& x) { return x.until <= queue_.first(); };
  if (std::erase_if(leaving_, is_served) > 0)
    parts_.clear();
  return res;
}

const std::vector<watcher_list>& listener_set::parts() {
  if (!parts_.empty())
    return parts_;
  std::vector<watcher> plain;
  std::vector<watcher> encrypted;
  const auto close_part = [this](std::vector<watcher>& x) {
    if (!x.empty())
      parts_.push_back(
        std::make_shared<const std::vector<watcher>>(std::exchange(x, {})));
  };
  const auto place = [&](const watcher& x) {
    (x.who->encrypted ? encrypted : plain).push_back(x);
    if (encrypted.size() == encrypted_per_part_max)
      close_part(encrypted);
  };
  std::ranges::for_each(leaving_, place);
  for (const auto& [id, x] : watchers_)
    if (x.from != watcher::for_ever)
      place(x);
  close_part(plain);
  close_part(encrypted);
  return parts_;
}

} // namespace jindou::actors
