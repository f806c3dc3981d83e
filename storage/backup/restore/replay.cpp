#include "storage/backup/restore/replay.hpp"

#include "messages/basics/try.hpp"
#include "storage/backup/base/folders/file_folder.hpp"
#include "storage/backup/log/history/history_reader.hpp"
#include "storage/backup/restore/group_spool.hpp"
#include "storage/backup/restore/replayed_store.hpp"

#include <utility>

namespace jindou::storage::backup_log {

namespace {

result<void> sort_batch(const batch& x, std::uint64_t until_ms, group_spool& to,
                        later_changes& later) {
  for (const auto& run : x.runs) {
    if (run.time_ms > until_ms)
      for (const auto& rec : run.records)
        later.add(rec.span(), run.time_ms);
    else
      TRY(to.add(run));
  }
  for (const auto& digest : x.digests)
    TRY(to.add(digest));
  return {};
}

result<void> replay_groups(group_spool& from, replayed_store& to,
                           bool keeps_tail, const progress_fun& progress) {
  const auto total = from.bytes();
  const group_spool::visitor visit{
    .entry = [&to](byte_span rec) { return to.add(rec); },
    .digest = [&to](const state_digest& x) { return to.expect(x); }};
  for (group_id group = 0; group < to.groups(); ++group) {
    TRY(to.begin_group(group));
    while (from.has(group)) {
      TRY(from.take_some(group, visit));
      if (!progress(total - from.bytes(), total))
        return cancelled_work();
    }
    TRY(to.end_group(keeps_tail));
  }
  return {};
}

} // namespace

result<replay_report> replay(const std::string& dir, const copy_manifest& base,
                             const replay_order& order,
                             const progress_fun& progress) {
  TRY(store, replayed_store::open(dir, order.window));
  history_reader log{{order.log_dir, base.log.history}, base.log.segment};
  group_spool sorted{dir, store->groups()};
  replay_report res;
  auto next = log.next();
  if (const auto& first = log.first_header())
    TRY(store->continue_with(*first));
  for (; next && *next; next = log.next()) {
    TRY(sort_batch(**next, order.until_ms, sorted, res.later));
    if (!progress(log.bytes_read(), log.bytes_in_all()))
      return cancelled_work();
  }
  res.read_until_ms = log.complete_ms();
  if (!next && res.read_until_ms < order.until_ms)
    return next.error();
  // A log that ends before the base can lack entries that were acknowledged.
  const auto keeps_tail = res.read_until_ms < base.made;
  TRY(replay_groups(sorted, *store, keeps_tail, progress));
  TRY(counts, store->finish());
  res.counts = counts;
  return res;
}

} // namespace jindou::storage::backup_log
