#include "actors/services/log_feeds/log_progress.hpp"

#include "messages/log/state/reported_position.hpp"
#include "messages/text/number_list.hpp"

#include <algorithm>

namespace jindou::actors::webhooks {

record::log_index log_progress::complete_to() const {
  auto res = passed;
  for (const auto& [number, x] : held)
    res = std::min(res, x.passed);
  return res;
}

void log_progress::merge(const log_progress& other) {
  if (other.passed >= passed)
    parked = other.parked;
  for (const auto& [number, x] : other.held)
    held.try_emplace(number, held_channel{passed});
  passed = std::max(passed, other.passed);
  for (auto& [number, x] : held) {
    auto i = other.held.find(number);
    auto theirs = i == other.held.end() ? other.passed : i->second.passed;
    if (theirs > x.passed)
      x = {theirs};
    x.last = passed;
  }
  release();
}

bool log_progress::release() {
  auto has_caught_up = [this](const auto& one) {
    const auto& x = one.second;
    return !x.blocked && x.passed >= std::min(x.last, passed);
  };
  return std::erase_if(held, has_caught_up) != 0;
}

std::string log_progress::encode() const {
  auto res = std::to_string(complete_to());
  if (!held.empty())
    res += ' ' + std::to_string(passed);
  for (const auto& [number, x] : held)
    res += ' ' + std::to_string(number) + ':' + std::to_string(x.passed);
  if (accepted_ms != 0 || !parked.empty())
    res += '@' + std::to_string(accepted_ms);
  for (const auto index : parked)
    res += '+' + std::to_string(index);
  return res;
}

log_progress log_progress::decode(std::string_view text,
                                  record::log_index applied) {
  const auto plus = text.find('+');
  auto indexes = plus == std::string_view::npos ? "" : text.substr(plus + 1);
  const auto saved = reported_position::decode(text, applied);
  log_progress res{saved.passed};
  for (const auto& [number, index] : saved.held)
    res.held[number] = {.passed = index, .last = res.passed};
  for (record::log_index x = 0; take_number(indexes, x);)
    if (x > 0 && x <= res.passed)
      res.parked.insert(x);
  return res;
}

std::int64_t log_progress::accepted_ms_of(std::string_view text) {
  auto at = text.find('@');
  if (at == std::string_view::npos)
    return 0;
  text.remove_prefix(at + 1);
  std::int64_t res = 0;
  return take_number(text, res) && res > 0 ? res : 0;
}

} // namespace jindou::actors::webhooks
