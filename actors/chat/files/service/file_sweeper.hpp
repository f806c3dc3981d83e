#pragma once

#include "actors/chat/files/hold_sweep.hpp"
#include "actors/chat/files/service/file_deletion.hpp"
#include "actors/chat/files/use_recount.hpp"
#include "actors/services/supervision/service.hpp"

#include <chrono>
#include <cstdint>
#include <vector>

namespace jindou::actors {

/// Updates the `file_status` of the node. While the node leads Raft group 0, it
/// also deletes the files that no hold keeps.
class file_sweeper final : public service {
public:
  file_sweeper(service_context& context, file_sweeper_options options);

  waiting<void> run() override;
  waiting<void> finish() override;

private:
  using clock = service_context::clock;
  using phase = keyed::hold_phase;
  using holds = std::vector<file_hold>;

  waiting<void> look_for_uploads(bool is_last) const;
  waiting<void> turn();
  std::uint64_t cluster_ms() const;
  waiting<holds> due(phase in, std::uint64_t until,
                     std::uint64_t since = 0) const;
  waiting<bool> store(std::vector<sweep_finding> all);
  void fail(std::string why);
  waiting<void> read_pause() const;
  waiting<bool> count_files();
  void report_waiting(const holds& dead) const;
  waiting<void> recount_uses();
  holds may_end(holds all) const;
  waiting<holds> past_delay(std::uint64_t now);
  waiting<void> end_waits(std::uint64_t now);
  waiting<void> delete_files(holds dead);
  waiting<bool> is_paused() const;
  waiting<bool> delete_some(holds dead);

  service_context& context_;
  file_sweeper_options options_;
  hold_waits unsent_waits_;
  hold_waits delete_delays_;
  erased_holds erased_;
  released_holds released_;
  use_recount recount_;
  bool turn_failed_ = false;
  /// The failed deletions of this turn.
  int failures_ = 0;
  clock::duration retry_pause_{};
  clock::time_point retry_at_;
};

} // namespace jindou::actors
