#pragma once

#include "actors/chat/files/hold_sweep.hpp"
#include "messages/chat/files/file_status.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/options.hpp"
#include "messages/raft/feature_level.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <stop_token>
#include <string>

namespace jindou::actors {

/// Reaches the files on the disk or in the bucket. The functions block.
struct file_store_access {
  /// True if the store lacks the file, and an upload can still add it.
  std::function<bool(const std::string& key)> can_still_get;
  /// A file that does not exist counts as deleted.
  /// Errors: the cause in words, without a secret or a signed address.
  std::function<result<void, std::string>(const std::string& key)> remove;
  /// Finds out which of this node's uploads have reached the bucket. The last
  /// call is at the stop of the node.
  std::function<void(bool is_last)> look_for_uploads = {};
  /// True if that function has work. This one does not block.
  std::function<bool()> awaits_uploads = [] { return false; };
};

/// Any thread may call the functions.
struct file_sweeper_options {
  shared_options config;
  metrics_ptr counters;
  std::shared_ptr<file_status> status;
  file_store_access files;
  /// Returns the time in ms since 1970, or 0 while the clock may be wrong.
  std::function<std::uint64_t()> confirmed_ms;
  /// True from the start of the shutdown, which waits for a running deletion.
  std::function<bool()> node_stops;
};

/// Deletes some dead files. It blocks, so it is a job with its own data. One
/// job for many files keeps its connection to the bucket.
struct file_deletion {
  file_sweeper_options options;
  const node_port* node = nullptr;
  /// The failed deletions of the sweeper's turn.
  int failures = 0;
  /// The cause of the last of them in this job.
  std::string error = {};
  deletion_findings found = {};

  bool may_delete(const std::stop_token& stop) const;

  void run(const std::map<std::string, dead_file>& files,
           const std::stop_token& stop);

private:
  bool awaits_upload(const std::string& key, const dead_file& x) const;
  bool remove(const std::string& key, const dead_file& x);
};

} // namespace jindou::actors
