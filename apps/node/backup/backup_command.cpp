#include "apps/node/backup/backup_command.hpp"

#include "apps/node/backup/child_process.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <utility>

namespace jindou::app {

backup_command::backup_command(shared_options config)
    : config_(std::move(config)),
      output_path_(
        std::filesystem::path{config_->backup.dir}
        / ("node-" + std::to_string(config_->node.id) + "-command.log")) {
  // nop
}

void backup_command::start_if_due(
  const std::vector<storage::backup_series::listed>& all, std::int64_t now) {
  const auto given = config_->backup;
  const auto newest = std::ranges::find_if(all, [](const auto& x) {
    return x.state == "good" || x.state == "partial" || x.state == "unverified";
  });
  if (given.command.empty() || newest == all.end()
      || newest->state == "unverified" || !plan_.due(newest->begun, now))
    return;
  backup_ = *newest;
  child_command command{
    given.command, backup_.path,
    backup_variables(configs::own_environment(), backup_.path),
    std::chrono::duration_cast<std::chrono::milliseconds>(
      given.command_time_max)};
  // The output does not go to the log, because it can contain secrets.
  std::packaged_task run{
    [x = std::move(command), path = output_path_](const std::stop_token& stop) {
      auto res = run_child(x, stop);
      std::ofstream{path} << res.output;
      return res.failure;
    }};
  failure_ = run.get_future();
  thread_ = std::jthread{std::move(run)};
}

void backup_command::collect(std::int64_t now) {
  if (!is_running()
      || failure_.wait_for(std::chrono::seconds{0})
           != std::future_status::ready)
    return;
  plan_.ended(backup_.begun, now, failure_.get());
  if (plan_.failure().empty())
    spdlog::info("[backup-command-done] backup.command has succeeded for {}",
                 backup_.path);
  else
    spdlog::error("[backup-command-failed] {}. The node runs it again later.",
                  fault());
}

std::string backup_command::fault() const {
  if (plan_.failure().empty())
    return {};
  return "backup.command " + plan_.failure() + ". Its output is in "
         + output_path_;
}

} // namespace jindou::app
