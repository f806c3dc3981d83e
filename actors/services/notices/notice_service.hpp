#pragma once

#include "actors/services/node_load.hpp"
#include "actors/services/notices/crowd_schedule.hpp"
#include "actors/services/notices/expected_changes.hpp"
#include "actors/services/notices/notice_schedule.hpp"
#include "actors/services/notices/notice_sender.hpp"
#include "actors/services/supervision/service_host.hpp"

#include <cstddef>
#include <memory>
#include <optional>
#include <vector>

namespace jindou::actors {

/// Turns the changes that this node applies into notices for its own
/// connections. It reads only local data, and the applier and the other nodes
/// never wait for it.
class notice_service final : public service {
public:
  /// The schedules outlive a restart, because no store has what waits there.
  notice_service(service_context& context, notice_ports ports,
                 std::shared_ptr<notice_schedule> schedule,
                 std::shared_ptr<crowd_schedule> crowds);

  waiting<void> run() override;
  waiting<void> settle(settling& wait) override;

  void add(std::vector<chat_change> all);

  /// Takes the number of connections of this node that watch a group.
  void count_watchers(const std::string& group, std::uint32_t count);

  /// Takes the encoded `watcher_counts` of another node.
  void count_watchers_of(node_id node, byte_span counts);

  /// An expected change gets no notice, if the user has no other connection
  /// here.
  void expect(const expected_changes::update& x) {
    expected_.apply(x);
  }

private:
  bool is_known_to_all(const chat_change& x);
  void start_senders();
  std::vector<chat_change> take_due();
  waiting<void> send_due();
  void plan_wake_up();

  service_context& context_;
  notice_ports ports_;
  std::shared_ptr<notice_schedule> schedule_;
  std::shared_ptr<crowd_schedule> crowds_;
  /// The number of groups that have left `crowds_`.
  std::uint64_t crowds_taken_ = 0;
  expected_changes expected_;
  /// The number of running calls of `send_due`.
  std::size_t senders_ = 0;
  /// The number of notices that have left the schedule, and their batches.
  std::uint64_t taken_ = 0;
  open_work sending_;
  node_load load_;
  /// The time of the timer that counts.
  std::optional<notice_schedule::clock::time_point> wakes_at_;
};

service_handle<notice_service> add_notice_service(service_host& to,
                                                  const notice_ports& ports);

/// False if no user who is online here can get a notice of `x`.
bool may_concern(const session_table& online, const chat_change& x);

/// Passes those changes to the service that can have a receiver on this node.
/// Any thread may call it.
void pass_changes(const service_handle<notice_service>& to,
                  const notice_ports& ports, std::vector<chat_change> all);

} // namespace jindou::actors
