#include "actors/services/node_load.hpp"

#include "messages/metrics/counter.hpp"

#include <algorithm>
#include <cmath>

namespace jindou::actors {

std::uint64_t work_done(const metrics& of) {
  return of.value(counter::frames_out) + of.value(counter::marks);
}

void node_load::note(std::uint64_t work, clock::time_point now) {
  const auto start = start_.value_or(sample{work, now});
  const auto added = static_cast<double>(work - start.work);
  const auto seconds = std::chrono::duration<double>{now - start.time}.count();
  const auto is_complete = seconds >= 1;
  // A burst counts before its second has ended.
  rate_ = is_complete ? added / seconds : std::max(rate_, added);
  start_ = is_complete ? sample{work, now} : start;
}

double node_load::level() const {
  return std::clamp((rate_ - quiet_rate) / (busy_rate - quiet_rate), 0.0, 1.0);
}

std::chrono::milliseconds
node_load::shorten(std::chrono::milliseconds full) const {
  const auto share = std::lerp(0.125, 1.0, level());
  return std::chrono::round<std::chrono::milliseconds>(full * share);
}

} // namespace jindou::actors
