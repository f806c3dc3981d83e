#include "apps/move/report.hpp"

#include "apps/exit_code.hpp"
#include "messages/basics/visible_text.hpp"

#include <spdlog/fmt/fmt.h>

namespace jindou::moving {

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
    notes_.add(text);
}

void report::fault(const std::string& text) {
  std::lock_guard guard{mx_};
  // An error after the stop is only a result of the stop, so it is not
  // reported.
  if (!stopped())
    faults_.add(text);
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
  return faults_.count == 0 ? exit_code::ok : exit_code::failed;
}

std::string report::text() const {
  constexpr std::array names{
    "used channels",   "messages",        "tokens",
    "channel records", "subscribers",     "denied",
    "allowed",         "system accounts", "conversations"};
  std::lock_guard guard{mx_};
  if (stopped())
    return faults_.text("fault") + "stopped: " + why_stopped_ + "\n";
  auto line = [](const char* name, auto old, auto here, auto written) {
    return fmt::format("{:<16}{:>12}{:>12}{:>12}\n", name, old, here, written);
  };
  auto res = line("", "v2", "jindou", "written");
  for (std::size_t i = 0; i < rows_.size(); ++i)
    if (auto& x = rows_[i]; x.old + x.here + x.written > 0)
      res += line(names.at(i), x.old, x.here, x.written);
  return res + notes_.text("note") + faults_.text("fault");
}

void report::lines::add(const std::string& text) {
  constexpr std::size_t lines_max = 1'000;
  if (++count <= lines_max)
    first.push_back(visible(text));
}

std::string report::lines::text(const std::string& label) const {
  std::string res;
  for (auto& x : first)
    res += fmt::format("{}: {}\n", label, x);
  if (count > first.size())
    res += fmt::format("{}: and {} more\n", label, count - first.size());
  return res;
}

} // namespace jindou::moving
