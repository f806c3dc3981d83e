#include "storage/backup/log/history/history_facts.hpp"

#include <algorithm>

namespace jindou::storage::backup_log {

void history_descent::add_earlier(const std::string& id, history_end end) {
  if (const auto i = std::ranges::find(earlier, id, &earlier_history::id);
      i != earlier.end())
    i->end = std::max(i->end, end);
  else
    earlier.push_back({id, end});
  if (earlier.size() > history_list_max)
    earlier.erase(earlier.begin());
}

void history_descent::add_ancestor(const std::string& data_uuid) {
  if (std::ranges::find(ancestors, data_uuid) == ancestors.end())
    ancestors.push_back(data_uuid);
  if (ancestors.size() > history_list_max)
    ancestors.erase(ancestors.begin());
}

void history_tally::add(absence x) {
  if (absences.empty() || x.from_ms > absences.back().until_ms) {
    absences.push_back(x);
  } else {
    auto& last = absences.back();
    last.until_ms = last.until_ms == absence::open
                      ? std::max(x.until_ms, last.from_ms)
                      : std::max(x.until_ms, last.until_ms);
  }
  if (absences.size() > history_list_max) {
    absences[1].from_ms = absences[0].from_ms;
    absences.erase(absences.begin());
  }
}

std::optional<absence> history_tally::absence_at(std::uint64_t time_ms) const {
  for (const auto& x : absences)
    if (x.from_ms < time_ms && time_ms < x.until_ms)
      return x;
  return std::nullopt;
}

void absence_watch::confirm(std::uint64_t asked_ms, std::uint64_t answered_ms) {
  if (confirmed_ms_ == 0 || answered_ms > confirmed_ms_ + lag_ms_max)
    ended_.add({confirmed_ms_, answered_ms});
  confirmed_ms_ = asked_ms;
}

std::vector<absence> absence_watch::absences(std::uint64_t now_ms) const {
  auto res = ended_;
  if (confirmed_ms_ == 0 || now_ms > confirmed_ms_ + lag_ms_max)
    res.add({confirmed_ms_});
  return res.absences;
}

void absence_watch::forget(const std::vector<absence>& written) {
  std::erase_if(ended_.absences, [&written](const absence& x) {
    return std::ranges::find(written, x) != written.end();
  });
}

} // namespace jindou::storage::backup_log
