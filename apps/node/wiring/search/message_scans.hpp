#pragma once

#include "actors/services/supervision/service.hpp"
#include "messages/chat/search/message_scan.hpp"

#include <cstddef>
#include <string>

namespace jindou::app {

/// Scans the store in `data_dir` for messages. Each scan is a blocking job with
/// its own connection, so it delays neither the applier nor a history read.
class message_scans final : public actors::service {
public:
  static constexpr std::size_t running_max = 4;

  message_scans(actors::service_context& context, const std::string& data_dir);

  /// Errors: `errc::busy` if too many scans run, and `errc::unavailable`.
  void start(message_scan x);

private:
  actors::waiting<void> scan(message_scan x);

  actors::service_context& context_;
  std::string path_;
  std::size_t running_ = 0;
};

} // namespace jindou::app
