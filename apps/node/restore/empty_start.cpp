#include "apps/node/restore/empty_start.hpp"

#include "apps/node/offsite/format/archive.hpp"
#include "apps/node/restore/local_source.hpp"
#include "configs/src/command_line.hpp"
#include "messages/basics/visible_text.hpp"
#include "messages/peers/peer_address.hpp"
#include "storage/backup_log/stored_entries.hpp"
#include "storage/start/data_folder.hpp"
#include "storage/start/start_rows.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <optional>
#include <thread>
#include <utility>

namespace jindou::app {

namespace {

constexpr std::chrono::seconds backup_listing_pause{5};

/// Returns the UUID of a store to which nobody has written, or "" if there is
/// no store. Returns nothing for any other directory. The start itself reports
/// a store that is lost, corrupt or being restored.
std::optional<std::string> uuid_of_empty_store(const std::string& data_dir) {
  const auto folder = storage::data_folder::unlocked(data_dir);
  if (std::error_code code;
      std::filesystem::exists(folder.restoring_path(), code))
    return std::nullopt;
  if (!folder.has_store())
    return folder.sign().empty() ? std::optional{std::string{}} : std::nullopt;
  auto db = storage::connection::open(
    {.path = folder.store_path(), .read_only = true});
  storage::start_report found;
  if (!db || !storage::read_identity(*db, found) || !found.origin_uuid.empty()
      || !storage::read_member_list(*db, found) || found.members)
    return std::nullopt;
  const auto is_used = storage::backup_log::has_user_data(*db);
  return is_used && !*is_used ? std::optional{found.data_uuid} : std::nullopt;
}

/// These two return true if the place has backups, but none of this store.
storage::result<bool> has_foreign_backups(const option_values& x,
                                          const std::string& own) {
  auto all = local_source{x.backup.dir}.find_bases();
  if (!all)
    return all.error().what == storage::fault::not_found
             ? storage::result<bool>{false}
             : all.error();
  std::erase_if(*all,
                [&x](const auto& base) { return base.node != x.node.id; });
  return !all->empty()
         && std::ranges::count(*all, own, &local_source::base::data_uuid) == 0;
}

storage::result<bool> has_foreign_copy(const option_values& x,
                                       const std::string& own) {
  const auto access = offsite::access_to(x.backup.url, x);
  const auto all = access ? offsite::archive{access->for_node("")}.history()
                          : access.error();
  if (!all)
    return all.error().what == storage::fault::foreign
             ? storage::result<bool>{true}
             : all.error();
  // The pieces or the log of a base that has lost its manifest are data too.
  auto is_foreign = false;
  for (const auto& object : *all) {
    if (object.as<offsite::settings_copy>() != nullptr)
      continue;
    if (object.run.data_uuid == own)
      return false;
    is_foreign = true;
  }
  return is_foreign;
}

/// Asks `look` until it has an answer. A signal ends the process meanwhile.
bool await_listing(const char* option, const auto& look) {
  for (std::string last;; std::this_thread::sleep_for(backup_listing_pause)) {
    const auto found = look();
    if (found)
      return *found;
    const auto text = visible(offsite::text_of(found.error()));
    if (std::exchange(last, text) != text)
      spdlog::error(
        "[backups-not-listed] the store is empty, so the node waits "
        "until it can see whether {} has data to restore: {}",
        option, text);
  }
}

std::string advice_for_empty_store(const option_values& x, bool is_offsite,
                                   const std::string& config_file,
                                   bool has_store) {
  const auto* option = is_offsite ? "backup.url" : "backup.dir";
  return fmt::format(
    "the store is empty, but {0} has the backups of another store. To restore "
    "them, {1}run this with the node's user and options: jindou-node "
    "{2}--restore-from {3}. To begin without that data, set {0} to another "
    "folder",
    option,
    has_store ? "move " + x.node.data_dir + "/store.db* away, and " : "",
    config_file.empty() ? "" : "--config-file=" + config_file + ' ',
    is_offsite ? x.backup.url : x.backup.dir);
}

} // namespace

result<bool, start_error> check_empty_start(const option_values& x,
                                            const std::string& config_file) {
  const auto members = peer::configured_ids(x);
  if (x.backup.dir.empty()
      || (!members.empty() && members.front() != x.node.id))
    return true;
  const auto own = uuid_of_empty_store(x.node.data_dir);
  if (!own)
    return true;
  // The local backups come first, because they can have a few more seconds.
  const auto is_local
    = await_listing("backup.dir", [&] { return has_foreign_backups(x, *own); });
  if (!is_local && (x.backup.url.empty() || !await_listing("backup.url", [&] {
                      return has_foreign_copy(x, *own);
                    })))
    return true;
  const auto advice = visible(advice_for_empty_store(
    x, !is_local, config_file, !own->empty() || members.size() > 1));
  if (members.size() <= 1)
    return start_error{configs::exit_config, advice};
  spdlog::warn(
    "[bootstrap-withheld] this node can join its cluster, but begins "
    "no new one. If all members are empty: {}",
    advice);
  return false;
}

} // namespace jindou::app
