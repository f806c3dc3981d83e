#pragma once

#include "apps/node/wiring/retention/jump_guard.hpp"
#include "cluster/host_options.hpp"
#include "cluster/host_port.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

namespace jindou::app {

/// The times of a node that must withstand a wrong wall clock. The page on
/// troubleshooting says which is used for what. Any thread may read them.
/// Units: ms since 1970.
class age_clock {
public:
  using source = std::function<cluster::moment()>;

  /// Reads the wall clock and the monotonic clock of the machine.
  static cluster::moment machine_time();

  /// A single node remembers its time in a file in `data_dir`. `host` is null
  /// on a single node.
  age_clock(const std::string& data_dir,
            std::shared_ptr<const cluster::host_port> host,
            source clocks = machine_time);

  /// Returns the time that stored messages get. Without other members, that is
  /// the wall clock.
  std::int64_t cluster_ms() const;

  /// Returns the time to compare with the clocks of other systems. That is the
  /// cluster time if it has a majority, and otherwise the wall clock.
  std::int64_t external_ms() const;

  /// Returns the time by which messages expire. That is the cluster time, but a
  /// node without other members ignores a jump of its wall clock far ahead.
  std::uint64_t now();

  /// Returns the time for decisions that cannot be undone, or 0 while the clock
  /// may be wrong.
  std::uint64_t confirmed();

  /// After a jump or a long stop of a single node, returns for how many ms the
  /// node has run without another one. Otherwise it returns 0.
  std::uint64_t steady_ms();

  /// Returns why `confirmed` is 0, and what the operator can do.
  std::string advice();

  /// Updates the file. If the operator has deleted it after a jump, the clock
  /// is trusted again. Only one thread may call this, every few seconds.
  void keep_file();

private:
  /// Returns the status of the cluster, or null if there is no other member.
  std::shared_ptr<const raft_snapshot> cluster_status() const;
  std::int64_t time_in(const raft_snapshot* status) const;
  jump_guard::memory check();

  std::string path_;
  std::shared_ptr<const cluster::host_port> host_;
  source clocks_;
  // The content of the file, as far as this object knows.
  std::optional<jump_guard::memory> kept_;
  std::mutex mutex_;
  jump_guard guard_;
};

} // namespace jindou::app
