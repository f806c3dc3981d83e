#include "apps/node/offsite/plan/old_histories.hpp"

#include "apps/node/restore/found_spans.hpp"

#include <algorithm>

namespace jindou::app::offsite {

namespace {

/// The restore itself dates the objects from the future.
bool is_silent(const std::string& data_uuid, const object_list& all,
               std::uint64_t restored_ms, std::uint64_t now_ms) {
  return std::ranges::none_of(all, [&](const stored_object& x) {
    const auto time_ms = is_from_future(x, now_ms) ? restored_ms : x.written_ms;
    return x.run.data_uuid == data_uuid
           && time_ms + ancestor_silence_ms > now_ms;
  });
}

bool has_gone_on(const std::string& data_uuid,
                 const std::vector<offsite_span>& spans,
                 const storage::backup_log::history_descent& descent) {
  for (const auto& x : restorable_spans(spans, {}))
    for (const auto& known : descent.earlier)
      if (x.data_uuid == data_uuid && x.id == known.id && x.end > known.end)
        return true;
  return false;
}

} // namespace

std::uint64_t deletion_time(const clock_trust& x, const object_list& all,
                            const run_id& own) {
  if (x.is_past_probation)
    return x.confirmed_ms;
  std::uint64_t stopped_ms = 0;
  for (const auto& y : all)
    if (y.run.data_uuid == own.data_uuid && y.run != own)
      stopped_ms = std::max(stopped_ms, y.written_ms);
  return std::min(x.confirmed_ms, stopped_ms);
}

deletion silent_ancestor(const object_list& all,
                         const std::vector<offsite_span>& spans,
                         const storage::backup_log::restore_note& restored,
                         std::uint64_t now_ms) {
  for (const auto& uuid : restored.descent.ancestors)
    if (auto res = objects_of(uuid, all);
        !res.is_empty() && is_silent(uuid, all, restored.restored_ms, now_ms)
        && !has_gone_on(uuid, spans, restored.descent))
      return res;
  return {};
}

} // namespace jindou::app::offsite
