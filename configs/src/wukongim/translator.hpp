#pragma once

#include "configs/src/wukongim/table.hpp"
#include "configs/src/wukongim/translation.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::configs::wk {

/// Joins items, by default as the options for lists need it.
std::string comma_list(const std::vector<std::string>& items,
                       std::string_view comma = ",");

/// What the translations of v2 and v3 share. Each reads the settings of its
/// table into `read_`, applies the rules that involve several settings, and
/// then writes the assignments.
class translator {
protected:
  /// Adds the defaults that v2 and v3 share.
  translator();

  /// Replaces the text of a number or a duration with the nearest value that
  /// its option allows.
  /// Units: nanoseconds for a duration.
  void store_number(const counterpart& row, std::int64_t value, setting& x);

  /// Rewrites a list of webhook events for `webhook.focus-events`, and returns
  /// the names that jindou lacks.
  static std::vector<std::string> keep_events(std::vector<std::string> events,
                                              setting& x);

  /// Writes the default and the value of the row's option.
  void write(const counterpart& row);

  void add_default(std::string_view name, std::string_view text);

  /// Adds a note that needs action. `text` follows the name of the setting.
  void warn(const setting& x, const std::string& text);

  /// Adds a note that says why a setting has no effect.
  void no_effect(const setting& x, std::string_view why);

  setting* find(std::string_view key);

  std::optional<setting> take(std::string_view key);

  bool says(std::string_view key, std::string_view text);

  /// The keys are spelled as in the table.
  std::map<std::string_view, setting> read_;
  translation res_;
};

} // namespace jindou::configs::wk
