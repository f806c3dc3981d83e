#include "storage/backup/offsite/plan/live_history.hpp"

#include <algorithm>
#include <set>

namespace jindou::storage::offsite {

namespace {

/// An object from the future says nothing of the time of the last write. If all
/// are, the clock of this machine can be behind.
bool is_long_silent(const object_refs& objects, std::uint64_t now_ms) {
  std::uint64_t last_ms = 0;
  for (const auto* x : objects)
    if (x->written_ms <= now_ms + day_ms)
      last_ms = std::max(last_ms, x->written_ms);
  return last_ms != 0 && last_ms + run_silence_max_ms < now_ms;
}

} // namespace

bool may_be_live(const deletion& x, const object_list& all,
                 std::uint64_t now_ms) {
  auto objects = x.heads;
  objects.insert(objects.end(), x.others.begin(), x.others.end());
  if (objects.empty() || is_long_silent(objects, now_ms))
    return false;
  const std::set<const stored_object*> gone{objects.begin(), objects.end()};
  std::uint64_t stopped_ms = 0;
  for (const auto& span : spans_in(all)) {
    const auto* last = span.segments.empty()
                         ? span.bases.back().object
                         : span.segments.back().parts.back();
    const auto* part = last->as<log_part>();
    if (!gone.contains(last))
      continue;
    if (part != nullptr && (part->flags & log_part::ends_at_stop) != 0)
      stopped_ms = std::max(stopped_ms, part->until_ms);
    else if (!span.ends_at_gap)
      return true;
  }
  // A node that has started again has written at least its settings.
  return std::ranges::any_of(objects, [stopped_ms](const stored_object* y) {
    return y->run.started_ms > stopped_ms;
  });
}

} // namespace jindou::storage::offsite
