#include "messages/log/state/reported_position.hpp"

#include "messages/text/number_list.hpp"

#include <algorithm>

namespace jindou {

record::log_index reported_position::of_channel(std::uint32_t chan_no) const {
  const auto found = held.find(chan_no);
  return found != held.end() ? std::min(found->second, passed) : passed;
}

void reported_position::restrict_to(const reported_position& other) {
  passed = std::min(passed, other.passed);
  for (const auto& [chan_no, index] : other.held)
    held[chan_no] = std::min(of_channel(chan_no), index);
}

reported_position reported_position::decode(std::string_view text,
                                            record::log_index applied) {
  text = text.substr(0, text.find('@'));
  record::log_index complete = 0;
  reported_position res;
  auto valid = take_number(text, complete) && take_number(text, res.passed)
               && res.passed <= applied;
  auto lowest = res.passed;
  while (valid && !text.empty()) {
    std::uint32_t chan_no = 0;
    valid = take_number(text, chan_no) && take_number(text, res.held[chan_no]);
    lowest = std::min(lowest, res.held[chan_no]);
  }
  if (!valid || lowest != complete)
    return {std::min(complete, applied)};
  return res;
}

} // namespace jindou
