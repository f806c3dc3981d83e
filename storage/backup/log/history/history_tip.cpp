#include "storage/backup/log/history/history_tip.hpp"

#include "storage/backup/log/segment_reader.hpp"

#include <algorithm>

namespace jindou::storage::backup_log {

std::optional<history_tip> read_history_tip(const history_folder& x) {
  auto numbers = x.segments();
  std::ranges::reverse(numbers);
  for (const auto number : numbers) {
    auto in = segment_reader::open(x.segment_path(number));
    if (!in)
      continue;
    history_tip res{.header = in->header(),
                    .last_ms = in->header().begun_ms,
                    .tally = in->header().tally};
    for (auto next = in->next(); next && *next; next = in->next()) {
      res.last_ms = (*next)->time_ms;
      res.tally = (*next)->tally;
    }
    res.end = {number, in->whole_bytes()};
    res.position = position_of(in->last());
    return res;
  }
  return std::nullopt;
}

} // namespace jindou::storage::backup_log
