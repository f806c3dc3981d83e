#include "actors/chat/files/transfers/unfinished_uploads.hpp"

#include <algorithm>
#include <iterator>
#include <ranges>
#include <utility>

namespace jindou::actors::http {

namespace {

auto uploads_with_prefix(auto& all, std::string_view prefix) {
  // This character sorts after those of a key.
  return std::ranges::subrange{all.lower_bound(prefix),
                               all.lower_bound(std::string{prefix} + '~')};
}

/// An address is valid for minutes. A much later end is from a wrong clock.
bool has_address_expired(const unfinished_uploads::upload& x,
                         std::int64_t now_ms) {
  constexpr std::int64_t ahead_ms_max = 3'600'000;
  return now_ms > x.expires_ms || x.expires_ms > now_ms + ahead_ms_max;
}

} // namespace

void unfinished_uploads::add(upload x) {
  const std::lock_guard guard{mutex_};
  if (!all_.empty() && all_.begin()->second.what.day != x.day)
    all_.clear();
  if (all_.size() >= total_max)
    return;
  const auto key = x.key;
  all_.try_emplace(key, entry{std::move(x)});
  const auto own = uploads_with_prefix(all_, key.substr(0, key.find('/') + 1));
  if (std::cmp_greater(std::ranges::distance(own), per_user_max))
    all_.erase(std::ranges::min_element(
      own, {}, [](const auto& y) { return y.second.what.size; }));
}

void unfinished_uploads::renew(const std::string& key,
                               std::int64_t expires_ms) {
  const std::lock_guard guard{mutex_};
  if (const auto x = all_.find(key); x != all_.end()) {
    x->second.what.expires_ms = expires_ms;
    x->second.was_interrupted = false;
  }
}

void unfinished_uploads::begin(const std::string& key) {
  const std::lock_guard guard{mutex_};
  if (const auto x = all_.find(key); x != all_.end())
    ++x->second.running;
}

void unfinished_uploads::end(const std::string& key, bool is_stored) {
  const std::lock_guard guard{mutex_};
  const auto x = all_.find(key);
  if (x == all_.end())
    return;
  --x->second.running;
  x->second.was_interrupted = true;
  if (is_stored)
    all_.erase(x);
}

std::vector<unfinished_uploads::upload>
unfinished_uploads::abandoned(std::string_view prefix,
                              std::int64_t now_ms) const {
  const std::lock_guard guard{mutex_};
  std::vector<upload> res;
  for (const auto& [key, x] : uploads_with_prefix(all_, prefix))
    if (x.running == 0
        && (x.was_interrupted || has_address_expired(x.what, now_ms)))
      res.push_back(x.what);
  return res;
}

bool unfinished_uploads::remove(const std::string& key) {
  const std::lock_guard guard{mutex_};
  const auto x = all_.find(key);
  if (x == all_.end() || x->second.running != 0)
    return false;
  all_.erase(x);
  return true;
}

} // namespace jindou::actors::http
