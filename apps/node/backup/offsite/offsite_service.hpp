#pragma once

#include "actors/services/supervision/service.hpp"
#include "apps/node/backup/backup_status.hpp"
#include "apps/node/backup/offsite/running_chain.hpp"
#include "apps/node/backup/safe_time.hpp"
#include "apps/node/wiring/retention/age_clock.hpp"
#include "storage/backup/offsite/format/settings.hpp"
#include "storage/backup/offsite/upload/chain_start.hpp"

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace jindou::app::offsite {

struct offsite_parts {
  shared_options config;
  storage::offsite::offsite_access access;
  std::string data_uuid;
  storage::offsite::settings_paths settings;
  std::shared_ptr<backup_status> backups;
  std::shared_ptr<age_clock> clock;
  storage::backup_log::restore_note restored;
};

/// The failures of one lane, and the pauses between its attempts. Pure.
struct lane_failures {
  std::chrono::seconds pause_max;
  unsigned count = 0;
  /// The last one in words, or "" after a success.
  std::string text = {};

  /// Progress makes the next pause short again.
  void note(const storage::result<void>& done, bool has_progress = false);

  std::chrono::seconds pause() const;
};

/// The service `offsite`. Its lanes each have a connection and run one blocking
/// job at a time: the log, the users' files, the bases, and the store itself.
class offsite_service final : public actors::service {
public:
  offsite_service(actors::service_context& context, offsite_parts parts);

  actors::waiting<void> run() override;
  actors::waiting<void> finish() override;

private:
  struct log_lane;
  using clock = actors::service_context::clock;

  static constexpr std::chrono::milliseconds poll_interval{500};

  actors::waiting<storage::result<void>> step_log();
  actors::waiting<storage::result<void>> upload_ended_history();
  actors::waiting<storage::result<void>> begin_run();
  actors::waiting<storage::result<void>> copy_settings();
  actors::waiting<storage::result<void>>
  open_chain(storage::log_progress durable);
  actors::waiting<storage::result<void>>
  upload_log(std::optional<storage::log_progress> durable);
  actors::waiting<void> run_files();
  actors::waiting<storage::result<void>>
  upload_files(std::shared_ptr<running_chain> of);
  actors::waiting<storage::result<void>> upload_last_files() const;
  actors::waiting<void> run_bases();
  void pass_requests(running_chain& to) const;
  void end_round(const storage::result<void>& done,
                 const std::string& settings);
  actors::waiting<void> run_store_maintenance();
  actors::waiting<void> run_reports();
  void adopt(storage::offsite::started_chain x, const std::string& history);
  void end_chain(const std::string& loss, std::uint64_t next_segment);
  storage::offsite::local_history local_history_of(const std::string& id) const;
  storage::offsite::maintenance_facts facts_of(const running_chain& x);
  std::vector<std::string> file_folders() const;
  std::string failure_text() const;
  std::string pause_text() const;
  void note(lane_failures& lane, const storage::result<void>& done,
            bool has_progress = false);
  void note_damage(const std::string& text);
  void publish();

  actors::service_context& context_;
  offsite_parts parts_;
  std::shared_ptr<log_lane> lane_;
  clock::time_point begun_ = context_.now();
  std::optional<storage::offsite::run_id> run_;
  std::shared_ptr<running_chain> chain_;
  /// Only the first chain of a run can be that of an earlier run.
  bool may_continue_ = true;
  /// After a loss in a history, a new chain begins at this segment or later.
  storage::log_start usable_from_;
  /// The newest local backup, and when the service has first seen it.
  storage::offsite::local_base newest_;
  bool is_log_busy_ = false;
  clock::time_point log_due_, settings_due_;
  lane_failures log_failures_{std::chrono::seconds{10}};
  lane_failures file_failures_{std::chrono::seconds{60}};
  lane_failures base_failures_{std::chrono::minutes{2}};
  lane_failures store_failures_{std::chrono::seconds{30}};
  /// The losses since the copy was last sound.
  lane_failures repairs_{std::chrono::minutes{15}};
  bool has_failure_ = false;
  std::set<std::string> damaged_;
  /// The name of the last settings in the copy, or "" if it lacks them.
  std::string settings_name_;
  clock::time_point bases_due_;
  safe_time_check safe_time_;
  actors::inspection::offsite_report report_;
};

} // namespace jindou::app::offsite
