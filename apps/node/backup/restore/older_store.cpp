#include "apps/node/backup/restore/older_store.hpp"

#include "apps/node/backup/restore/source_survey.hpp"
#include "configs/src/command_line.hpp"
#include "messages/peers/peer_address.hpp"
#include "messages/text/visible_text.hpp"
#include "storage/backup/restore/held_store.hpp"
#include "storage/start/data_folder.hpp"

#include <spdlog/spdlog.h>

#include <chrono>
#include <future>
#include <thread>
#include <utility>
#include <vector>

namespace jindou::app {

namespace {

/// A listing takes a second or two. Clients wait meanwhile.
constexpr std::chrono::seconds start_comparison_time_max{10};

/// Each source has a thread, because nothing interrupts a folder that hangs.
source_survey survey_before_start(const option_values& x) {
  using clock = std::chrono::steady_clock;
  using outcome = result<storage::source_content, std::string>;
  const auto end = clock::now() + start_comparison_time_max;
  std::vector<std::pair<std::string, std::future<outcome>>> reads;
  for (auto& one :
       configured_source::all_of(x, [end] { return clock::now() >= end; })) {
    auto option = one.option();
    std::packaged_task<outcome()> read{[source = std::move(one)]() mutable {
      // Its connection must close first, because the process can end right
      // after.
      return configured_source{std::move(source)}.read(true);
    }};
    reads.emplace_back(std::move(option), read.get_future());
    std::thread{std::move(read)}.detach();
  }
  source_survey res;
  // A cancelled request needs a moment to end its thread.
  for (auto& [option, read] : reads)
    res.add(read.wait_until(end + std::chrono::seconds{1})
                == std::future_status::ready
              ? read.get()
              : "cannot compare with " + option + ": it does not respond");
  return res;
}

std::string advice_for_older_store(const storage::newest_history& newest,
                                   const option_values& x,
                                   const std::string& config_file) {
  const auto is_member = peer::configured_ids(x).size() > 1;
  const std::string alone = is_member ? " --alone" : "";
  auto res = "the store is older than its backups, because " + newest.text();
  if (is_member)
    res += ". If the cluster runs, use `member replace`. The following "
           "commands create a new cluster";
  if (newest.is_restorable)
    res += ". To restore the newer data, move " + visible(x.node.data_dir)
           + "/store.db* away, and run this with the node's user and options: "
           + advised_command(config_file,
                             "--restore-from " + newest.address + alone);
  return res + ". To keep the old state and give up the newer data, run: "
         + advised_command(config_file, "--keep-store" + alone);
}

} // namespace

result<void, start_error> check_store_age(const option_values& x,
                                          const std::string& config_file) {
  if (x.backup.dir.empty()
      || !storage::data_folder::unlocked(x.node.data_dir).has_store())
    return {};
  // The store comes last, because a running node can have this directory.
  const auto found = survey_before_start(x);
  const auto own = storage::read_store_of_node(x.node.data_dir);
  if (!own)
    return {}; // The start itself reports such a store.
  if (const auto newest = storage::newest_data(*own, found.sources);
      newest && newest->why != storage::history_lead::rival)
    return start_error{configs::exit_config,
                       advice_for_older_store(*newest, x, config_file)};
  for (const auto& text : found.failures)
    spdlog::warn("[backups-not-compared] the node starts, and checks later "
                 "whether its backups have newer data: {}",
                 text);
  return {};
}

} // namespace jindou::app
