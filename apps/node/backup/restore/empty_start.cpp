#include "apps/node/backup/restore/empty_start.hpp"

#include "apps/node/backup/offsite/offsite_options.hpp"
#include "apps/node/backup/restore/source_survey.hpp"
#include "configs/src/command_line.hpp"
#include "messages/peers/peer_address.hpp"
#include "messages/text/visible_text.hpp"
#include "storage/backup/log/stored_entries.hpp"
#include "storage/backup/offsite/format/archive.hpp"
#include "storage/backup/restore/sources/local_source.hpp"
#include "storage/start/data_folder.hpp"
#include "storage/start/start_rows.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <filesystem>
#include <memory>
#include <optional>
#include <stop_token>
#include <thread>
#include <utility>

namespace jindou::app {

namespace {

constexpr std::chrono::milliseconds backup_listing_pause{5'000};
constexpr std::chrono::milliseconds stop_poll_interval{50};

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
  auto all = storage::local_source{x.backup.dir}.find_bases();
  if (!all)
    return all.error().what == storage::fault::not_found
             ? storage::result<bool>{false}
             : all.error();
  std::erase_if(*all,
                [&x](const auto& base) { return base.node != x.node.id; });
  return !all->empty()
         && std::ranges::count(*all, own,
                               &storage::local_source::base::data_uuid)
              == 0;
}

storage::result<bool> has_foreign_copy(const option_values& x,
                                       const std::string& own,
                                       const std::stop_token& stop) {
  const auto is_cancelled = [&stop] { return stop.stop_requested(); };
  const auto access = offsite::access_to(x.backup.url, x);
  const auto all
    = access ? storage::offsite::archive{access->for_node(""), is_cancelled}
                 .history()
             : access.error();
  if (!all)
    return all.error().what == storage::fault::foreign
             ? storage::result<bool>{true}
             : all.error();
  // The pieces or the log of a base that has lost its manifest are data too.
  auto is_foreign = false;
  for (const auto& object : *all) {
    if (object.as<storage::offsite::settings_copy>() != nullptr)
      continue;
    if (object.run.data_uuid == own)
      return false;
    is_foreign = true;
  }
  return is_foreign;
}

/// Asks `look` until it has an answer. A stop counts as "yes".
bool await_listing(const char* option, const std::stop_token& stop,
                   const auto& look) {
  for (std::string last;;) {
    const auto found = look();
    if (found || stop.stop_requested())
      return !found || *found;
    const auto text = visible(storage::offsite::text_of(found.error()));
    if (std::exchange(last, text) != text)
      spdlog::error("[backups-not-listed] the store is empty, so the node "
                    "begins no new service until it can see whether {} has "
                    "data to restore: {}",
                    option, text);
    for (auto left = backup_listing_pause;
         left.count() > 0 && !stop.stop_requested(); left -= stop_poll_interval)
      std::this_thread::sleep_for(stop_poll_interval);
  }
}

/// `is_offsite` says which source has objected. The other one can be newer.
std::string advice_for_empty_store(const option_values& x, bool is_offsite,
                                   const std::string& config_file,
                                   const std::string& own,
                                   const std::stop_token& stop) {
  source_survey found;
  for (auto& one :
       configured_source::all_of(x, [&stop] { return stop.stop_requested(); }))
    found.add(one.read(true));
  for (auto& source : found.sources)
    std::erase_if(source.spans,
                  [&own](const auto& span) { return span.data_uuid == own; });
  const auto* option = is_offsite ? "backup.url" : "backup.dir";
  auto address = is_offsite ? x.backup.url : x.backup.dir;
  std::string details;
  if (const auto newest = storage::newest_data(std::nullopt, found.sources)) {
    address = newest->address;
    details = ". " + newest->text();
  }
  for (const auto& text : found.failures)
    details += ". The node " + text;
  const auto has_store = !own.empty() || peer::configured_ids(x).size() > 1;
  return fmt::format(
    "the store is empty, but {0} has the backups of another store{1}. To "
    "restore, {2}run this with the node's user and options: {3}. To begin "
    "without that data, set {0} to another folder",
    option, details,
    has_store ? "move " + x.node.data_dir + "/store.db* away, and " : "",
    advised_command(config_file, "--restore-from " + address));
}

/// Returns the advice, or "" if no backup has another store.
std::string objection_to_empty_store(const option_values& x,
                                     const std::string& own,
                                     const std::string& config_file,
                                     const std::stop_token& stop) {
  const auto is_local = await_listing(
    "backup.dir", stop, [&] { return has_foreign_backups(x, own); });
  const auto in_copy = [&] { return has_foreign_copy(x, own, stop); };
  if (!is_local
      && (x.backup.url.empty() || !await_listing("backup.url", stop, in_copy)))
    return {};
  return visible(advice_for_empty_store(x, !is_local, config_file, own, stop));
}

/// Looks at the backups beside the running member.
std::function<bool()> bootstrap_permit(const shared_options& config,
                                       const std::string& own,
                                       const std::string& config_file) {
  struct permit {
    std::atomic<bool> is_given = false;
    std::jthread search;
  };
  const auto res = std::make_shared<permit>();
  res->search = std::jthread{[&is_given = res->is_given, config, own,
                              config_file](const std::stop_token& stop) {
    const auto advice
      = objection_to_empty_store(*config, own, config_file, stop);
    is_given = advice.empty();
    if (!is_given && !stop.stop_requested())
      spdlog::warn("[bootstrap-withheld] this node can join its cluster, but "
                   "begins no new one. If all members are empty: {}",
                   advice);
  }};
  return [res] { return res->is_given.load(); };
}

} // namespace

result<std::function<bool()>, start_error>
check_empty_start(const shared_options& config,
                  const std::string& config_file) {
  const option_values& x = *config;
  const auto members = peer::configured_ids(x);
  const auto may_begin = members.empty() || members.front() == x.node.id;
  const auto own = may_begin && !x.backup.dir.empty()
                     ? uuid_of_empty_store(x.node.data_dir)
                     : std::nullopt;
  if (own && members.size() > 1)
    return bootstrap_permit(config, *own, config_file);
  // A signal ends the process during this wait.
  if (auto advice
      = own ? objection_to_empty_store(x, *own, config_file, {}) : "";
      !advice.empty())
    return start_error{configs::exit_config, std::move(advice)};
  return std::function<bool()>{};
}

} // namespace jindou::app
