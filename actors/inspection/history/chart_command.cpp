// The `chart` command, which shows the history of the main metrics.

#include "actors/inspection/history/history_commands.hpp"
#include "actors/inspection/port/node_scope.hpp"
#include "actors/inspection/trace_queries/slow.hpp"
#include "messages/system/numbers.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <cstdlib>
#include <utility>

namespace jindou::actors::inspection {

namespace {

using namespace std::chrono_literals;

const series* series_named(std::string_view name) {
  const auto* at = std::ranges::find(all_series, name, &series::name);
  return at == all_series.end() ? nullptr : at;
}

std::vector<std::string> series_that_begin(std::string_view begin,
                                           std::size_t = 0) {
  std::vector<std::string> res;
  for (const auto& x : all_series)
    if (x.name.starts_with(begin))
      res.emplace_back(x.name);
  return res;
}

/// Numbers keep three decimals, so that one error in ten minutes is not 0.
std::string point_text(double x, kind is) {
  std::array<char, 64> text;
  auto* first = text.data();
  const auto decimals = is == kind::number || is == kind::percent ? 3 : 0;
  auto [end, fault] = std::to_chars(first, first + text.size(), x,
                                    std::chars_format::fixed, decimals);
  if (!std::isfinite(x) || fault != std::errc{})
    return {};
  for (auto left = decimals; left > 0 && end[-1] == '0'; --left)
    --end;
  return {first, static_cast<std::size_t>(end - first - (end[-1] == '.'))};
}

time_grid grid_asked(const request& x, std::int64_t now_ms) {
  return time_grid::of(x.time("since", 1h) / 1ms, x.number("points", 60),
                       now_ms);
}

/// Returns this node's part of a chart. One string per series costs far less to
/// encode and to parse than one cell per value.
table packed_series(const node_parts& of, const request& asked) {
  const auto points
    = of.watching->history(grid_asked(asked, asked.number("phase", 0)),
                           clock_pair::read().steady_us / 1'000);
  table res;
  std::string measured;
  for (const auto& x : points)
    measured += x ? "1," : "0,";
  res.facts.push_back({"nodes", std::move(measured)});
  for (const auto& name : series_that_begin("")) {
    const auto* which = series_named(name);
    const auto index = static_cast<std::size_t>(which - all_series.data());
    std::string text;
    for (const auto& x : points) {
      if (x)
        text += point_text((*x)[index], which->is);
      text += ',';
    }
    res.facts.push_back({name, std::move(text)});
  }
  return res;
}

/// Combines the values of one node, which are in `packed`, with `to`.
void combine_points(std::vector<double>& to, std::string_view packed,
                    aggregate how) {
  for (auto& value : to) {
    const auto read = take_leading_number<double>(packed);
    if (!packed.starts_with(','))
      return;
    packed.remove_prefix(1);
    if (!read)
      continue;
    const auto x = *read;
    if (how == aggregate::sum)
      value = std::isnan(value) ? x : value + x;
    else
      value = how == aggregate::max ? std::fmax(value, x) : std::fmin(value, x);
  }
}

void add_series(table& to, const std::vector<node_answer>& all,
                const series& which) {
  std::vector<double> values(to.rows.size(), NAN);
  for (const auto& x : all)
    combine_points(values, fact_in(x.said, which.name), which.over_nodes);
  to.columns.push_back({std::string{which.name}, which.is});
  for (std::size_t i = 0; i < values.size(); ++i)
    to.rows[i].push_back(point_text(values[i], which.is));
}

table unknown_series(const std::string& name) {
  auto text = "there is no series '" + name.substr(0, 40) + "'. Use one of:";
  for (const auto& x : all_series)
    text += " " + std::string{x.name};
  return ended(outcome::usage, std::move(text));
}

void answer_chart(const node_parts& of, request asked,
                  const reply_ptr<table>& answer) {
  for (const auto& name : asked.arguments)
    if (series_named(name) == nullptr)
      return answer->answer(unknown_series(name));
  if (asked.arguments.empty())
    asked.arguments = series_that_begin("");
  const auto here = [&of](const request& x, const reply_ptr<table>& to) {
    to->answer(packed_series(of, x));
  };
  if (asked.relayed)
    return here(asked, answer);
  const auto now_ms = clock_pair::read().wall_ms;
  const auto grid = grid_asked(asked, now_ms);
  asked.options["phase"] = std::to_string(grid.phase_ms);
  asked.options.erase("sort");
  // Each member sends all series that it has, because an older one would reject
  // the name of a newer series.
  const auto merge
    = [names = std::exchange(asked.arguments, {}), grid, now_ms](
        const auto& all) { return merged_chart(all, names, grid, now_ms); };
  gather(of, std::move(asked), here, merge, answer);
}

} // namespace

table merged_chart(const std::vector<node_answer>& all,
                   const std::vector<std::string>& names, const time_grid& grid,
                   std::int64_t wall_ms) {
  if (std::ranges::all_of(all, has_failed))
    return failure_of(all);
  table res;
  res.facts = {{"step", digits(grid.step_ms * 1ms), kind::duration}};
  res.columns = {{"at", kind::time}};
  for (std::int64_t i = 0; i < grid.count; ++i) {
    auto& row = res.rows.emplace_back();
    row.reserve(names.size() + 2);
    row.push_back(std::to_string(grid.begin_ms(wall_ms) + i * grid.step_ms));
  }
  add_series(res, all, {"nodes"});
  for (const auto& name : names)
    add_series(res, all, *series_named(name));
  add_silent_nodes(res, all);
  return res;
}

void add_chart_command(registry& to, const node_parts& of) {
  shell_command x;
  x.name = "chart";
  x.usage = "[SERIES...]";
  x.sentence = "Show the history of connections, messages, latency, errors and "
               "resources";
  x.example = "chart messages_in ack_p99 --since 10m --points 10";
  x.arguments_max = all_series.size();
  x.limit = rows_max;
  x.options
    = {{"since", option::type::time, 10s / 1ns, 24h / 1ns,
        "Show this much of the past (default: 1h)"},
       {"points", option::type::number, 1, rows_max,
        "Maximum number of intervals (default: 60)"},
       node_option,
       {"phase", option::type::number, 0, series_history::day_ms,
        "Aligns the intervals of all members. The node sets it automatically"}};
  x.run = [of](const request& asked, const reply_ptr<table>& answer) {
    answer_chart(of, asked, answer);
  };
  x.complete = series_that_begin;
  to.add(std::move(x));
}

} // namespace jindou::actors::inspection
