#include "apps/move/report.hpp"

#include "apps/exit_code.hpp"
#include "messages/basics/visible_text.hpp"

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
  std::lock_guard guard{mx_};
  if (stopped())
    return labelled("fault", faults_, most) + "stopped: " + why_stopped_ + "\n";
  auto line = [](const char* name, auto old, auto here, auto written) {
    return fmt::format("{:<16}{:>12}{:>12}{:>12}\n", name, old, here, written);
  };
  auto res = line("", "v2", "jindou", "written");
  for (std::size_t i = 0; i < rows_.size(); ++i)
    if (auto& x = rows_[i]; x.old + x.here + x.written > 0)
      res += line(names.at(i), x.old, x.here, x.written);
  return res + labelled("note", notes_, most) + labelled("note", details_, most)
         + labelled("fault", faults_, most);
}

bool report::is_long() const {
  const std::lock_guard guard{mx_};
  return std::max({notes_.size(), details_.size(), faults_.size()}) > lines_max;
}

} // namespace jindou::moving
