#include "apps/node/backup/offsite/running_chain.hpp"

#include "messages/system/time.hpp"

#include <algorithm>
#include <utility>

namespace jindou::app::offsite {

namespace {

/// They take about 30 MB. The next base brings those that do not fit.
constexpr std::size_t files_waiting_max = 100'000;

} // namespace

void running_chain::add_files(
  std::vector<storage::offsite::arrived_file> some) {
  // The files of an earlier run are mostly in the copy already.
  const auto since_ms = uploaded.files_until_ms != 0 ? uploaded.files_until_ms
                                                     : machine_clock_ms();
  for (auto& x : some)
    if (waiting.size() < files_waiting_max)
      waiting.push_back({std::move(x), since_ms});
    else
      ++files_dropped;
}

void running_chain::drop_finished_files() {
  waiting.erase(waiting.begin(),
                waiting.begin() + static_cast<std::ptrdiff_t>(files.done()));
  if (waiting.empty())
    storage::offsite::report_missing_files(std::exchange(files_dropped, 0));
}

void running_chain::describe(actors::inspection::offsite_report& to) const {
  to.state = "uploading";
  if (maintenance.has_base && !maintenance.needs_base)
    to.state
      = maintenance.is_checked && !maintenance.reads_all ? "ok" : "checking";
  // A file that has not reached the local log is not among the waiting ones.
  if (maintenance.has_files)
    to.until_ms = std::min(tip.until_ms, uploaded.files_until_ms);
  if (maintenance.oldest) {
    to.oldest_ms = maintenance.oldest->since_ms;
    to.oldest_name = maintenance.oldest->name;
  }
  to.files_waiting = waiting.size();
  to.files_since_ms = waiting.empty() ? 0 : waiting.front().since_ms;
}

} // namespace jindou::app::offsite
