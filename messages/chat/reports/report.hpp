#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

/// The terms of a *report*, with which a user asks the moderators to look at a
/// message, a user or a group. The numbers are written to disk, so never
/// renumber them.
namespace jindou {

enum class report_state : std::uint8_t { open, closed };

constexpr std::array<std::string_view, 2> report_state_names{"open", "closed"};

/// What is reported.
enum class report_kind : std::uint8_t { message, user, group };

constexpr std::array<std::string_view, 3> report_kind_names{"message", "user",
                                                            "group"};

/// Only the node files reports with the reason `blocked`.
enum class report_reason : std::uint8_t {
  spam,
  harassment,
  sexual,
  violence,
  child_safety,
  other,
  blocked,
};

constexpr std::array<std::string_view, 7> report_reason_names{
  "spam",         "harassment", "sexual", "violence",
  "child_safety", "other",      "blocked"};

/// What a moderator does about a report.
enum class report_action : std::uint8_t { recall, mute, ban, disband, purge };

constexpr std::array<std::string_view, 5> report_action_names{
  "recall", "mute", "ban", "disband", "purge"};

/// A set of actions, with one bit for each.
using report_actions = std::uint8_t;

constexpr report_actions bit_of(report_action x) {
  return static_cast<report_actions>(1U << static_cast<unsigned>(x));
}

inline std::vector<std::string_view> action_names_in(report_actions all) {
  std::vector<std::string_view> res;
  for (std::size_t i = 0; i < report_action_names.size(); ++i)
    if ((all & bit_of(static_cast<report_action>(i))) != 0)
      res.push_back(report_action_names.at(i));
  return res;
}

constexpr std::string_view to_string(report_state x) {
  return report_state_names.at(static_cast<std::size_t>(x));
}

constexpr std::string_view to_string(report_kind x) {
  return report_kind_names.at(static_cast<std::size_t>(x));
}

constexpr std::string_view to_string(report_reason x) {
  return report_reason_names.at(static_cast<std::size_t>(x));
}

/// Returns the value of `Enum` that has the name `x` in one of the lists above.
template <class Enum, std::size_t N>
constexpr std::optional<Enum>
report_term(const std::array<std::string_view, N>& names, std::string_view x) {
  for (std::size_t i = 0; i < N; ++i)
    if (names.at(i) == x)
      return static_cast<Enum>(i);
  return std::nullopt;
}

/// The limit for the note of a reporter, and for that of a moderator.
constexpr std::size_t report_note_bytes_max = 1'024;

} // namespace jindou
