#pragma once

#include "actors/inspection/table.hpp"
#include "actors/node_api/reports/report_queue.hpp"

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// The responses of the commands for reports. Pure.
namespace jindou::actors::inspection {

/// Has no text that a user has written, because the role `look` can read it.
table reports_table(const std::vector<report>& all);

/// Returns the address of the file with a key, or "".
using file_address_fun = std::function<std::string(const std::string& key)>;

/// Has the report as facts, and its copied messages and their files as rows.
table report_table(const report& x, const file_address_fun& address_of);

table resolved_table(const std::vector<resolved_report>& all);

/// Parses `dismiss`, or names of actions with commas between them.
std::optional<report_actions> report_actions_in(std::string_view text);

} // namespace jindou::actors::inspection
