#include "actors/chat/push/service/push_stats.hpp"

namespace jindou::actors::device_push {

/// A device that is gone is no failure of the provider, and no success.
void push_stats::add(push_provider of, push_result x, std::int64_t now_ms) {
  auto& to = providers_[static_cast<std::size_t>(of)];
  ++to.results[static_cast<std::size_t>(x)];
  if (x == push_result::sent) {
    to.failures.first_ms = to.service_failures.first_ms = -1;
    to.failed_uid.clear();
  } else if (x != push_result::removed) {
    to.failures.add(now_ms);
  }
}

void push_stats::add_failure(push_provider of, std::string_view uid,
                             std::int64_t now_ms) {
  auto& to = providers_[static_cast<std::size_t>(of)];
  if (uid.empty()
      || (!to.failed_uid.empty() && to.failed_uid != uid
          && now_ms - to.failed_ms < failure_gap_ms))
    to.service_failures.add(now_ms);
  to.failed_uid = uid;
  to.failed_ms = now_ms;
}

void push_stats::failure_series::add(std::int64_t now_ms) {
  if (first_ms < 0 || now_ms - last_ms >= failure_gap_ms)
    first_ms = now_ms;
  last_ms = now_ms;
}

std::int64_t push_stats::failure_series::length_ms(std::int64_t now_ms) const {
  const std::int64_t last = last_ms;
  const std::int64_t first = first_ms;
  return first < 0 || now_ms - last >= failure_gap_ms ? 0 : now_ms - first;
}

} // namespace jindou::actors::device_push
