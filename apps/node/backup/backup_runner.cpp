#include "apps/node/backup/backup_runner.hpp"

#include "apps/node/start/start_deadline.hpp"
#include "messages/system/time.hpp"
#include "storage/backup/base/running_backup.hpp"

#include <spdlog/spdlog.h>

#include <chrono>
#include <utility>

namespace jindou::app {

namespace {

/// An erasure takes 10 to 20 seconds. A large backlog of retention can take
/// hours, and must not prevent backups.
constexpr std::chrono::seconds erasure_wait_max{60};
constexpr std::chrono::milliseconds erasure_check_interval{100};

constexpr std::chrono::seconds segment_wait_max{10};
constexpr std::chrono::milliseconds segment_check_interval{20};

} // namespace

backup_runner::backup_runner(actors::service_context& context,
                             backup_parts parts)
    : context_(context), parts_(std::move(parts)) {
  context_.set_backlog(0);
}

actors::waiting<void> backup_runner::remove_interrupted() {
  auto job = [data_dir = parts_.config->node.data_dir](const std::stop_token&) {
    if (const auto dir = storage::remove_interrupted_backup(data_dir);
        !dir.empty())
      spdlog::warn("[backup-interrupted] the node ended during a backup into "
                   "{}, and has now removed that incomplete copy",
                   dir);
  };
  co_await context_.run_blocking(std::move(job));
  has_removed_interrupted_ = true;
}

std::string backup_runner::start(const std::string& dir, end_handler then) {
  if (dir.empty() || dir[0] != '/')
    return "dir must be an absolute path of the node";
  if (context_.stop_token().stop_requested())
    return "the node stops";
  if (const auto last = parts_.status->state(); last.is_under_way())
    return "a backup into " + last.dir + " is under way";
  auto job = std::make_shared<backup_job>(parts_, dir, static_cast<bool>(then));
  context_.set_backlog(1);
  context_.start(run(std::move(job), std::move(then)));
  return {};
}

actors::waiting<void> backup_runner::run(std::shared_ptr<backup_job> job,
                                         end_handler then) {
  while (!has_removed_interrupted_)
    co_await context_.sleep_for(std::chrono::milliseconds{10});
  auto prepare = [job](const std::stop_token&) { return job->prepare(); };
  if (co_await context_.run_blocking(std::move(prepare))) {
    // Without a majority the copy is made all the same: it is how the last
    // member of a cluster goes on alone.
    if (co_await catch_up())
      co_await await_erasure();
    else
      job->note_behind();
    if (then && parts_.log)
      job->continue_with(co_await begin_segment());
    auto make = [job](std::stop_token stop) { job->run(std::move(stop)); };
    co_await context_.run_blocking(std::move(make));
  }
  if (job->state().at == backup_state::step::failed)
    context_.note_error("a backup failed: " + job->state().why);
  context_.set_backlog(is_busy() ? 1 : 0);
  if (then)
    then(job->state());
  context_.wake();
}

/// Waits for all that the cluster has acknowledged.
actors::waiting<bool> backup_runner::catch_up() const {
  auto call = context_.call(start_step_max);
  const auto groups = actors::all_groups(call);
  const auto done = co_await call.catch_up(groups);
  co_return static_cast<bool>(done);
}

/// With a new segment, the earlier log goes together with the earlier backups.
/// If the wait ends first, the present segment also continues this backup.
actors::waiting<storage::log_start> backup_runner::begin_segment() const {
  const auto asked = ++parts_.log->segments_asked;
  const auto deadline = context_.now() + segment_wait_max;
  while (parts_.log->segments_begun < asked && context_.now() < deadline)
    co_await context_.sleep_for(segment_check_interval);
  auto now = parts_.status->log();
  co_return storage::log_start{std::move(now.history), now.segment};
}

/// A member that was absent still has text that the others have erased. Its
/// missed scheduled backup is due at once, and would keep that text.
actors::waiting<void> backup_runner::await_erasure() const {
  if (!parts_.is_erased)
    co_return;
  const auto check = [f = parts_.is_erased,
                      began = static_cast<std::int64_t>(machine_clock_ms())](
                       const std::stop_token&) { return f(began); };
  const auto deadline = context_.now() + erasure_wait_max;
  while (context_.now() < deadline) {
    auto job = check;
    if (co_await context_.run_blocking(std::move(job)))
      co_return;
    co_await context_.sleep_for(erasure_check_interval);
  }
  spdlog::info("[backup-before-erasure] the node is still erasing "
               "removed data, so this backup can contain some of it");
}

} // namespace jindou::app
