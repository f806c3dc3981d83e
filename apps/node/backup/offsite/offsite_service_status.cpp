// How the `offsite_service` watches its store, and what it reports.

#include "apps/node/backup/offsite/offsite_service.hpp"
#include "messages/system/time.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <chrono>
#include <utility>

namespace jindou::app::offsite {

namespace {

constexpr std::chrono::seconds store_look_interval{10};

/// A network folder has no time limit. A piece of 16 MiB must fit into this.
constexpr std::chrono::seconds folder_silence_max{30};

} // namespace

void lane_failures::note(const storage::result<void>& done, bool has_progress) {
  count = (has_progress ? 0 : count) + 1;
  count = done ? 0 : count;
  text = done ? "" : storage::offsite::text_of(done.error());
}

std::chrono::seconds lane_failures::pause() const {
  return std::min(std::chrono::seconds{1U << std::min(count, 16U)} / 2,
                  pause_max);
}

actors::waiting<void> offsite_service::run_store_maintenance() {
  const std::shared_ptr store = parts_.access.open_store(
    [stop = context_.stop_token()] { return stop.stop_requested(); });
  while (!context_.stop_token().stop_requested()) {
    std::vector<std::string> own;
    if (chain_ && chain_->maintenance.is_sound() && pause_text().empty())
      own
        = {std::string{storage::offsite::history_root} + parts_.data_uuid + '/',
           storage::offsite::user_files::folder_of(parts_.data_uuid)};
    auto job
      = [store, own](const std::stop_token&) { return store->maintain(own); };
    note(store_failures_, co_await context_.run_blocking(std::move(job)));
    co_await context_.sleep_for(
      std::max(store_look_interval, store_failures_.pause()));
  }
}

/// It runs no job, so it also reports when all lanes hang.
actors::waiting<void> offsite_service::run_reports() {
  while (!context_.stop_token().stop_requested()) {
    publish();
    co_await context_.sleep_for(std::chrono::seconds{2});
  }
}

void offsite_service::note(lane_failures& lane,
                           const storage::result<void>& done,
                           bool has_progress) {
  if (context_.stop_token().stop_requested())
    return;
  // The end of an outage also ends the long pause of the bases.
  if (done && &lane == &log_failures_ && lane.count > 0)
    bases_due_ = {};
  lane.note(done, has_progress);
  publish();
  if (!done)
    context_.note_error(lane.text);
  else if (!report_.is_failing)
    context_.note_success();
}

void offsite_service::note_damage(const std::string& text) {
  report_.damage_ms = machine_clock_ms();
  // The first cause explains the losses that follow from it.
  if (!repairs_.text.empty())
    return;
  spdlog::warn("[offsite-damaged] the off-site copy is incomplete, the node "
               "repairs it: {}",
               text);
  report_.damage = text;
  repairs_.text = text + ". The node repairs the copy";
  context_.note_error(text);
}

std::string offsite_service::failure_text() const {
  if (parts_.access.watch->hangs_since(clock::now() - folder_silence_max))
    return "the folder " + parts_.access.folder
           + " does not respond. Check its disk or its server";
  for (const auto* lane :
       {&log_failures_, &file_failures_, &base_failures_, &store_failures_})
    if (!lane->text.empty())
      return lane->text;
  return {};
}

std::string offsite_service::pause_text() const {
  if (parts_.backups->log().pauses_deletions)
    return "the node deletes nothing, because its data directory is a copy. If "
           "the original is gone, run `files resume`";
  if (chain_ && chain_->maintenance.has_second_writer)
    return "the node deletes nothing, because another node has written with "
           "the identity of its data directory. Stop that node, and remove its "
           "history";
  if (report_.oldest_ms != 0
      && report_.oldest_ms + storage::offsite::history_age_max_ms
           < machine_clock_ms()
      && parts_.clock->confirmed() == 0
      && parts_.clock->steady_ms() < storage::offsite::history_kept_ms)
    return "the node deletes nothing old, because " + parts_.clock->advice();
  return {};
}

void offsite_service::publish() {
  const auto failure = failure_text();
  if (!failure.empty() && !has_failure_)
    spdlog::error("[offsite-failed] cannot write the off-site copy, the node "
                  "tries again: {}",
                  failure);
  if (failure.empty() && has_failure_)
    spdlog::info("[offsite-recovered] the node writes the off-site copy again");
  has_failure_ = !failure.empty();
  report_.problem = has_failure_ ? failure : repairs_.text;
  report_.is_failing = !report_.problem.empty();
  report_.state = "waiting";
  report_.files_waiting = 0;
  if (chain_)
    chain_->describe(report_);
  report_.until_ms = safe_time_.checked(report_.until_ms, machine_clock_ms());
  if (report_.is_failing)
    report_.state = "failed";
  else
    report_.problem = pause_text();
  report_.is_on_disk_of_store = parts_.access.watch->is_on_disk_of_store;
  report_.keeps_versions = parts_.access.watch->keeps_versions;
  context_.set_backlog(report_.files_waiting);
  parts_.backups->publish(report_);
}

} // namespace jindou::app::offsite
