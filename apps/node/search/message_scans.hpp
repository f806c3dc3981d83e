#pragma once

#include "messages/search/message_scan.hpp"

#include <array>
#include <atomic>
#include <string>
#include <thread>
#include <utility>

namespace jindou::app {

/// Scans the store in `data_dir` for messages. Each scan has its own thread and
/// connection, so it delays neither the applier nor a history read. The
/// destructor waits for the running scans.
class message_scans {
public:
  explicit message_scans(std::string data_dir)
      : path_(std::move(data_dir) + "/store.db") {
    // nop
  }

  /// Starts a scan. Only one thread may call this function.
  /// Errors: `errc::busy` if too many scans run, and `errc::unavailable`.
  void start(const message_scan& x);

private:
  struct scan_thread {
    std::atomic<bool> busy{false};
    std::jthread thread;
  };

  std::string path_;
  std::array<scan_thread, 4> threads_;
};

} // namespace jindou::app
