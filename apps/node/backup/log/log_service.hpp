#pragma once

#include "actors/services/supervision/service.hpp"
#include "apps/node/backup/backup_status.hpp"
#include "apps/node/backup/log/log_inlet.hpp"
#include "apps/node/backup/log/log_space.hpp"
#include "apps/node/backup/safe_time.hpp"
#include "messages/chat/files/file_status.hpp"
#include "storage/backup/log/log_keeper.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace jindou::app {

/// The parts of the node that the backup log uses. They outlive its service.
struct log_parts {
  std::shared_ptr<log_inlet> inlet;
  /// Only one job at a time uses it.
  std::shared_ptr<storage::backup_log::log_keeper> keeper;
  std::shared_ptr<backup_status> status;
  std::shared_ptr<file_status> files;
  log_space space;
  /// Returns `member_list::origin`, or "". It is null on a single node.
  std::function<std::string()> cluster_origin = {};
};

/// The service of the backup log. It writes the committed entries and the new
/// files to `backup.dir`, and publishes how far they are durable. The disk work
/// is done in blocking jobs, for which no message waits.
class log_service final : public actors::service {
public:
  log_service(actors::service_context& context, log_parts parts);

  actors::waiting<void> run() override;
  actors::waiting<void> finish() override;

private:
  using clock = actors::service_context::clock;

  bool is_write_due() const;
  std::uint64_t complete_ms() const;
  storage::backup_log::log_keeper::request
  request_at(std::uint64_t now_ms) const;
  actors::waiting<void> confirm_entries();
  actors::waiting<void> write(bool is_last);
  actors::waiting<void> stage_files();
  actors::waiting<bool> stage_some_files();
  actors::waiting<void> watch_copy();
  void note_fault(std::string& kept, std::string fault);
  void publish();

  actors::service_context& context_;
  log_parts parts_;
  storage::log_progress progress_;
  /// The files for the next write.
  std::vector<storage::backup_log::staged_file> staged_;
  /// No file that has arrived by this time waits in the inlet.
  std::uint64_t staged_until_ms_ = 0;
  safe_time_check safe_time_;
  storage::backup_log::absence_watch absences_;
  /// Those of the last write.
  std::vector<storage::backup_log::absence> written_absences_;
  std::string entry_fault_;
  std::string file_fault_;
  /// When the last write has begun.
  clock::time_point written_ = {};
  bool is_writing_ = false;
  bool is_staging_ = false;
  bool is_finishing_ = false;
};

} // namespace jindou::app
