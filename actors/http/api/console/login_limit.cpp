#include "actors/http/api/console/login_limit.hpp"

#include "actors/basics/net/address_list.hpp"

#include <algorithm>

namespace jindou::actors::http {

std::int64_t login_limit::wait_ms(const std::string& client,
                                  std::int64_t now_ms) const {
  const auto key = counted_network_of(client);
  auto until = now_ms;
  if (const auto found = clear_at_ms_.find(key); found != clear_at_ms_.end())
    until = std::max(until, found->second - ((burst - 1) * interval_ms));
  if (!is_exempt(key))
    until = std::max(until, total_clear_at_ms_
                              - ((total_burst - 1) * total_interval_ms));
  return until - now_ms;
}

void login_limit::note_failure(const std::string& client, std::int64_t now_ms) {
  const auto key = counted_network_of(client);
  if (size() >= clients_max && !clear_at_ms_.contains(key))
    clear_at_ms_.erase(std::min_element(
      clear_at_ms_.begin(), clear_at_ms_.end(),
      [](const auto& x, const auto& y) { return x.second < y.second; }));
  auto& clear_at = clear_at_ms_[key];
  clear_at = std::max(clear_at, now_ms) + interval_ms;
  if (!is_exempt(key))
    total_clear_at_ms_
      = std::max(total_clear_at_ms_, now_ms) + total_interval_ms;
}

void login_limit::note_success(const std::string& client) {
  const auto key = counted_network_of(client);
  std::erase(known_, key);
  if (known_.size() >= known_max)
    known_.pop_front();
  known_.push_back(key);
}

bool login_limit::is_exempt(const std::string& key) const {
  // "::" is the key of ::1.
  return key == "127.0.0.1" || key == "::"
         || std::find(known_.begin(), known_.end(), key) != known_.end();
}

} // namespace jindou::actors::http
