#pragma once

#include "actors/node_api/call_loop.hpp"
#include "actors/services/notices/expected_changes.hpp"
#include "actors/services/notices/notice_schedule.hpp"
#include "actors/services/notices/notice_sender.hpp"

#include <atomic>
#include <cstddef>
#include <map>
#include <memory>
#include <thread>
#include <vector>

namespace jindou::actors {

/// Turns the changes that this node applies into notices for its own
/// connections. It has a thread of its own, and reads only local data, so the
/// applier and the other nodes never wait for it.
class notice_service {
public:
  /// Limits the changes that wait for the thread, and separately those in the
  /// schedule. Each takes about 200 bytes.
  static constexpr std::size_t changes_max = 200'000;

  notice_service(node_port& node, notice_ports ports);
  notice_service(const notice_service&) = delete;

  /// Returns the object that takes the changes. It may outlive the service.
  std::shared_ptr<chat_change_listener> listener() const;

  /// Other work that causes notices can run on the same thread.
  const call_loop& loop() const {
    return loop_;
  }

  /// An expected change gets no notice, if the user has no other connection
  /// here.
  void expect(const expected_changes::update& x) {
    expected_.apply(x);
  }

private:
  class inlet;

  bool is_known_to_all(const chat_change& x);
  void add(std::vector<chat_change> all);
  void start_senders();
  std::vector<chat_change> take_due();
  waiting<void> send_due();
  void plan_wake_up();

  notice_ports ports_;
  notice_schedule schedule_{changes_max};
  expected_changes expected_;
  /// The number of running calls of `send_due`.
  std::size_t senders_ = 0;
  bool wakes_up_ = false;
  call_loop loop_;
  std::shared_ptr<inlet> inlet_;
  // The thread comes last, so that it ends first.
  std::jthread thread_;
};

} // namespace jindou::actors
