#include "apps/node/wiring/retention/age_clock.hpp"

#include "cluster/member/cluster_time.hpp"
#include "messages/log/entries/log_time.hpp"
#include "messages/raft/cache_validity.hpp"
#include "messages/system/files.hpp"

#include <spdlog/fmt/fmt.h>

#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <utility>

namespace jindou::app {

namespace {

/// The file is rewritten when its time is off by an hour.
constexpr std::int64_t time_file_interval_ms = 3'600'000;

/// Shape: the fields of `jump_guard::memory`, with spaces between them. Release
///        0.11.0 has written only the first two.
std::optional<jump_guard::memory> read_time_file(const std::string& path) {
  jump_guard::memory res;
  const auto is_time = [](std::int64_t x) {
    return x > 0 && std::cmp_less_equal(x, log_time_max);
  };
  std::ifstream in{path};
  if (!(in >> res.time >> res.jumped) || !is_time(res.time))
    return std::nullopt;
  in >> res.steady_ms >> res.wall;
  return is_time(res.steady_ms) && is_time(res.wall)
           ? res
           : jump_guard::memory{res.time, res.jumped};
}

jump_guard guard_at(cluster::moment now,
                    const std::optional<jump_guard::memory>& last = {}) {
  const auto wall = static_cast<std::int64_t>(now.wall);
  return last ? jump_guard{wall, now.steady, *last}
              : jump_guard{wall, now.steady};
}

} // namespace

cluster::moment age_clock::machine_time() {
  const auto wall = std::chrono::system_clock::now().time_since_epoch();
  return {static_cast<std::uint64_t>(wall / std::chrono::milliseconds{1}),
          boot_clock_ms()};
}

age_clock::age_clock(const std::string& data_dir,
                     std::shared_ptr<const cluster::host_port> host,
                     source clocks)
    : path_(data_dir + "/trusted-time"),
      host_(std::move(host)),
      clocks_(std::move(clocks)),
      kept_(read_time_file(path_)),
      guard_(guard_at(clocks_(), kept_)) {
  // nop
}

std::shared_ptr<const raft_snapshot> age_clock::cluster_status() const {
  auto res = host_ ? host_->snapshot() : nullptr;
  return res && res->members.size() != 1 ? res : nullptr;
}

jump_guard::memory age_clock::check() {
  const std::lock_guard lock{mutex_};
  const auto now = clocks_();
  return guard_.check(static_cast<std::int64_t>(now.wall), now.steady);
}

/// The monotonic clock advances the time of `status`. So neither an old status
/// nor a jump of the wall clock since then affects the result.
std::int64_t age_clock::time_in(const raft_snapshot* status) const {
  const auto now = clocks_();
  const auto wall = static_cast<std::int64_t>(now.wall);
  if (status == nullptr || status->time_ms == 0)
    return wall;
  const auto time = static_cast<std::int64_t>(status->time_ms) + now.steady
                    - status->time_steady_ms;
  return cluster::peer_clock{time, time}.compared_with(wall);
}

std::int64_t age_clock::cluster_ms() const {
  return time_in(cluster_status().get());
}

std::int64_t age_clock::external_ms() const {
  const auto status = cluster_status();
  return time_in(status && status->time_has_majority ? status.get() : nullptr);
}

std::uint64_t age_clock::now() {
  const auto status = cluster_status();
  if (status && status->time_ms == 0)
    return 0; // Nothing expires before the Raft host has started.
  return static_cast<std::uint64_t>(status ? time_in(status.get())
                                           : check().time);
}

std::uint64_t age_clock::confirmed() {
  if (const auto status = cluster_status())
    return status->clocks_agree ? status->time_ms : 0;
  const auto x = check();
  return x.jumped ? 0 : static_cast<std::uint64_t>(x.time);
}

std::uint64_t age_clock::steady_ms() {
  return cluster_status() ? 0 : static_cast<std::uint64_t>(check().steady_ms);
}

std::string age_clock::advice() {
  if (cluster_status())
    return "no majority of the members is running with clocks that agree. To "
           "resume, correct the clocks or start the missing members";
  const auto ahead_ms
    = static_cast<std::int64_t>(clocks_().wall) - check().time;
  return fmt::format(
    "the clock has jumped {} minutes ahead, or the node was stopped for that "
    "long. To resume, correct the clock. If the clock is right, delete the "
    "file {}",
    ahead_ms / 60'000, path_);
}

void age_clock::keep_file() {
  if (cluster_status())
    return;
  std::error_code error;
  if (kept_ && kept_->jumped && !std::filesystem::exists(path_, error)
      && !error) {
    const std::lock_guard lock{mutex_};
    guard_ = guard_at(clocks_());
    kept_.reset();
  }
  const auto x = check();
  const auto is_current
    = kept_ && kept_->jumped == x.jumped
      && std::abs(x.wall - kept_->wall) < time_file_interval_ms;
  // After a failed write, the next call tries again.
  if (!is_current
      && replace_file(path_, fmt::format("{} {:d} {} {}\n", x.time, x.jumped,
                                         x.steady_ms, x.wall)))
    kept_ = x;
}

} // namespace jindou::app
