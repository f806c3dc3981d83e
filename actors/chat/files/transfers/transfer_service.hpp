#pragma once

#include "actors/basics/log_limit.hpp"
#include "actors/basics/net/loop_gate.hpp"
#include "actors/basics/rate_limits/rate_limit.hpp"
#include "actors/basics/synchronized.hpp"
#include "actors/chat/files/transfers/disk_files.hpp"
#include "actors/chat/files/transfers/running_upload.hpp"
#include "actors/chat/files/transfers/transfer_rules.hpp"

#include <boost/asio/thread_pool.hpp>

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <system_error>

namespace jindou::actors::http {

/// What the uploads and downloads of a listener share. Any of its threads may
/// call it.
class transfer_service {
public:
  explicit transfer_service(std::shared_ptr<disk_files> files);

  disk_files& files() const {
    return *files_;
  }

  auto places() {
    return places_.lock();
  }

  running_upload::by_key& uploads() {
    return uploads_;
  }

  /// Runs `work` on a disk thread, and returns its result.
  waiting<std::error_code> on_disk(std::function<std::error_code()> work);

  /// Keeps `file_status::is_full` current, until the loop ends.
  waiting<void> watch_space();

  /// Delays the response to an address that gets very many rejections.
  waiting<void> slow_down_flood(std::string address);

  /// Logs a disk error, at most once in ten seconds.
  void note_disk_error(std::string_view action, std::error_code why);

  /// Waits for the disk threads. Call it after the loops have stopped and
  /// before they are destroyed, because that work refers to their coroutines.
  void stop();

private:
  std::shared_ptr<disk_files> files_;
  synchronized<transfer_places> places_;
  running_upload::by_key uploads_;
  rate_table unpaid_{16'384};
  synchronized<log_limit> disk_errors_{log_limit{10'000}};
  boost::asio::thread_pool threads_;
};

} // namespace jindou::actors::http
