#include "apps/node/backup/restore/undone_changes.hpp"

#include "apps/node/backup/restore/backup_catalog.hpp"
#include "messages/basics/try.hpp"
#include "storage/backup/log/history/history_reader.hpp"
#include "storage/backup/restore/restore_report.hpp"
#include "storage/offline/store_ranking.hpp"

#include <filesystem>

namespace jindou::app {

namespace {

void add_lacking_entries(const storage::backup_log::entry_run& x,
                         const storage::store_extent& own,
                         storage::backup_log::later_changes& to) {
  const auto last = x.group < own.ends.size() ? own.ends[x.group].index : 0;
  for (std::size_t i = 0; i < x.records.size(); ++i)
    if (x.first + i > last)
      to.add(x.records[i].span(), x.time_ms);
}

storage::result<std::string> list_lacking(const storage::fetched_history& from,
                                          const storage::chosen_moment& moment,
                                          const storage::store_extent& own) {
  TRY(base, storage::read_manifest(from.base_dir));
  TRY(of_base, storage::read_extent(from.base_dir));
  storage::backup_log::history_reader log{{from.log_dir, base.log.history},
                                          base.log.segment};
  storage::backup_log::replay_report res;
  auto next = log.next();
  for (; next && *next; next = log.next())
    for (const auto& run : (*next)->runs)
      add_lacking_entries(run, own, res.later);
  TRY(next);
  res.read_until_ms = log.complete_ms();
  const auto* gap
    = of_base.entries() > own.entries()
        ? "the store is older than the first backup of that "
          "history, so earlier changes are undone but not listed\n"
        : "";
  return storage::undone_text(moment, res) + gap;
}

storage::result<std::string> fetch_and_list(backup_catalog& catalog,
                                            const storage::restorable_span& of,
                                            const std::string& data_dir,
                                            const std::string& work_dir) {
  TRY(own, storage::read_extent(data_dir));
  TRY(job, storage::store_restore::begin(work_dir));
  // The log after the first base has the most changes.
  const storage::chosen_moment first{of, of.bases_ms.front()};
  TRY(found, catalog.fetch(first, job, [](auto, auto) { return true; }));
  return list_lacking(found, {of}, own);
}

} // namespace

std::string changes_undone_by_store(const configs::options& chosen,
                                    const storage::newest_history& newer) {
  const auto failure = [](const std::string& why) {
    return "the later erasures, bans and other losses of rights are undone, "
           "but cannot be listed: "
           + why + '\n';
  };
  if (!newer.is_restorable || newer.span.id.empty())
    return failure("that history lacks its backup or its log");
  auto catalog = backup_catalog::open(chosen, newer.address);
  if (!catalog)
    return failure(catalog.error().text);
  const auto& data_dir = chosen.node.data_dir;
  const auto work_dir = data_dir + "/newer-history";
  std::error_code ignored;
  std::filesystem::remove_all(work_dir, ignored); // Of an interrupted run.
  const auto res = fetch_and_list(*catalog, newer.span, data_dir, work_dir);
  std::filesystem::remove_all(work_dir, ignored);
  return res ? *res : failure(restore_fault(res.error()).text);
}

} // namespace jindou::app
