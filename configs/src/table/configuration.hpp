#pragma once

#include "configs/src/table/option_table.hpp"

#include <map>
#include <span>
#include <string>
#include <vector>

namespace jindou::configs {

/// Says where a value came from.
struct origin {
  enum class kind : unsigned char {
    /// A default of the compatibility mode.
    wukongim_default,
    /// A default that `node.public-url` has changed.
    public_url,
    file,
    variable,
    flag
  };

  kind is = kind::wukongim_default;
  /// The variable, the flag without its dashes, or the key in a file of
  /// WuKongIM.
  std::string name{};
  std::string file{};
  int line = 0;
};

/// Returns a description on one line, such as `environment JINDOU_NODE_ID`.
std::string to_string(const origin& x);

/// Adds the file and line or the variable of `from` to an error.
config_error located(config_error x, const origin& from);

/// A value for one option, as text.
struct assignment {
  const option* to = nullptr;
  std::string text;
  origin from;
};

/// The options that have been loaded so far.
struct configuration {
  options values;
  /// Maps the full name of each option that was set to its origin.
  std::map<std::string, origin> origins;
  /// An error without `file` is about a flag.
  std::vector<config_error> errors;

  /// Makes the assignments in their order, so the last one of an option wins.
  void apply(std::span<const assignment> all);

  /// True if the operator has set the option, even to its default.
  bool is_given(const std::string& key) const;
};

} // namespace jindou::configs
