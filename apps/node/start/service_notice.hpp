#pragma once

#include <chrono>
#include <optional>
#include <string>

/// What this process tells a service manager (systemd, `Type=notify`). Without
/// one every call does nothing.
namespace jindou::app::service {

/// The node takes traffic. `status` is one line for `systemctl status`.
void ready(const std::string& status);

/// Tells how a member is, which gets ready with the others and can cease to be.
class member_state {
public:
  using clock = std::chrono::steady_clock;

  /// A rolling restart waits for each node. But who starts a whole cluster node
  /// by node must get past the first: after so long its start counts as over.
  static constexpr std::chrono::seconds patience{30};

  explicit member_state(clock::time_point started) : started_(started) {
    // nop
  }

  /// `not_ready`: why, or "". Returns when to call it again.
  std::chrono::milliseconds note(const std::string& not_ready,
                                 clock::time_point now);

private:
  clock::time_point started_;
  std::string status_;
  bool start_over_ = false;
  bool was_ready_ = false;
};

/// The ordered stop has begun.
void stopping();

/// Says that the node lives, if it does; due once per `watchdog_interval`.
void alive_if(bool lives);

/// When to tell it: four times as often as the service manager wants to hear of
/// it, so that a moment without a processor is not taken for the end. None if
/// it does not watch this process.
std::optional<std::chrono::microseconds> watchdog_interval();

} // namespace jindou::app::service
