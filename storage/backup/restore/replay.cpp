#include "storage/backup/restore/replay.hpp"

#include "storage/backup/base/file_folder.hpp"
#include "storage/backup/log/history_reader.hpp"
#include "storage/backup/restore/replayed_store.hpp"

#include <utility>

namespace jindou::storage::backup_log {

namespace {

result<void> replay_batch(const batch& x, std::uint64_t until_ms,
                          replayed_store& to, later_changes& later) {
  for (const auto& run : x.runs) {
    if (run.time_ms > until_ms)
      for (const auto& rec : run.records)
        later.add(rec.span(), run.time_ms);
    else if (auto done = to.add(run); !done)
      return done;
  }
  for (const auto& digest : x.digests)
    if (auto done = to.expect(digest); !done)
      return done;
  return {};
}

} // namespace

result<replay_report> replay(const std::string& dir, const copy_manifest& base,
                             const replay_order& order,
                             const progress_fun& progress) {
  const auto store = replayed_store::open(dir, order.window);
  if (!store)
    return store.error();
  history_reader log{{order.log_dir, base.log.history}, base.log.segment};
  replay_report res;
  auto next = log.next();
  if (const auto& first = log.first_header())
    if (auto done = (*store)->begin(*first); !done)
      return done.error();
  for (; next && *next; next = log.next()) {
    if (auto done = replay_batch(**next, order.until_ms, **store, res.later);
        !done)
      return done.error();
    if (!progress(log.bytes_read(), log.bytes_in_all()))
      return cancelled_work();
  }
  res.read_until_ms = log.complete_ms();
  if (!next && res.read_until_ms < order.until_ms)
    return next.error();
  // A log that ends before the base can lack entries that were acknowledged.
  const auto counts = (*store)->finish(res.read_until_ms < base.made);
  if (!counts)
    return counts.error();
  res.counts = *counts;
  return res;
}

} // namespace jindou::storage::backup_log
