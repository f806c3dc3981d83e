#include "apps/node/backup/restore/keep_store.hpp"

#include "apps/node/backup/restore/backup_catalog.hpp"
#include "apps/node/backup/restore/identity_change.hpp"
#include "apps/node/commands/command_output.hpp"
#include "configs/src/options.hpp"
#include "messages/basics/try.hpp"
#include "storage/backup/log/history/history_reader.hpp"
#include "storage/backup/restore/held_store.hpp"
#include "storage/backup/restore/restore_report.hpp"
#include "storage/backup/restore/sources/source_comparison.hpp"
#include "storage/offline/store_ranking.hpp"
#include "storage/start/data_folder.hpp"

#include <spdlog/spdlog.h>

#include <filesystem>
#include <string>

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

/// Returns the lines that list the erasures and the losses of rights which
/// `newer` has, and the store in the data directory lacks. If it cannot read
/// all of them, a line says so.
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
  // After an interruption, a start removes this folder. No erasure reaches it.
  const auto work_dir
    = storage::data_folder::unlocked(data_dir).restore_work_path();
  std::error_code ignored;
  std::filesystem::remove_all(work_dir, ignored); // Of an interrupted run.
  const auto res = fetch_and_list(*catalog, newer.span, data_dir, work_dir);
  std::filesystem::remove_all(work_dir, ignored);
  return res ? *res : failure(restore_fault(res.error()).text);
}

} // namespace

int keep_store(const configs::options& chosen) {
  spdlog::set_level(spdlog::level::err); // See `restore_from`.
  const auto& dir = chosen.node.data_dir;
  const auto own = storage::read_store_of_node(dir);
  if (!own)
    return complain_of_restore(own.error());
  const auto found = survey_sources(chosen);
  const auto newest = storage::newest_data(*own, found.sources);
  const auto undone = newest ? changes_undone_by_store(chosen, *newest) : "";
  const identity_change change{chosen};
  const auto uuid = storage::restore_in_place(dir, change.target());
  if (!uuid)
    return complain_of_restore(uuid.error());
  change.finish(*uuid, storage::descent_after(*own, found.sources));
  say("kept the store in {} as {}\n", dir, *uuid);
  if (newest)
    say("{}. A restore now takes that history only with --history\n{}",
        newest->text(), undone);
  report_failures(found);
  return configs::exit_ok;
}

} // namespace jindou::app
