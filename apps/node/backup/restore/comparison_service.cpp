#include "apps/node/backup/restore/comparison_service.hpp"

#include "actors/inspection/alerts/alert_table.hpp"
#include "actors/services/supervision/service.hpp"
#include "apps/node/backup/restore/source_survey.hpp"
#include "messages/system/time.hpp"
#include "storage/backup/offsite/errors.hpp"
#include "storage/backup/restore/held_store.hpp"

#include <spdlog/spdlog.h>

#include <atomic>
#include <chrono>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace jindou::app {

namespace {

/// The service `offsite` lists the copy as often.
constexpr std::uint64_t comparison_interval_ms = 300'000;
constexpr std::uint64_t comparison_retry_ms = 30'000;
constexpr std::chrono::seconds comparison_poll_interval{1};

/// Says which history the node lacks, or is "". Any thread may read it.
using backup_conflict = std::atomic<std::shared_ptr<const std::string>>;

/// The blocking job of the service.
struct comparison_round {
  std::string data_dir;
  std::vector<configured_source> sources;
  /// A source that cannot be read keeps its last content, and so its alert.
  std::vector<storage::source_content> contents
    = std::vector<storage::source_content>(sources.size());
  std::string conflict = {};
  std::string failure = {};

  /// The store comes last, so that it has all that the node itself has written.
  void run() {
    failure.clear();
    for (std::size_t i = 0; i < sources.size(); ++i)
      if (auto read = sources[i].read(true))
        contents[i] = *std::move(read);
      else
        failure = read.error();
    const auto own = storage::read_store_of_node(data_dir);
    if (!own) {
      failure = storage::offsite::text_of(own.error());
      return;
    }
    const auto newest = storage::newest_data(*own, contents);
    conflict = newest ? newest->text() : "";
  }
};

class comparison_service final : public actors::service {
public:
  comparison_service(actors::service_context& context, comparison_parts parts,
                     std::shared_ptr<backup_conflict> conflict)
      : context_(context),
        parts_(std::move(parts)),
        conflict_(std::move(conflict)),
        round_(std::make_shared<comparison_round>(
          comparison_round{parts_.config->node.data_dir,
                           configured_source::all_of(
                             *parts_.config, [stop = context.stop_token()] {
                               return stop.stop_requested();
                             })})) {
    // nop
  }

  actors::waiting<void> run() override {
    while (!context_.stop_token().stop_requested()) {
      if (is_due())
        co_await compare();
      co_await context_.sleep_for(comparison_poll_interval);
    }
  }

private:
  /// Only the node's own history says which others it has superseded.
  bool is_due() const {
    const auto history = parts_.backups->log().history;
    const auto now_ms = machine_clock_ms();
    const auto pause_ms
      = round_->failure.empty() ? comparison_interval_ms : comparison_retry_ms;
    return !history.empty()
           && (history != history_ || now_ms < compared_ms_
               || now_ms >= compared_ms_ + pause_ms);
  }

  actors::waiting<void> compare() {
    history_ = parts_.backups->log().history;
    compared_ms_ = machine_clock_ms();
    auto job = [x = round_](const std::stop_token&) { x->run(); };
    co_await context_.run_blocking(std::move(job));
    const auto& text = round_->conflict;
    const auto before
      = conflict_->exchange(std::make_shared<const std::string>(text));
    if (before->empty() && !text.empty())
      spdlog::warn("[backup-conflict] the backups have data of this service "
                   "that the node lacks: {}",
                   text);
    if (round_->failure.empty())
      context_.note_success();
    else if (!context_.stop_token().stop_requested())
      context_.note_error(round_->failure);
  }

  actors::service_context& context_;
  comparison_parts parts_;
  std::shared_ptr<backup_conflict> conflict_;
  std::shared_ptr<comparison_round> round_;
  /// The history that the node wrote at the last round.
  std::string history_;
  std::uint64_t compared_ms_ = 0;
};

} // namespace

void watch_backups(actors::service_host& to, actors::inspection::watch& alerts,
                   metrics& stats, comparison_parts parts) {
  namespace inspection = actors::inspection;
  const auto conflict
    = std::make_shared<backup_conflict>(std::make_shared<const std::string>());
  to.add<comparison_service>(actors::service_id::backup_comparison,
                             std::move(parts), conflict);
  alerts.add_rules([conflict] {
    std::vector<inspection::alert> res;
    if (const auto text = conflict->load(); !text->empty())
      res.push_back(
        {inspection::alert_rows::backup_conflict.name, "backup", *text});
    return res;
  });
  stats.gauge("jindou_backup_conflict",
              "1 if backup.dir or backup.url has a history of this service "
              "that the node lacks. Otherwise 0.",
              "", [conflict] { return conflict->load()->empty() ? 0.0 : 1.0; });
}

} // namespace jindou::app
