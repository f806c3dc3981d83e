#pragma once

#include "actors/basics/recording/admin_action.hpp"
#include "actors/chat/reports/report_queue.hpp"
#include "actors/inspection/table.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// The responses of the commands for reports. Pure.
namespace jindou::actors::inspection {

/// What the store says today about the users and groups of some reports.
struct report_context {
  /// It is empty for the role `look`, which reads no text of a user here.
  std::map<channel_key, std::string> names = {};
  /// The `command::channel_flags` of the targets.
  std::map<channel_key, std::uint32_t> flags = {};
};

table reports_table(const std::vector<report>& all, const report_context& now);

/// Returns the address of the file with a key, or "".
using file_address_fun = std::function<std::string(const std::string& key)>;

/// Has the report as facts, and its copied messages and their files as rows.
table report_table(const report& x, const file_address_fun& address_of,
                   const report_context& now = {});

/// Returns who has set the flag `ban` or `send_ban`: `moderator`, `other` for
/// the back end or the operator, or "" if it is not set.
std::string restricted_by(std::uint32_t flags, std::uint32_t flag);

/// Returns the admin action that names the targets of a resolution, or nothing
/// if no action has run. The command itself names only reports, which expire.
std::optional<admin_action>
resolved_action(const std::vector<resolved_report>& all,
                const std::string& who);

table resolved_table(const std::vector<resolved_report>& all);

/// Parses `dismiss`, or names of actions with commas between them.
std::optional<report_actions> report_actions_in(std::string_view text);

} // namespace jindou::actors::inspection
