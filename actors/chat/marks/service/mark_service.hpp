#pragma once

#include "actors/chat/marks/service/mark_effects.hpp"
#include "actors/chat/marks/service/mark_queue.hpp"
#include "actors/services/node_load.hpp"
#include "actors/services/notices/expected_changes.hpp"
#include "actors/services/supervision/service.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <vector>

namespace jindou::actors {

struct mark_options {
  metrics_ptr stats;
  /// The size up to which a group has receipts.
  std::uint32_t members_max = 0;
  /// Sends an update to the service for notices. Returns false if it is lost.
  std::function<bool(expected_changes::update)> tell_notices;
};

/// Stores the marks that clients send on their connections. Many commands share
/// one query and few log entries.
class mark_service final : public service {
public:
  mark_service(service_context& context, mark_options options);
  ~mark_service() override;

  /// Returns the share of a command in the limits.
  static std::size_t weight_of(const mark_command& x);

  void take(mark_command x);

  waiting<void> settle(settling& wait) override {
    return wait.until_ended("marks that are not stored yet", commands_);
  }

private:
  void run_round();
  waiting<void> read_and_store(std::vector<mark_command> all);
  waiting<void> read_alone_and_store(mark_command x);
  void store(const node_call& call, mark_command x,
             std::span<const mark_facts> facts);
  void respond(const mark_command& x, result<void> outcome);
  void expect(const std::vector<chat_change>& all,
              std::optional<connection_id> by);

  service_context& context_;
  mark_options options_;
  /// The marks of the commands that have no response yet.
  std::size_t open_marks_ = 0;
  open_work commands_;
  /// True while the timer of the next round runs.
  bool collects_ = false;
  std::vector<mark_command> collected_;
  /// What the next message to the service for notices says.
  expected_changes::update unsent_;
  std::shared_ptr<mark_queue> queue_;
  node_load load_;
};

} // namespace jindou::actors
