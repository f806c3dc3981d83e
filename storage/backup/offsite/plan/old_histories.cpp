#include "storage/backup/offsite/plan/old_histories.hpp"

#include "storage/backup/restore/sources/found_spans.hpp"

#include <algorithm>

namespace jindou::storage::offsite {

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

/// Returns the chains of the earlier histories that have grown since `descent`
/// was written, or else of those that have not.
std::set<std::uint64_t>
earlier_chains(const std::vector<offsite_span>& spans,
               const backup_log::history_descent& descent, bool has_grown) {
  std::set<std::uint64_t> res;
  const auto all = restorable_spans(spans, {});
  for (std::size_t i = 0; i < all.size(); ++i)
    for (const auto& known : descent.earlier)
      if (all[i].id == known.id && (all[i].end > known.end) == has_grown)
        res.insert(spans[i].chain());
  return res;
}

bool has_gone_on(const std::string& data_uuid,
                 const std::vector<offsite_span>& spans,
                 const backup_log::history_descent& descent) {
  const auto grown = earlier_chains(spans, descent, true);
  return std::ranges::any_of(spans, [&](const offsite_span& x) {
    return x.data_uuid() == data_uuid && grown.contains(x.chain());
  });
}

} // namespace

std::uint64_t deletion_time(const clock_trust& x, const object_list& all,
                            const run_id& own, std::uint64_t age_ms) {
  const auto limit_ms = x.steady_ms >= age_ms ? UINT64_MAX : x.confirmed_ms;
  if (x.is_past_probation)
    return limit_ms;
  std::uint64_t stopped_ms = 0;
  for (const auto& y : all)
    if (y.run.data_uuid == own.data_uuid && y.run != own)
      stopped_ms = std::max(stopped_ms, y.written_ms);
  return std::min(limit_ms, stopped_ms);
}

std::set<run_id> known_runs(const object_list& all,
                            const std::vector<offsite_span>& spans,
                            const offsite_span& own, const run_id& run,
                            const backup_log::history_descent& descent) {
  auto ended = earlier_chains(spans, descent, false);
  for (const auto chain : earlier_chains(spans, descent, true))
    ended.erase(chain);
  std::set<run_id> res;
  std::set<run_id> unknown;
  for (const auto& x : all) {
    const auto* part = x.as<log_part>();
    const auto* head = x.as<base_head>();
    res.insert(x.run);
    if (part == nullptr && head == nullptr)
      continue;
    const auto chain = part != nullptr ? part->chain : head->chain;
    const auto is_own
      = chain == own.chain()
        && own.reaches(part != nullptr ? log_place{part->segment_id, part->to}
                                       : head->place);
    if (!is_own && !ended.contains(chain))
      unknown.insert(x.run);
  }
  std::erase_if(res,
                [&unknown](const run_id& x) { return unknown.contains(x); });
  res.insert(run);
  return res;
}

deletion silent_ancestor(const object_list& all,
                         const std::vector<offsite_span>& spans,
                         const backup_log::restore_note& restored,
                         std::uint64_t now_ms) {
  for (const auto& uuid : restored.descent.ancestors)
    if (auto res = objects_of(uuid, all);
        !res.is_empty() && is_silent(uuid, all, restored.restored_ms, now_ms)
        && !has_gone_on(uuid, spans, restored.descent))
      return res;
  return {};
}

} // namespace jindou::storage::offsite
