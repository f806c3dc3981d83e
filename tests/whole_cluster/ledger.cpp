#include "tests/whole_cluster/ledger.hpp"

#include "messages/basics/channel_id.hpp"

#include <algorithm>

namespace jindou::whole {

channel_key key_of(chat x) {
  if (x == chat::talk)
    return {channel_type::person, person_channel_id("bob", "dan")};
  return {channel_type::group, x == chat::team ? "team" : "club"};
}

interval message::time() const {
  interval res{attempts.front().time.begin};
  for (auto& x : attempts)
    if (x.accepted())
      res.end = std::min(res.end, x.time.end);
  return res;
}

std::set<unsigned> ledger::values_of(rule x, interval time) const {
  nanos overwritten_before{};
  for (auto& one : writes.at(x))
    if (one.time.end < time.begin)
      overwritten_before = std::max(overwritten_before, one.time.begin);
  std::set<unsigned> res;
  for (auto& one : writes.at(x))
    if (one.time.begin < time.end && one.time.end >= overwritten_before)
      res.insert(one.value);
  return res;
}

bool ledger::may_be(rule x, bool odd, interval time) const {
  return std::ranges::any_of(values_of(x, time),
                             [=](auto n) { return (n % 2 == 1) == odd; });
}

void ledger::require(bool holds, const char* label, const char* what,
                     std::uint64_t which) {
  if (!holds)
    violations.emplace(label, what + (' ' + std::to_string(which)));
}

} // namespace jindou::whole
