#include "apps/node/backup/log/file_stager.hpp"

#include "apps/node/backup/file_backups.hpp"
#include "apps/node/start/store_fault.hpp"
#include "messages/basics/try.hpp"
#include "storage/backup/base/folders/file_folder.hpp"

#include <algorithm>
#include <chrono>
#include <functional>
#include <utility>

namespace jindou::app {

namespace {

/// A file reaches the log only at the end of its job.
constexpr std::chrono::seconds staging_time_max{1};

void put_back(log_inlet& to, log_inlet::new_files rest, bool has_failed) {
  if (has_failed && rest.unlisted_since_ms)
    to.add_files_since(*rest.unlisted_since_ms);
  // A file that does not fit goes to the end, so that it stops no other file.
  if (has_failed && !rest.keys.empty())
    std::ranges::rotate(rest.keys, rest.keys.begin() + 1);
  for (const auto& key : rest.keys)
    to.add_file(key);
}

} // namespace

file_stager::outcome
file_stager::operator()(const std::stop_token& stop) const {
  namespace backup_log = storage::backup_log;
  // An erasure must not delete a file that waits here.
  const file_backups::sweeper_pause pause{*status};
  const auto dir = files_folder_of(*space.config);
  const auto end = std::chrono::steady_clock::now() + staging_time_max;
  // The last job begins after the request to stop.
  const auto go_on = [&stop, end](auto...) {
    return stop.stop_requested() && std::chrono::steady_clock::now() >= end
             ? storage::cancelled_work()
             : storage::result<void>{};
  };
  outcome res;
  const auto stage = [&](const std::string& key) -> storage::result<void> {
    TRY(x, backup_log::stage_file(
             dir, key, history,
             std::bind_front(&log_space::check_for_copy, space), go_on));
    if (x)
      res.staged.push_back(std::move(*x));
    return go_on();
  };
  auto todo = inlet->take_files();
  storage::result<void> done;
  while (!todo.keys.empty() && std::chrono::steady_clock::now() < end
         && (done = stage(todo.keys.front())))
    todo.keys.pop_front();
  if (done && todo.unlisted_since_ms)
    done = backup_log::each_unsaved_key(dir, history, *todo.unlisted_since_ms,
                                        stage);
  put_back(*inlet, std::move(todo), !done);
  if (!done && !stop.stop_requested())
    res.fault = words_of(done.error());
  return res;
}

} // namespace jindou::app
