#include "apps/shell/view.hpp"

#include "apps/shell/value_text.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

namespace jindou::shell {

namespace {

using actors::inspection::kind;
using actors::inspection::outcome;
using actors::inspection::table;
using json = nlohmann::ordered_json;

// -- table output -------------------------------------------------------------

std::string upper(std::string text) {
  std::transform(text.begin(), text.end(), text.begin(), [](unsigned char c) {
    return static_cast<char>(std::toupper(c));
  });
  return text;
}

void append_padded(std::string& to, const std::string& text, std::size_t width,
                   bool right) {
  std::string gap(width - std::min(width, width_of(text)), ' ');
  to += right ? gap + text : text + gap;
}

void end_line(std::string& to) {
  to.erase(to.find_last_not_of(' ') + 1);
  to += '\n';
}

std::string facts_of(const table& x) {
  std::size_t width = 0;
  for (auto& f : x.facts)
    width = std::max(width, width_of(f.name));
  std::string res;
  for (auto& f : x.facts) {
    append_padded(res, f.name, width + 2, false);
    res += for_people(f.text, f.is);
    end_line(res);
  }
  return res;
}

/// Returns the formatted cells of the table. The first row is the header.
std::vector<std::vector<std::string>> cells_of(const table& x) {
  std::vector<std::vector<std::string>> all(1);
  for (auto& c : x.columns)
    all[0].push_back(upper(c.name));
  for (auto& row : x.rows) {
    auto& to = all.emplace_back();
    for (std::size_t i = 0; i < x.columns.size(); ++i)
      to.push_back(for_people(row[i], x.columns[i].is));
  }
  return all;
}

std::string rows_of(const table& x, const look& how) {
  auto all = cells_of(x);
  std::vector<std::size_t> widths(x.columns.size());
  for (auto& row : all)
    for (std::size_t i = 0; i < row.size(); ++i)
      widths[i] = std::max(widths[i], width_of(row[i]));
  std::string res;
  for (auto& row : all) {
    std::string line;
    for (std::size_t i = 0; i < row.size(); ++i) {
      line += i == 0 ? "" : "  ";
      append_padded(line, row[i], widths[i], x.columns[i].is != kind::text);
    }
    end_line(line);
    if (how.headless && &row == &all[0])
      continue;
    if (how.bold && &row == &all[0])
      line = "\x1b[1m" + line.substr(0, line.size() - 1) + "\x1b[0m\n";
    res += line;
  }
  return res;
}

std::string text_of(const table& x, const look& how) {
  auto res = facts_of(x);
  if (!x.rows.empty())
    res += (res.empty() ? "" : "\n") + rows_of(x, how);
  if (x.total > x.rows.size())
    res += "showing " + for_people(std::to_string(x.rows.size()), kind::number)
           + " of " + for_people(std::to_string(x.total), kind::number) + "\n";
  for (auto& note : x.notes)
    res += harmless(note) + "\n";
  if (res.empty() && x.next.empty() && !how.headless)
    res = "none\n";
  return res;
}

// -- JSON and CSV output ------------------------------------------------------

json json_of(const std::string& text, kind is) {
  if (is == kind::text)
    return text;
  if (text.empty())
    return nullptr;
  auto said = for_programs(text, is);
  auto number = json::parse(said, nullptr, false);
  return number.is_number() ? number : json(said);
}

std::string object_of(const table& x) {
  json res;
  for (auto& f : x.facts)
    res[name_with_unit(f.name, f.is)] = json_of(f.text, f.is);
  if (!x.columns.empty()) {
    auto& rows = res["rows"] = json::array();
    for (auto& row : x.rows) {
      auto& to = rows.emplace_back(json::object());
      for (std::size_t i = 0; i < x.columns.size(); ++i)
        to[name_with_unit(x.columns[i].name, x.columns[i].is)]
          = json_of(row[i], x.columns[i].is);
    }
    res["total"] = x.total;
  }
  if (!x.notes.empty())
    res["notes"] = x.notes;
  return res.dump(-1, ' ', false, json::error_handler_t::replace) + "\n";
}

/// True if a spreadsheet could read `text` as a formula. Some spreadsheets skip
/// leading white space, and some accept the full-width forms of the signs.
bool looks_like_formula(std::string_view text) {
  constexpr std::array<std::string_view, 11> starts{
    "=", "+", "-", "@", "\t", "\r", "\n", "＝", "＋", "－", "＠"};
  text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
  return std::ranges::any_of(
    starts, [text](std::string_view x) { return text.starts_with(x); });
}

/// Formats a value for CSV. A leading apostrophe marks it as text for
/// spreadsheets. Text that starts with one gets another, so that a script can
/// always restore the text by removing the first.
std::string csv_value(const std::string& text, kind is) {
  if (is == kind::text && (looks_like_formula(text) || text.starts_with('\'')))
    return "'" + text;
  return for_programs(text, is);
}

/// Also quotes semicolons and tabs, at which some spreadsheets split a line.
std::string csv_cell(const std::string& text) {
  if (text.find_first_of(",;\t\"\r\n") == text.npos)
    return text;
  std::string res = "\"";
  for (auto c : text)
    res += c == '"' ? "\"\"" : std::string(1, c);
  return res + "\"";
}

void append_csv(std::string& to, const std::vector<std::string>& row) {
  for (std::size_t i = 0; i < row.size(); ++i)
    to += (i == 0 ? "" : ",") + csv_cell(row[i]);
  to += '\n';
}

/// Formats the rows of a response as CSV. A response without columns has only
/// facts (named values), and each fact then gets one line.
std::string csv_of(const table& x, bool headless) {
  std::string res;
  if (x.columns.empty()) {
    append_csv(res, {"name", "value"});
    for (auto& f : x.facts)
      append_csv(res, {name_with_unit(f.name, f.is), csv_value(f.text, f.is)});
    return res;
  }
  std::vector<std::string> head;
  head.reserve(x.columns.size());
  for (auto& c : x.columns)
    head.push_back(name_with_unit(c.name, c.is));
  if (!headless)
    append_csv(res, head);
  for (auto& row : x.rows) {
    std::vector<std::string> cells;
    cells.reserve(x.columns.size());
    for (std::size_t i = 0; i < x.columns.size(); ++i)
      cells.push_back(csv_value(row[i], x.columns[i].is));
    append_csv(res, cells);
  }
  return res;
}

} // namespace

std::optional<format> format_named(std::string_view word) {
  if (word == "table")
    return format::table;
  if (word == "json")
    return format::json;
  if (word == "csv")
    return format::csv;
  return std::nullopt;
}

std::string written(const table& x, const look& how) {
  switch (how.as) {
  case format::json:
    return object_of(x);
  case format::csv:
    return csv_of(x, how.headless);
  default:
    return text_of(x, how);
  }
}

std::string complaint(const table& x) {
  if (x.end == outcome::ok || x.end == outcome::unhealthy)
    return {};
  std::string res;
  for (auto& note : x.notes)
    res += (res.empty() ? "" : "; ") + harmless(note);
  return res.empty() ? "the node returned an error without a message" : res;
}

} // namespace jindou::shell
