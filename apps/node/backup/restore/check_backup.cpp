#include "apps/node/backup/restore/check_backup.hpp"

#include "apps/node/backup/file_backups.hpp"
#include "apps/node/backup/restore/backup_catalog.hpp"
#include "apps/node/backup/restore/open_source.hpp"
#include "apps/node/commands/command_output.hpp"
#include "apps/node/start/temporary_folder.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/files/file_status.hpp"
#include "messages/text/visible_text.hpp"
#include "storage/backup/restore/restore_report.hpp"
#include "storage/offline/page_check.hpp"
#include "storage/offline/store_check.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <filesystem>
#include <utility>

namespace jindou::app {

namespace {

/// Restores one moment into the data directory `dir`, and checks it there.
class moment_check {
public:
  moment_check(const configs::options& chosen, std::string dir)
      : chosen_(chosen), dir_(std::move(dir)) {
    // nop
  }

  /// Returns the exit code.
  int run(backup_catalog& catalog, const storage::chosen_moment& moment) {
    const auto done = restore_and_check(catalog, moment);
    if (lacks_space_)
      return complain(
        "the temporary folder " + dir_
        + " lacks space, because the check leaves storage.free-bytes-min "
          "free. Name a folder on another disk in the variable TMPDIR");
    if (!done && done.error().what != storage::fault::corrupt)
      return complain_of_restore(done.error());
    if (!done)
      note_damage(done.error().context);
    return is_damaged_ ? configs::exit_damaged : configs::exit_ok;
  }

private:
  storage::result<void>
  restore_and_check(backup_catalog& catalog,
                    const storage::chosen_moment& moment) {
    const auto done = restore(catalog, moment);
    line_.end();
    TRY(done);
    say("{}", storage::reached_text(moment, *done));
    // Without a named history, the choice leaves out a span that has a
    // successor.
    if (moment.lacks_changes() && done->replayed
        && chosen_.maintenance.history.empty())
      note_damage("a gap follows this moment, and no later backup exists");
    if (const auto newest = storage::newest_data(
          storage::held_data_of(moment.span), {catalog.content()});
        newest && !newest->is_restorable && chosen_.maintenance.history.empty()
        && !chosen_.maintenance.restore_until_ms)
      note_damage(newest->text());
    const auto& files = done->files;
    if (files.corrupt != 0 && expects_files_)
      note_damage(std::to_string(files.corrupt) + " files have no sound copy");
    TRY(census, check_restored_store());
    say("checked {} channels, {} messages and {} files\n", census.channels,
        census.messages, files.added);
    return {};
  }

  storage::result<storage::restored_store>
  restore(backup_catalog& catalog, const storage::chosen_moment& moment) {
    const auto progress = [this](std::uint64_t done, std::uint64_t total) {
      line_.show("checking", done, total);
      return has_space();
    };
    TRY(job, storage::store_restore::begin(dir_));
    TRY(found, catalog.fetch(moment, job, progress));
    const storage::restore_target to{
      .node = moment.span.node, .alone = true, .accept_incomplete = true};
    auto res = job.run(
      restore_source_of(found, moment, chosen_), to,
      {chosen_.maintenance.without_files ? "" : dir_ + "/files"}, progress);
    // The backups of a node with a bucket have no files.
    const auto base = storage::read_manifest(found.base_dir);
    expects_files_ = file_store_of(chosen_.files) == file_store::disk
                     || (base && base->files.count != 0)
                     || (res && res->files.added != 0);
    return res;
  }

  storage::result<storage::store_census> check_restored_store() {
    TRY(pages, storage::check_pages(dir_));
    for (const auto& what : pages.damage)
      note_damage("pages: " + what);
    TRY(store,
        storage::offline_store::open(
          dir_, window_of(chosen_), [this](const auto& x) { note_damage(x); }));
    return storage::check_store(*store);
  }

  /// The temporary folder often shares its disk with the running node, which
  /// rejects messages below `storage.free-bytes-min`.
  bool has_space() {
    constexpr std::uint64_t margin = 64 << 20;
    std::error_code code;
    const auto free = std::filesystem::space(dir_, code).available;
    lacks_space_ = !code && free < chosen_.storage.free_bytes_min + margin
                   && share_file_system(dir_, chosen_.node.data_dir);
    return !lacks_space_;
  }

  void note_damage(const std::string& what) {
    is_damaged_ = true;
    say("damaged: {}\n", visible(what));
  }

  const configs::options& chosen_;
  std::string dir_;
  progress_line line_;
  bool expects_files_ = false;
  bool lacks_space_ = false;
  bool is_damaged_ = false;
};

} // namespace

int check_backup(const configs::options& chosen) {
  spdlog::set_level(spdlog::level::err); // See `restore_from`.
  const auto dir = unused_temporary_path();
  temporary_folder folder;
  if (const auto made = folder.create(dir); !made)
    return complain(made.error());
  auto catalog = backup_catalog::open(chosen, *chosen.maintenance.check_backup);
  if (!catalog)
    return complain(catalog.error().text, catalog.error().code);
  const auto all = catalog->spans().candidates(wanted_moment_of(chosen));
  if (!all)
    return catalog->reject(all.error());
  say("checking {}\n",
      visible(source_address(chosen, *chosen.maintenance.check_backup)));
  auto code = configs::exit_ok;
  for (const auto& moment : *all) {
    code = std::max(code,
                    moment_check{chosen, dir + "/data"}.run(*catalog, moment));
    std::error_code ignored; // The next restore then rejects the folder.
    std::filesystem::remove_all(dir + "/data", ignored);
  }
  if (catalog->report_damage())
    code = std::max(code, configs::exit_damaged);
  if (code == configs::exit_ok)
    say("the backup is good\n");
  return code;
}

} // namespace jindou::app
