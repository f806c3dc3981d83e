#include "apps/node/commands/compare_stores.hpp"

#include "apps/node/backup/restore/source_survey.hpp"
#include "apps/node/commands/command_output.hpp"
#include "apps/node/start/store_fault.hpp"
#include "configs/src/command_line.hpp"
#include "messages/text/visible_text.hpp"
#include "storage/backup/restore/held_store.hpp"

#include <spdlog/fmt/fmt.h>

#include <cstdio>
#include <string>
#include <utility>
#include <vector>

namespace jindou::app {

namespace {

int fail_comparison(const std::string& why, int code) {
  std::fprintf(stderr, "jindou-node: %s\n", visible(why).c_str());
  return code;
}

std::string describe_extent(const storage::store_extent& x,
                            std::uint64_t lacking) {
  auto res = fmt::format("node {} of cluster {}", x.node, x.cluster_id);
  if (x.complete())
    res += ", complete";
  if (x.incomplete > 0)
    res += fmt::format(", incomplete in {} of {} groups", x.incomplete,
                       x.ends.size());
  if (x.corrupt > 0)
    res
      += fmt::format(", corrupt in {} of {} groups", x.corrupt, x.ends.size());
  if (x.corrupt_messages > 0)
    res += fmt::format(", {} corrupt messages", x.corrupt_messages);
  return res
         + fmt::format(", has {} log entries, lacks {}", x.entries(), lacking);
}

/// Names the best of the store `dir` and the sources. Returns the exit code.
int name_best(const std::string& dir, const storage::store_extent& x,
              const source_survey& found) {
  const auto newest
    = storage::newest_data(storage::held_data_of(dir, x), found.sources);
  if (newest)
    say("{}\n", newest->text());
  const auto is_source = newest && newest->is_restorable
                         && newest->why != storage::history_lead::rival;
  if (!is_source && !x.complete())
    return fail_comparison("no store is complete. " + dir
                             + " has the most data. Add other members and "
                               "older backups to the comparison",
                           configs::exit_damaged);
  say("best: {}\n", visible(is_source ? newest->address : dir));
  return report_failures(found) ? configs::exit_damaged : configs::exit_ok;
}

} // namespace

int compare_stores(const configs::options& chosen) {
  const auto& dirs = chosen.maintenance.compare_stores;
  // The stores come last, because their nodes may run.
  const auto sources = survey_sources(chosen);
  std::vector<storage::store_extent> all;
  for (const auto& dir : dirs) {
    auto found = storage::read_extent(dir);
    // The store could be the best one, so the others must not win by default.
    if (!found)
      return fail_comparison(dir + ": " + words_of(found.error()),
                             store_fault(dir, found.error()).code);
    all.push_back(*std::move(found));
  }
  if (!of_one_cluster(all))
    return fail_comparison(
      "these stores belong to different clusters, so they cannot be compared",
      configs::exit_failed);
  for (std::size_t i = 0; i < all.size(); ++i)
    std::puts(visible(dirs[i] + ": "
                      + describe_extent(all[i], entries_lacking(all[i], all)))
                .c_str());
  const auto best = best_store(all);
  return name_best(dirs[best], all[best], sources);
}

} // namespace jindou::app
