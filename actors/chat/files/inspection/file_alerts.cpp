#include "actors/chat/files/inspection/file_alerts.hpp"

#include "actors/inspection/alerts/alert_table.hpp"

#include <spdlog/fmt/fmt.h>

namespace jindou::actors::inspection {

std::vector<alert> file_alerts(const file_status& x) {
  constexpr auto hours_max = alert_rows::file_deletion_stuck.threshold;
  const auto pause = x.pause.load();
  const auto waiting = x.waiting_deletions.load();
  const auto hours = x.deletion_waited_s / 3'600;
  std::vector<alert> res;
  if (x.is_full)
    res.push_back({alert_rows::files_full.name, "files",
                   "the node rejects uploads, because the disk of files.dir "
                   "has too little free space"});
  if (const auto n = x.missing_files.load(); n > 0)
    res.push_back({alert_rows::files_missing.name, "files",
                   fmt::format("files that are missing or damaged in "
                               "files.dir, and that a backup has: {}",
                               n)});
  if (x.has_new_loss)
    res.push_back({alert_rows::files_lost.name, "files",
                   fmt::format("files that are missing or damaged in "
                               "files.dir, and that no backup has: {}",
                               x.lost_files.load())});
  // Each of these three names another cause, so only one of them applies.
  if (pause == deletion_pause::after_restore)
    res.push_back(
      {alert_rows::file_deletion_paused.name, "files",
       "no file is deleted, because the store was restored or copied"});
  else if (pause == deletion_pause::no_delete_url && waiting > 0)
    res.push_back({alert_rows::file_deletion_off.name, "files",
                   fmt::format("waiting deletions: {}. The files stay in the "
                               "bucket, because files.delete-url is empty",
                               waiting)});
  else if (pause != deletion_pause::no_delete_url && hours >= hours_max)
    res.push_back(
      {alert_rows::file_deletion_stuck.name, "files",
       fmt::format("a deletion has waited {} hours (threshold: {} hours){}",
                   hours, hours_max,
                   pause == deletion_pause::by_operator ? ". Deletion is paused"
                                                        : "")});
  return res;
}

} // namespace jindou::actors::inspection
