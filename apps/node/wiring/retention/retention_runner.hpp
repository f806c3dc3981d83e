#pragma once

#include "actors/chat/push/service/push_sweep.hpp"
#include "actors/chat/streams/service/answer_sweep.hpp"
#include "actors/services/supervision/service.hpp"
#include "apps/node/wiring/retention/retention_options.hpp"
#include "messages/raft/raft_snapshot.hpp"
#include "storage/chat/history/retention/group_retention.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

namespace jindou::app {

/// Returns the highest log index that all members of `group` have stored and
/// applied. Returns 0 while one of them is absent or needs a snapshot. From
/// feature level 2 on, a member that has been absent for longer than `wait` is
/// ignored, because it can catch up from a snapshot. A member that this node
/// has never heard from has been absent for `uptime`.
raft::log_index held_by_all(const raft_snapshot& cluster, group_id group,
                            std::chrono::nanoseconds wait,
                            std::chrono::nanoseconds uptime);

/// Runs `storage::group_retention` for the groups that this node leads, and
/// erases removed data. The options `retention.rate` and
/// `retention.delete-rate` limit its speed. It also runs the sweeps of
/// `actors/chat/*/service`, and removes stale quotes.
class retention_runner final : public actors::service {
public:
  retention_runner(actors::service_context& context, retention_options options);

  actors::waiting<void> run() override;

private:
  using clock = std::chrono::steady_clock;

  struct group {
    group_id id = 0;
    storage::group_retention work;
    std::optional<clock::time_point> walked = {};
    /// The applied log index at which the group has had no stale quotes.
    std::optional<std::uint64_t> without_stale_quotes = {};
  };

  bool leads(const group& x) const;
  clock::duration look_interval() const;
  actors::waiting<clock::time_point> turn(clock::time_point due);
  actors::waiting<void> sweep_tables(clock::time_point now);
  actors::waiting<clock::time_point> remove_quotes();
  group* next_with(bool (storage::group_retention::*has_work)() const);
  void look(clock::time_point now);
  void log_pause(bool paused, clock::time_point now);
  actors::waiting<std::size_t> step(group& x);
  actors::waiting<result<void>>
  carry_out(group_id in, const std::vector<command::any>& all) const;
  void failed(group& x, const storage::error& why);
  storage::retention_terms terms_of(group_id id) const;

  actors::service_context& context_;
  retention_options options_;
  std::vector<group> groups_;
  std::size_t next_group_ = 0;
  std::uint8_t next_revocations_ = 0;
  clock::time_point next_report_sweep_;
  actors::push_sweep old_registrations_;
  actors::answer_sweep dead_answers_{context_, options_.counters};
  std::optional<clock::time_point> paused_since_;
  bool pause_logged_ = false;
  /// True if something has failed since the previous check began.
  bool has_failed_ = false;
  clock::time_point started_ = context_.now();
  /// The time of the next check. The first check is delayed by one interval, so
  /// that it does not run while the groups are starting.
  clock::time_point next_look_ = context_.now() + look_interval();
};

} // namespace jindou::app
