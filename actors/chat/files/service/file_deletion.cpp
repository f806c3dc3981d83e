#include "actors/chat/files/service/file_deletion.hpp"

#include "messages/metrics/counter.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>

namespace jindou::actors {

namespace {

/// After so many failures in one turn, the store is probably down.
constexpr int deletion_failures_max = 3;

} // namespace

/// A backup that begins after this check finds the holds already dead, so it
/// does not need the file.
bool file_deletion::may_delete(const std::stop_token& stop) const {
  return !stop.stop_requested() && !options.node_stops()
         && failures < deletion_failures_max
         && options.status->running_backups == 0;
}

void file_deletion::run(const std::map<std::string, dead_file>& files,
                        const std::stop_token& stop) {
  using enum command::sweep_result;
  for (const auto& [key, x] : files) {
    if (x.is_kept)
      found.add_taken(x, file_kept);
    else if (!x.may_be_deleted() || !may_delete(stop))
      continue;
    else if (!awaits_upload(key, x) && remove(key, x))
      found.add_deleted(x);
    else
      found.add_taken(x, postponed);
  }
}

bool file_deletion::awaits_upload(const std::string& key,
                                  const dead_file& x) const {
  const auto is_young = [this](const file_hold& one) {
    return may_await_upload(one,
                            static_cast<std::uint64_t>(node->cluster_ms()));
  };
  const auto deleted
    = std::ranges::count(x.all, keyed::hold_phase::deleted, &file_hold::phase);
  return std::ranges::any_of(x.taken, is_young) && deleted == 0
         && options.files.can_still_get(key);
}

bool file_deletion::remove(const std::string& key, const dead_file& x) {
  const auto done = options.files.remove(key);
  if (done && x.taken.front().phase == keyed::hold_phase::dead)
    options.counters->add(counter::files_deleted);
  if (done)
    return true;
  options.counters->add(counter::file_deletions_failed);
  error = done.error();
  if (failures++ == 0)
    spdlog::warn("[file-not-deleted] cannot delete a file that is no longer "
                 "used: {}. The node tries again later.",
                 error);
  return false;
}

} // namespace jindou::actors
