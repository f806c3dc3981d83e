#include "apps/move/report.hpp"

#include "apps/exit_code.hpp"
#include "messages/text/visible_text.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>

namespace jindou::moving {

namespace {

std::string labelled(const char* label, const std::set<std::string>& lines,
                     std::size_t most) {
  std::string res;
  auto line = lines.begin();
  for (std::size_t i = 0; i < std::min(most, lines.size()); ++i)
    res += fmt::format("{}: {}\n", label, *line++);
  if (lines.size() > most)
    res += fmt::format("{}: and {} more\n", label, lines.size() - most);
  return res;
}

/// The most items that the line of a group names.
constexpr std::size_t items_named_max = 6;

std::string filled(std::string pattern, const std::string& item) {
  return pattern.replace(pattern.find("{}"), 2, item);
}

std::string line_of_group(const std::string& pattern,
                          const std::set<std::string>& items) {
  auto item = items.begin();
  auto res = filled(pattern, *item++);
  if (items.size() == 1)
    return res;
  res += fmt::format(". {} such cases, also", items.size());
  for (std::size_t i = 1; i < std::min(items_named_max, items.size()); ++i)
    res += (i == 1 ? ": " : "; ") + *item++;
  return item == items.end() ? res : res + "; ...";
}

std::set<std::string>
lines_of_groups(const std::map<std::string, std::set<std::string>>& groups,
                bool line_per_item) {
  std::set<std::string> res;
  for (const auto& [pattern, items] : groups) {
    if (!line_per_item) {
      res.insert(line_of_group(pattern, items));
      continue;
    }
    for (const auto& x : items)
      res.insert(filled(pattern, x));
  }
  return res;
}

} // namespace

void report::count(subject what, const tally& x) {
  std::lock_guard guard{mx_};
  auto& row = rows_.at(static_cast<std::size_t>(what));
  row.old += x.old;
  row.here += x.here;
  row.written += x.written;
}

tally report::counted(subject what) const {
  std::lock_guard guard{mx_};
  return rows_.at(static_cast<std::size_t>(what));
}

void report::note(const std::string& text) {
  std::lock_guard guard{mx_};
  if (!stopped())
    notes_.insert(visible(text));
}

void report::note_about(const std::string& pattern, const std::string& item) {
  const std::lock_guard guard{mx_};
  if (!stopped())
    groups_[pattern].insert(visible(item));
}

void report::detail(const std::string& text) {
  const std::lock_guard guard{mx_};
  if (!stopped())
    details_.insert(visible(text));
}

void report::fault(const std::string& text) {
  std::lock_guard guard{mx_};
  // An error after the stop is only a result of the stop, so it is not
  // reported.
  if (!stopped())
    faults_.insert(visible(text));
}

void report::stop(int exit_code, const std::string& why) {
  std::lock_guard guard{mx_};
  if (stopped())
    return;
  stop_code_ = exit_code;
  why_stopped_ = visible(why);
}

int report::exit_code() const {
  std::lock_guard guard{mx_};
  if (stopped())
    return stop_code_;
  return faults_.empty() ? exit_code::ok : exit_code::failed;
}

std::string report::text(std::size_t most) const {
  constexpr std::array names{
    "used channels",   "messages",        "tokens",
    "channel records", "subscribers",     "denied",
    "allowed",         "system accounts", "conversations"};
  std::unique_lock guard{mx_};
  if (stopped())
    return labelled("fault", faults_, most) + "stopped: " + why_stopped_ + "\n";
  auto line = [](const char* name, auto old, auto here, auto written) {
    return fmt::format("{:<16}{:>12}{:>12}{:>12}\n", name, old, here, written);
  };
  auto res = line("", "v2", "jindou", "written");
  for (std::size_t i = 0; i < rows_.size(); ++i)
    if (auto& x = rows_[i]; x.old + x.here + x.written > 0)
      res += line(names.at(i), x.old, x.here, x.written);
  guard.unlock();
  return res + lines_text(most);
}

std::string report::lines_text(std::size_t most) const {
  const std::lock_guard guard{mx_};
  return labelled("note", notes_, most)
         + labelled("note", lines_of_groups(groups_, most == whole), most)
         + labelled("note", details_, most) + labelled("fault", faults_, most);
}

bool report::is_long() const {
  const std::lock_guard guard{mx_};
  return std::max({notes_.size(), details_.size(), faults_.size()}) > lines_max
         || std::ranges::any_of(groups_, [](const auto& x) {
              return x.second.size() > items_named_max;
            });
}

} // namespace jindou::moving
