#include "apps/node/backup/restore/restore_from.hpp"

#include "apps/node/backup/restore/backup_catalog.hpp"
#include "apps/node/backup/restore/identity_change.hpp"
#include "apps/node/commands/command_output.hpp"
#include "messages/chat/files/file_status.hpp"
#include "messages/text/visible_text.hpp"
#include "storage/backup/restore/held_store.hpp"
#include "storage/backup/restore/restore_report.hpp"
#include "storage/backup/restore/sources/local_source.hpp"

#include <spdlog/fmt/fmt.h>
#include <spdlog/spdlog.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <optional>
#include <unistd.h>
#include <utility>

namespace jindou::app {

namespace {

/// Returns the files that a restore must bring back. The restore itself reports
/// a backup whose manifest cannot be read.
storage::listed_files files_to_restore(const configs::options& chosen,
                                       const std::string& backup_dir) {
  const auto manifest = storage::read_manifest(backup_dir);
  if (!manifest || chosen.maintenance.without_files)
    return {};
  return manifest->files;
}

/// Returns nothing if the node can keep these files.
std::optional<start_error> objection_to_files(const configs::options& chosen,
                                              const std::string& backup_dir) {
  const auto count = files_to_restore(chosen, backup_dir).count;
  if (count == 0 || file_store_of(chosen.files) == file_store::disk)
    return std::nullopt;
  return start_error{
    configs::exit_config,
    "the backup has " + std::to_string(count)
      + " files, but this node does not keep files on its disk. "
        "Set files.dir and no files.bucket-url, or add "
        "--without-files"};
}

storage::files_target files_target_of(const configs::options& chosen) {
  const auto where = file_store_of(chosen.files);
  if (chosen.maintenance.without_files || where == file_store::none)
    return {};
  if (where == file_store::disk)
    return {files_folder_of(chosen)};
  return {.is_bucket = true};
}

void print_added_files(const storage::restored_files& x,
                       const std::string& dir) {
  if (x.added + x.kept + x.replaced + x.corrupt != 0 && !dir.empty())
    say("added {} files to {}, which already had {}\n", x.added, dir, x.kept);
  if (x.replaced != 0)
    say("replaced {} damaged files\n", x.replaced);
}

/// Returns the exit code.
int report_files_of_backup(const storage::listed_files& wanted,
                           const storage::restored_files& x) {
  if (x.corrupt != 0)
    complain("the store is restored, but not " + std::to_string(x.corrupt)
             + " files that are corrupt in the backup. --check-store lists "
               "them");
  if (wanted.is_partial || wanted.missing.lost != 0)
    complain("the store is restored, but the backup lacks files. "
             "--check-files lists those that are missing now");
  return x.corrupt != 0 || wanted.is_partial ? configs::exit_damaged
                                             : configs::exit_ok;
}

/// Returns the exit code.
int report_files_of_moment(const storage::restored_store& x, bool is_bucket) {
  if (x.unconfirmed_files != 0)
    complain(std::to_string(x.unconfirmed_files)
             + " files in use are absent. They were never uploaded, or have "
               "arrived too late for the backup");
  if (x.files.corrupt == 0)
    return configs::exit_ok;
  return complain(
    fmt::format("the store is restored, but the restore cannot bring back {} "
                "files, because {}. --check-files lists them",
                x.files.corrupt,
                is_bucket ? "the node has deleted them from the bucket since"
                          : "the backup has no sound copy"),
    configs::exit_damaged);
}

/// Returns the exit code. A script must not take such a restore for complete.
int report_losses(const storage::chosen_moment& x, bool has_damage) {
  if (x.lacks_changes())
    return complain("the store is restored, but it lacks the changes after the "
                    "gap in the log",
                    configs::exit_damaged);
  if (has_damage)
    return complain("the store is restored, but the restore could not read "
                    "all of the backups",
                    configs::exit_damaged);
  return configs::exit_ok;
}

void warn_of_secrets(const configs::options& chosen,
                     const storage::restored_store& done) {
  for (const auto& x : done.differing_secrets)
    complain("kept " + x
             + ", which differs from the backup. If other programs use the "
               "secret of the backup, copy it over this file");
  const auto& signing = chosen.webhook.secret_file;
  if (!signing.empty() && chosen.webhook.secret_text.empty()
      && access(signing.c_str(), F_OK) != 0)
    complain(signing
             + " is missing. Put the webhook secret there, or the node creates "
               "a new one that your back end does not know");
  const auto& web_key = chosen.push.web_key_file;
  if (!web_key.empty() && access(web_key.c_str(), F_OK) != 0)
    complain(web_key
             + " is missing. Put the Web Push key there, or the node creates a "
               "new one, and each browser must subscribe again");
}

/// Copies the downloaded configuration to a name that is still free.
void keep_configuration(const std::string& from, const std::string& data_dir) {
  namespace fs = std::filesystem;
  const auto first = fs::path{data_dir} / "restored-configuration";
  auto to = first.string();
  std::error_code code;
  for (auto n = 2; fs::exists(fs::symlink_status(to, code)); ++n)
    to = fmt::format("{}-{}", first.string(), n);
  fs::copy(from, to, fs::copy_options::recursive, code);
  if (code)
    complain("cannot write the saved configuration to " + to + ": "
             + code.message());
  else
    say("the saved configuration is in {}. The node does not read it "
        "there\n",
        to);
}

/// Returns the exit code. Only the newest moment promises the newest data.
int report_passed_over(const std::optional<storage::newest_history>& x,
                       bool has_unread_source) {
  if (x)
    return complain("the store is restored, but " + x->text(),
                    configs::exit_damaged);
  if (has_unread_source)
    return complain("the store is restored, but a source that the restore "
                    "could not read can have newer data",
                    configs::exit_damaged);
  return configs::exit_ok;
}

class restore_command {
public:
  restore_command(const configs::options& chosen, storage::store_restore job)
      : chosen_(chosen), files_(files_target_of(chosen)), job_(std::move(job)) {
    // nop
  }

