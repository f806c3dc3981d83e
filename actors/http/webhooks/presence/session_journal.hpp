#pragma once

#include "actors/basics/log_limit.hpp"
#include "actors/sessions/presence/online_users.hpp"
#include "messages/basics/bytes.hpp"

#include <string>
#include <system_error>
#include <vector>

namespace jindou::actors::webhooks {

/// A file with the sessions of this node that the back end may regard as
/// online. After a crash, the next start reads it to report their logouts. A
/// failure of the file is logged and does not stop the webhook.
class session_journal {
public:
  /// The file is rewritten when it has grown by this much beyond twice its size
  /// after the last rewrite.
  static constexpr std::size_t slack_bytes = 1 << 20;

  /// An empty path disables the journal.
  explicit session_journal(std::string path) : path_(std::move(path)) {
    // nop
  }

  /// Rewrites the file so that it contains only the open sessions, and returns
  /// them. Call it once before `add`. The sessions `open` are added, because
  /// a failed run of the service may not have written their logins.
  std::vector<online_session>
  compact(std::int64_t now_ms, const std::vector<online_session>& open = {});

  /// Notes a login, or a logout that no longer has to be reported.
  void add(const online_change& x);

  /// Writes what was added. If `durable` is true, it also waits until all
  /// logins are on the disk.
  void flush(bool durable, std::int64_t now_ms);

private:
  void warn(std::int64_t now_ms, std::error_code why);

  std::string path_;
  byte_vector pending_;
  std::size_t size_ = 0;
  std::size_t compacted_size_ = 0;
  bool has_unsynced_login_ = false;
  log_limit warnings_{60'000};
};

} // namespace jindou::actors::webhooks
