#pragma once

#include "messages/chat/reports/report_queries.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// Filters and sorts the moderators' queue. Pure.
namespace jindou::actors {

enum class report_order : std::uint8_t { oldest, serious };

constexpr std::array<std::string_view, 2> report_order_names{"oldest",
                                                             "serious"};

/// In the order `serious`, so many reports of each reporter have their usual
/// place. The others come last, and move up when those are closed. So a few
/// accounts cannot fill the first page, whatever reason they choose.
constexpr std::size_t ranked_per_reporter_max = 5;

/// Which reports a list has. A member without a value matches all.
struct report_selection {
  report_state state = report_state::open;
  report_order order = report_order::oldest;
  std::optional<report_reason> reason = {};
  std::optional<report_kind> kind = {};
  std::string reporter = {};
  /// A uid, or the id of a group.
  std::string target = {};

  bool matches(const report_summary& x) const;

  /// True if the stored list already is the result.
  bool is_plain() const;
};

struct selected_reports {
  std::vector<std::string> ids;
  /// The `after` of the next page, or "" if this is the last one.
  std::string next = {};
  /// The number of matches on all pages.
  std::size_t total = 0;
};

/// Returns the first `limit` matches after the cursor `after`. Returns nothing
/// if no page can have had that cursor.
/// Shape: `limit` is at least 1.
std::optional<selected_reports> select_reports(std::vector<report_summary> all,
                                               const report_selection& by,
                                               std::string_view after,
                                               std::size_t limit);

} // namespace jindou::actors
