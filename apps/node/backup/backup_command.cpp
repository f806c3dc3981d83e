#include "apps/node/backup/backup_command.hpp"

#include "apps/node/backup/backup_state.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <utility>

namespace jindou::app {

backup_command::backup_command(actors::service_context& context,
                               shared_options config)
    : context_(context),
      config_(std::move(config)),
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
  // A backup from before a restore has the state that the restore has undone.
  if (given.command.empty() || newest == all.end()
      || newest->state == "unverified" || newest->is_earlier_store
      || !plan_.due(newest->begun, now))
    return;
  child_command command{
    given.command, newest->path,
    backup_variables(configs::own_environment(), newest->path),
    std::chrono::duration_cast<std::chrono::milliseconds>(
      given.command_time_max)};
  read_backup_ = newest->path;
  context_.start(run(std::move(command), *newest));
}

actors::waiting<void>
backup_command::run(child_command command,
                    storage::backup_series::listed backup) {
  // The output does not go to the log, because it can contain secrets.
  auto job = [x = std::move(command),
              path = output_path_](const std::stop_token& stop) {
    auto res = run_child(x, stop);
    std::ofstream{path} << res.output;
    return res.failure;
  };
  auto failure = co_await context_.run_blocking(std::move(job));
  if (context_.stop_token().stop_requested())
    co_return; // The node has ended the command, which is no failure.
  read_backup_.clear();
  context_.wake();
  plan_.ended(backup.begun, backup_clock_s(), std::move(failure));
  if (plan_.failure().empty())
    spdlog::info("[backup-command-done] backup.command has succeeded for {}",
                 backup.path);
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
