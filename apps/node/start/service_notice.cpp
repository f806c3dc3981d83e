#include "apps/node/start/service_notice.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <systemd/sd-daemon.h>
#include <utility>

namespace jindou::app::service {

void ready(const std::string& status) {
  sd_notify(0, ("READY=1\nSTATUS=" + status).c_str());
}

std::chrono::milliseconds member_state::note(const std::string& not_ready,
                                             clock::time_point now) {
  using std::chrono::milliseconds;
  if (not_ready.empty() && !std::exchange(was_ready_, true))
    spdlog::info("[node-ready] node took {} ms to join its cluster",
                 (now - started_) / milliseconds{1});
  auto status = not_ready.empty() ? "takes traffic" : "not ready: " + not_ready;
  if ((was_ready_ || now - started_ >= patience)
      && !std::exchange(start_over_, true))
    ready(status);
  else if (status != status_)
    sd_notify(0, ("STATUS=" + status).c_str());
  status_ = std::move(status);
  return milliseconds{start_over_ ? 1'000 : 50};
}

void stopping() {
  sd_notify(0, "STOPPING=1\n"
               "STATUS=shutting down");
}

void alive_if(bool lives) {
  if (lives)
    sd_notify(0, "WATCHDOG=1");
}

std::optional<std::chrono::microseconds> watchdog_interval() {
  std::uint64_t us = 0;
  if (sd_watchdog_enabled(0, &us) <= 0)
    return std::nullopt;
  return std::max(std::chrono::microseconds{us / 4},
                  std::chrono::microseconds{1'000});
}

} // namespace jindou::app::service
