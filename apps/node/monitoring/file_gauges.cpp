#include "apps/node/monitoring/file_gauges.hpp"

#include <string>
#include <utility>

namespace jindou::app {

namespace {

struct file_gauge_adder {
  metrics& to;
  const std::shared_ptr<const file_status>& of;

  void operator()(const char* name, const char* help, auto member) const {
    to.gauge(name, help, "", [status = of, member] {
      return static_cast<double>(((*status).*member).load());
    });
  }
};

void add_missing_file_gauges(const file_gauge_adder& add) {
  add("jindou_files_missing",
      "Number of files with a live hold that the last backup has found missing "
      "or damaged in files.dir, and has taken from an earlier backup.",
      &file_status::missing_files);
  add("jindou_files_lost",
      "Number of files in use that the last backup has found missing or "
      "damaged in files.dir, and that no backup has.",
      &file_status::lost_files);
  add("jindou_files_newly_lost",
      "1 for a day after jindou_files_lost has risen. Otherwise 0.",
      &file_status::has_new_loss);
}

} // namespace

void add_file_gauges(metrics& to,
                     const std::shared_ptr<const file_status>& of) {
  const file_gauge_adder add{to, of};
  add("jindou_files",
      "Number of announced uploads whose files are not deleted, without "
      "unmanaged "
      "files. All nodes count the same files.",
      &file_status::files);
  add("jindou_files_bytes",
      "Announced size in bytes of the files that jindou_files counts.",
      &file_status::bytes);
  add("jindou_files_full",
      "1 while the node rejects uploads, because the disk of files.dir has too "
      "little free space. Otherwise 0.",
      &file_status::is_full);
  add("jindou_file_deletions_waiting",
      "Number of holds whose files could be deleted now. It counts at most "
      "1,000 in each Raft group.",
      &file_status::waiting_deletions);
  add("jindou_file_deletion_oldest_seconds",
      "Time in seconds for which the oldest deletion of a file has waited.",
      &file_status::deletion_waited_s);
  add_missing_file_gauges(add);
  using enum deletion_pause;
  for (const auto& [pause, reason] : {std::pair{no_delete_url, "no_delete_url"},
                                      std::pair{by_operator, "operator"},
                                      std::pair{after_restore, "restore"}})
    to.gauge("jindou_file_deletion_paused",
             "1 while no file is deleted for this reason. The label reason is "
             "no_delete_url, operator or restore.",
             "reason=\"" + std::string{reason} + '"',
             [of, why = pause] { return of->pause == why ? 1.0 : 0.0; });
}

} // namespace jindou::app
