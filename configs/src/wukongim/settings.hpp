#pragma once

#include "configs/src/input/environment.hpp"

#include <map>
#include <string>
#include <string_view>

/// Reads the configuration of WuKongIM v2.
namespace jindou::configs::wk {

/// One setting of a file of WuKongIM, or one `WK_` variable.
struct setting {
  /// The form of a value. v2 converts each form by different rules.
  enum class form : unsigned char { string, yaml_scalar, yaml_list };

  /// The items of a list are joined by spaces.
  std::string text;
  /// Its name is the variable or the key as spelled in the file, with dots
  /// between the levels, such as `webhook.httpAddr`.
  origin from{};
  form is = form::string;
};

/// Settings indexed by their keys in lower case, because WuKongIM v2 ignores
/// the case of keys.
using settings = std::map<std::string, setting>;

/// Parses `text`, the content of the wk.yaml at `path`, and overrides its
/// settings with the `WK_` variables that are not empty. The function
/// `plain_lines` defines the accepted text encodings.
result<settings, config_error> read_settings(std::string_view text,
                                             const std::string& path,
                                             const environment& variables);

/// Returns a line of `text`, without its end.
std::string_view line_of(std::string_view text, int lines_before);

/// Returns a hint if a line with a syntax error contains a typical leftover of
/// copy and paste, such as a Markdown fence. Otherwise returns "".
std::string paste_hint(std::string_view line);

} // namespace jindou::configs::wk
