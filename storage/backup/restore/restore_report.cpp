#include "storage/backup/restore/restore_report.hpp"

#include "messages/system/time.hpp"
#include "messages/text/visible_text.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>

namespace jindou::storage {

namespace {

std::string undone_line(const backup_log::later_change& x) {
  return fmt::format("  {}  {}\n", moment_text(x.time_ms / 1'000 * 1'000),
                     change_text(x.kind, x.subject, x.detail));
}

} // namespace

std::string reached_text(const chosen_moment& x, const restored_store& done) {
  const auto res
    = fmt::format("reached {} in history {}\n", moment_text(x.until_ms),
                  visible(x.span.history));
  if (!done.replayed)
    return res + "no log continues this backup\n";
  const auto& counts = done.replayed->counts;
  return res
         + fmt::format("applied {} log entries, and compared {} digests. No "
                       "digest covers the last {} entries\n",
                       counts.entries, counts.digests, counts.unproved);
}

std::string shortfall_text(const chosen_moment& x,
                           const wanted_moment& wanted) {
  if (x.precedes_gap)
    return "a gap follows this moment, so later changes of the node can be "
           "missing\n";
  if (!wanted.until_ms && x.span.tally
      && x.span.tally->absence_at(x.until_ms + 1))
    return "this member was absent or behind at the end of its history, so "
           "other members can have later changes\n";
  if (wanted.until_ms.value_or(0) > x.until_ms)
    return "the history ends at this moment. The node was idle or stopped "
           "afterwards, or its later changes have not reached the backup\n";
  return "";
}

std::string undone_text(const chosen_moment& x,
                        const backup_log::replay_report& done) {
  if (x.until_ms >= x.span.end_ms)
    return "";
  const auto end = moment_text(std::max(done.read_until_ms, x.until_ms));
  const auto all = done.later.listed();
  auto res = all.empty()
               ? "no later change has taken a right away up to " + end + '\n'
               : "these changes up to " + end
                   + " are undone. Repeat those that were intended:\n";
  for (const auto& one : all)
    res += undone_line(one);
  if (const auto n = done.later.unlisted(); n != 0)
    res += fmt::format("  and {} more\n", n);
  if (const auto n = done.later.deletions(); n != 0)
    res += fmt::format("{} later deletions of messages are undone, such as "
                       "recalls or the steps of an erasure\n",
                       n);
  return res;
}

} // namespace jindou::storage
