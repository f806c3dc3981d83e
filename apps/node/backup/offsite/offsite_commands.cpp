#include "apps/node/backup/offsite/offsite_commands.hpp"

#include "apps/node/backup/offsite/offsite_options.hpp"
#include "configs/src/command_line.hpp"
#include "messages/basics/try.hpp"
#include "messages/text/visible_text.hpp"
#include "storage/backup/base/copy_manifest.hpp"
#include "storage/backup/offsite/upload/removal.hpp"
#include "storage/plain_file.hpp"

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <unistd.h>

namespace jindou::app::offsite {

namespace {

int offsite_failure(int code, const std::string& text) {
  return configs::finish({code, "jindou-node: " + visible(text) + '\n'});
}

storage::result<void> write_key_file(const std::string& path) {
  TRY(key, storage::offsite::new_age_key());
  TRY(file, storage::plain_file::open(path, storage::plain_file::mode::create));
  auto done = file.write(as_bytes(storage::offsite::key_file_text(key)));
  if (done)
    done = file.sync();
  if (std::error_code code; done)
    done = storage::sync_folder(
      std::filesystem::absolute(path, code).parent_path());
  if (!done)
    ::unlink(path.c_str());
  return done;
}

/// Returns the history of the node's newest scheduled backup, or 0.
std::uint64_t current_history(const option_values& x) {
  storage::copy_manifest newest;
  const auto prefix = "node-" + std::to_string(x.node.id) + '-';
  std::error_code code;
  for (std::filesystem::directory_iterator i{x.backup.dir, code};
       !code && i != end(i); i.increment(code))
    if (const auto found = storage::read_manifest(i->path());
        found && found->made > newest.made
        && i->path().filename().native().starts_with(prefix))
      newest = *found;
  return storage::offsite::id_in(newest.log.history);
}

} // namespace

int make_backup_key(const configs::options& chosen) {
  const auto& path = chosen.maintenance.make_backup_key;
  const auto done = write_key_file(path);
  if (!done && done.error().os_errno == EEXIST)
    return offsite_failure(configs::exit_failed,
                           path
                             + " exists already. Backups may need that key, so "
                               "this command never overwrites a file");
  if (!done)
    return offsite_failure(configs::exit_disk,
                           storage::offsite::text_of(done.error()));
  return configs::finish(
    {configs::exit_ok,
     "wrote a new key to " + visible(path)
       + "\nName this file in backup.key-file. The node's user must be able to "
         "read it.\nKeep a copy on another machine, such as in a password "
         "manager. Nobody can restore the off-site copy without it.\n"});
}

int remove_history(const configs::options& chosen) {
  if (chosen.backup.url.empty())
    return offsite_failure(configs::exit_config,
                           "--remove-history needs the option backup.url");
  const auto access = access_to(chosen.backup.url, chosen);
  if (!access)
    return offsite_failure(configs::exit_config,
                           storage::offsite::text_of(access.error()));
  storage::offsite::archive in{*access};
  const auto all = in.history();
  if (!all)
    return offsite_failure(configs::exit_disk,
                           storage::offsite::text_of(all.error()));
  const auto& name = chosen.maintenance.remove_history;
  const auto plan = storage::offsite::removal_of(
    name, *all, current_history(chosen), in.now_ms());
  if (!plan)
    return offsite_failure(configs::exit_failed, plan.error());
  if (const auto done = storage::offsite::carry_out(in, *plan); !done)
    return offsite_failure(
      configs::exit_disk,
      storage::offsite::text_of(done.error())
        + ". To remove the rest, repeat the command"
        + (plan->is_whole ? " with the name " + plan->data_uuid : ""));
  const auto* const rest
    = access->watch->keeps_versions
        ? "The bucket keeps its old versions, with their erased text, because "
          "the access key may not delete them.\n"
        : "";
  return configs::finish(
    {configs::exit_ok,
     "removed the history " + name + " from the off-site copy\n" + rest});
}

} // namespace jindou::app::offsite