  /// These two return the exit code.
  int from_one_backup() {
    const auto& dir = chosen_.maintenance.restore_from;
    const auto extent = storage::read_extent(dir);
    if (!extent) // The restore says best what is wrong with the backup.
      return finish_one_backup(run({dir}, {}));
    const auto own = storage::held_data_of(dir, *extent);
    const auto done = run({dir}, storage::descent_after(own, found_.sources));
    if (const auto newest = storage::newest_data(own, found_.sources);
        done && newest && chosen_.maintenance.alone)
      complain("this backup is not the newest data, because " + newest->text()
               + newest->advice());
    report_failures(found_);
    return finish_one_backup(done);
  }

  int from_moment() {
    auto catalog
      = backup_catalog::open(chosen_, chosen_.maintenance.restore_from);
    if (!catalog)
      return complain(catalog.error().text, catalog.error().code);
    found_.sources.insert(found_.sources.begin(), catalog->content());
    const auto wanted = wanted_moment_of(chosen_);
    const auto moment = catalog->spans().choose(wanted);
    if (!moment)
      return catalog->reject(moment.error());
    const auto is_named = wanted.until_ms || !wanted.history.empty();
    const auto has_unread_source = report_failures(found_) && !is_named;
    const auto newest
      = is_named ? std::nullopt
                 : storage::newest_data(storage::held_data_of(moment->span),
                                        found_.sources);
    if (newest && newest->is_restorable && !newest->option.empty())
      return complain("this source lacks data, because " + newest->text()
                      + newest->advice()
                      + ". To give up that data, add --history "
                      + visible(moment->span.history));
    const auto code = restore(*catalog, *moment);
    if (!code)
      return complain(code.error().text, code.error().code);
    return std::max(*code, report_passed_over(newest, has_unread_source));
  }

private:
  int finish_one_backup(const storage::result<storage::restored_store>& done) {
    return done ? report_files(chosen_.maintenance.restore_from, *done)
                : complain_of_restore(done.error());
  }

  /// Returns the exit code of a restore that has made a store.
  result<int, start_error> restore(backup_catalog& catalog,
                                   const storage::chosen_moment& moment) {
    const auto found = catalog.fetch(moment, job_, progress("reading"));
    line_.end();
    if (!found)
      return restore_fault(found.error());
    if (auto why = objection_to_files(chosen_, found->base_dir))
      return *std::move(why);
    const auto done
      = run(restore_source_of(*found, moment, chosen_),
            storage::descent_after(storage::held_data_of(moment.span),
                                   found_.sources));
    if (!done)
      return restore_fault(done.error());
    say("{}{}{}", storage::reached_text(moment, *done),
        storage::shortfall_text(moment, wanted_moment_of(chosen_)),
        done->replayed ? storage::undone_text(moment, *done->replayed) : "");
    if (!found->configuration_dir.empty())
      keep_configuration(found->configuration_dir, chosen_.node.data_dir);
    const auto code = report_files(found->base_dir, *done);
    return std::max(code, report_losses(moment, catalog.report_damage()));
  }

  storage::progress_fun progress(const char* what) {
    return [this, what](std::uint64_t done, std::uint64_t total) {
      line_.show(what, done, total);
      return true;
    };
  }

  storage::result<storage::restored_store>
  run(const storage::restore_source& from,
      storage::backup_log::history_descent descent) {
    const identity_change change{chosen_};
    auto res = job_.run(from, change.target(), files_, progress("copying"));
    line_.end();
    if (!res)
      return res;
    change.finish(res->data_uuid, std::move(descent));
    say("restored {} bytes into {} as {}\n", res->bytes, chosen_.node.data_dir,
        res->data_uuid);
    return res;
  }

  int report_files(const std::string& backup_dir,
                   const storage::restored_store& done) const {
    warn_of_secrets(chosen_, done);
    print_added_files(done.files, files_.dir);
    return done.replayed ? report_files_of_moment(done, files_.is_bucket)
                         : report_files_of_backup(
                             files_to_restore(chosen_, backup_dir), done.files);
  }

  const configs::options& chosen_;
  storage::files_target files_;
  storage::store_restore job_;
  /// The other sources that the options name.
  source_survey found_
    = survey_sources(chosen_, chosen_.maintenance.restore_from);
  progress_line line_;
};

} // namespace

int restore_from(const configs::options& chosen) {
  // A replay migrates its store, which is no reason for a warning.
  spdlog::set_level(spdlog::level::err);
  const auto& asked = chosen.maintenance;
  const auto is_plain = storage::is_one_backup(asked.restore_from)
                        && !asked.restore_until_ms && asked.history.empty();
  if (const auto why = objection_to_files(chosen, asked.restore_from))
    return complain(why->text, why->code);
  auto job = storage::store_restore::begin(chosen.node.data_dir);
  if (!job)
    return complain_of_restore(job.error());
  restore_command command{chosen, *std::move(job)};
  return is_plain ? command.from_one_backup() : command.from_moment();
}

} // namespace jindou::app
