#include "apps/move/file/import_tally.hpp"

#include "messages/text/visible_text.hpp"

#include <spdlog/fmt/fmt.h>

#include <iterator>

namespace jindou::moving {

namespace {

constexpr std::size_t bad_items_shown_max = 100;

/// The file chooses the names of its own fields, and each gets a row.
constexpr std::size_t tally_rows_max = 200;

void add_to_row(auto& rows, std::string_view what, std::uint64_t count) {
  if (count == 0)
    return;
  if (const auto i = rows.find(what); i != rows.end())
    i->second += count;
  else
    rows[rows.size() < tally_rows_max ? std::string{what} : "other fields"]
      += count;
}

std::string tally_section(std::string_view title, const auto& rows) {
  auto res = fmt::format("{}\n", title);
  for (const auto& [what, count] : rows)
    res += fmt::format("{:>12}  {}\n", count, visible(what));
  return rows.empty() ? res + "     nothing\n" : res;
}

} // namespace

void import_tally::keep(std::string_view what, std::uint64_t count) {
  add_to_row(kept_, what, count);
}

void import_tally::leave_out(std::string_view what, std::uint64_t count) {
  add_to_row(left_out_, what, count);
}

void import_tally::reject(std::uint64_t line, std::string_view why) {
  ++bad_items_;
  first_bad_items_.emplace(line, why);
  if (first_bad_items_.size() > bad_items_shown_max)
    first_bad_items_.erase(std::prev(first_bad_items_.end()));
}

void import_tally::pass_over(std::string_view what) {
  add_to_row(passed_over_, what, 1);
}

std::string import_tally::bad_items_text() const {
  std::string res;
  for (const auto& [line, why] : first_bad_items_)
    res += fmt::format("fault: line {}: {}\n", line, visible(why));
  if (bad_items_ > first_bad_items_.size())
    res += fmt::format("fault: and {} more\n",
                       bad_items_ - first_bad_items_.size());
  return res;
}

std::string import_tally::table() const {
  auto res = tally_section("Kept", kept_);
  if (!passed_over_.empty())
    res += tally_section("As in the last run, and not read back", passed_over_);
  return res + tally_section("Left out", left_out_);
}

} // namespace jindou::moving
